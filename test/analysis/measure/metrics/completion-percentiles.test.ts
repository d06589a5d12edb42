import { describe, expect, test } from 'vitest';
import { verdictsOf } from '../../../../src/analysis/judge/verdicts.js';
import type { RunResults } from '../../../../src/catalogue/contracts/metrics/results.js';
import { design, figure, simulated, solved, value } from '../../../catalogue/kinds/design.js';
import { sampled } from '../../../support/sample.js';

const INSTANT = 'time: constant(1us)';
const LIMIT = 'expect completion_p99(f) < 1h';
const queue = (name: string, settings = 'engine: kafka'): string => `message_queue ${name} { ${settings}  ${INSTANT} }`;
const worker = (name: string, time: string, settings = 'threads: 1'): string => `worker ${name} { time: ${time}  ${settings} }`;
/** Enough consumers that no message waits. */
const WIDE = 'replicas: 50  threads: 1';
const SHARED = 'engine: sqs';
const completion = (results: RunResults, percentile: string): number => value(results, `flows.f.completion_${percentile}`);

function quantile(distribution: (time: number) => number, rank: number): number {
  let [low, high] = [0, 1000];
  for (let step = 0; step < 60; step++)
    [low, high] = distribution((low + high) / 2) < rank ? [(low + high) / 2, high] : [low, (low + high) / 2];
  return low;
}

/** The 99.9 % interval is 1.85 times as wide as that of 95 % with 12 replications. A bin of the histogram adds 0.4 %. */
function expectTheory(results: RunResults, distribution: (time: number) => number): void {
  for (const [name, rank] of Object.entries({ p50: 0.5, p90: 0.9, p99: 0.99 })) {
    const { ci } = figure(results, `flows.f.completion_${name}`);
    const exact = quantile(distribution, rank);
    const half = (ci![1] - ci![0]) / 2;
    expect(half / exact, name).toBeLessThan(0.05);
    expect(Math.abs(completion(results, name) - exact), name).toBeLessThan(2 * half + 0.004 * exact);
  }
}

describe('agrees with theory', () => {
  test.each(sampled('tandems of queues', ['kafka', 'sqs', 'rabbitmq', 'redis'], 1))(
    'a tandem of two M/M/1 queues on %s',
    { tags: 'release' },
    async (engine) => {
      const settings = `engine: ${engine}`;
      const results = await simulated(
        `users u { rate: 4/s } ${queue('a', settings)} ${queue('b', settings)} ${worker('first', '100ms')} ${worker('second', '125ms')}
       flow f { u -> a ~> first ~> b ~> second } ${LIMIT}`,
        { duration: 2500, replications: 12 },
      );
      // The times at the two queues are independent and exponential, with the rates μ − λ (Reich 1957).
      const [one, other] = [10 - 4, 8 - 4];
      expectTheory(results, (time) => 1 - (one * Math.exp(-other * time) - other * Math.exp(-one * time)) / (one - other));
      expect(value(results, 'flows.f.p99')).toBeLessThan(0.01);
    },
  );

  test('the slower of two consumer groups', async () => {
    const results = await simulated(
      `users u { rate: 4/s } ${queue('a', 'engine: rabbitmq  prefetch: 1')} ${worker('x', '1s', WIDE)} ${worker('y', '1s', WIDE)}
       flow f { u -> a  a ~> x  a ~> y } ${LIMIT}`,
      { duration: 1000, replications: 12 },
    );
    expectTheory(results, (time) => (1 - Math.exp(-time)) ** 2);
  });

  test('a run of only eight mean times, whose slow requests are often unfinished', async () => {
    const results = await simulated(
      `users u { rate: 200/s } app_server api { ${INSTANT} } external_service slow { time: 1s } flow f { u -> api ~> slow }
       scenario s { duration: 8s  at 1s: slow api by 1x  ${LIMIT} }`,
      { scenario: 's', replications: 12 },
    );
    // The 90th percentile of the finished requests alone is 1.98 s.
    const exact = Math.log(10);
    const { ci } = figure(results, 'flows.f.completion_p90');
    expect(Math.abs(completion(results, 'p90') - exact)).toBeLessThan(ci![1] - ci![0]);
    expect(ci![1] - ci![0]).toBeLessThan(0.06 * exact);
  });
});

