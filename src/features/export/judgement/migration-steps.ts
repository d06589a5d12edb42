// Turns the settings that a migration drops into refusals, losses and warnings.
import { noteLine, type PlanNote } from '../../../catalogue/plan-parts/note.js';
import type { DataLoss } from '../edits/data-loss.js';
import type { Decisions } from '../edits/decisions.js';
import type { MigrationStep } from '../migration/contract.js';
import type { ExportRefusal } from './refusals.js';

interface Reviewed {
  readonly notes: readonly string[];
  readonly warnings: readonly PlanNote[];
  readonly losses: readonly DataLoss[];
  readonly refusals: readonly ExportRefusal[];
}

/** A component that was never deployed has nothing to drop. */
export function withMigrationSteps<E extends Reviewed>(exported: E, steps: readonly MigrationStep[], decisions: Decisions): E {
  const { acceptChange = [], acceptLoss = [], notDeployed = [] } = decisions;
  const warnings: PlanNote[] = [];
  const losses: DataLoss[] = [];
  const refusals: ExportRefusal[] = [];
  for (const { component, message: change, harm, needsConsent, loss, edit } of steps) {
    if (notDeployed.includes(component)) continue;
    const message = edit ? `${change} To keep it, ${edit.title}.` : change;
    if (loss && !acceptLoss.includes(component)) losses.push({ component, message, ...loss });
    else if (needsConsent && !acceptChange.includes(component))
      refusals.push({ type: 'change', component, message, ...(edit && { edit }) });
    else warnings.push({ component, message, warning: 'action', isMigration: true, ...(harm && { harm }) });
  }
  return {
    ...exported,
    notes: [...exported.notes, ...warnings.map(noteLine)],
    warnings: [...exported.warnings, ...warnings],
    losses: [...exported.losses, ...losses],
    refusals: [...exported.refusals, ...refusals],
  };
}
