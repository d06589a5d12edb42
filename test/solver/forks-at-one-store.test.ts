import { describe, expect, test } from 'vitest';
import { solved, value } from '../kinds/design.js';
import { agrees } from './agrees.js';

const CALLER = 'app_server api { time: 0ms  concurrency: 1000 }';

/** A flow that sends a number of calls to `d` at once. */
const forked = (rate: number, calls: number, call = 'api -> d: read'): string =>
  `users u { rate: ${rate}/s } flow f { u -> api\nparallel { repeat ${calls} { ${call} } } }`;

describe('parallel calls to one server', () => {
  test('take as long as one service of their sum', async () => {
    // M/D/1 with services of 25 ms at 40%: most requests do not wait, and the mean wait is ρS / 2(1 − ρ).
    const results = await solved(`${CALLER} sql_database d { time: constant(5ms)  concurrency: 1 } ${forked(16, 5)}`);
    expect(value(results, 'flows.f.p50') / 0.025).toBeCloseTo(1, 2);
    expect(value(results, 'flows.f.mean') / (0.025 + (0.4 * 0.025) / 1.2)).toBeCloseTo(1, 2);
  });

  test('have the long tail of their services', async () => {
    const store = 'sql_database d { time: hyperexponential(mean: 5ms, scv: 4)  concurrency: 1 }';
    await agrees(`${CALLER} ${store} ${forked(20, 5)}`, 1500, { 'flows.f.p50': 0.1, 'flows.f.p99': 0.1 });
  });

  test('wait for each other also when each locks another row', async () => {
    const store = 'sql_database d { time: 4ms  concurrency: 3  hot_rows: 400 }';
    await agrees(`${CALLER} ${store} ${forked(40, 8, 'api -> d: write')}`, 200, { 'flows.f.mean': 0.1, 'components.d.mean': 0.1 });
  });

  test('wait for each other also inside a hedged call', async () => {
    const text = `${CALLER} app_server s { time: 20ms  concurrency: 100 } sql_database d { time: constant(2ms)  concurrency: 1 }
      users u { rate: 40/s } flow f { u -> api\napi -> s { hedge_after: 80ms }\nparallel { repeat 5 { s -> d: read } } }`;
    await agrees(text, 300, { 'components.d.mean': 0.1 });
  });
});

describe('parallel calls to a ring', () => {
  test.each([
    ['wide_column_database', 'read'],
    ['wide_column_database', 'write'],
    ['search_engine', 'read'],
  ])('%s: %s calls end with the slowest machine that they need', async (kind, operation) => {
    const store = `${kind} d { time: { read: 2ms, write: 2ms }  concurrency: 1 }`;
    const tolerances = { 'flows.f.mean': 0.05, 'flows.f.p99': 0.1, 'components.d.mean': 0.05 };
    await agrees(`${CALLER} ${store} ${forked(40, 5, `api -> d: ${operation}`)}`, 300, tolerances);
  });

  test('a hundred calls wait for those of earlier requests too', async () => {
    const store = 'wide_column_database d { time: { read: 0.5ms, write: 0.5ms }  concurrency: 1 }';
    await agrees(`${CALLER} ${store} ${forked(15, 100)}`, 100, { 'flows.f.mean': 0.1 });
  });
});

describe('parallel calls beyond the connections', () => {
  const design = (place: string): string => `region r "eu-west-1" app_server api { replicas: 2  time: 0ms  concurrency: 100 ${place} }
    sql_database d { time: 10ms  concurrency: 5  connections: 7 ${place} } ${forked(20, 8)}`;

  test('always fail, and at once, when they arrive at the same time', async () => {
    const results = await solved(design(''));
    expect(value(results, 'flows.f.errors')).toBe(1);
    expect(value(results, 'flows.f.in_flight')).toBeCloseTo(0, 6);
  });

  test('sometimes succeed when the calls from another zone come later', async () => {
    await agrees(design('in: r'), 300, { 'flows.f.errors': 0.05 });
  });
});

test('the slowest of calls with long tails holds a thread long enough to overload the pool', async () => {
  // The maximum of eight such times has a mean of 87 ms. With exponential times it is 54 ms, which 75 threads could hold.
  const results = await solved(`app_server api { time: 0ms  concurrency: 75  threads: 75 }
    key_value_store d { time: hyperexponential(mean: 20ms, scv: 6)  concurrency: 1000 } ${forked(1000, 8)} expect p99(f) < 2s`);
  expect(results.expectations[0]?.passed).toBe(false);
});

test('parallel writes to few rows wait for the locks of earlier requests', async () => {
  // The calls of one request count as independent, which makes the slowest too slow. The label is rough.
  await agrees(`${CALLER} sql_database d { time: 5ms  hot_rows: 3 } ${forked(50, 8, 'api -> d: write')}`, 200, { 'flows.f.p99': 0.3 });
});
