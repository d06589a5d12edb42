import mysql from 'mysql2/promise';
import type { Open } from '../client.js';
import { poolsOf, UNLIMITED } from './sql.js';

const READ_ONLY = 'ER_OPTION_PREVENTS_STATEMENT';
const CREATE = 'CREATE TABLE IF NOT EXISTS stand_in_records (id varchar(255) PRIMARY KEY, value longtext)';
const WRITE = 'INSERT INTO stand_in_records VALUES ? ON DUPLICATE KEY UPDATE value = ?';

export const open: Open = async ({ pool: connectionLimit = UNLIMITED }, settings) => {
  const { primaries, poolOf } = poolsOf(settings, (server) => mysql.createPool({ ...server, connectionLimit }));
  for (const pool of primaries)
    await pool.query(CREATE).catch(async (error: mysql.QueryError) => {
      // A follower gets the table from its primary.
      if (error.code === READ_ONLY) return;
      await Promise.allSettled(primaries.map((each) => each.end()));
      throw error;
    });
  return {
    connect: async (shard, onReplica) => {
      const client = await poolOf(shard, onReplica).getConnection();
      return {
        read: (key) => client.query('SELECT value FROM stand_in_records WHERE id = ?', [key]),
        // MySQL skips an update that changes nothing.
        write: (keys, value) => client.query(WRITE, [keys.map((key) => [key, value]), `${Date.now()}${value.slice(13)}`]),
        delete: (key) => client.query('DELETE FROM stand_in_records WHERE id = ?', [key]),
        transact: (statement) => client.query(statement),
        release: () => client.release(),
      };
    },
  };
};
