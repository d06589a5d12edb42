/** Exports of a design to other tools: files made from the AWS plan, or from the design itself. */
import { variantOf, withoutStandbys, type Architecture, type Variant } from '../../model/index.js';
import { ExportRefused } from './export-lock.js';
import { choicesFor, type Choices } from './choices.js';
import { choicesIn, keptIn, otherSystem } from './manifest.js';
import type { PreviousExport } from '../../catalogue/plan-parts/previous-export.js';
import { composeFiles } from './compose/index.js';
import type { ExportFile } from './files.js';
import { k6Files } from './k6/index.js';
import { kubernetesFiles } from './kubernetes/index.js';
import { monitoringFiles } from './monitoring/index.js';
import { collisions, isSafePath } from './paths.js';
import { awsExport, firstPlanOf, type AwsExport } from './aws.js';
import type { Plan } from '../../catalogue/aws-resources/plan.js';
import type { PlanNote } from '../../catalogue/plan-parts/note.js';
import type { Deployment } from '../../catalogue/plan/deployed-design.js';
import { withChanges } from './edits/upgrade.js';
import { protectsTools } from './monitoring/protections.js';
import { protectsOnAws } from './protections/aws.js';
import type { Protects } from './protections/stated.js';
import type { Consequence } from './differences/consequence.js';
import type { Decisions } from './edits/decisions.js';
import type { DataLoss } from './edits/data-loss.js';

export type { ExportFile, ExportFolder } from './files.js';
export { isSafePath } from './paths.js';
export { exportInto, type Comparison } from './folder.js';
export type { DesignFile } from './folder-owner.js';
export { MANIFEST } from './manifest.js';
export { isMergeable, pathsToRead, reconcile, type Conflict } from './reconcile.js';
export type { Decisions } from './edits/decisions.js';
export { ExportRefused, type Holder } from './export-lock.js';
export type { PreviousExport as Kept } from '../../catalogue/plan-parts/previous-export.js';

export const EXPORT_TARGETS = ['terraform', 'cdk', 'compose', 'kubernetes', 'monitoring', 'k6'] as const;
export type ExportTarget = (typeof EXPORT_TARGETS)[number];

export function isExportTarget(text: string): text is ExportTarget {
  return (EXPORT_TARGETS as readonly string[]).includes(text);
}

export interface Exported extends Variant {
  /** In reading order. The paths are safe on every system, and no two differ only in case. */
  readonly files: readonly ExportFile[];
  /** Parts of the design that the target does not support: one sentence each, starting with the component. */
  readonly notes: readonly string[];
  /** The notes that the user must see before the files are written. */
  readonly warnings: readonly PlanNote[];
  /** Data that a deployment would destroy, compared with the earlier exports. Accepted losses are left out. */
  readonly losses: readonly DataLoss[];
  /** Missing protections, changed verdicts, broken flows and added cost, ranked by harm. Absent before `withDifferences`. */
  readonly consequences?: readonly Consequence[];
  /** Names of resources, for the manifest. The next export uses them again. */
  readonly kept: PreviousExport | null;
  /** For the manifest. Absent when all have their defaults. */
  readonly choices?: Choices;
}

/**
 * Exports a design. Unsupported parts are listed in the notes; only a design without any part on AWS is refused, by the targets for AWS. The same design gives the same bytes. `previous` is the
 * manifest of an earlier export into the same folder: resources with data keep their names when components are renamed or regions are added.
 */
export function exportArchitecture(
  architecture: Architecture,
  target: ExportTarget,
  previous: string | null = null,
  decisions: Decisions = {},
  system?: string,
): Exported {
  return draftOf(architecture, target, previous, decisions, system).exported;
}

/** An export before it is compared with its design. */
export interface Draft {
  readonly target: ExportTarget;
  readonly exported: Exported;
  /** Null for a target that deploys nothing. */
  readonly protects: Protects | null;
  /** Null for a target other than AWS. */
  readonly plan: Plan | null;
  /** The design as it runs in another target. Absent for one that is not judged. */
  readonly deployment?: (() => Deployment) | undefined;
  /** The resources and notes of the same export for another design, as text. */
  readonly outputOf: (other: Architecture) => string;
}

export function draftOf(
  architecture: Architecture,
  target: ExportTarget,
  previous: string | null,
  given: Decisions = {},
  system?: string,
): Draft {
  const refusal = otherSystem(previous, system);
  if (refusal !== null) throw new ExportRefused(refusal);
  const choices = choicesFor(target, given, choicesIn(previous));
  const decisions: Decisions = {
    notDeployed: given.notDeployed,
    acceptLoss: given.acceptLoss,
    cdk: given.cdk,
    terraform: given.terraform,
    ...choices,
  };
  const {
    files,
    notes,
    warnings = [],
    losses = [],
    kept = null,
    plan = null,
    planOf,
    deployment,
    protects = plan && protectsOnAws(architecture, plan),
  } = filesFor(architecture, target, previous, decisions, system);
  const paths = files.map(({ path }) => path);
  const unsafe = [...paths.filter((path) => !isSafePath(path)), ...collisions(paths)];
  if (unsafe.length > 0) throw new Error(`the export would write to ${unsafe.map((path) => JSON.stringify(path)).join(', ')}`);
  const outputOf = (other: Architecture): string => JSON.stringify(planOf ? planOf(other) : filesFor(other, target, previous, decisions));
  const built: Exported = { ...variantOf(architecture), files, notes, warnings, losses, kept, ...(choices && { choices }) };
  const hasContainers = target === 'kubernetes' || target === 'compose';
  return {
    target,
    protects,
    exported: hasContainers ? withUpgrade(architecture, built, previous, decisions) : built,
    plan,
    deployment,
    outputOf,
  };
}

/** `outputOf` of an export into an empty folder. */
export function firstOutputOf(
  architecture: Architecture,
  target: ExportTarget,
  system: string | undefined,
  choices?: Choices,
): Draft['outputOf'] {
  if (target !== 'terraform' && target !== 'cdk') return draftOf(architecture, target, null, choices).outputOf;
  const planOf = firstPlanOf(target, system);
  return (other) => JSON.stringify(planOf(other));
}

function withUpgrade(architecture: Architecture, built: Exported, previous: string | null, decisions: Decisions): Exported {
  const { files, kept } = built;
  if (kept === null) return built;
  const { notes, ...upgraded } = withChanges(architecture, { files, kept }, previous, keptIn(previous), decisions);
  return {
    ...built,
    ...upgraded,
    notes: [...built.notes, ...notes.map(({ component, message }) => `${component}: ${message}`)],
    warnings: [...built.warnings, ...notes.filter(({ warning }) => warning)],
  };
}

function filesFor(
  architecture: Architecture,
  target: ExportTarget,
  previous: string | null,
  decisions: Decisions,
  system?: string,
): Pick<Exported, 'files' | 'notes'> & Partial<AwsExport> & Pick<Draft, 'deployment'> & { readonly protects?: Protects } {
  switch (target) {
    case 'compose':
      return composeFiles(withoutStandbys(architecture), previous, decisions);
    case 'kubernetes':
      return kubernetesFiles(withoutStandbys(architecture), previous, decisions);
    case 'monitoring':
      return { ...monitoringFiles(withoutStandbys(architecture)), protects: protectsTools };
    case 'k6':
      return k6Files(withoutStandbys(architecture), decisions.shrink);
    case 'terraform':
    case 'cdk':
      return awsExport(architecture, target, previous, decisions, system);
  }
}
