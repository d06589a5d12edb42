import path from 'node:path';
import { variantOf, withVariant } from '../../../model/index.js';
import { MANIFEST } from '../../../features/export/folder/manifest.js';
import { isMergeable } from '../../../features/export/folder/reconcile.js';
import type { WrittenExport } from '../../../api/write-export.js';
import { shortList } from '../../../base/index.js';
import { describeReason, listAcceptable, type AcceptableType, type RefusalReason } from '../../../features/export/judgement/gate.js';
import type { Conflict, Exported } from '../../../features/export/index.js';
import type { ExportOptions } from '../options.js';
import { plural } from './findings.js';
import { jsonText } from './json.js';
import type { JsonFormats } from './json-formats.js';
import type { Terminal } from './terminal.js';
import { unifiedDiff } from './unified-diff.js';
import { blockingOf } from '../../../features/export/judgement/differences/consequence.js';
import { furtherNotes, rankedDifferences, withoutRefusals } from '../../../features/export/judgement/differences/ranking.js';

/** The result of `spandrel export`. */
export interface ExportRun extends WrittenExport {
  readonly target: string;
  readonly obstacles?: Pick<JsonFormats['export'], 'obstacles' | 'fixed'>;
}

/** The end of a sentence that begins with the name of the file. */
export const CONFLICT_CAUSES: Readonly<Record<Conflict['cause'], string>> = {
  overlap: 'was edited in lines that the export changes too',
  'no base': `was edited, and ${MANIFEST} lacks the exported text for a merge`,
  markers: 'still has conflict markers',
  foreign: 'is not from Spandrel',
};

/** More written files are only counted, so that the warnings stay on the screen. */
const LISTED = 10;

const ACCEPTING: Readonly<Record<AcceptableType, string>> = {
  loss: 'To accept the loss: --accept-loss',
  exposure: 'To deploy without the protection: --accept-missing',
  change: 'To accept the change: --accept-change',
};

/** Prints the consequences, warnings and losses. The refusals end the output. */
export function printWarnings(exported: Exported, terminal: Terminal): void {
  const names = (all: readonly { readonly component: string }[]): string => [...new Set(all.map(({ component }) => component))].join(',');
  const ranked = rankedDifferences(withoutRefusals(exported));
  const affected = ranked.filter((each) => each.is !== 'consequence').filter((each) => each.is === 'loss' || each.warning === 'kept');
  for (const each of ranked) {
    if (each.is === 'loss')
      for (const line of [`data loss: ${each.component}: ${each.message}`, `  ${each.protection}`, `  ${each.migration}`])
        terminal.error(line);
    else if (each.is === 'warning') terminal.error(`warning: ${each.component}: ${each.message}`);
    else if (each.isBlocking || each.about !== 'cost') terminal.error(`warning: ${each.message}`);
    else terminal.note(`note: ${each.message}`);
    if (each === affected.at(-1)) terminal.error(`If the earlier state was exported but never deployed: --not-deployed ${names(affected)}`);
  }
}

export function printExport(run: ExportRun, { output, format }: ExportOptions, terminal: Terminal): void {
  if (format === 'json') {
    terminal.raw(jsonText(jsonOf(run, output)));
    return;
  }
  const { exported, comparison, decision, isWritten } = run;
  if (decision.outcome === 'refused') {
    printRefusal(decision.reasons, terminal);
    return;
  }
  const { write, merged, marked, conflicts, unchanged, stale } = comparison;
  const blocking = blockingOf(exported).length;
  const { style } = terminal;
  const inFolder = (name: string): string => path.join(output, name);
  for (const { path: name } of isWritten ? write : []) {
    const overlaps = marked.find((each) => each.path === name)?.overlaps;
    if (overlaps) terminal.error(`✗ ${inFolder(name)} has ${plural(overlaps.length, 'conflict')} between markers`);
    else if (merged.includes(name)) terminal.line(`${style.good('✓')} ${inFolder(name)}, merged with your edits`);
    else if (write.length <= LISTED) terminal.line(`${style.good('✓')} ${inFolder(name)}`);
  }
  for (const { path: name, edited } of stale)
    terminal.line(`${style.warning('?')} ${inFolder(name)} is no longer part of the export${edited ? ' and was edited' : ''}`);
  for (const conflict of conflicts) printDifference(conflict, inFolder(conflict.path), run, terminal);
  for (const { path: name, cause } of conflicts) terminal.error(`✗ ${inFolder(name)} ${CONFLICT_CAUSES[cause]}`);
  if (!isWritten) {
    terminal.error(`Nothing was written. ${remedyFor(conflicts)}`);
    return;
  }
  for (const note of furtherNotes(exported)) terminal.note(`note: ${note}`);
  const counts = `${withVariant(output, exported)}: ${plural(write.length, 'file')} written, ${unchanged.length} up to date`;
  if (marked.length > 0) terminal.error(`${counts}. Resolve the conflicts before you deploy.`);
  else terminal.note(`✓ ${counts}${blocking > 0 ? `; ${plural(blocking, 'warning')} about the deployed system` : ''}`);
  const lost = [...new Set(exported.losses.map(({ component }) => component))];
  if (lost.length > 0) terminal.error(`Each export reports a loss until you accept it: --accept-loss ${lost.join(',')}`);
  const incomplete = [...new Set(exported.omissions?.map(({ component }) => component))];
  if (incomplete.length > 0) terminal.error(`The export leaves out all or a part of ${shortList(incomplete)}.`);
}

