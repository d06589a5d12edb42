// The contract between the migration and its parts.
import type { Harm } from '../../../catalogue/plan-parts/note.js';
import type { PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';
import type { Architecture, Fix } from '../../../model/index.js';
import type { DataLoss } from '../edits/data-loss.js';
import type { Decisions } from '../edits/decisions.js';
import type { ExportTarget } from '../output/target-names.js';
import type { TargetExport } from '../targets/exporter.js';
import type { OldFolder } from './old-folder.js';

export interface MigrationRequest {
  readonly design: Architecture;
  readonly target: ExportTarget;
  readonly decisions: Decisions;
}

/** A setting of the old folder that the export drops. */
export interface MigrationStep {
  /** The ID of a component, or the name of the design. */
  readonly component: string;
  /** The change and the user's step. It does not name the component, so that equal messages can be joined. */
  readonly message: string;
  /** Ranks the line. A security step is an `exposure`. Default: `outage`. */
  readonly harm?: Harm;
  /** Stops the export until the user passes `--accept-change`. */
  readonly needsConsent?: boolean;
  /** Stops the export until the user passes `--accept-loss`. */
  readonly loss?: Pick<DataLoss, 'protection' | 'migration'>;
  /** The edit of the design that keeps the setting. Its title is the end of the sentence "To keep it, …". */
  readonly edit?: Pick<Fix, 'title' | 'changes'>;
}

export interface MigratedPart {
  /** The data of a current manifest, from which the export is made. */
  readonly kept: PreviousExport;
  /** Lists the settings that this export drops. A setting that the design states is not among them. */
  readonly review?: (built: TargetExport) => readonly MigrationStep[];
  /** Lists the new Terraform variables whose values were ignored, and can replace stores. */
  readonly listUnset?: (built: TargetExport) => readonly string[];
}

/** `kept` is the result of the parts before it. */
export type MigratePart = (old: OldFolder, kept: PreviousExport, request: MigrationRequest) => MigratedPart;
