import type { Experiment } from '../harness/experiment.js';
import { flowMetrics } from '../harness/flow-metrics.js';
import { load, succeeds, within, type Flow, type LoadRun } from '../harness/load.js';
import { oneTo } from '../harness/random.js';
import * as mysql from '../programs/mysql.js';
import * as postgres from '../programs/postgres.js';

/** A service with one pool for both flows. Its callers wait for 2 s. */
function flowsOf(pool: { query(sql: string): Promise<unknown> }, write: () => string, read: string): Record<string, Flow> {
  return {
    write: { rate: 4, send: () => within(2, succeeds(pool.query(write()))) },
    read: { rate: 16, send: () => within(2, succeeds(pool.query(read))) },
  };
}

const metrics = { ...flowMetrics('write', 'errors'), ...flowMetrics('read', 'errors') };

/** A database loses the replica that its commits wait for. */
export const LOST_STANDBY: readonly Experiment<LoadRun>[] = [
  {
    name: 'postgres-sync-standby',
    software: [postgres.POSTGRES, postgres.PG],
    repetitions: 10,
    async setUp(lab) {
      const primary = await postgres.startPostgres(lab);
      const { kill, restart } = await postgres.startSynchronousStandby(lab, primary);
      const pool = postgres.openPool(lab, primary, { max: 10 });
      await postgres.fill(pool, 10);
      const read = 'select pg_sleep(0.02)';
      const flows = flowsOf(pool, () => `update t set n = n + 1 where id = ${oneTo(postgres.ROWS)}; ${read}`, read);
      return () => load(lab, { seconds: 40, flows, faults: { 5: kill, 25: restart } });
    },
    metrics,
  },
  {
    name: 'mysql-semi-sync',
    software: [mysql.MYSQL, mysql.MYSQL2],
    repetitions: 7,
    async setUp(lab) {
      const { source, replica, synchronised } = await mysql.startSemiSynchronousPair(lab);
      const pool = mysql.openPool(lab, source, 10);
      const write = (): string => `update app.t set n = n + 1 + sleep(0.02) where id = ${oneTo(mysql.ROWS)}`;
      await Promise.all(Array.from({ length: 10 }, () => pool.query(write())));
      const flows = flowsOf(pool, write, 'select sleep(0.02)');
      return async () => {
        await synchronised();
        return load(lab, { seconds: 38, flows, faults: { 5: replica.pause, 30: replica.resume } });
      };
    },
    metrics,
  },
];
