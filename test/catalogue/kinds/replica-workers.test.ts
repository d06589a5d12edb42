// Behind a load balancer, each replica has its own workers.
import { describe, expect, test } from 'vitest';
import { simulated, solved, value } from './design.js';

const RUNS = { duration: 300, replications: 3 };

/** Three replicas that hold a request for 100 ms: in their own service, or in a call. */
function replicas(balancer: string, server: string, makesCalls: boolean, rate = 30, timeout = '3s'): string {
  return `users u { rate: ${rate}/s } load_balancer b { ${balancer} }
    app_server s { replicas: 3  ${server}  time: ${makesCalls ? 'constant(1us)' : 'exponential(100ms)'} }
    ${makesCalls ? 'app_server t { time: exponential(100ms)  concurrency: 1000 }' : ''}
    flow f { u -> b\n b -> s { timeout: ${timeout} }\n ${makesCalls ? 's -> t' : ''} }`;
}

async function during(fault: string, text: string) {
  return simulated(`${text} scenario x { duration: 50s\n at 5s: ${fault} for 30s }`, { scenario: 'x', replications: 3 });
}

test('workers without calls are the same as concurrency', async () => {
  const run = (server: string) => during('pause s.replica(1)', replicas('engine: nginx', server, false));
  expect((await run('workers: 4')).flows).toEqual((await run('concurrency: 4')).flows);
});

describe('workers that wait for calls', () => {
  test('are an M/M/c queue in each replica with random routing', async () => {
    const run = await simulated(replicas('algorithm: random', 'workers: 2', true, 36), { duration: 1000, replications: 3 });
    // Erlang C for 1.2 erlangs on 2 servers is 0.45, and the queue drains at 20 − 12 requests a second. One pool would give 108 ms.
    expect(value(run, 'flows.f.mean') / (0.1 + 0.45 / 8)).toBeCloseTo(1, 1);
  });

  test('count for least connections while requests wait for them', async () => {
    const mean = async (server: string, makesCalls: boolean) =>
      value(await simulated(replicas('algorithm: least_connections', server, makesCalls, 45), { ...RUNS, duration: 1000 }), 'flows.f.mean');
    expect((await mean('workers: 2', true)) / (await mean('concurrency: 2', false))).toBeCloseTo(1, 1);
  });

  test('reject as many requests at a queue timeout as servers do', async () => {
    const errors = async (server: string, makesCalls: boolean) =>
      value(await simulated(replicas('algorithm: random', `${server}  queue_timeout: 100ms`, makesCalls, 54), RUNS), 'flows.f.errors');
    expect((await errors('workers: 2', true)) / (await errors('concurrency: 2', false))).toBeCloseTo(1, 1);
  });

  test.each([
    ['engine: nginx', 'pause s.replica(1)', 30, '3s'],
    ['engine: haproxy  health_check: { interval: 1s, path: "/" }', 'pause s.replica(1)', 30, '3s'],
    // The load leaves a queue at the replica that fails.
    ['algorithm: random', 'fail s.replica(1)', 110, '60s'],
  ])('lose as many requests as servers do with %s at `%s`', async (balancer, fault, rate, timeout) => {
    const errors = async (server: string, makesCalls: boolean) =>
      value(await during(fault, replicas(balancer, server, makesCalls, rate, timeout)), 'flows.f.errors');
    expect(Math.abs((await errors('workers: 4', true)) - (await errors('concurrency: 4', false)))).toBeLessThan(0.01);
  });

  test('fail their waiting requests when the replica fails', async () => {
    const text = replicas('algorithm: random', 'workers: 1', true, 90, '60s');
    const run = await simulated(`${text} scenario x { duration: 11s\n at 10s: fail s for 1ms }`, { scenario: 'x', replications: 3 });
    // About 600 of 990 requests wait at the failure. They must not be served after the restart.
    expect(value(run, 'flows.f.errors')).toBeGreaterThan(0.5);
  });
});

describe('the queue for workers that wait for calls', () => {
  const run = (server: string, makesCalls: boolean, rate: number) =>
    simulated(replicas('algorithm: random', server, makesCalls, rate), RUNS);

  test('is that of M/M/c/K in each replica, and a doubt of the solver', async () => {
    // With 2 erlangs on 2 servers and 1 waiting place, the weights of the states are 1, 2, 2 and 2.
    expect(value(await run('workers: 2  queue: 1', true, 60), 'flows.f.rejected')).toBeCloseTo(2 / 7, 1.8);
    expect(JSON.stringify(await solved(replicas('', 'workers: 2  queue: 1', true)))).toContain('replica_queues');
  });

  test('is one M/M/c/K queue without a load balancer, also in the solver', async () => {
    const text = `users u { rate: 20/s } app_server s { replicas: 2  workers: 1  queue: 1  time: constant(1us) }
      app_server t { time: exponential(100ms)  concurrency: 1000 } flow f { u -> s -> t }`;
    for (const results of [await solved(text), await simulated(text, RUNS)])
      expect(value(results, 'flows.f.rejected')).toBeCloseTo(2 / 7, 1.6);
  });

  test('is not that of the CPUs', async () => {
    // M/M/1/5 rejects 1.6% at half of its capacity, and M/M/1/1 a third.
    expect(value(await run('workers: 5  concurrency: 1  queue: 0', false, 15), 'flows.f.rejected')).toBeLessThan(0.03);
  });

  test('sheds as much load by CoDel as servers do, which is a doubt of the solver', async () => {
    const refused = async (server: string, makesCalls: boolean) =>
      value(await run(`${server}  codel: { target: 50ms }`, makesCalls, 54), 'flows.f.refused');
    expect((await refused('workers: 2', true)) / (await refused('concurrency: 2', false))).toBeCloseTo(1, 0.7);
    expect(JSON.stringify(await solved(replicas('', 'workers: 2  codel: {}', true)))).toContain('"codel"');
  });
});

describe('the connection pool of a replica behind a load balancer', () => {
  const pools = (calls: string): string => `users u { rate: 36/s } load_balancer b { algorithm: random  time: 0ms }
    app_server s { replicas: 3  connection_pool: 2  time: constant(1us) } cache c { time: 0ms  ttl: 1us }
    sql_database db { time: exponential(100ms)  concurrency: 100 } flow f { u -> b -> s\n ${calls} }`;

  test.each([
    ['s -> db: read', 'flows.f'],
    ['transaction db { s -> db: read }', 'flows.f'],
    ['parallel { s -> db: read\n s -> c: write }', 'flows.f'],
    ['s ~> db: read', 'components.db'],
  ])('is an M/M/c queue of its own for `%s`', async (calls, subject) => {
    const run = await simulated(pools(calls), RUNS);
    // One pool for all replicas would give 108 ms.
    expect(value(run, `${subject}.mean`) / (0.1 + 0.45 / 8)).toBeCloseTo(1, 0.8);
  });

  test('is a doubt of the solver', async () => {
    expect(JSON.stringify(await solved(pools('s -> db: read')))).toContain('replica_threads');
  });
});
