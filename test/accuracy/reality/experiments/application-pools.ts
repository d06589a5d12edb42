import type { Experiment } from '../harness/experiment.js';
import { flowMetrics } from '../harness/flow-metrics.js';
import { get } from '../harness/http.js';
import { load, succeeds, type LoadRun } from '../harness/load.js';
import { exponential, oneTo } from '../harness/random.js';
import type { Server } from '../harness/server.js';
import { slow, startBackend } from '../programs/backend.js';
import { fill, openPool, PG, POSTGRES, ROWS, startPostgres, type Pool } from '../programs/postgres.js';

/** A transaction that calls another service before it commits. */
async function checkout(pool: Pool, payments: Server): Promise<void> {
  const connection = await pool.connect();
  try {
    await connection.query(`begin; update t set n = n + 1 where id = ${oneTo(ROWS)}; select pg_sleep(0.01)`);
    const paid = await get(payments.port);
    await connection.query(paid ? 'commit' : 'rollback');
    if (!paid) throw new Error('The payment has failed');
  } finally {
    connection.release();
  }
}

/** Connection pools of an application in front of PostgreSQL. */
export const APPLICATION_POOLS: readonly Experiment<LoadRun>[] = [
  {
    name: 'postgres-transaction',
    software: [POSTGRES, PG],
    repetitions: 6,
    async setUp(lab) {
      const payments = await startBackend(lab, { time: 0.25 });
      const pool = openPool(lab, await startPostgres(lab), { max: 10 });
      await fill(pool, 10);
      await checkout(pool, payments);
      const flows = {
        checkout: { rate: 20, send: () => succeeds(checkout(pool, payments)) },
        browse: { rate: 20, send: () => succeeds(pool.query('select pg_sleep(0.02)')) },
      };
      return () => load(lab, { seconds: 45, flows, faults: { 10: () => slow(payments, 4), 20: () => slow(payments, 1) } });
    },
    metrics: { ...flowMetrics('checkout', 'mean'), ...flowMetrics('browse', 'mean', 'p99') },
  },
  {
    name: 'postgres-max-connections',
    software: [POSTGRES, PG],
    repetitions: 1,
    async setUp(lab) {
      const database = await startPostgres(lab, ['max_connections=20', 'superuser_reserved_connections=0']);
      // Four instances of a service. 10 s is the default of node-postgres.
      const pools = Array.from({ length: 4 }, () => openPool(lab, database, { max: 10, idleTimeoutMillis: 10_000 }));
      await pools[0].query('select 1');
      const send = (): Promise<boolean> => succeeds(pools[oneTo(4) - 1].query(`select pg_sleep(${exponential(0.4).toFixed(4)})`));
      return () => load(lab, { seconds: 270, flows: { get: { rate: 40, send } } });
    },
    metrics: flowMetrics('get', 'errors', 'mean'),
  },
];
