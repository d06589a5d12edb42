import type { Usage } from '../../../aws-resources/bill-builder.js';
import type { Bill } from '../../../contracts/bill.js';
import { machinesBill, MEMORY_OPTIMIZED } from '../../../aws-resources/machine-bill.js';
import type { View } from '../../../contracts/behaviour.js';
import { engineOf } from './engines/index.js';

/** Instances of a managed service, or virtual machines that run the engine. */
export function documentBill(view: View<'document_database'>, usage: Usage): Bill {
  const count = Math.max(1, view.shards) * (1 + Math.max(0, view.replicas));
  return (
    engineOf(view).aws.bill?.(view, usage, count) ?? machinesBill(count, view.instance, view.storage, usage, MEMORY_OPTIMIZED, view.backup)
  );
}
