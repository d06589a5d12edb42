// The steps that all targets share. It imports no target, so an export loads only its own.
import { variantOf, withoutStandbys, type Architecture, type Variant } from '../../../model/index.js';
import { ExportRefused } from '../folder/export-lock.js';
import { choicesFor, type Choices } from '../folder/choices.js';
import { choicesIn, keptIn, otherSystem } from '../folder/manifest.js';
import { NO_PREVIOUS_EXPORT, type PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';
import type { ExportFile } from '../output/files.js';
import { collisions, isSafePath } from '../output/paths.js';
import type { Plan } from '../../../catalogue/aws-resources/plan.js';
import { noteLine, type PlanNote } from '../../../catalogue/plan-parts/note.js';
import type { Deployment } from '../../../catalogue/plan/deployed-design.js';
import { withMovedQueues } from '../edits/moved-queues.js';
import type { MigratedFolder } from '../folder/folder.js';
import type { migrateFolder } from '../migration/index.js';
import { protectionsOf, type CoveredProtection } from '../protections/stated.js';
import { withMigrationSteps } from './migration-steps.js';
import { withRefusals, type ExportRefusal } from './refusals.js';
import type { Consequence } from './differences/consequence.js';
import type { Decisions } from '../edits/decisions.js';
import type { DataLoss } from '../edits/data-loss.js';
import type { Exporter, ExportRequest } from '../targets/exporter.js';
import type { ExportTarget } from '../output/target-names.js';

export type Omission = Pick<PlanNote, 'component' | 'message'>;

export interface Exported extends Variant {
  /** In reading order. The paths are safe on every system, and no two differ only in case. */
  readonly files: readonly ExportFile[];
  /** Parts of the design that the target does not support: one sentence each, starting with the component. */
  readonly notes: readonly string[];
  /** The notes that the user must see before the files are written. */
  readonly warnings: readonly PlanNote[];
  /** Data that a deployment would destroy, compared with the earlier exports. Accepted losses are left out. */
  readonly losses: readonly DataLoss[];
  /** The exposures, misroutings and changes without consent. `decideExport` decides whether the export is written. */
  readonly refusals: readonly ExportRefusal[];
  /** The exposures that the user has accepted. */
  readonly accepted?: readonly PlanNote[];
  /** The parts of the design that the files lack. Absent before `withDifferences`. */
  readonly omissions?: readonly Omission[];
  /** Missing protections, changed verdicts, broken flows and added cost, ranked by harm. Absent before `withDifferences`. */
  readonly consequences?: readonly Consequence[];
  /** A sentence that counts the verdicts as deployed. */
  readonly verdict?: string;
  /** Names of resources, for the manifest. The next export uses them again. */
  readonly kept: PreviousExport | null;
  /** For the manifest. Absent when all have their defaults. */
  readonly choices?: Choices;
  /** Set for the export that migrates its folder. */
  readonly migrated?: MigratedFolder;
}

/** An export before it is compared with its design. */
export interface Draft {
  readonly target: ExportTarget;
  readonly exported: Exported;
  /** The notes on the values of the design, as data. */
  readonly noted: readonly PlanNote[];
  /** The protections that the design states. Empty for a target that deploys nothing. */
  readonly protections: readonly CoveredProtection[];
  /** Null for a target other than AWS. */
  readonly plan: Plan | null;
  /** The design as it runs in another target. Absent for one that is not judged. */
  readonly deployment?: (() => Deployment) | undefined;
  /** The files and notes of the same export for another design, as text. */
  readonly outputOf: (other: Architecture) => string;
}

/** An outdated manifest needs `migrate`. The caller loads it, so that other exports do not. */
export function draftWith(exporter: Exporter, architecture: Architecture, request: ExportRequest, migrate?: typeof migrateFolder): Draft {
  const { target, previous: stored, decisions: given, system } = request;
  const refusal = otherSystem(stored, system);
  if (refusal !== null) throw new ExportRefused(refusal);
  const choices = choicesFor(target, given, choicesIn(stored));
  const decisions: Decisions = {
    notDeployed: given.notDeployed,
    acceptLoss: given.acceptLoss,
    acceptMissing: given.acceptMissing,
    acceptChange: given.acceptChange,
    cdk: given.cdk,
    terraform: given.terraform,
    ...choices,
  };
  const migration = migrate?.(stored, { design: architecture, target, decisions });
  const previous = migration?.manifest ?? stored;
  const decided = { ...request, previous, decisions, standInFiles: choices?.standIns ? request.standInFiles : undefined };
  const output = exporter(architecture, decided);
  const {
    files,
    notes,
    warnings = [],
    losses = [],
    kept = null,
    plan = null,
    noted = plan?.notes ?? [],
    deployment,
    protects = null,
  } = output;
  const paths = files.map(({ path }) => path);
  const unsafe = [...paths.filter((path) => !isSafePath(path)), ...collisions(paths)];
  if (unsafe.length > 0) throw new Error(`the export would write to ${unsafe.map((path) => JSON.stringify(path)).join(', ')}`);
  const built: Exported = { ...variantOf(architecture), files, notes, warnings, losses, refusals: [], kept, ...(choices && { choices }) };
  const hasContainers = target === 'kubernetes' || target === 'compose';
  const assessed =
    hasContainers && kept ? { ...built, ...withMovedQueues(architecture, { kept, losses }, keptIn(previous), decisions) } : built;
  const steps = migration?.review(output) ?? [];
  const protections = protects ? protectionsOf(plan ? architecture : withoutStandbys(architecture), protects) : [];
  const reviewed = withRefusals(assessed, {
    design: architecture,
    notes: [...noted, ...warnings],
    protections,
    previous,
    decisions,
    steps,
  });
  const exported = withMigrationSteps(reviewed, steps, decisions);
  const listed = migration ? listPassingNotes(exported, noted) : (keptIn(previous).steps ?? []);
  return {
    target,
    protections,
    noted,
    exported: { ...withSteps(exported, listed), ...(migration && { migrated: migration.finish(listed, output) }) },
    plan,
    deployment,
    outputOf: (other) => JSON.stringify(exporter(other, decided)),
  };
}

/** The notes that the next export will not repeat. Those of a migration go into the manifest, because the console may lack the room for them. */
function listPassingNotes({ notes, warnings }: Exported, noted: readonly PlanNote[]): string[] {
  const lasting = new Set([...noted, ...warnings.filter(({ warning }) => warning === 'kept' || warning === 'unjudged')].map(noteLine));
  return notes.filter((note) => !lasting.has(note));
}

function withSteps(exported: Exported, steps: readonly string[]): Exported {
  return steps.length === 0 ? exported : { ...exported, kept: { ...(exported.kept ?? NO_PREVIOUS_EXPORT), steps } };
}
