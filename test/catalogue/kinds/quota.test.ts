import { describe, expect, test } from 'vitest';
import { solveArchitecture, verdictsOf } from '../../../src/analysis/judge/index.js';
import { capacityRowsOf } from '../../../src/analysis/measure/index.js';
import type { CapacityRow } from '../../../src/catalogue/contracts/capacity/capacity-row.js';
import { exportArchitecture } from '../../../src/features/export/index.js';
import { design, figure, findings, simulated, solved, value } from './design.js';
import { sampled } from '../../support/sample.js';

const DAY = 86_400;

/** 100 calls a second of a provider, from 4 replicas. A tenth of the calls are writes. */
const shop = (quota: string, users = '', more = ''): string => `users u { rate: 100/s  ${users} }
  app_server api { replicas: 4  cores: 8  time: constant(10ms) }
  external_service psp { time: constant(190ms)  availability: 100% }
  flow look { share: 90%  u -> api -> psp: read }
  flow pay { share: 10%  u -> api -> psp: write }
  quota q { ${quota} }
  ${more}`;

const run = (properties: string): string => `schedule batch { ${properties} }  flow bulk { batch -> psp }`;
const DAILY = 'shape: diurnal(peak: 12:00, ratio: 3)';

async function rowsOf(text: string): Promise<CapacityRow[]> {
  const architecture = await design(text);
  return capacityRowsOf(architecture, solveArchitecture(architecture)).filter(({ type }) => type === 'quota');
}

const useOf = async (text: string): Promise<number> => value(await solved(text), 'components.q.saturation');
const dayOf = async (text: string): Promise<number> => value(await solved(text), 'components.q.days_to_full');
const excessIn = async (text: string) => (await findings(text)).filter(({ code }) => code === 'quota/exceeded');

describe('a quota without a clear form', () => {
  test.each([
    ['limit: 5/s', 'needs `of`'],
    ['of: api', 'needs a `limit`'],
    ['of: api  limit: 1024  use: 3', 'does not say when a used amount is free again'],
    ['of: api  limit: 1024  held: 3  every: 1d', 'is a limit at once by `held`, and an allowance by `every`'],
    ['of: api  limit: 5/s  refill: 1/s', 'its `limit` is an amount, and no rate'],
    ['of: api  limit: 5  held: 1  use: 1', 'remove `use`'],
    ['of: api  limit: 5  held: 1  burst: 2', 'has no `burst`'],
    ['of: api  limit: 5  every: 1d  used: 2', '`used` is only for'],
    ['of: api  limit: 5  use: 1/d  counts: writes', 'counts no calls'],
    ['of: api  limit: 5GB  held: 3', 'has bytes in `limit`, and a count in `held`'],
    ['of: api  limit: 5MB/s', 'needs those of a call'],
    ['of: api  limit: 50k/d', 'allows less than one call a second'],
    ['of: api  limit: 50/s  use: 5  burst: 2', 'so it refuses all'],
    ['of: api  limit: 5 per client  use: 1/d per replica', 'cannot be per replica'],
    ['of: psp  limit: 5/s per replica', 'psp has no replicas'],
    ['of: hook  limit: 5  use: 1/d per replica', 'hook has no replicas'],
  ])('%s', async (quota, message) => {
    const text = shop(quota, '', 'function hook');
    expect((await findings(text)).filter(({ code }) => code.startsWith('quota/'))).toMatchObject([
      { code: 'quota/no-form', severity: 'error', message: expect.stringContaining(message) as string },
    ]);
    expect((await solved(text)).expectations).toMatchObject([{ passed: null }]);
    expect(figure(await solved(text), 'components.q.saturation').method).toContain(message);
  });
});

