// The text of `spandrel export`: what was written, what stops it, and the next command. The README of the folder has the rest.
import path from 'node:path';
import type { WrittenExport } from '../../../api/write-export.js';
import { listed, sumBy } from '../../../base/index.js';
import type { PlanNote } from '../../../catalogue/plan-parts/note.js';
import { MANIFEST } from '../../../features/export/folder/manifest.js';
import { isMergeable } from '../../../features/export/folder/reconcile.js';
import type { Conflict, Exported } from '../../../features/export/index.js';
import { furtherNotes, rankedDifferences, type Difference } from '../../../features/export/judgement/differences/ranking.js';
import { README } from '../../../features/export/output/files.js';
import { withVariant } from '../../../model/index.js';
import { describeLoss, describeRefusal, offerNotDeployed } from './export-refusal.js';
import { plural } from './findings.js';
import { countRows, withNames, type Line, type Report } from './line-limit.js';

export interface ExportRun extends WrittenExport {
  readonly target: string;
  /** The name of the folder, from `shortenFolder`. */
  readonly folder: string;
  readonly isSystem: boolean;
  /** The number of obstacles that the command does not list. */
  readonly obstacles: number;
  /** Warnings of the command itself, such as one about an option without an effect. */
  readonly remarks: readonly string[];
}

/** The end of a sentence that begins with the name of the file. */
export const CONFLICT_CAUSES: Readonly<Record<Conflict['cause'], string>> = {
  overlap: 'was edited in lines that the export changes too',
  'no base': `was edited, and ${MANIFEST} lacks the exported text for a merge`,
  markers: 'still has conflict markers',
  foreign: 'is not from Spandrel',
};

/** The first command in the folder of a target. None changes a deployment in the cloud. */
const FIRST_COMMANDS: ReadonlyMap<string, string> = new Map([
  ['terraform', 'terraform init'],
  ['cdk', 'npm install'],
  ['compose', 'docker compose up --wait'],
  ['k6', 'k6 run -e BASE_URL=URL load-test.js'],
]);

/** More written files are only counted. */
const LISTED_FILES = 10;

const FOLDER_LENGTH = 60;

const error = (text: string): Line => ({ to: 'error', text });
const note = (text: string): Line => ({ to: 'note', text });

/** The end of a long path. */
export function shortenFolder(folder: string): string {
  return folder.length > FOLDER_LENGTH ? `…${folder.slice(1 - FOLDER_LENGTH)}` : folder;
}

export function reportExport(run: ExportRun, rows: number): Report {
  const { outcome, reasons } = run.decision;
  if (reasons.some(({ type }) => type === 'strict')) return reportStrict(run);
  if (outcome === 'refused') return reportRefusal(run, rows);
  return run.isWritten ? reportWritten(run) : reportConflicts(run);
}

/** A refusal chooses its lines itself, because its options depend on them. */
function reportRefusal(run: ExportRun, rows: number): Report {
  const { remarks } = run;
  const lines = [...remarks, ...describeRefusal(run, rows - sumBy(remarks, countRows))];
  return { items: [], hints: [], end: () => lines.map(error) };
}

function reportStrict({ exported, obstacles, remarks }: ExportRun): Report {
  return {
    items: rankedDifferences(exported).filter(isBlocking).map(describeDifference),
    hints: [...remarks.map(error), ...offerEdits(obstacles)],
    end: (hidden) => [
      ...pointToJson(hidden, 'reason'),
      error('Nothing was written. --strict needs a deployment that is known to match the design.'),
    ],
  };
}

