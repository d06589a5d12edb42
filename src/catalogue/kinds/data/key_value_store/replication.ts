import { leaderProtocol, MANAGED, type Replication } from '../../../contracts/replication.js';
import { keyValueLeader } from './behaviour.js';
import { whenSilent } from './elections.js';
import { engineOf } from './engines/index.js';

/** Raft commits an entry when a majority has it. */
export const keyValueReplication: Replication<'key_value_store'> = {
  protocol: (view) => {
    const raft = leaderProtocol(keyValueLeader(whenSilent(view)));
    return engineOf(view).partition ? { ...raft, ...MANAGED } : raft;
  },
  leader: (view) => (engineOf(view).partition ? null : keyValueLeader(view)),
};