describe('the demand on a quota', () => {
  test.each([
    ['of: psp  limit: 400/s', 100 / 400],
    ['of: psp  limit: 400/s  use: 3', 300 / 400],
    ['of: psp  limit: 400/s  use: 3 per request  counts: writes', 30 / 400],
    ['of: psp  limit: 400/s  counts: reads', 90 / 400],
    ['of: psp  limit: 20/s per client', 25 / 20],
    ['of: psp  limit: 2 * 20/s per client', 25 / 40],
    ['of: api  limit: 50/s per replica', 25 / 50],
    ['of: psp  limit: 10MB/s  use: 20KB', 2 / 10],
    ['of: api  limit: 10/s  use: 2/s per replica', 8 / 10],
    // Little's law: 100/s × 200ms = 20 calls in progress.
    ['of: api  limit: 100  held: 3', 60 / 100],
    ['of: api  limit: 100 per replica  held: 3  used: 50 per replica', (50 + 15) / 100],
    ['of: psp  limit: 10 per client  held: 1', 19 / 4 / 10],
    ['of: api  limit: 1GB  held: 10MB', 200 / 1000],
    ['of: api  limit: 1000  use: 40/d  retention: 10d', 400 / 1000],
    ['of: api  limit: 1000  use: 40/d  retention: 10d  used: 400', 400 / 1000],
    ['of: api  limit: 1000 per replica  use: 2/d  used: 200', (200 + 730) / 4 / 1000],
    ['of: psp  limit: 1M  retention: 1h', 360_000 / 1e6],
    ['of: psp  limit: 10M  every: 1d', 8.64 / 10],
    ['of: psp  limit: 1000 per client  every: 1m  use: 2', 3000 / 1000],
    ['of: psp  limit: 1M  refill: 200/s', 100 / 200],
  ])('%s', async (quota, share) => {
    expect(await useOf(shop(quota))).toBeCloseTo(share, 6);
    expect((await rowsOf(shop(quota)))[0]?.use).toBeCloseTo(share, 6);
  });

  test.each([
    ['of: psp  limit: 400/s', 150 / 400],
    ['of: api  limit: 100  held: 3', 90 / 100],
    ['of: psp  limit: 10M  every: 1d', 8.64 / 10],
    ['of: psp  limit: 10M  retention: 1d', 8.64 / 10],
    // The busiest half of a day has the mean 1 + 0.5 × 2/π.
    ['of: psp  limit: 10M  every: 12h', (4.32 * (1 + 1 / Math.PI)) / 10],
  ])('under a daily curve: %s', async (quota, share) => {
    expect(await useOf(shop(quota, DAILY))).toBeCloseTo(share, 3);
  });

  test('a bucket pays for the part of a daily curve above its refill', async () => {
    // 50/s × cos(t) exceeds 25/s while |t| < π/3.
    const credits = (DAY / Math.PI) * (50 * Math.sin(Math.PI / 3) - (25 * Math.PI) / 3);
    expect(await useOf(shop('of: psp  limit: 400k  refill: 125/s', DAILY))).toBeCloseTo(credits / 400_000, 2);
    expect(await excessIn(shop('of: psp  limit: 500k  refill: 125/s', DAILY))).toEqual([]);
  });

  test.each([
    ['of: psp  limit: 400/s', 'every: 1h  count: 60k  jitter: 5m', (100 + 200) / 400],
    ['of: psp  limit: 400/s  burst: 4000', 'every: 1h  count: 2000', (100 + 200) / 400],
    ['of: psp  limit: 20M  every: 1d', 'every: 1h  count: 60k  jitter: 5m', (8.64 + 1.44) / 20],
    ['of: psp  limit: 200k  every: 10m', 'every: 1d  count: 60k  jitter: 5m', (60 + 60) / 200],
    ['of: psp  limit: 20k  every: 1m', 'every: 1d  count: 60k  jitter: 5m', (6 + 12) / 20],
    ['of: psp  limit: 30k  refill: 200/s', 'every: 1d  count: 75k  jitter: 5m', (150 * 300) / 30_000],
  ])('with a run: %s, %s', async (quota, schedule, share) => {
    expect(await useOf(shop(quota, '', run(schedule)))).toBeCloseTo(share, 1.7);
  });

  test('a burst holds its amounts at once', async () => {
    const text = shop('of: psp  limit: 1000  held: 2', '', run('every: 1h  count: 600'));
    expect(await useOf(text)).toBeCloseTo((2 * (600 + 19)) / 1000, 3);
  });

  test('the primary of a database gets all writes', async () => {
    const text = `users u { rate: 100/s }  sql_database db { replication_factor: 3 }  flow f { u -> db: write }
      quota q { of: db  limit: 200/s per replica }`;
    expect(await useOf(text)).toBeCloseTo(0.5, 6);
  });

  test('the busiest client decides', async () => {
    const text = shop('of: psp  limit: 50/s per client', '', 'users v { rate: 40/s }  app_server one  flow g { v -> one -> psp }');
    expect(await useOf(text)).toBeCloseTo(40 / 50, 6);
  });

  test('a scenario has its surge and its lost replicas', async () => {
    const inScenario = async (quota: string, event: string): Promise<number | null | undefined> =>
      (await rowsOf(shop(quota, '', `scenario s { duration: 5m  at 10s: ${event} }`))).find(({ when }) => when.type === 'scenario')?.use;
    expect(await inScenario('of: psp  limit: 30/s per client', 'fail api.replica(1)')).toBeCloseTo(100 / 3 / 30, 6);
    expect(await inScenario('of: psp  limit: 10k  refill: 200/s', 'surge u to 5x for 1m')).toBeCloseTo((300 * 60) / 10_000, 6);
    expect(await inScenario('of: psp  limit: 400k  every: 1h', 'surge u to 11x for 1m')).toBeCloseTo((360 + 60) / 400, 6);
  });
});

