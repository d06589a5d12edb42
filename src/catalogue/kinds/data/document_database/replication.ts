import { leaderProtocol, type Replication } from '../../../contracts/replication.js';
import { documentLeader } from './behaviour.js';

export const documentReplication: Replication<'document_database'> = {
  protocol: (view) => leaderProtocol(documentLeader(view)),
  leader: documentLeader,
};
