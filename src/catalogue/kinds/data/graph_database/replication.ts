import { leaderProtocol, type Replication } from '../../../contracts/replication.js';
import { graphLeader } from './behaviour.js';

export const graphReplication: Replication<'graph_database'> = {
  protocol: (view) => leaderProtocol(graphLeader(view)),
  leader: graphLeader,
};
