import { randomUUID } from 'node:crypto';
import pg from 'pg';
import type { Open } from '../client.js';
import { reporter } from '../failure.js';
import { poolsOf, UNLIMITED } from './sql.js';

const READ_ONLY = '25006';
const CREATE =
  "SELECT pg_advisory_xact_lock(hashtext('stand_in')); CREATE TABLE IF NOT EXISTS stand_in_records (id text PRIMARY KEY, value text)";
const WRITE = 'INSERT INTO stand_in_records SELECT unnest($1::text[]), $2 ON CONFLICT (id) DO UPDATE SET value = excluded.value';
const REPLICAS = 'SELECT count(DISTINCT application_name) FROM pg_stat_activity WHERE starts_with(application_name, $1)';
const REPLICA = randomUUID().slice(0, 8);

export const open: Open = async ({ id, pool: max = UNLIMITED, idleTimeout = 10 }, settings) => {
  const name = `stand_in ${settings.service.slice(-40)} `;
  const { primaries, poolOf } = poolsOf(settings, (server) =>
    new pg.Pool({ ...server, max, idleTimeoutMillis: 1000 * idleTimeout, application_name: name + REPLICA })
      .on('error', reporter(id))
      .on('connect', (client) => client.on('error', reporter(id))),
  );
  for (const pool of primaries)
    await pool.query(CREATE).catch((error: pg.DatabaseError) => {
      // A follower gets the table from its primary.
      if (error.code !== READ_ONLY) throw error;
    });
  return {
    replicas: async () => Number((await primaries[0].query(REPLICAS, [name])).rows[0].count),
    connect: async (shard, onReplica) => {
      const client = await poolOf(shard, onReplica).connect();
      return {
        read: (key) => client.query('SELECT value FROM stand_in_records WHERE id = $1', [key]),
        write: (keys, value) => client.query(WRITE, [keys, value]),
        delete: (key) => client.query('DELETE FROM stand_in_records WHERE id = $1', [key]),
        transact: (statement) => client.query(statement),
        release: () => client.release(),
      };
    },
  };
};
