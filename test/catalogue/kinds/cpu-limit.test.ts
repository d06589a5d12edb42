import { describe, expect, test } from 'vitest';
import { figure, simulated, solved, value } from './design.js';

const design = (server: string, rate: number, more = ''): string =>
  `users u { rate: ${rate}/s } app_server s { ${server} } flow f { u -> s } ${more}`;

/** Sorted latencies of one container in milliseconds, from steps of 0.1 ms. `work` and `quota` are numbers of steps. */
function stepwise(rate: number, work: number, quota: number, threads: number, steps: number): number[] {
  let state = 4711;
  const gap = (): number => (-Math.log((state = (state * 16807) % 2147483647) / 2147483647) * 1e4) / rate;
  const inside: { came: number; left: number }[] = [];
  const latencies: number[] = [];
  for (let step = 0, next = gap(), budget = 0; step < steps; step++) {
    if (step % 1000 === 0) budget = quota;
    for (; next <= step; next += gap()) inside.push({ came: step, left: work });
    for (let at = 0; at < Math.min(threads, inside.length) && budget > 0; at++, budget--) inside[at]!.left--;
    while (inside[0]?.left === 0) latencies.push((step + 1 - inside.shift()!.came) / 10);
  }
  return latencies.sort((one, other) => one - other);
}

describe('a CPU limit', () => {
  test('does not slow a request that fits into the quota', async () => {
    const text = design('replicas: 2  cpu_share: 0.1  time: constant(5ms)', 1);
    for (const results of [await solved(text), await simulated(text, { duration: 5000 })]) {
      expect(value(results, 'flows.f.p50')).toBeCloseTo(0.005, 4);
      expect(value(results, 'components.s.utilisation')).toBeCloseTo(0.005 / 0.2, 2);
    }
  });

  test.each([1, 8])('with %i threads agrees with a simulation in small steps', async (threads) => {
    const right = stepwise(15, 200, 500, threads, 10_000_000);
    const run = await simulated(design(`cpu_share: 0.5  concurrency: ${threads}  time: constant(20ms)`, 15), { duration: 1000 });
    const mean = right.reduce((sum, each) => sum + each) / right.length;
    expect(Math.abs((1000 * value(run, 'flows.f.mean')) / mean - 1)).toBeLessThan(0.05);
    expect(Math.abs((1000 * value(run, 'flows.f.p95')) / right[Math.floor(0.95 * right.length)]! - 1)).toBeLessThan(0.08);
    expect(value(run, 'components.s.utilisation')).toBeCloseTo(0.6, 1);
  });

  test('spreads a long request over the periods', async () => {
    // 1 s of work needs 40 quotas of 25 ms.
    const text = 'schedule u { every: 10s } app_server s { cpu_share: 0.25  time: constant(1s) } flow f { u -> s }';
    const mean = value(await simulated(text, { duration: 100 }), 'flows.f.mean');
    expect([mean > 3.8, mean < 4]).toEqual([true, true]);
  });

  test.each(['u -> s', 'u -> b -> s'])('bounds the throughput of %s, also after a failure', async (way) => {
    const text = `users u { rate: 400/s } load_balancer b app_server s { replicas: 2  cpu_share: 1.5  concurrency: 8  queue: 20  time: 10ms }
      flow f { ${way} } scenario restart { duration: 60s  at 1s: fail s for 1ms }`;
    const run = await simulated(text, { scenario: 'restart', replications: 2 });
    expect(value(run, 'flows.f.throughput') / 300).toBeCloseTo(1, 1);
  });

  test('autoscaling follows the used share of the limit', async () => {
    // 0.6 CPUs of work at 60 % of 0.25 CPUs need four replicas.
    const server = 'cpu_share: 0.25  concurrency: 4  time: constant(5ms)  scaling: { min: 1, max: 20, delay: 1s }';
    const text = design(server, 115, 'scenario start { duration: 20m  at 1s: slow s by 1x }');
    expect(value(await solved(text), 'components.s.instances')).toBe(4);
    expect(value(await simulated(text, { scenario: 'start', replications: 1 }), 'components.s.instances') / 4.3).toBeCloseTo(1, 0);
  });

  test('the solver has a doubt unless throttling is rare', async () => {
    const doubt = async (rate: number) => figure(await solved(design('cpu_share: 0.5  time: 2ms', rate)), 'flows.f.p99').doubt?.cause;
    expect([await doubt(10), await doubt(150), await doubt(240)]).toEqual([undefined, 'cpu_throttling', 'cpu_throttling']);
  });
});
