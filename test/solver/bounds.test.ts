import { describe, expect, test } from 'vitest';
import { figure, simulated, solved, value } from '../kinds/design.js';

/** The solver ignores CoDel during an overload. Requests take at least 50 ms, and `later` gets at most 120 of them a second. */
const SHEDDING = `users u { rate: 120/s } app_server s { time: constant(10ms)  codel: { } }
  app_server far { time: constant(40ms)  concurrency: 100 } flow f { u -> s\ns -> far }`;

describe('bounds of values that ignore a feature', () => {
  test('a latency fails when it exceeds its limit without any wait', async () => {
    const results = await solved(`${SHEDDING} expect p50(f) < 45ms  expect p50(f) < 60ms`);
    expect(results.expectations.map(({ passed }) => passed)).toEqual([false, null]);
    expect(results.expectations[0]?.reason).toBe('at least 48.5ms in any case');
  });

  test('the simulation stays within them', async () => {
    const [formulas, run] = [await solved(SHEDDING), await simulated(SHEDDING, { duration: 60, replications: 2 })];
    for (const metric of ['mean', 'p50', 'p99'])
      expect(value(run, `flows.f.${metric}`)).toBeGreaterThan(figure(formulas, `flows.f.${metric}`).bounds?.low ?? Infinity);
  });

  test('the lowest latency is that of cache hits, which may be the only answers', async () => {
    const results = await solved(`users u { rate: 120/s } app_server s { time: constant(10ms)  codel: { } }
      cache c { keys: 1000000  capacity: 1MiB  entry_size: 1KiB  popularity: uniform } app_server far { time: constant(1s)  concurrency: 999 }
      flow f { u -> s\ns -> c: read\n  on miss -> far }`);
    expect(figure(results, 'flows.f.mean').bounds?.low).toBeCloseTo(0.01, 3);
  });

  test('the highest utilisation counts every retry', async () => {
    const design = (options: string): string => `users u { rate: 100/s } users v { rate: 100/s } load_balancer l { shed: 50% }
      app_server s { time: 30ms  concurrency: 4 } app_server later { time: 1ms } flow f { u -> l -> s\ns -> later ${options} } flow g { v -> s }`;
    const highest = async (options: string): Promise<number | undefined> =>
      figure(await solved(design(options)), 'components.later.utilisation').bounds?.high;
    expect(await highest('')).toBeCloseTo(0.1, 9);
    expect(await highest('{ timeout: 1s, retries: 2 }')).toBeCloseTo(0.3, 9);
  });

  test('users who wait for answers meet no errors without a timeout or a limit', async () => {
    const design = (load: string): string => `users u { ${load} } app_server s { time: 1ms  concurrency: 10  threads: 10 }
      app_server far { time: constant(99ms)  concurrency: 100 } flow f { u -> s\ns -> far } expect errors(f) < 1%`;
    expect((await solved(design('rate: 99.9/s'))).expectations[0]?.passed).toBeNull();
    expect((await solved(design('count: 300  think: 1s'))).expectations[0]?.passed).toBe(true);
  });

  test('threads that wait for their own server can block each other for ever', async () => {
    const results = await solved(`users u { count: 100  think: 1s } app_server s { time: 1ms  concurrency: 10  threads: 10 }
      app_server far { time: 99ms  concurrency: 100 } flow f { u -> s\ns -> far\nfar -> s } expect errors(f) < 1%`);
    expect(results.expectations[0]).toMatchObject({ passed: null, reason: expect.stringContaining('for ever') as string });
  });

  test('other values have none', async () => {
    const results = await solved('users u { rate: 50/s } app_server s { time: 10ms } flow f { u -> s }');
    expect(figure(results, 'flows.f.mean').bounds).toBeUndefined();
    expect(figure(results, 'components.s.utilisation').bounds).toBeUndefined();
  });
});
