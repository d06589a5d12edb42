import { BillBuilder, type Usage } from '../../../clouds/aws/resources/bill-builder.js';
import type { Bill } from '../../../modelling/bill.js';
import { machinesBill, MEMORY_OPTIMIZED, prefixed } from '../../../clouds/aws/resources/machine-bill.js';
import type { View } from '../../../modelling/behaviour.js';
import { known } from '../../../modelling/metrics/estimate.js';

/** Instances of DocumentDB, or virtual machines that run MongoDB. */
export function documentBill(view: View<'document_database'>, usage: Usage): Bill {
  const count = Math.max(1, view.shards) * (1 + Math.max(0, view.replicas));
  if (view.engine === 'mongodb') return machinesBill(count, view.instance, view.storage, usage, MEMORY_OPTIMIZED, view.backup);
  const instance = prefixed('db.', view.instance ?? 'r6g.large');
  const bill = new BillBuilder(usage)
    .machines(known(count, 'instances'), `docdb.${instance}`, instance)
    .storage('storage', 'docdb.storage', known(Math.max(1, view.shards) * view.storage, 'shards × storage'));
  return (view.backup ? bill.storage('backups', 'docdb.backup', known(view.shards * view.storage, 'as much as the storage')) : bill).bill();
}