describe('a stage', () => {
  const API = `users u { rate: 2/s } app_server api { time: constant(100ms)  cores: 16 } external_service far { time: constant(2s) }`;
  test.each([
    ['an asynchronous call', 'flow f { u -> api ~> far }', 2.1],
    [
      'a call that starts before the answer',
      'external_service near { time: constant(3s) } flow f { u -> api  api ~> far  api -> near }',
      3.1,
    ],
    [
      'a call in a parallel block',
      'external_service near { time: constant(1s) } flow f { u -> api  parallel { api ~> far  api -> near } }',
      2.1,
    ],
    [
      'a delayed job',
      `${queue('q', 'engine: redis')} ${worker('w', 'constant(1s)', WIDE)} flow f { u -> api  api -> q: publish { delay: 5s }  q ~> w }`,
      6.1,
    ],
    ['the write behind a cache', `cache c { write: back  ${INSTANT} } flow f { u -> api -> c: write  c -> far }`, 2.1],
    [
      'the round trip of a prefetched message',
      `${queue('q', 'engine: rabbitmq')} ${worker('w', 'constant(1s)', WIDE)} flow f { u -> api ~> q  q ~> w { network: constant(500ms) } }`,
      1.6,
    ],
  ])('counts: %s', async (_, text, seconds) => {
    const median = completion(await simulated(`${API} ${text} ${LIMIT}`, { duration: 200 }), 'p50');
    // A cache can wait before it writes back.
    expect(median).toBeGreaterThan(0.99 * seconds);
    if (!text.includes('cache')) expect(median).toBeLessThan(1.01 * seconds);
  });

  const BATCH = '{ batch: 1000, linger: 10s, item_time: 1us }';
  // An item waits up to 10 s for its batch, which takes 2 s. A consumer first waits for its previous batch.
  test.each([
    ['a caller', `flow f { u -> api  api ~> far ${BATCH} }`, 12.1],
    ['a consumer', `${queue('q')} ${worker('w', 'constant(1ms)')} flow f { u -> api ~> q ~> w  w -> far ${BATCH} }`, 14.1],
  ])('waits for the batch of %s', async (_, text, longest) => {
    const results = await simulated(`${API} ${text} ${LIMIT}`, { duration: 2000 });
    expect(Math.abs(completion(results, 'p999') / longest - 1)).toBeLessThan(0.01);
  });

  test.each(sampled('completion percentiles', ['', 'transaction db {'], 1))('includes the relay of an outbox: %s', async (open) => {
    const results = await simulated(
      `${API} sql_database db { ${INSTANT} } ${queue('q', SHARED)} ${worker('w', 'constant(1s)', WIDE)}
       flow f { u -> api  ${open} api -> db: write  api ~> q { outbox: db } ${open && '}'}  q ~> w } ${LIMIT}`,
      { duration: 500 },
    );
    // The relay polls every 0.5 s.
    expect(completion(results, 'p50')).toBeCloseTo(0.1 + 0.25 + 1, 1);
  });

  test('is not the replication of a database', async () => {
    const results = await simulated(
      `users u { rate: 2/s } sql_database db { replicas: 3  replication: async  time: constant(10ms) } flow f { u -> db: write } ${LIMIT}`,
      { duration: 500 },
    );
    expect(completion(results, 'p90')).toBeCloseTo(value(results, 'flows.f.p90'), 3);
  });
});

