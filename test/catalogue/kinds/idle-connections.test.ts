import { describe, expect, test } from 'vitest';
import { findings, simulated, solved, value } from './design.js';

const design = (callers: string, database = ''): string =>
  `users u { rate: 40/s } sql_database db { connections: 12  concurrency: 12  time: exponential(200ms)  ${database} } ${callers}`;
const replicas = (idle: string, pool = 10): string =>
  `app_server app { replicas: 3  time: 10us  connection_pool: ${pool}  pool_idle_timeout: ${idle} } flow f { u -> app -> db: read }`;

const errors = async (text: string): Promise<number> => value(await simulated(text), 'flows.f.errors');

/** Erlang's loss formula. */
function loss(servers: number, load: number): number {
  return servers === 0 ? 1 : 1 / (1 + servers / (load * loss(servers - 1, load)));
}

describe('idle connections of pools', () => {
  test('leave the whole limit to all replicas when they close at once', async () => {
    expect(await errors(design(replicas('1us')))).toBeCloseTo(loss(12, 8), 1.8);
  });

  test('divide the limit among the replicas when they stay open', async () => {
    // An even division, which loses least, gives each replica 4 connections.
    const found = await errors(design(replicas('10s')));
    expect(found).toBeGreaterThan(0.95 * loss(4, 8 / 3));
    expect(found).toBeLessThan((loss(3, 8 / 3) + loss(4, 8 / 3) + loss(5, 8 / 3)) / 3 + 0.01);
  });

  test('keep out other callers and their transactions', async () => {
    const callers = ['a', 'b', 'c'].map((name) => `app_server ${name} { time: 10us  connection_pool: 10 }`).join(' ');
    const flows = `flow f { share: 33.4%  u -> a  transaction db { a -> db: read } }
      flow g { share: 33.3%  u -> b -> db: read } flow h { share: 33.3%  u -> c -> db: read }`;
    expect(await errors(design(`${callers} ${flows}`))).toBeGreaterThan(2 * loss(12, 8));
  });

  test('reject nothing when the pools fit, or behind a pooler', { tags: 'release' }, async () => {
    expect(await errors(design(replicas('10s', 4)))).toBeLessThan(1e-3);
    expect(await errors(design(replicas('10s'), 'pooler: on'))).toBeLessThan(1e-3);
  });

  test('stay with the replica that a load balancer has selected', async () => {
    const balanced = replicas('10s').replace('u -> app', 'u -> b -> app');
    const run = await simulated(design(`load_balancer b { algorithm: random } ${balanced}`), { duration: 200, replications: 3 });
    expect(value(run, 'flows.f.errors')).toBeGreaterThan(0.95 * loss(4, 8 / 3));
  });

  test.each([
    ['shards', 'shards: 2', '', 10, null],
    ['reads from replicas', 'replicas: 2  read_from: replicas', '', 10, null],
    ['a caller without a pool', '', 'app_server other flow g { share: 1%  u -> other -> db: read }', 4, null],
    ['shards and pools that fit', 'shards: 2', '', 4, true],
    ['shards behind a pooler', 'shards: 2  pooler: on', '', 10, true],
  ])('decide whether errors are known with %s', async (_, database, others, pool, passed) => {
    const { expectations } = await solved(`${design(replicas('10s', pool), database)} ${others} expect errors(f) < 20%`);
    expect(expectations).toMatchObject([{ passed, ...(passed ? {} : { ignored: [{ component: 'db', property: 'connections' }] }) }]);
  });

  test.each([
    [10, 'data/too-many-connections'],
    [4, 'component/ignored-value'],
  ])('have one finding with pools of %i beside a caller without one', async (pool, code) => {
    const all = await findings(`${design(replicas('10s', pool))} app_server other flow g { share: 1%  u -> other -> db: read }`);
    expect(all.map((each) => each.code).filter((each) => /too-many-conn|ignored-value/.test(each))).toEqual([code]);
  });

  test('are a doubt of the solver', async () => {
    expect(JSON.stringify(await solved(design(replicas('10s'))))).toContain('idle_connections');
  });
});
