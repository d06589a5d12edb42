import { describe, expect, test } from 'vitest';
import { solved, value } from '../../catalogue/kinds/design.js';

// The expected values come from an independent event simulator, with its 95% intervals.

/** Compares metrics of a solved design with simulated values. Each has its interval, and the solver may be off by a tenth beyond it. */
const agrees = async (text: string, expected: Readonly<Record<string, readonly [value: number, half: number]>>): Promise<void> => {
  const results = await solved(text);
  for (const [place, [simulated, half]] of Object.entries(expected)) {
    const found = value(results, place);
    expect(Math.abs(found - simulated), `${place}: solved ${found}, simulated ${simulated}`).toBeLessThan(half + 0.1 * simulated);
  }
};

describe('threads that are held during calls', () => {
  const DESIGN = (rate: number): string => `
    users u { rate: ${rate}/s }
    app_server s { concurrency: 4  threads: 6  time: 10ms }
    app_server d { concurrency: 100  time: 10ms }
    flow f { u -> s -> d }
    expect p99(f) < 300ms
    expect errors(f) < 1%`;

  test('at 93% of the threads, requests wait for one', async () => {
    await agrees(DESIGN(280), { 'flows.f.mean': [0.08, 0] });
  });

  test('beyond their capacity, expectations fail', async () => {
    const results = await solved(DESIGN(380));
    expect(value(results, 'flows.f.throughput')).toBeCloseTo(291, -1);
    expect(results.expectations.map(({ passed }) => passed)).toEqual([false, false]);
  });
});

describe('hedged calls', () => {
  test('the second call shortens the longest latencies', async () => {
    const text = `
      users u { rate: 150/s }
      app_server api { concurrency: 100  time: 1ms }
      app_server search { replicas: 12  time: hyperexponential(mean: 20ms, scv: 8) }
      flow f { u -> api -> search { hedge_after: 60ms } }
      expect p99(f) < 150ms`;
    await agrees(text, { 'flows.f.p99': [0.077, 0.001] });
    expect((await solved(text)).expectations).toMatchObject([{ passed: true }]);
  });

  test('second calls can keep a database overloaded that could serve the first ones', async () => {
    const text = `
      users u { rate: 300/s }
      app_server s { replicas: 4  time: 2ms }
      sql_database d { concurrency: 8  time: { read: 20ms } }
      flow f { u -> s -> d: read { hedge_after: 60ms } }`;
    // Each request has two calls, and the database serves 400 calls per second.
    await agrees(text, { 'flows.f.throughput': [200, 2] });
  });
});

test('a burst of a schedule delays the requests of users', async () => {
  // 6,000 reports keep all machines busy for a minute, and users wait until the queue is empty again.
  const text = `
    users people { rate: 50/s }
    schedule reports { every: 10m  count: 6000 }
    app_server api { replicas: 10  time: constant(100ms) }
    flow page { people -> api }
    flow report { reports -> api }
    expect p99(page) < 10s`;
  await agrees(text, { 'flows.page.p99': [57, 0.2], 'flows.report.mean': [30.1, 0.1] });
  expect((await solved(text)).expectations).toMatchObject([{ passed: false }]);
});
