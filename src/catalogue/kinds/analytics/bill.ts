import { BillBuilder, type Usage } from '../../aws-resources/bill-builder.js';
import type { Bill } from '../../contracts/bill.js';
import type { View } from '../../contracts/behaviour.js';
import { known } from '../../contracts/metrics/estimate.js';

/** EMR instances that run all month, with or without jobs. */
export function clusterBill(view: View<'analytics_cluster'>, usage: Usage): Bill {
  const instance = view.instance ?? 'm5.xlarge';
  const nodes = known(Math.max(1, view.nodes), 'nodes');
  return new BillBuilder(usage).machines(nodes, `ec2.${instance}`, instance).machines(nodes, `emr.${instance}`, 'EMR fee').bill();
}
