import type { Bill } from '../../../contracts/bill.js';
import type { Usage } from '../../../aws-resources/bill-builder.js';
import { machinesBill, MEMORY_OPTIMIZED } from '../../../aws-resources/machine-bill.js';
import type { View } from '../../../contracts/behaviour.js';
import { engineOf } from './engines/index.js';

/** The units of a managed service, or virtual machines that run the nodes of the ring. */
export function wideColumnBill(view: View<'wide_column_database'>, usage: Usage): Bill {
  return (
    engineOf(view).aws.bill?.(view, usage) ??
    machinesBill(Math.max(1, view.replicas), view.instance, view.storage, usage, MEMORY_OPTIMIZED, view.backup)
  );
}
