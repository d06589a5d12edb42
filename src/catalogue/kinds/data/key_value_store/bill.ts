import type { Usage } from '../../../aws-resources/bill-builder.js';
import type { Bill } from '../../../contracts/bill.js';
import { GENERAL_PURPOSE, machinesBill } from '../../../aws-resources/machine-bill.js';
import type { View } from '../../../contracts/behaviour.js';
import { engineOf } from './engines/index.js';

/** A managed service, or virtual machines for the members of a group. */
export function keyValueBill(view: View<'key_value_store'>, usage: Usage): Bill {
  return (
    engineOf(view).aws.bill?.(view, usage) ??
    machinesBill(Math.max(1, view.replicas), view.instance, view.storage, usage, GENERAL_PURPOSE, view.backup)
  );
}
