import path from 'node:path';
import { applyEdits } from '../../../../language/index.js';
import { listedObstacles } from '../../../api/obstacles.js';
import { withPrice } from '../../../features/edits/price.js';
import { fixRemarksOf } from '../../../features/fixes/record/wording.js';
import { lineEdits } from '../answer/edits.js';
import { startExport, type StartedExport } from '../../../api/export.js';
import type { Runtime } from '../../../api/runtime.js';
import type { Unfinished } from '../../../features/export/folder/folder.js';
import { writeExport } from '../../../api/write-export.js';
import { ExportRefused } from '../../../features/export/folder/export-lock.js';
import type { Exported, ExportFolder } from '../../../features/export/index.js';
import { LOCK_HOLDER } from '../../../platform/files/lock-holder.js';
import { didYouMean } from '../../../api/did-you-mean.js';
import { designFile } from '../../cli/export-design.js';
import { exportFolder } from '../../cli/export-folder.js';
import { CommandError } from '../../cli/host.js';
import { CONFLICT_CAUSES } from '../../cli/output/export-report.js';
import { plural } from '../../cli/output/findings.js';
import { fitted, maxCharacters, rows } from '../answer/budget.js';
import { inVariant } from '../answer/results.js';
import { filesOf } from '../../../api/what-if/draft.js';
import { solveDraft, type Solved } from '../design.js';
import type { Input, Output } from '../schemas.js';
import type { Workspace } from '../workspace.js';
import { decideExport, describeReason, joinReasons, listAcceptable, type RefusalReason } from '../../../features/export/judgement/gate.js';
import { furtherNotes, rankedDifferences, withoutRefusals } from '../../../features/export/judgement/differences/ranking.js';
import { configurationOf, type Configuration } from '../../../features/checks/index.js';

/** Share of an answer that the text of a file can take. */
const TEXT_SHARE = 0.8;

/** The tool `export`. It writes like `spandrel export`, and leaves it to a person to overwrite an edit. */
export async function exportDesign(
  input: Input<'export'>,
  workspace: Workspace,
  onProgress?: (ratio: number) => void,
): Promise<Output<'export'>> {
  const draft = await workspace.open(input);
  const design = await solveDraft(draft, workspace);
  const configuration = await configurationOf(draft.uri, workspace.disk.configuration);
  const runtime: Runtime = { onProgress: (_, ratio) => onProgress?.(ratio) };
  const make = async (previous: string | null): Promise<Unfinished<Exported>> => {
    const { draft: exported, finish } = await exportOf(design, input, previous, configuration);
    const paths = exported.files.map((file) => file.path);
    if (input.show !== undefined && !paths.includes(input.show))
      throw new CommandError(`The export has no file ${input.show}${didYouMean(input.show, paths) || `; it has ${paths.join(', ')}`}`);
    return { draft: exported, finish: () => finish(runtime) };
  };
  const { exported, summary: result } =
    input.folder === undefined
      ? await preview(await make(null))
      : await write(make, input.folder, path.posix.basename(workspace.label(draft.uri)), input.file, workspace);
  const { outcome, reasons } = decideExport(exported);
  // The caller could write the text of a refused export itself.
  const files = outcome === 'refused' ? [] : exported.files;
  const obstacles = await obstacleRows(exported, design, input, filesOf(draft, workspace.disk), configuration, runtime);
  const ranked = rankedDifferences(withoutRefusals(exported));
  const refusals = joinReasons(reasons).map(describeReason);
  const notes = [
    ...refusals,
    ...ranked.map((each) => (each.is === 'consequence' ? each.message : `${each.component}: ${each.message}`)),
    ...furtherNotes(exported),
  ];
  const blocking = refusals.length + ranked.filter((each) => each.is !== 'consequence' || each.isBlocking).length;
  const summary = blocking > 0 ? `The notes begin with ${plural(blocking, 'warning')} about the deployed system. ${result}` : result;
  const shown = input.show === undefined ? (files.length === 1 ? files[0] : undefined) : files.find((file) => file.path === input.show);
  const size = JSON.stringify(shown?.text ?? '').length / TEXT_SHARE;
  const fits = size <= maxCharacters(input.max_tokens);
  const needed = Math.ceil(size / maxCharacters(1000)) * 1000;
  return fitted(
    {
      summary: inVariant(exported, fits ? summary : `${summary} The text of ${shown?.path ?? ''} needs \`max_tokens: ${needed}\`.`),
      outcome,
      ...(shown && fits && { text: shown.text }),
    },
    {
      files: rows(
        1,
        files.map((file) => file.path),
      ),
      obstacles: rows(3, obstacles),
      notes: rows(2, notes),
    },
    input.max_tokens,
  );
}

