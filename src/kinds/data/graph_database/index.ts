import { followerRange, instanceRange } from '../../../modelling/sizing.js';
import { graphDatabaseOnAws } from './aws.js';
import { graphDatabase } from './behaviour.js';
import { graphBill } from './bill.js';
import { graphDatabaseRules } from './checks.js';
import { graphContainer } from './container.js';
import { graphReplication } from './replication.js';
import { defineKind } from '../../define-kind.js';

export const graphDatabaseKind = defineKind('graph_database', {
  behaviour: graphDatabase,
  rules: graphDatabaseRules,
  clouds: { aws: { plan: graphDatabaseOnAws, bill: graphBill } },
  sizing: (view) => [followerRange(view.replicas, view.engine === 'neo4j' ? 2 : 1), instanceRange(view, { usual: 8 })],
  partition: graphReplication,
  container: graphContainer,
});
