// A verdict that lacks the run of a schedule does not pass, unless that run is too small to matter.
import { describe, expect, test } from 'vitest';
import { verdictsOf } from '../../../../src/analysis/judge/verdicts.js';
import type { RunResults } from '../../../../src/catalogue/contracts/metrics/results.js';
import { design, simulated, solved, value } from '../../../catalogue/kinds/design.js';
import { sampled } from '../../../support/sample.js';

const SHORT = { duration: 60, replications: 2, explains: false };
const outcomes = ({ expectations }: RunResults): (boolean | null)[] => expectations.map(({ passed }) => passed);
const LIMITS = 'expect p99(browse) < 200ms  expect saturation(api) < 70%';
/** The server has a capacity of 400/s. */
const shop = (run: string, rate = 200, server = 'app_server api { replicas: 4  time: 10ms }'): string => `
  users shoppers { rate: ${rate}/s }  schedule backfill { every: 1d  ${run} }  ${server}
  flow browse { shoppers -> api: read }  flow fill { backfill -> api: write }\n`;

test.each([
  [(200 + 300) / 400, shop('count: 3240k  jitter: 3h')],
  [(200 + 400) / 400, shop('count: 4320k  jitter: 3h')],
  [(100 + 2e6 / 3600) / 400, shop('count: 2M  jitter: 1h', 100, 'sql_database api { concurrency: 4  time: 10ms }')],
])('a nightly load of %f fails in each engine', async (load, text) => {
  const judged = verdictsOf(await design(text + LIMITS), { simulate: 'undecided', events: 3e5 });
  for (const results of [await solved(text + LIMITS), await simulated(text + LIMITS, SHORT), judged]) {
    expect(outcomes(results)).toEqual([false, false]);
    expect(results.expectations[1]?.value).toBeCloseTo(load, 2);
    expect(results.expectations[1]?.why).toBe('api is overloaded while backfill runs');
    const seconds = text.includes('3h') ? 10_800 : 3600;
    expect(results.expectations[0]!.value! / (0.99 * (load - 1) * seconds)).toBeCloseTo(1, 2);
  }
});

test.each(['', 'count: 50', 'count: 100k  jitter: 3h', 'count: 3240k  jitter: 1d'])(
  'a run with "%s" leaves the verdicts decided',
  async (run) => {
    const text = `${shop(run)} ${LIMITS}  scenario s { duration: 1m  ${LIMITS} }`;
    for (const results of [await solved(text), await simulated(text, SHORT), await simulated(text, { ...SHORT, scenario: 's' })])
      expect(outcomes(results)).toEqual([true, true]);
  },
);

test.each([
  ['03:00', (200 + 50 + 50) / 400, 'separate them'],
  ['06:00', (200 + 50 + 50 / 8) / 400, 'this is the value while'],
])('runs add up only where they overlap: from 02:00 and from %s', async (at, load, reason) => {
  const run = 'count: 540k  jitter: 3h';
  const second = `schedule other { every: 1d  at: ${at}  ${run} }  flow more { other -> api }`;
  const { expectations } = await solved(`${shop(`at: 02:00  ${run}`)} ${second}  expect saturation(api) < 70%`);
  expect(expectations[0]?.value).toBeCloseTo(load, 2);
  expect(expectations[0]?.reason).toContain(reason);
});

test.each([
  ['90%', true],
  ['70%', false],
  ['40%', false],
])('a limit of %s has the load during the run', async (limit, passed) => {
  const text = `${shop('count: 1080k  jitter: 3h')} expect saturation(api) < ${limit}`;
  for (const {
    expectations: [verdict],
  } of [await solved(text), await simulated(text, SHORT)]) {
    expect(verdict?.passed).toBe(passed);
    expect(verdict?.value).toBeCloseTo((200 + 100) / 400, 2);
    expect(verdict?.reason ?? verdict?.why).toContain('while backfill runs');
  }
});

