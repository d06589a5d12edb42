import { metricOrZero, BillBuilder, type Usage } from '../../../clouds/aws/resources/bill-builder.js';
import type { Bill } from '../../../modelling/bill.js';
import { memoryOptimizedFor } from '../../../clouds/aws/resources/machine-bill.js';
import { searchMasters } from '../../../clouds/aws/resources/price-rules.js';
import type { View } from '../../../modelling/behaviour.js';
import { known } from '../../../modelling/metrics/estimate.js';
import { dedicatedMasters } from './aws.js';

/** Nodes of Amazon OpenSearch Service, or virtual machines that run another engine. */
export function searchBill(view: View<'search_engine'>, usage: Usage): Bill {
  const nodes = known(Math.max(1, view.nodes), 'nodes');
  // The heap takes half of a machine's memory.
  const usual = memoryOptimizedFor(2 * view.heap);
  const bytes = known(view.nodes * view.storage, 'nodes × storage');
  if (view.engine !== 'opensearch') {
    const bill = new BillBuilder(usage).machines(nodes, `ec2.${view.instance ?? usual}`, view.instance ?? usual);
    bill.storage('disks', 'ebs.hot', bytes);
    return (view.backup ? bill.storage('snapshots', 's3.hot', metricOrZero(usage, 'storage_used')) : bill).bill();
  }
  const instance = `${(view.instance ?? usual).replace(/\.search$/, '')}.search`;
  // OpenSearch Service takes a snapshot every hour and keeps it for 14 days, free of charge.
  return new BillBuilder(usage)
    .machines(nodes, `opensearch.${instance}`, instance)
    .fixed([searchMasters(dedicatedMasters(view.nodes, view))], true)
    .storage('disks', 'opensearch.storage', bytes)
    .bill();
}
