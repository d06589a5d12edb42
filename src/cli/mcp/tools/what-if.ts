import { isKind, type Architecture, type Change } from '../../../model/index.js';
import { didYouMean } from '../../did-you-mean.js';
import { CommandError } from '../../host.js';
import { fitted, rows } from '../answer/budget.js';
import { lineEdits } from '../answer/edits.js';
import { changeDraft, solveDraft, withStatements, withText } from '../design.js';
import type { Input, Output } from '../schemas.js';
import type { Workspace } from '../workspace.js';
import { differenceOf } from './compare.js';

type Setting = NonNullable<Input<'what_if'>['set']>[number];

/** The tool `what_if`: compares a design with a changed copy of it. */
export async function whatIf(input: Input<'what_if'>, workspace: Workspace): Promise<Output<'what_if'>> {
  const { set = [], load, replace = [], add } = input;
  if (set.length + replace.length === 0 && load === undefined && add === undefined)
    throw new CommandError('Pass a change: `set`, `load`, `replace` or `add`');
  const draft = await workspace.open(input);
  const current = await solveDraft(draft, workspace);
  // The last value of a property counts.
  const settings = new Map(set.map((each) => [`${each.component} ${each.property}`, each]));
  const changes = [...settings.values()].map((each) => changeOf(each, current.architecture));
  const { before, after: withSettings } = await changeDraft(draft, changes, workspace);
  let after = withSettings;
  if (load !== undefined) {
    const { architecture } = changes.length > 0 ? await solveDraft(after, workspace, 'The changed design') : current;
    ({ after } = await changeDraft(after, loadChanges(architecture, load), workspace));
  }
  for (const each of replace) after = withText(after, (text) => replaced(text, each.old, each.new));
  after = withStatements(after, add);

  const { summary, sections } = differenceOf(current, await solveDraft(after, workspace, 'The changed design'), workspace);
  const edits = [...after.texts].flatMap(([uri, text]) =>
    lineEdits(before.texts.get(uri) ?? '', text).map((edit) => ({ ...(uri !== draft.uri && { file: workspace.label(uri) }), ...edit })),
  );
  return fitted({ summary }, { ...sections, edits: rows(3, edits) }, input.max_tokens);
}

function changeOf({ component, property, value }: Setting, { components }: Architecture): Change {
  const found = components.find(({ id }) => id === component);
  if (!found) {
    const guess = didYouMean(
      component,
      components.map(({ id }) => id),
    );
    throw new CommandError(`The design has no component ${component}${guess || '; `replace` changes flows and calls'}`);
  }
  if (value !== null) return { change: 'set', component, property, value: String(value) };
  if (!found.written.some(({ name }) => name === property)) throw new CommandError(`${component} does not set \`${property}\``);
  return { change: 'remove', component, property };
}

/** Multiplies the rate of open users and the number of closed ones. */
function loadChanges({ components }: Architecture, factor: number): Change[] {
  const changes = components
    .filter((each) => isKind(each, 'users'))
    .flatMap(({ id: component, properties: { rate, count } }): Change[] => {
      if (typeof rate === 'number')
        return [{ change: 'set', component, property: 'rate', value: `${Number((rate * factor).toFixed(6))}/s` }];
      if (typeof count !== 'number') return [];
      return [{ change: 'set', component, property: 'count', value: String(Math.max(1, Math.round(count * factor))) }];
    });
  if (changes.length === 0) throw new CommandError('The design has no `users` with a `rate` or a `count`');
  return changes;
}

function replaced(text: string, old: string, replacement: string): string {
  const parts = old === '' ? [text] : text.split(old);
  if (parts.length !== 2)
    throw new CommandError(`\`${old.slice(0, 200)}\` occurs ${parts.length - 1} times in the design; it must occur once`);
  return parts.join(replacement);
}
