import type { Experiment } from '../harness/experiment.js';
import { flowMetrics } from '../harness/flow-metrics.js';
import { load, succeeds, type LoadRun } from '../harness/load.js';
import { exponential, oneTo } from '../harness/random.js';
import { PGBOUNCER, startPgBouncer } from '../programs/pgbouncer.js';
import { fill, openPool, PG, POSTGRES, startPostgres } from '../programs/postgres.js';

type Queries = Readonly<Record<string, { readonly rate: number; readonly sql: () => string }>>;

const pooled = (size: number, queries: Queries, seconds = 480, repetitions = 1): Omit<Experiment<LoadRun>, 'name' | 'metrics'> => ({
  software: [PGBOUNCER, POSTGRES, PG],
  repetitions,
  async setUp(lab) {
    // The client has so many connections that requests wait only in PgBouncer.
    const pool = openPool(lab, await startPgBouncer(lab, await startPostgres(lab), size), { max: 400 });
    await fill(pool, 60);
    const flows = Object.entries(queries).map(([flow, { rate, sql }]) => [flow, { rate, send: () => succeeds(pool.query(sql())) }]);
    return () => load(lab, { seconds, flows: Object.fromEntries(flows) });
  },
});

/** Both statements of a write are one transaction, which holds the lock of its row for 100 ms. */
const hotRows = (rows: number, writes: number, reads: number): Queries => ({
  write: { rate: writes, sql: () => `update t set n = n + 1 where id = ${oneTo(rows)}; select pg_sleep(0.1)` },
  read: { rate: reads, sql: () => 'select pg_sleep(0.02)' },
});

/** PostgreSQL behind PgBouncer. */
export const POOLER: readonly Experiment<LoadRun>[] = [
  {
    name: 'pgbouncer-steady',
    ...pooled(10, { get: { rate: 40, sql: () => `select pg_sleep(${exponential(0.2).toFixed(4)})` } }),
    metrics: flowMetrics('get', 'mean', 'p50', 'p99'),
  },
  {
    name: 'pgbouncer-hot-rows',
    ...pooled(10, hotRows(4, 28, 12)),
    metrics: { ...flowMetrics('write', 'mean', 'p99'), ...flowMetrics('read', 'mean', 'p99') },
  },
  {
    name: 'pgbouncer-large-pool',
    ...pooled(60, hotRows(4, 28, 12)),
    metrics: { ...flowMetrics('write', 'mean', 'p99'), ...flowMetrics('read', 'mean') },
  },
  {
    name: 'pgbouncer-overloaded-row',
    ...pooled(10, hotRows(1, 12, 12), 60, 6),
    metrics: { ...flowMetrics('write', 'p50'), ...flowMetrics('read', 'p50') },
  },
];
