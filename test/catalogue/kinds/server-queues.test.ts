import { describe, expect, test } from 'vitest';
import { figure, simulated, solved, value } from './design.js';
import { sampled } from '../../support/sample.js';

const RUN = { duration: 1500, replications: 2 };

/** Ratio of lost requests in M/M/c+D, from the density of the offered wait (Baccelli & Hébuterne, "On queues with impatient customers", 1981). */
function lossWithPatience(rate: number, service: number, servers: number, patience: number): number {
  const [load, capacity] = [rate * service, servers / service];
  // The states with a free server, relative to the last of them.
  let free = 0;
  for (let busy = servers - 1, term = 1; busy >= 0; term *= busy / load, busy--) free += term;
  const growth = Math.exp((rate - capacity) * patience);
  const lost = (rate * growth) / capacity;
  return lost / (free + (rate * (growth - 1)) / (rate - capacity) + lost);
}

describe('`queue_timeout`', () => {
  const design = (server: string, rate: number): string =>
    `users u { rate: ${rate}/s } ${server.replace('}', ' time: 200ms  queue_timeout: 500ms }')} flow f { u -> s }`;

  test.each(
    sampled(
      'servers with patience',
      [
        ['app_server s { concurrency: 8 }', 45],
        ['app_server s { concurrency: 8 }', 36],
        ['app_server s { workers: 4  replicas: 2 }', 45],
        ['app_server s { threads: 8  concurrency: 100 }', 45],
        ['web_server s { concurrency: 8 }', 45],
      ],
      2,
    ),
  )('%s at %i/s is M/M/8+D', async (server, rate) => {
    const run = await simulated(design(server, rate), RUN);
    expect(Math.abs(value(run, 'flows.f.rejected') / lossWithPatience(rate, 0.2, 8, 0.5) - 1)).toBeLessThan(0.1);
    expect(run.notes.join()).not.toContain('no steady state');
  });

  test('bounds the wait of every answered request', async () => {
    const text = 'users u { rate: 20/s } app_server s { time: constant(100ms)  queue_timeout: 300ms } flow f { u -> s }';
    const run = await simulated(text, { duration: 100 });
    expect(value(run, 'flows.f.p999')).toBeCloseTo(0.4, 2);
    expect(value(run, 'flows.f.throughput')).toBeCloseTo(10, 0);
  });

  test('does not limit the wait of a thread for a CPU', async () => {
    const text = 'users u { rate: 8/s } app_server s { threads: 1000  time: 100ms  queue_timeout: 10ms } flow f { u -> s }';
    expect(value(await simulated(text, { duration: 100 }), 'flows.f.errors')).toBe(0);
  });

  test.each(['app_server s { concurrency: 8 }', 'app_server s { workers: 8 }'])(
    'the solver estimates an overload of %s',
    async (server) => {
      const errors = figure(await solved(design(server, 45)), 'flows.f.errors');
      expect(errors.doubt?.cause).toBe('queue_timeout');
      expect(errors.value! / lossWithPatience(45, 0.2, 8, 0.5)).toBeCloseTo(1, 0);
    },
  );

  test('the solver has a doubt only when a wait can reach it', async () => {
    const doubt = async (rate: number) => figure(await solved(design('app_server s { concurrency: 8 }', rate)), 'flows.f.p99').doubt?.cause;
    expect([await doubt(5), await doubt(30)]).toEqual([undefined, 'queue_timeout']);
  });
});

describe('`drop_cancelled`', () => {
  const design = (server: string, way = 'u -> s { timeout: 1s }', others = ''): string =>
    `users u { rate: 60/s } app_server s { time: constant(100ms)  ${server} } ${others} flow f { ${way} }`;
  const run = (text: string) => simulated(text, { duration: 100, replications: 1 });

  test.each(['concurrency: 4', 'workers: 4'])('with %s, requests pile up only without it', async (server) => {
    // The queue grows by 20 requests a second.
    expect(value(await run(design(server)), 'components.s.in_flight')).toBeGreaterThan(800);
    const dropping = await run(design(`${server}  drop_cancelled: on`));
    // Little's law: each request stays for about its timeout.
    expect(value(dropping, 'components.s.in_flight') / 60).toBeCloseTo(1.05, 0);
    expect(dropping.notes.join()).not.toContain('no steady state');
  });

  test.each([
    ['load_balancer m', true],
    ['web_server m', true],
    ['app_server m { drop_cancelled: on }', true],
    ['app_server m', false],
  ])('a cancellation passes %s: %s', async (middle, passes) => {
    const text = design('concurrency: 4  drop_cancelled: on', 'u -> m { timeout: 1s }\nm -> s', middle);
    expect(value(await run(text), 'components.s.queue_length') < 100).toBe(passes);
  });

  test('a proxy drops nothing for a server without it', async () => {
    const text = design('concurrency: 4', 'u -> m { timeout: 1s }\nm -> s\nm -> t', 'web_server m app_server t { drop_cancelled: on }');
    expect(value(await run(text), 'components.s.queue_length')).toBeGreaterThan(800);
  });

  test('the solver leaves frequent timeouts to a simulation', async () => {
    const doubt = async (server: string) => figure(await solved(design(server)), 'flows.f.errors').doubt?.cause;
    expect(await doubt('concurrency: 4  drop_cancelled: on')).toBe('cancelled_requests');
    expect(await doubt('threads: 4  concurrency: 8')).toBe('abandoned_threads');
    expect(await doubt('concurrency: 40  drop_cancelled: on')).toBeUndefined();
  });
});
