import { isNotation, NOTATIONS, type Notation } from '../features/diagram/index.js';
import {
  choicesFor,
  isShrinkFactor,
  SHRINK_RANGE,
  SHRINK_TARGETS,
  STAND_IN_TARGETS,
  type Choices,
} from '../features/export/folder/choices.js';
import { draftWith, type Exported } from '../features/export/judgement/draft.js';
import { loadExporter } from '../features/export/load-exporter.js';
import { choicesIn, isOutdated } from '../features/export/folder/manifest.js';
import { EXPORT_TARGETS, isExportTarget, type ExportTarget } from '../features/export/output/target-names.js';
import { variantOf } from '../model/index.js';
import { didYouMean } from './did-you-mean.js';
import type { DiagramFileOptions } from './draw/export-file.js';
import { judgementOf, type JudgementOptions } from './export-judgement.js';
import { requireFlow, THE_DESIGN, UnknownName } from './names.js';
import { Refusal } from './refusal.js';
import type { Runtime } from './runtime.js';
import type { Solved } from './solve.js';
import { withDifferences } from '../features/export/judgement/differences/index.js';

export interface ExportOptions extends JudgementOptions, DiagramFileOptions {
  readonly target: ExportTarget | Notation;
}

/** Only a diagram needs a solved design. */
type Design = Solved | Pick<Solved, 'architecture'>;

export interface StartedExport {
  /** All files, with the missing protections, the broken flows and the losses. Its README says that it is unfinished. */
  readonly draft: Exported;
  /** Judges the design as deployed, and finds the values that set nothing. Of the files, it changes only the README. */
  readonly finish: (runtime?: Runtime) => Promise<Exported>;
}

export function requireTarget(target: string): asserts target is ExportOptions['target'] {
  if (isExportTarget(target) || isNotation(target)) return;
  const targets = [...EXPORT_TARGETS, ...Object.keys(NOTATIONS)];
  throw new Refusal(`there is no export to ${target}${didYouMean(target, targets) || `; there are ${targets.join(', ')}`}`);
}

/** A finished export. */
export async function exportDesign(design: Design, options: ExportOptions, runtime?: Runtime): Promise<Exported> {
  return (await startExport(design, options)).finish(runtime);
}

/** The files of an export, without a simulation. A target that cannot take the design throws `ExportRefused`. */
export async function startExport(design: Design, options: ExportOptions): Promise<StartedExport> {
  const { architecture } = design;
  const { target, previous, decisions = {}, flow, sequence, system } = options;
  if (system !== undefined) {
    if (target !== 'terraform' && target !== 'cdk') throw new Refusal('only terraform and cdk can export one system');
    const known = architecture.systems?.map(({ id }) => id) ?? [];
    if (!known.includes(system)) throw new UnknownName(THE_DESIGN, 'system', system, known);
  }
  requireChoices(target, decisions);
  if (sequence && (flow === undefined || target !== 'mermaid')) throw new Refusal('`sequence` needs `flow` and the target `mermaid`.');
  if (flow !== undefined && !isNotation(target))
    throw new Refusal(`\`flow\` needs one of the targets ${Object.keys(NOTATIONS).join(', ')}.`);
  if (!isNotation(target)) {
    const standInFiles = choicesFor(target, decisions, choicesIn(previous))?.standIns
      ? (await import('../features/export/programs/stand-in/index.js')).standInFiles
      : undefined;
    const migrate = isOutdated(previous) ? (await import('../features/export/migration/index.js')).migrateFolder : undefined;
    const built = draftWith(await loadExporter(target), architecture, { target, previous, decisions, system, standInFiles }, migrate);
    const draft = withDifferences(architecture, built);
    if (draft.files.length === 0) return finished(draft);
    return {
      draft,
      finish: async (runtime = {}) => withDifferences(architecture, built, await judgementOf(architecture, built, options, runtime)),
    };
  }
  requireFlow(THE_DESIGN, flow, architecture);
  const { diagramFile } = await import('./draw/export-file.js');
  return finished({
    ...variantOf(architecture),
    files: [diagramFile(design, target, options)],
    notes: [],
    warnings: [],
    losses: [],
    refusals: [],
    kept: null,
  });
}

function requireChoices(target: string, { standIns, shrink }: Choices): void {
  if (standIns !== undefined && !STAND_IN_TARGETS.includes(target))
    throw new Refusal('stand-ins are an option of kubernetes, terraform and cdk; compose runs one for each program without an `image`');
  if (shrink === undefined) return;
  if (!SHRINK_TARGETS.includes(target)) throw new Refusal('only compose and k6 can shrink a design');
  if (!isShrinkFactor(shrink)) throw new Refusal(`\`shrink\` is ${SHRINK_RANGE}`);
}

function finished(draft: Exported): StartedExport {
  return { draft, finish: () => Promise.resolve(draft) };
}
