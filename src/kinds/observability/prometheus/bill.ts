import type { Bill } from '../../../modelling/bill.js';
import type { Usage } from '../../../clouds/aws/resources/bill-builder.js';
import { taskLines } from '../../../clouds/aws/resources/machine-bill.js';
import type { View } from '../../../modelling/behaviour.js';
import { known } from '../../../modelling/metrics/estimate.js';

export function prometheusBill(view: View<'prometheus'>, usage: Usage): Bill {
  return taskLines(view, usage)
    .storage('disks', 'ebs.hot', known(view.storage * Math.max(1, view.replicas), 'replicas × storage'))
    .bill();
}