describe('gives no false pass', () => {
  const limits = 'expect completion_p50(f) < 1h  expect completion_p99(f) < 1h';
  const passed = ({ expectations }: RunResults): (boolean | null)[] => expectations.map((each) => each.passed);
  const FLAKY = 'external_service flaky { time: 1ms  availability: 90% }';

  test.each([
    ['a failed request', 'flow f { u -> api -> flaky }'],
    ['a failed asynchronous call', 'flow f { u -> api ~> flaky }'],
    [
      'a dead letter',
      `${queue('q', 'engine: sqs  max_receives: 1  visibility_timeout: 1s')} worker w flow f { u -> api ~> q ~> w -> flaky }`,
    ],
    ['a dropped message', `${queue('q', 'engine: kafka  delivery: at_most_once')} worker w flow f { u -> api ~> q ~> w -> flaky }`],
  ])('%s never completes', async (_, text) => {
    const results = await simulated(`users u { rate: 10/s } app_server api { ${INSTANT} } ${FLAKY} ${text} ${limits}`, { duration: 300 });
    expect(passed(results)).toEqual([true, false]);
    expect(figure(results, 'flows.f.completion_p99')).toMatchObject({
      unbounded: true,
      method: expect.stringMatching(/^(9\.\d|1[01])% of the/),
    });
  });

  test.each(sampled('completion percentiles', ['kafka', 'sqs'], 1))('a message that expires on %s never completes', async (engine) => {
    const results = await simulated(
      `users u { rate: 10/s } ${queue('q', `engine: ${engine}  retention: 1m`)} ${worker('w', '10ms')} flow f { u -> q ~> w }
       scenario s { duration: 10m  at 1m: fail w for 2m  ${limits} }`,
      { scenario: 's' },
    );
    expect(passed(results)).toEqual([true, false]);
    expect(figure(results, 'flows.f.completion_p99').unbounded).toBe(true);
  });

  test('a job that is due after the run is not known, and breaks a limit below its age', async () => {
    const results = await simulated(
      `users u { rate: 10/s } ${queue('q', 'engine: redis')} ${worker('w', '1ms')} app_server api { ${INSTANT} }
       flow f { u -> api  10% { api -> q: publish { delay: 2h }  q ~> w } }  ${LIMIT}  expect completion_p99(f) < 1m`,
      { duration: 300 },
    );
    expect(passed(results)).toEqual([null, false]);
  });

  const overloaded = (time: string): string =>
    `users u { rate: 10/s } ${queue('q')} ${worker('w', `constant(${time})`)} flow f { u -> q ~> w }`;

  test('a backlog that grows slowly fails in both engines', async () => {
    const text = `${overloaded('101ms')} ${limits}`;
    expect(passed(await solved(text))).toEqual([false, false]);
    expect(passed(await simulated(text, { duration: 60 }))).toEqual([false, false]);
  });

  test('requests that pile up in a scenario leave it open', async () => {
    const text = `${overloaded('50ms')} scenario s { duration: 5m  at 10s: slow w by 3x  ${limits} }`;
    const results = await simulated(text, { scenario: 's' });
    expect(passed(results)).toEqual([null, null]);
    expect(results.expectations[0]?.reason).toMatch(/pile up/);
  });

  test('a backlog that few requests meet fails only the high percentiles in the solver', async () => {
    const text = `users u { rate: 100/s } app_server api { ${INSTANT} } ${queue('q')} ${worker('w', '1s')}
      flow f { u -> api  5% { api ~> q ~> w } } ${limits}`;
    expect(passed(await solved(text))).toEqual([null, false]);
  });

  test.each([
    [
      'a window',
      `${queue('q')} stream_processor s { window: 5m  keys: 10  time: 1ms } sql_database db flow f { u -> q ~> s -> db: write }`,
      /window of s/,
    ],
    ['a service without a time', 'app_server api { time: 1ms } external_service x flow f { u -> api ~> x }', /`time` of x/],
    [
      'a nightly job',
      `${queue('q')} ${worker('w', '10ms')} schedule night { every: 1d  count: 1M } flow f { u -> q ~> w } flow g { night -> q ~> w }`,
      /while night runs/,
    ],
  ])('%s leaves it open', async (_, text, reason) => {
    const { expectations } = await simulated(`users u { rate: 10/s } ${text} ${LIMIT}`, { duration: 100 });
    expect(expectations).toMatchObject([{ passed: null, reason: expect.stringMatching(reason) }]);
  });
});

describe('a verdict', () => {
  const PIPELINE = `users u { rate: 4/s } ${queue('a')} ${queue('b')} ${worker('first', '100ms')} ${worker('second', '200ms')}
    flow f { u -> a ~> first ~> b ~> second }`;

  test('is left to the simulator, and a failure names the slowest stage', async () => {
    // The 99th percentile of the tandem is 4.8 s.
    const text = `${PIPELINE} expect completion_p99(f) < 10s  expect completion_p99(f) < 2s`;
    expect((await solved(text)).expectations).toMatchObject(Array(2).fill({ passed: null, needsSimulation: true }));
    expect(verdictsOf(await design(text), { simulate: 'undecided' }).expectations).toMatchObject([
      { passed: true, engine: 'simulator' },
      { passed: false, engine: 'simulator', cause: { type: 'lag', resource: { component: 'second' } } },
    ]);
  });

  test('of a period covers the requests that begin in it', { tags: 'release' }, async () => {
    const limit = 'expect completion_p99(f) < 20s';
    const text = `${PIPELINE} scenario s { duration: 30m  at 1m: fail first for 1m  ${limit}  ${limit} after 15m  ${limit} until 50s }`;
    const { expectations } = await simulated(text, { scenario: 's' });
    expect(expectations.slice(0, 2).map(({ passed }) => passed)).toEqual([false, true]);
    expect(expectations[2]?.passed).not.toBe(false);
  });

  test('changes no other metric, and other flows have none', async () => {
    const [plain, followed] = [await simulated(PIPELINE, { duration: 100 }), await simulated(`${PIPELINE} ${LIMIT}`, { duration: 100 })];
    expect(followed.components).toEqual(plain.components);
    expect(plain.flows.f).not.toHaveProperty('completion_p99');
  });

  test('needs a flow', async () => {
    await expect(design(`${PIPELINE} expect completion_p99(a) < 1s`)).rejects.toThrow(/no metric `completion_p99`/);
  });
});