function reportConflicts({ comparison: { conflicts }, folder, remarks }: ExportRun): Report {
  return {
    items: conflicts.map(({ path: file, cause, overlaps }) => {
      const sentence = `✗ ${path.join(folder, file)} ${CONFLICT_CAUSES[cause]}`;
      if (cause !== 'overlap') return error(sentence);
      const lines = overlaps.map(({ line }) => String(line));
      const start = `${sentence}: ${lines.length === 1 ? 'line' : 'lines'}`;
      return error(withNames((numbers) => `${start} ${numbers}`, lines, countRows(`${start} 1000 and 10 more`)));
    }),
    hints: [...describeMovedBlocks(conflicts), ...remarks].map(error),
    details: conflicts.flatMap(({ path: file, cause, overlaps }) =>
      (cause === 'overlap' ? overlaps : []).map(({ line, text }): Line => ({
        to: 'line',
        text: `${path.join(folder, file)}:${line}\n${text}`,
      })),
    ),
    end: (hidden) => [...pointToJson(hidden, 'conflict'), error(`Nothing was written. ${describeRemedy(conflicts)}`)],
  };
}

function describeMovedBlocks(conflicts: readonly Conflict[]): string[] {
  const calls = [...new Set(conflicts.flatMap(({ overlaps }) => overlaps.flatMap(({ movedTo }) => movedTo ?? [])))];
  if (calls.length === 0) return [];
  return [withNames((names) => `Edited blocks move into ${names}. Delete them, and repeat your edits there.`, calls, 2)];
}

function describeRemedy(conflicts: readonly Conflict[]): string {
  if (conflicts.every(isMergeable))
    return 'Use --conflict-markers to write both versions of these lines, or --force to discard all your edits.';
  if (conflicts.some(({ cause }) => cause === 'markers')) return 'Resolve the conflicts first, or use --force to discard all your edits.';
  return 'The export needs these files. Use -o to choose another folder, or --force to overwrite them.';
}

function reportWritten(run: ExportRun): Report {
  const { exported, comparison, folder, readmeWarning } = run;
  const hasReadme = readmeWarning === undefined && exported.files.some((file) => file.path === README);
  const differences = rankedDifferences({ ...exported, warnings: withGeneralMessages(exported.warnings) });
  const notes = furtherNotes(exported);
  const written = comparison.write.map((file) => path.join(folder, file.path));
  return {
    items: [...differences.map(describeWithOption), ...(hasReadme ? [] : notes.map((each) => note(`note: ${each}`)))],
    hints: listHints(run),
    details: written.length > 0 && written.length <= LISTED_FILES ? [{ to: 'line', text: `✓ ${written.join(', ')}` }] : [],
    end: (hidden) => [
      summarise(run, differences.filter(isWarning).length),
      ...(hasReadme ? [describeNext(run, differences.slice(differences.length - hidden), notes.length)] : pointToJson(hidden, 'message')),
    ],
  };
}

/** The most urgent is first. */
function listHints({ exported, comparison: { marked, merged, stale }, folder, readmeWarning, obstacles, remarks }: ExportRun): Line[] {
  const naming = (to: Line['to'], names: readonly string[], sentence: (list: string) => string): Line[] =>
    names.length > 0 ? [{ to, text: withNames(sentence, [...new Set(names)], countRows(sentence(`${names[0] ?? ''} and 10 more`))) }] : [];
  const inFolder = (file: string): string => path.join(folder, file);
  const pathsOf = (files: readonly { readonly path: string }[]): string[] => files.map((file) => inFolder(file.path));
  const { losses, omissions = [] } = exported;
  return [
    ...naming('error', pathsOf(marked), (files) => `✗ Conflicts between markers: ${files}`),
    ...(readmeWarning === undefined ? [] : [error(`warning: ${readmeWarning}`)]),
    ...(losses.length > 0 ? [error('Each export reports a loss until you accept it with --accept-loss.')] : []),
    ...remarks.map(error),
    ...naming('line', pathsOf(stale.filter(({ edited }) => edited)), (files) => `? Edited, and no longer part of the export: ${files}`),
    ...naming('line', pathsOf(stale.filter(({ edited }) => !edited)), (files) => `? No longer part of the export: ${files}`),
    ...naming('line', merged.map(inFolder), (files) => `✓ Merged with your edits: ${files}`),
    ...naming('error', componentsOf(omissions), (names) => `The export leaves out all or a part of ${names}.`),
    ...offerEdits(obstacles),
  ];
}

