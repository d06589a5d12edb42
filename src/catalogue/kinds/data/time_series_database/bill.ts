import type { Bill } from '../../../contracts/bill.js';
import type { Usage } from '../../../aws-resources/bill-builder.js';
import { machinesBill, memoryOptimizedFor } from '../../../aws-resources/machine-bill.js';
import type { View } from '../../../contracts/behaviour.js';

/** Virtual machines that run the nodes, with their disks. */
export function timeSeriesBill(view: View<'time_series_database'>, usage: Usage): Bill {
  return machinesBill(Math.max(1, view.replicas), view.instance, view.storage, usage, memoryOptimizedFor(view.memory), view.backup);
}
