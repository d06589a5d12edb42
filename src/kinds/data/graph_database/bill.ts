import { BillBuilder, type Usage } from '../../../clouds/aws/resources/bill-builder.js';
import type { Bill } from '../../../modelling/bill.js';
import { machinesBill, MEMORY_OPTIMIZED, prefixed } from '../../../clouds/aws/resources/machine-bill.js';
import type { View } from '../../../modelling/behaviour.js';
import { known } from '../../../modelling/metrics/estimate.js';

/** Instances of Neptune, or virtual machines that run Neo4j. */
export function graphBill(view: View<'graph_database'>, usage: Usage): Bill {
  const count = 1 + Math.max(0, view.replicas);
  if (view.engine === 'neo4j') return machinesBill(count, view.instance, view.storage, usage, MEMORY_OPTIMIZED, view.backup);
  const instance = prefixed('db.', view.instance ?? 'r6g.large');
  return new BillBuilder(usage)
    .machines(known(count, 'instances'), `neptune.${instance}`, instance)
    .storage('storage', 'neptune.storage', known(view.storage, 'storage'))
    .bill();
}
