import type { Replication } from '../../../contracts/replication.js';
import { quorumOf } from './behaviour.js';

export const wideColumnReplication: Replication<'wide_column_database'> = {
  protocol: (view) => {
    const { copies, read, write } = quorumOf(view);
    return { style: 'leaderless', members: copies, read, write };
  },
};