describe('the day of a quota', () => {
  test.each([
    ['of: api  limit: 1000  use: 40/d', 25 * DAY],
    ['of: api  limit: 1000  use: 40/d  used: 600  retention: 90d', 10 * DAY],
    ['of: psp  limit: 2147483647  counts: writes  retention: forever', 2_147_483_647 / 10],
    ['of: psp  limit: 4.32M  every: 1d', DAY / 2],
    ['of: psp  limit: 36k  refill: 90/s', 3600],
  ])('%s', async (quota, seconds) => {
    expect(await dayOf(shop(quota))).toBeCloseTo(seconds, 3);
  });

  test('an allowance is used up in its busy hours', async () => {
    const text = shop('of: psp  limit: 2GB  use: 1KB  every: 1d', 'shape: hours(from: 10:00, to: 18:00, rest: 0%)');
    // 100 calls a second need 20,000 s for two million calls.
    expect(await dayOf(text)).toBeCloseTo(20_000, 1);
    expect(await excessIn(text)).toMatchObject([
      { message: expect.stringContaining('= 2.88GB of 2GB, and is used up after 5h 33m') as string },
    ]);
    expect(await rowsOf(text)).toMatchObject([{ fullAt: { text: 'in 5h 33m' } }]);
  });

  test('never comes when the retention frees enough', async () => {
    const results = await solved(shop('of: api  limit: 1000  use: 40/d  retention: 20d', '', 'expect days_to_full(q) > 90d'));
    expect(figure(results, 'components.q.days_to_full').unbounded).toBe(true);
    expect(results.expectations).toMatchObject([{ passed: true }]);
  });

  test('must be a year away, unless an expectation asks for less', async () => {
    const quota = 'of: api  limit: 1000  use: 5/d';
    expect(await excessIn(shop(quota))).toMatchObject([{ severity: 'error', message: expect.stringContaining('full in 200d') as string }]);
    expect(await excessIn(shop(quota, '', 'expect days_to_full(q) > 90d'))).toEqual([]);
    expect(await rowsOf(shop(quota))).toMatchObject([{ fullAt: { text: 'day 200' } }]);
  });
});

