import { describe, expect, test } from 'vitest';
import type { RunResults } from '../../../src/catalogue/contracts/metrics/results.js';
import { expectSameKernels, run, simulatorOf } from '../../analysis/measure/scenarios/run.js';
import { figure, ms, simulated, solved, value } from './design.js';
import { sampled } from '../../support/sample.js';

const single = (rate: number, server: string): string => `users u { rate: ${rate}/s } app_server s { ${server} } flow f { u -> s }`;

/** Nine of ten requests take 30 ms, and the others 230 ms. Ten a second keep a CPU half busy. */
const mixed = (server: string, rate = 10, way = 's'): string => `users u { rate: ${rate}/s } load_balancer lb
  app_server s { time: { read: constant(30ms), query: constant(230ms) }  ${server} }
  flow short { share: 90%  u -> ${way}: read } flow long { share: 10%  u -> ${way}: query }`;

const both = async (text: string, duration = 4000): Promise<RunResults[]> => [
  await solved(text),
  await simulated(text, { replications: 2, duration }),
];

function expectWithin(results: RunResults, metric: string, expected: number, tolerance: number): void {
  const found = value(results, metric);
  expect(Math.abs(found / expected - 1), `${metric} is ${found}, expected ${expected}`).toBeLessThan(tolerance);
}

/** The sorted latencies of `mixed` under ideal processor sharing, by a simulation that shares no code with the product. */
function idealSharing(rate: number, cpus: number, workers: number): Record<'short' | 'long', number[]> {
  let state = 12_345;
  const random = (): number => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
  const latencies = { short: [] as number[], long: [] as number[] };
  const inside: { came: number; left: number; flow: 'short' | 'long' }[] = [];
  for (let now = 0, arrival = 0; latencies.long.length < 15_000;) {
    const running = inside.slice(0, workers).sort((a, b) => a.left - b.left);
    const speed = Math.min(1, cpus / running.length);
    const [first] = running;
    const next = Math.min(arrival, now + (first?.left ?? Infinity) / speed);
    for (const request of running) request.left -= (next - now) * speed;
    now = next;
    if (first && now < arrival) {
      latencies[first.flow].push(now - first.came);
      inside.splice(inside.indexOf(first), 1);
    } else {
      inside.push(random() < 0.9 ? { came: now, left: ms(30), flow: 'short' } : { came: now, left: ms(230), flow: 'long' });
      arrival -= Math.log(random()) / rate;
    }
  }
  return { short: latencies.short.sort((a, b) => a - b), long: latencies.long.sort((a, b) => a - b) };
}

describe('threads that share CPUs', () => {
  test('stretch each request by 1 / (1 − ρ), as in M/G/1-PS', async () => {
    for (const results of await both(mixed('threads: 100'))) {
      expectWithin(results, 'flows.short.mean', ms(60), 0.05);
      expectWithin(results, 'flows.long.mean', ms(460), 0.05);
      expectWithin(results, 'components.s.utilisation', 0.5, 0.02);
    }
  });

  test.each(['', 'workers: 1', 'threads: 100  scheduling: priority'])('are absent with "%s": all requests wait equally', async (server) => {
    // Pollaczek and Khinchine: 10/s × (0.9 × 30² + 0.1 × 230²) ms² / (2 × 0.5) = 61 ms.
    for (const results of await both(mixed(server))) expectWithin(results, 'flows.short.mean', ms(30 + 61), 0.04);
  });

  test('run work within one slice to its end, as in M/D/1', async () => {
    for (const results of await both(single(250, 'threads: 100  time: constant(2ms)'), 100))
      expectWithin(results, 'flows.f.mean', ms(3), 0.02);
  });

  test('double the wait of constant work, as in M/D/1-PS', async () => {
    for (const results of await both(single(5, 'threads: 100  time: constant(100ms)')))
      expectWithin(results, 'flows.f.mean', ms(200), 0.07);
  });

  test('keep the mean of M/M/1 and lengthen its tail, which is no longer exact', async () => {
    for (const results of await both(single(10, 'threads: 100  time: 50ms'))) {
      expectWithin(results, 'flows.f.mean', ms(100), 0.03);
      expect(value(results, 'flows.f.p99')).toBeGreaterThan(1.2 * ms(100) * Math.log(100));
      expect(figure(results, 'flows.f.p99').accuracy).not.toBe('exact');
    }
  });

  test.each(
    sampled(
      'shared processors',
      [
        [10, 1, 100],
        [10, 1, 8],
        [28, 2, 100],
      ],
      1,
    ),
  )('agree with an independent simulation at %i/s with %i CPUs and %i workers', async (rate, cpus, workers) => {
    const ideal = idealSharing(rate, cpus, workers);
    for (const results of await both(mixed(`workers: ${workers}  concurrency: ${cpus}`, rate)))
      for (const [flow, all] of Object.entries(ideal)) {
        expectWithin(results, `flows.${flow}.mean`, all.reduce((sum, each) => sum + each) / all.length, 0.06);
        expectWithin(results, `flows.${flow}.p99`, all[Math.floor(0.99 * all.length)] ?? 0, 0.15);
      }
  });

  test('leave a request on the replica whose CPU limit it has used', async () => {
    const text = single(0.01, 'threads: 8  replicas: 4  cpu_share: 0.25  time: constant(1s)');
    expectWithin(await simulated(text, { replications: 2, duration: 5000 }), 'flows.f.p50', 3.9, 0.04);
  });

  test('keep their latencies in a scaled and sampled run', async () => {
    const text = mixed('threads: 100  replicas: 40', 400, 'lb -> s').replace('load_balancer lb', '$& { algorithm: random }');
    const simulateWith = await simulatorOf(text);
    const { flows } = simulateWith({ duration: 5000, replications: 2, shortcut: { scale: 4, sampleEvents: 50_000 } });
    expect(flows.map(({ latency }) => latency.mean.value)).toEqual([expect.closeTo(ms(60), 2), expect.closeTo(ms(460), 1)]);
  });

  describe.each(['s', 'lb -> s'])('called as %s', (way) => {
    const server = 'threads: 6  replicas: 2  timeout: 2s  drop_cancelled: on';

    test.each(
      sampled(`faults of processors called as ${way}`, ['fail s.replica(1)', 'fail s', 'pause s.replica(1)', 'slow s.replica(1) by 5x'], 1),
    )('return to their latency after %s', async (fault) => {
      const text = mixed(server, 20, way);
      const calm = await run(text, 1500, 'at 10s: slow s by 1x for 1s');
      const disturbed = await run(text, 1500, `at 10s: ${fault} for 2s`);
      for (const metric of ['flows.long.p50', 'components.s.utilisation']) expectWithin(disturbed, metric, value(calm, metric), 0.03);
    });

    test('give the same results in both kernels', () =>
      expectSameKernels(
        mixed(`${server}  cpu_share: 0.8  scaling: { min: 1, max: 4, delay: 5s }`, 30, way),
        'at 10s: fail s.replica(1) for 5s',
        'at 30s: pause s for 3s',
      ));
  });
});