test('a scenario with events describes its own minutes', async () => {
  const text = `users u { rate: 5/s }  schedule nightly { every: 1d  count: 600k  jitter: 10m }
    message_queue jobs { partitions: 4 }  worker w { replicas: 4  time: 50ms }  app_server biller { time: 1ms }
    flow topup { u -> jobs: publish ~> w }  flow bill { nightly -> biller -> jobs: publish ~> w }
    scenario s { duration: 4m  at 1m: fail w for 1m
      expect oldest_age(jobs) < 10s after 3m  expect recovery_time(topup) < 2m
      expect saturation(biller) < 50%  expect recovery_time(bill) < 2m }`;
  const results = await simulated(text, { scenario: 's', duration: 240, replications: 2 });
  expect(outcomes(results)).toEqual([true, true, null, null]);
  expect(results.expectations[0]?.value).toBeGreaterThan(0);
  expect(results.expectations[0]?.reason).toContain('the limit can break while nightly runs');
  expect(results.outages?.bill).toEqual([]);
});

test('one long request occupies one server', async () => {
  const text = 'schedule s { every: 1d }  app_server api { concurrency: 4  time: 20m }  flow f { s -> api }  expect saturation(api) < 30%';
  expect(outcomes(await solved(text))).toEqual([true]);
});

describe('a bulk send of 20 minutes', () => {
  const lanes = (every: string, rest: string): string => `users logins { rate: 4000/d }
    schedule upload { every: ${every}  count: 48k  jitter: 10s }
    message_queue mails { engine: sqs }  worker sender { replicas: 3  workers: 4  time: 300ms }
    flow urgent { logins -> mails: publish ~> sender }  flow send { upload -> mails: publish ~> sender }  ${rest}`;
  const BUSY = 'scenario busy { duration: 30m  expect delivery_p99(mails) < 10s }';

  test('opens a scenario that ends before it, and fails one that contains it', async () => {
    const [missed] = verdictsOf(await design(lanes('1d', BUSY)), { simulate: 'all', scenario: 'busy' }).expectations;
    expect(missed?.passed).toBeNull();
    expect(missed?.reason).toContain('while upload runs; raise its duration above');
    expect(outcomes(await simulated(lanes('25m', BUSY), { ...SHORT, duration: 1800, scenario: 'busy' }))).toEqual([false]);
  });

  test('keeps the verdict of its backlog formula', async () => {
    expect(outcomes(await solved(lanes('1d', 'expect end_to_end(mails) < 2h')))).toEqual([true]);
  });
});

// Each path can serve 10/s, and the users send 2/s.
describe.each([
  ['a server', 'app_server a { concurrency: 2  time: 200ms }', 'u -> a', 's -> a'],
  ['a store', 'app_server a { time: 1ms }  sql_database db { concurrency: 2  time: 200ms }', 'u -> db: read', 's -> a -> db: read'],
  ['threads', 'app_server a { threads: 2  time: 1ms }  external_service x { time: 200ms  availability: 100% }', 'u -> a', 's -> a -> x'],
  [
    'a store behind consumers',
    'message_queue q { engine: sqs }  worker w { workers: 50  time: 1ms }  sql_database db { concurrency: 2  time: 200ms }',
    'u -> db: read',
    's -> q: publish ~> w -> db: read',
  ],
])('a run that shares %s', (_, parts, own, scheduled) => {
  const runs = [150, 900].flatMap((count) =>
    [0, count / 30, count / 15, count / 9].map((jitter) => `count: ${count}  jitter: ${Math.round(jitter)}s`),
  );

  test.each(sampled(`runs beside ${parts}`, runs, 1))('with %s passes no limit at half of the latency of six intervals', async (run) => {
    const text = `users u { rate: 2/s }  schedule s { every: 10m  ${run} }  ${parts}  flow f { ${own} }  flow g { ${scheduled} }`;
    const real = value(await simulated(text, { ...SHORT, duration: 1800 }), 'flows.f.p99');
    const limited = `${text}  expect p99(f) < ${(real / 2).toFixed(4)}s`;
    const both = [await solved(limited), await simulated(limited, { ...SHORT, duration: 400, warmup: 0 })];
    expect(both.flatMap(outcomes)).not.toContain(true);
  });
});
