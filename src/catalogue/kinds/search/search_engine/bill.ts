import { metricOrZero, BillBuilder, type Usage } from '../../../aws-resources/bill-builder.js';
import type { Bill } from '../../../contracts/bill.js';
import { memoryOptimizedFor } from '../../../aws-resources/machine-bill.js';
import type { View } from '../../../contracts/behaviour.js';
import { known } from '../../../contracts/metrics/estimate.js';
import { engineOf } from './engines/index.js';

/** Nodes of a managed service, or virtual machines that run the engine. */
export function searchBill(view: View<'search_engine'>, usage: Usage): Bill {
  // The heap takes half of a machine's memory.
  const instance = view.instance ?? memoryOptimizedFor(2 * view.heap);
  const managed = engineOf(view).aws.bill;
  if (managed) return managed(view, usage, instance);
  const bill = new BillBuilder(usage).machines(known(Math.max(1, view.nodes), 'nodes'), `ec2.${instance}`, instance);
  bill.storage('disks', 'ebs.hot', known(view.nodes * view.storage, 'nodes × storage'));
  return (view.backup ? bill.storage('snapshots, for `backup`', 's3.hot', metricOrZero(usage, 'storage_used')) : bill).bill();
}
