import { BillBuilder, type Usage } from '../../../../clouds/aws/resources/bill-builder.js';
import { prefixed } from '../../../../clouds/aws/resources/machine-bill.js';
import type { View } from '../../../../modelling/behaviour.js';
import type { Bill } from '../../../../modelling/bill.js';
import { known } from '../../../../modelling/metrics/estimate.js';
import type { GraphEngine } from '../engine.js';
import { neo4j } from './neo4j.js';

export const neptune: GraphEngine = {
  followerStep: 1,
  container: neo4j.container,
  aws: { bill },
};

function bill(view: View<'graph_database'>, usage: Usage, count: number): Bill {
  const instance = prefixed('db.', view.instance ?? 'r6g.large');
  return new BillBuilder(usage)
    .machines(known(count, 'instances'), `neptune.${instance}`, instance)
    .storage('storage', 'neptune.storage', known(view.storage, 'storage'))
    .bill();
}
