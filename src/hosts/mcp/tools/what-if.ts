import { loadChanges } from '../../../api/what-if/changes.js';
import { scenarioRegressionsOf } from '../../../analysis/verdict/regressions.js';
import { CommandError } from '../../cli/host.js';
import { fitted, rows } from '../answer/budget.js';
import { lineEdits } from '../answer/edits.js';
import { changeDraft, solveDraft, withStatements } from '../design.js';
import type { Input, Output } from '../schemas.js';
import { changesOf } from '../settings.js';
import type { Draft, Workspace } from '../workspace.js';
import { differenceOf } from './compare.js';

/** The tool `what_if`: compares a design with a changed copy of it. */
export async function whatIf(input: Input<'what_if'>, workspace: Workspace): Promise<Output<'what_if'>> {
  const { set = [], load, replace = [], add } = input;
  if (set.length + replace.length === 0 && load === undefined && add === undefined)
    throw new CommandError('Pass a change: `set`, `load`, `replace` or `add`');
  const draft = await workspace.open(input);
  const current = await solveDraft(draft, workspace);
  const changes = changesOf(set, current.architecture);
  const { before, after: withSettings } = await changeDraft(draft, changes, workspace);
  let after = withSettings;
  if (load !== undefined) {
    const { architecture } = changes.length > 0 ? await solveDraft(after, workspace, 'The changed design') : current;
    const scaled = loadChanges(load, architecture);
    if (scaled.length === 0 && load !== 1) throw new CommandError('The design has no `users` with a `rate` or a `count`');
    ({ after } = await changeDraft(after, scaled, workspace));
  }
  for (const each of replace) after = replaced(after, each.old, each.new);
  after = withStatements(after, add);

  const changed = await solveDraft(after, workspace, 'The changed design');
  const broken = input.simulate === 'never' ? [] : scenarioRegressionsOf(current.architecture, changed.architecture);
  const { summary, sections } = await differenceOf(current, changed, workspace, input.simulate, broken);
  const edits = [...after.texts].flatMap(([uri, text]) =>
    lineEdits(before.texts.get(uri) ?? '', text).map((edit) => ({ ...(uri !== draft.uri && { file: workspace.label(uri) }), ...edit })),
  );
  return fitted({ summary }, { ...sections, edits: rows(3, edits) }, input.max_tokens);
}

/** Replaces a text in the design's own file, or else in its imports. Line endings follow the file. */
function replaced(draft: Draft, old: string, replacement: string): Draft {
  const files = [...draft.texts].map(([uri, text]) => {
    const spelt = (part: string): string => part.replace(/\r?\n/g, text.includes('\r\n') ? '\r\n' : '\n');
    // A file can have both line endings.
    const parts = old === '' ? [text] : text.split(text.includes(old) && !old.startsWith('\n') ? old : spelt(old));
    return { uri, count: parts.length - 1, changed: parts.join(spelt(replacement)) };
  });
  const found = files.filter(({ count }) => count > 0);
  const own = found.filter(({ uri }) => uri === draft.uri);
  const matches = own.length > 0 ? own : found;
  const count = matches.reduce((sum, each) => sum + each.count, 0);
  const [match] = matches;
  if (!match || count > 1) throw new CommandError(`\`${old.slice(0, 200)}\` occurs ${count} times in the design; it must occur once`);
  return { ...draft, texts: new Map([...draft.texts, [match.uri, match.changed]]) };
}
