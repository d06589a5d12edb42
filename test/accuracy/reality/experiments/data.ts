// The common parts of the experiments on data.
import type { Experiment } from '../harness/experiment.js';
import type { Lab } from '../harness/lab.js';
import * as postgres from '../programs/postgres.js';

export type Variant<Run> = (isRepaired: boolean) => Omit<Experiment<Run>, 'name'>;

export const pair = <Run>(name: string, repair: string, variant: Variant<Run>): Experiment<Run>[] => [
  { name: `data-${name}`, ...variant(false) },
  { name: `data-${name}-${repair}`, ...variant(true) },
];

export const INCREMENT = 'update t set n = n + 1 where id = $1 returning n';

/** The column `n` of the first row of a result. */
export async function numberOf(pool: Pick<postgres.Pool, 'query'>, sql: string, ...values: unknown[]): Promise<number> {
  return Number(((await pool.query(sql, values)).rows[0] as { n: unknown }).n);
}

export async function database(lab: Lab, connections: number, schema: string): Promise<postgres.Pool> {
  const pool = postgres.openPool(lab, await postgres.startPostgres(lab), { max: connections, user: 'postgres' });
  await pool.query(schema);
  await postgres.fill(pool, connections);
  return pool;
}
