import { followerRange, instanceRange } from '../../../contracts/sizing.js';
import { graphDatabaseOnAws } from './aws.js';
import { graphDatabase } from './behaviour.js';
import { graphBill } from './bill.js';
import { graphDatabaseRules } from './checks.js';
import { graphReplication } from './replication.js';
import { defineKind } from '../../define-kind.js';
import { engineOf } from './engines/index.js';

export const graphDatabaseKind = defineKind('graph_database', {
  behaviour: graphDatabase,
  rules: graphDatabaseRules,
  clouds: { aws: { plan: graphDatabaseOnAws, bill: graphBill } },
  sizing: (view) => [followerRange(view.replicas, engineOf(view).followerStep), instanceRange(view, { usual: 8 })],
  partition: graphReplication,
  container: (view, key) => engineOf(view).container(view, key),
});