function summarise({ exported, comparison: { write, unchanged, marked }, folder }: ExportRun, warnings: number): Line {
  const counts = `${withVariant(folder, exported)}: ${plural(write.length, 'file')} written, ${unchanged.length} up to date`;
  if (marked.length > 0) return error(`${counts}. Resolve the conflicts before you deploy.`);
  return note(`✓ ${counts}${warnings > 0 ? `; ${plural(warnings, 'warning')}` : ''}`);
}

/** `--quiet` keeps this line only if it stands for a warning. */
function describeNext({ target, folder, exported, isSystem }: ExportRun, hidden: readonly Difference[], notes: number): Line {
  const isStep = (each: Difference): boolean => each.is === 'warning' && each.isMigration === true;
  const steps = hidden.filter(isStep).length;
  const warnings = hidden.filter(isWarning).length;
  const counts = [
    [steps, 'more upgrade step'],
    [warnings - steps, 'more warning'],
    [notes + hidden.length - warnings, 'note'],
  ] as const;
  const rest = counts.flatMap(([count, noun]) => (count > 0 ? plural(count, noun) : []));
  const command = isSystem ? undefined : (FIRST_COMMANDS.get(target) ?? findKustomizeCommand(exported));
  const reading = `Next: read ${path.join(folder, README)}${rest.length > 0 ? ` (${listed(rest)})` : ''}`;
  return (hidden.length > 0 ? error : note)(`${reading}${command === undefined ? '' : `, then run \`${command}\` there`}.`);
}

/** A design with several regions has a kustomization for each. */
function findKustomizeCommand({ files }: Exported): string | undefined {
  return files.some((file) => file.path === 'kustomization.yaml') ? 'kubectl diff -k .' : undefined;
}

/** The warnings that share a general message get it, and so are joined. */
function withGeneralMessages(warnings: readonly PlanNote[]): PlanNote[] {
  const groups = Map.groupBy(warnings, ({ general }) => general);
  return warnings.map((each) =>
    each.general !== undefined && groups.get(each.general)?.length !== 1 ? { ...each, message: each.general } : each,
  );
}

function describeDifference(difference: Difference): Line {
  switch (difference.is) {
    case 'loss':
      return error(describeLoss(difference));
    case 'warning':
      return error(`warning: ${difference.component}: ${difference.message}`);
    case 'consequence':
      return isWarning(difference) ? error(`warning: ${difference.message}`) : note(`note: ${difference.message}`);
  }
}

/** A difference, with the option that takes back a loss or a kept setting. */
function describeWithOption(difference: Difference): Line {
  const line = describeDifference(difference);
  const isUndoable = difference.is === 'loss' || (difference.is === 'warning' && difference.warning === 'kept');
  return { ...line, text: [line.text, ...offerNotDeployed(isUndoable ? difference.components : [])].join('\n') };
}

/** False for a small cost, which is a note. */
function isWarning(difference: Difference): boolean {
  return difference.is !== 'consequence' || difference.isBlocking || difference.about !== 'cost';
}

function isBlocking(difference: Difference): boolean {
  return difference.is === 'consequence' && difference.isBlocking;
}

function componentsOf(all: readonly { readonly component: string }[]): string[] {
  return [...new Set(all.map(({ component }) => component))];
}

function offerEdits(obstacles: number): Line[] {
  return obstacles > 0 ? [note(`${plural(obstacles, 'obstacle')}: --suggest prints a tested edit for each, and --fix applies them.`)] : [];
}

function pointToJson(hidden: number, noun: string): Line[] {
  return hidden > 0 ? [error(`No room for ${plural(hidden, noun)}: --format json prints all in full.`)] : [];
}