async function preview({ draft, finish }: Unfinished<Exported>): Promise<{ exported: Exported; summary: string }> {
  const { outcome, reasons } = decideExport(draft);
  if (outcome === 'refused') return { exported: draft, summary: `The export is refused. ${describeSteps(reasons)}` };
  return { exported: await finish(false), summary: 'Nothing was written; `folder` writes the files, and `show` returns one.' };
}

const ACCEPTING = { loss: 'accept_loss', exposure: 'accept_missing', change: 'accept_change' } as const;

function describeSteps(reasons: readonly RefusalReason[]): string {
  const options = listAcceptable(reasons).map(([type, components]) => `\`${ACCEPTING[type]}: ${JSON.stringify(components)}\``);
  return `Change the design${options.length > 0 ? `, or ask the user whether to pass ${options.join(' and ')}` : ''}.`;
}

async function obstacleRows(
  exported: Exported,
  { architecture }: Solved,
  { target, system, suggest, accept_missing: acceptMissing }: Input<'export'>,
  { source, disk }: ReturnType<typeof filesOf>,
  { terraform, cdk }: Configuration,
  runtime: Runtime,
): Promise<Output<'export'>['obstacles']> {
  if (target !== 'terraform' && target !== 'cdk') return [];
  const options = { targets: [target] as const, system, suggest, decisions: { terraform, cdk, acceptMissing } };
  const listed = await listedObstacles(source, disk, architecture, exported, options, runtime);
  return listed.map(({ title, place, advice, edits: [edit] }) => ({
    title,
    ...(place?.file === architecture.file && { line: place.start.line + 1 }),
    ...(edit
      ? {
          fix: [withPrice(edit.fix.title, edit.fix.price), ...fixRemarksOf(edit.fix)].join('; '),
          edits: lineEdits(source.text, applyEdits(source.text, edit.fix.replacements)),
        }
      : advice !== null && { fix: advice }),
  }));
}

async function exportOf(
  design: Solved,
  { target, flow, sequence, system, simulate, stand_ins: standIns, shrink, ...input }: Input<'export'>,
  previous: string | null,
  { terraform, cdk }: Configuration,
): Promise<StartedExport> {
  const accepted = { acceptLoss: input.accept_loss, acceptMissing: input.accept_missing, acceptChange: input.accept_change };
  try {
    return await startExport(design, {
      target,
      previous,
      flow,
      sequence,
      system,
      simulate,
      decisions: { standIns, shrink, terraform, cdk, ...accepted },
    });
  } catch (error) {
    throw error instanceof ExportRefused ? new CommandError(`Nothing was exported: ${error.message}`) : error;
  }
}

async function write(
  make: (previous: string | null) => Promise<Unfinished<Exported>>,
  name: string,
  source: string,
  file: string | undefined,
  workspace: Workspace,
): Promise<{ exported: Exported; summary: string }> {
  const folder = await workspace.inside(workspace.resolve(name), name);
  const { exported, comparison, decision, readmeWarning } = await writeExport(confined(folder, workspace), LOCK_HOLDER, make, {
    force: false,
    source,
    design: file === undefined ? undefined : designFile(workspace.resolve(file), workspace.resolve(name)),
    folderName: name,
  });
  const { conflicts, write: written, unchanged, stale } = comparison;
  if (decision.outcome === 'refused') {
    const lines = joinReasons(decision.reasons).map((reason) => `${reason.type === 'loss' ? 'Data loss: ' : ''}${describeReason(reason)}`);
    throw new CommandError([`Nothing was written. ${describeSteps(decision.reasons)}`, ...lines].join('\n'));
  }
  const reasons = conflicts.map((conflict) => `${conflict.path} ${CONFLICT_CAUSES[conflict.cause]}.`);
  if (reasons.length > 0)
    throw new CommandError(
      ['Nothing was written. Choose another folder, or ask the user to run `spandrel export`.', ...reasons].join('\n'),
    );
  const left = stale.map((file) => `${file.path} is no longer part of the export.`);
  return {
    exported: { ...exported, notes: [...left, ...exported.notes] },
    summary: `${plural(written.length, 'file')} written to ${name}, ${unchanged.length} up to date.${readmeWarning === undefined ? '' : ` ${readmeWarning}`}`,
  };
}

/** The folder of an export, in which no path leaves the workspace through a link. */
function confined(folder: string, workspace: Workspace): ExportFolder {
  const files = exportFolder(folder, workspace.inputs);
  const checked = async (name: string): Promise<string> => {
    await workspace.inside(path.join(folder, name), name);
    return name;
  };
  return {
    read: async (name) => files.read(await checked(name)),
    write: async (name, text) => files.write(await checked(name), text),
    create: async (name, text) => files.create(await checked(name), text),
    remove: async (name) => files.remove(await checked(name)),
  };
}