describe('the verdicts with a quota', () => {
  const passed = async (text: string) => (await solved(text)).expectations.map((each) => each.passed);

  test('a quota has a verdict without an `expect` line', async () => {
    expect(await passed(shop('of: psp  limit: 1M  every: 1d'))).toEqual([false]);
    expect(await passed(shop('of: psp  limit: 10M  every: 1d', DAILY))).toEqual([true]);
  });

  test('an expectation on the quota replaces that verdict', async () => {
    expect(await passed(shop('of: psp  limit: 120/s', '', 'expect saturation(q) < 80%'))).toEqual([false]);
  });

  test('a used-up allowance fails its share of the requests', async () => {
    const results = await solved(shop('of: psp  limit: 4.32M  every: 1d', '', 'expect errors(pay) < 1%'));
    expect(results.expectations[0]).toMatchObject({
      passed: false,
      value: 0.5,
      why: expect.stringContaining('the quota q of psp') as string,
    });
  });

  test.each([
    ['held: 0', 1 - 100 / 125],
    ['held: 1', 1],
  ])('an amount in use above the limit fails requests, with %s', async (held, share) => {
    const results = await solved(shop(`of: api  limit: 100 per replica  used: 125 per replica  ${held}`, '', 'expect errors(pay) < 1%'));
    expect(results.expectations[0]).toMatchObject({
      passed: false,
      value: expect.closeTo(share, 9) as number,
      exceeds: [{ component: 'api' }],
    });
  });

  test('an assumed amount in use fails nothing', async () => {
    expect(await passed(shop('of: api  limit: 100  used: assumed 125  held: 0', '', 'expect errors(pay) < 1%'))).toEqual([null, null]);
  });

  describe('in a scenario whose constants exceed it', () => {
    const text = shop(
      'of: api  limit: 100 per replica  used: peers per replica  held: 0',
      '',
      'let peers = 90  scenario grown { peers = 125  duration: 1m  expect errors(pay) < 1% in any 30s  expect p99(pay) < 1s }',
    );

    test('the quota is an error, and no note repeats it', async () => {
      const all = (await findings(text)).filter(({ message }) => message.includes('quota'));
      expect(all).toMatchObject([
        { code: 'quota/exceeded', severity: 'error', message: expect.stringContaining('125 of 100 per replica in grown') as string },
      ]);
    });

    test.each([
      ['with a run', 60e6],
      ['without the budget for a run', 1],
    ])('a limit on errors fails %s, and one on latency stays open', async (_, events) => {
      const { expectations } = verdictsOf(await design(text), { simulate: 'all', scenario: 'grown', events });
      expect(expectations).toMatchObject([
        { passed: false, why: expect.stringContaining('the quota q of api') as string },
        { passed: null },
      ]);
    });
  });

  test('an excess that only some calls meet opens the other verdicts, and fails none', async () => {
    expect(await passed(shop('of: psp  limit: 100k  every: 1d  counts: writes', '', 'expect errors(look) < 1%'))).toEqual([null, false]);
  });

  test.each([
    ['a default time', shop('of: psp  limit: 10  held: 1').replace('time: constant(190ms)', ''), '`time` of psp'],
    ['an assumed limit', shop('of: psp  limit: assumed 1M  every: 1d'), '`limit` of q'],
    ['the number of users', shop('of: api  limit: 100 per client  every: 1d'), '`clients` of u'],
  ])('an excess that rests on %s is a question', async (_, text, guess) => {
    expect(await excessIn(text)).toMatchObject([{ severity: 'info', message: expect.stringContaining(guess) as string }]);
    expect(await passed(text)).toEqual([null]);
    expect(await rowsOf(text)).toMatchObject([{ state: 'question' }]);
  });

  test('autoscaling spreads the calls over the replicas that it adds', async () => {
    const text = `users u { rate: 600/s }  app_server api { time: 10ms  scaling: { min: 2, max: 20, target: 60% } }  u -> api
      quota q { of: api  limit: 100/s per replica }`;
    const results = await solved(text);
    expect(value(results, 'components.q.saturation')).toBeCloseTo(600 / 10 / 100, 6);
    expect(value(results, 'flows.default.errors')).toBe(0);
  });
});

