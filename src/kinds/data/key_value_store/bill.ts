import { metricOrZero, BillBuilder, type Usage } from '../../../clouds/aws/resources/bill-builder.js';
import type { Bill } from '../../../modelling/bill.js';
import { GENERAL_PURPOSE, machinesBill } from '../../../clouds/aws/resources/machine-bill.js';
import { HOURS_PER_MONTH } from '../../../clouds/aws/resources/prices.js';
import type { View } from '../../../modelling/behaviour.js';
import { derive, known } from '../../../modelling/metrics/estimate.js';

/** Virtual machines for the members of etcd and its like. DynamoDB costs its provisioned capacity, or a price per request. */
export function keyValueBill(view: View<'key_value_store'>, usage: Usage): Bill {
  if (view.engine !== 'dynamodb')
    return machinesBill(Math.max(1, view.replicas), view.instance, view.storage, usage, GENERAL_PURPOSE, view.backup);
  const bill = new BillBuilder(usage);
  const writes = metricOrZero(usage, 'writes');
  const all = metricOrZero(usage, 'throughput');
  const { read_capacity: reading, write_capacity: writing } = view;
  if (reading === undefined)
    bill.events(
      'reads of up to 4 KiB',
      'dynamodb.read',
      derive('calls - writes', [all, writes], (each, some) => Math.max(0, each - some)),
    );
  else bill.line('read capacity', 'dynamodb.rcu', known(reading * HOURS_PER_MONTH, 'provisioned units × 730 h'));
  if (writing === undefined) bill.events('writes of up to 1 KiB', 'dynamodb.write', writes);
  else bill.line('write capacity', 'dynamodb.wcu', known(writing * HOURS_PER_MONTH, 'provisioned units × 730 h'));
  const stored = usage.metrics('storage_used');
  bill.storage('storage', 'dynamodb.storage', stored && stored.value !== null ? stored : known(view.storage, 'storage'));
  if (view.backup) bill.storage('backups', 'dynamodb.backup', stored && stored.value !== null ? stored : known(view.storage, 'storage'));
  return bill.bill();
}
