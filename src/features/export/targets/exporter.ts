// The contract of a target.
import type { Plan } from '../../../catalogue/aws-resources/plan.js';
import type { PlanNote } from '../../../catalogue/plan-parts/note.js';
import type { PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';
import type { Deployment } from '../../../catalogue/plan/deployed-design.js';
import type { Architecture } from '../../../model/index.js';
import type { DataLoss } from '../edits/data-loss.js';
import type { Decisions } from '../edits/decisions.js';
import type { ExportFile } from '../output/files.js';
import type { Protects } from '../protections/stated.js';
import type { StandInFiles } from '../programs/stand-in/index.js';
import type { ExportTarget } from '../output/target-names.js';

export interface ExportRequest {
  readonly target: ExportTarget;
  /** The manifest of the last export into the same folder. */
  readonly previous: string | null;
  readonly decisions: Decisions;
  readonly system?: string | undefined;
  /** Set for an export with the choice `standIns`. */
  readonly standInFiles?: StandInFiles | undefined;
}

export interface TargetExport {
  readonly files: readonly ExportFile[];
  readonly notes: readonly string[];
  /** The notes on the values of the design, as data. A target with a `plan` has them there. */
  readonly noted?: readonly PlanNote[];
  readonly warnings?: readonly PlanNote[];
  readonly losses?: readonly DataLoss[];
  readonly kept?: PreviousExport | null;
  readonly protects?: Protects;
  readonly plan?: Plan;
  readonly deployment?: () => Deployment;
}

export type Exporter = (architecture: Architecture, request: ExportRequest) => TargetExport;