describe('a limit on a rate refuses the excess', () => {
  const limited = (limit: string): string => shop('of: api  limit: 1000/s').replace('availability: 100%', `availability: 100%  ${limit}`);
  test.each([
    ['in total', shop('of: psp  limit: 50/s'), 0.5],
    ['by `use`', shop('of: psp  limit: 100/s  use: 4'), 0.75],
    ['for each client', shop('of: psp  limit: 10/s per client'), 0.6],
    ['for each replica', shop('of: api  limit: 15/s per replica'), 0.4],
    ['as `rate_limit` per client', limited('rate_limit: 10/s per client'), 0.6],
  ])('%s', async (_, text, share) => {
    expect(value(await solved(text), 'flows.look.refused')).toBeCloseTo(share, 2);
    expect(value(await simulated(text, { duration: 100, replications: 2 }), 'flows.look.refused')).toBeCloseTo(share, 1.4);
  });

  test('only of the calls that it counts', async () => {
    const results = await solved(shop('of: psp  limit: 5/s  counts: writes'));
    expect([value(results, 'flows.look.refused'), value(results, 'flows.pay.refused')]).toEqual([0, expect.closeTo(0.5, 2)]);
  });

  test('`rate_limit` per client has the use of the busiest client', async () => {
    expect(value(await solved(limited('rate_limit: 100/s per client')), 'components.psp.utilisation')).toBeCloseTo(0.25, 3);
  });
});

test.each(sampled('exports with a quota', ['terraform', 'cdk', 'compose', 'kubernetes', 'monitoring'] as const, 2))(
  'a quota changes no code of the export to %s',
  async (target) => {
    const plain = 'region r "eu-west-1" { load_balancer lb  app_server api }  users u { rate: 10/s }  u -> lb -> api';
    const codeOf = async (text: string) =>
      exportArchitecture(await design(text), target).files.filter(({ path }) => /\.(?:tf|ts|ya?ml)$/.test(path));
    const code = await codeOf(plain);
    expect(code.length).toBeGreaterThan(0);
    expect(await codeOf(`${plain}  quota q { of: api  limit: 50/s }`)).toEqual(code);
  },
);

test('a quota has no cost', async () => {
  const text = shop('of: api  limit: 500/s');
  expect(figure(await solved(text), 'whole.cost')).toEqual(figure(await solved(text.replace(/quota .*/, '')), 'whole.cost'));
});

describe('name resolution with a limit for each network interface', () => {
  const resolution = (limit: string): string => `region aws "us-east-1" {
      app_server central { replicas: 4  instance: "c5.xlarge"  time: 4 / 40000/s }
      key_value_store consul { engine: consul  replication_factor: 3 }
    }
    external_service vpc_resolver
    users hosts { rate: 6000/s  clients: 600 }
    schedule labelling { every: 1h  count: 1M  jitter: 4m }
    flow lookups {
      hosts -> central { retries: 4 }
      25% { central -> consul: read { retries: 4 } }
      else 10% { central -> vpc_resolver { retries: 4 } }
    }
    flow reverse_lookups { labelling -> central { retries: 4 }  central -> vpc_resolver { retries: 4 } }
    expect errors(lookups) < 0.01%
    quota dns { of: vpc_resolver  limit: ${limit} per client }`;

  test('the hourly job exceeds it, and the lookups of all hosts fail', { tags: 'release' }, async () => {
    const text = resolution('1024/s');
    const [row] = await rowsOf(text);
    expect(row).toMatchObject({ when: { type: 'run', name: 'labelling' }, state: 'exceeded', limit: { value: 1024 } });
    // The retries of refused lookups are no part of the demand.
    expect((row?.demand.value ?? 0) / ((1e6 / 240 + 600) / 4)).toBeCloseTo(1, 1.7);
    expect((await solved(text)).expectations.map(({ passed }) => passed)).toEqual([false, false]);
    expect(await excessIn(text)).toMatchObject([{ severity: 'error', message: expect.stringContaining('while labelling runs') as string }]);
  });

  test('twice the limit is enough', async () => {
    expect(await excessIn(resolution('2048/s'))).toEqual([]);
  });
});