/** `printWarnings` has printed the losses. */
function printRefusal(reasons: readonly RefusalReason[], terminal: Terminal): void {
  if (reasons.some(({ type }) => type === 'strict')) {
    terminal.error('Nothing was written. --strict needs a deployment that is known to match the design.');
    return;
  }
  for (const reason of reasons) if (reason.type !== 'loss') terminal.error(`✗ ${describeReason(reason)}`);
  const acceptable = listAcceptable(reasons);
  terminal.error(`Nothing was written. Change the design${acceptable.length > 0 ? ', or accept the result' : ''}.`);
  for (const [type, components] of acceptable) terminal.error(`${ACCEPTING[type]} ${components.join(',')}`);
}

function jsonOf({ target, exported, comparison, decision, isWritten, obstacles }: ExportRun, folder: string): JsonFormats['export'] {
  const { consequences = [], omissions = [], notes, warnings, losses } = exported;
  const { write, merged, marked, conflicts, unchanged, stale } = comparison;
  const paths = (all: readonly { readonly path: string }[]): string[] => all.map((each) => each.path);
  return {
    target,
    folder,
    ...variantOf(exported),
    outcome: decision.outcome,
    refusals: decision.reasons,
    omissions,
    consequences: consequences.map(({ about, harm, message, isBlocking }) => ({ about, harm, message, blocking: isBlocking })),
    ...obstacles,
    written: isWritten ? paths(write) : [],
    merged: isWritten ? merged : [],
    unchanged,
    conflicts: paths([...conflicts, ...marked]),
    foreign: paths(conflicts.filter(({ cause }) => cause === 'foreign')),
    stale,
    notes,
    warnings: warnings.map(({ component, message }) => ({ component, message })),
    losses,
  };
}

function remedyFor(conflicts: readonly Conflict[]): string {
  if (conflicts.every(isMergeable))
    return 'Use --conflict-markers to write both versions of these lines, or --force to discard all your edits.';
  if (conflicts.some(({ cause }) => cause === 'markers')) return 'Resolve the conflicts first, or use --force to discard all your edits.';
  return 'The export needs these files. Use -o to choose another folder, or --force to overwrite them.';
}

/** Prints the overlapping lines of a merge. Without the text of the last export, it prints all differences. */
function printDifference({ path: file, cause, overlaps }: Conflict, name: string, run: ExportRun, terminal: Terminal): void {
  if (cause === 'overlap')
    for (const { line, text } of overlaps) for (const each of `${name}:${line}\n${text}`.split('\n')) terminal.line(each);
  if (cause === 'overlap' || cause === 'markers') return;
  const { good, bad } = terminal.style;
  const current = run.comparison.current.get(file)?.replaceAll('\r\n', '\n') ?? '';
  const exported = run.exported.files.find((each) => each.path === file)?.text ?? '';
  const diff = unifiedDiff({ name, text: current }, { name: `${name}, exported`, text: exported }, 2);
  if (diff === '') return;
  for (const line of diff.trimEnd().split('\n')) terminal.line(line.startsWith('+') ? good(line) : line.startsWith('-') ? bad(line) : line);
}
