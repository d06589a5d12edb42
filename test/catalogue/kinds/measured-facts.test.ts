// Measurements that stand for their causes. The expected values are shares and sums of the written ones.
import { describe, expect, test } from 'vitest';
import { FLUID_SHORTCUT } from '../../../src/queueing/simulator/shortcuts/fluid/fluid-run.js';
import { sizeRangesOf } from '../../../src/catalogue/kinds/registry.js';
import type { RunResults } from '../../../src/catalogue/contracts/metrics/results.js';
import type { SimulationSettings } from '../../../src/analysis/measure/scenarios/prepared-run.js';
import { design, figure, findings, simulated, solved, value } from './design.js';
import { sampled } from '../../support/sample.js';

const ENGINES: readonly [string, Partial<SimulationSettings>][] = [
  ['kernel', {}],
  ['fluid model', { shortcut: FLUID_SHORTCUT }],
];

const run = (text: string, scenario: string, settings: Partial<SimulationSettings> = {}): Promise<RunResults> =>
  simulated(`${text}\nscenario s { duration: 100s\n${scenario} }`, { scenario: 's', replications: 2, explains: false, ...settings });

function expectNear(results: RunResults, place: string, expected: number): void {
  expect(Math.abs(value(results, place) / expected - 1), `${place} is ${value(results, place)}`).toBeLessThan(0.04);
}

const verdicts = ({ expectations }: RunResults): unknown[] => expectations.map(({ passed }) => passed);

describe('a stated hit ratio', () => {
  const STORE = 'users u { rate: 200/s }\napp_server api { time: 1ms }\nsql_database db { time: 1ms }\n';
  const aside = (more = '', options = ''): string => `${STORE}cache c { hit_ratio: 80%  ${more} }
    flow f { u -> api ${options} -> c: read on miss -> db: read on failure -> db: read }`;

  test.each([
    'cache c { hit_ratio: 80%  ttl: 1ms  stampede: lock }',
    'cdn c { hit_ratio: 80% }',
    'api_gateway c { cache: { hit_ratio: 80% } }',
    'web_server c { time: 1ms  cache: { hit_ratio: 80% } }',
  ])('%s passes a fifth on, in all engines', async (cache) => {
    const text = `${STORE}${cache}\nflow f { u -> c -> db: read }`;
    expect(value(await solved(text), 'components.db.throughput')).toBeCloseTo(40, 6);
    for (const [, settings] of ENGINES) expectNear(await run(text, '', settings), 'components.db.throughput', 40);
  });

  test.each(ENGINES)('a failed cache misses in the %s', async (_, settings) => {
    const results = await run(aside(), 'at 50s: fail c', settings);
    expectNear(results, 'components.db.throughput', (40 + 200) / 2);
    expectNear(results, 'components.c.hit_ratio', 0.4);
  });

  test('a retry of a miss misses again', async () => {
    expectNear(await run(aside('', '{ retries: 3 }'), 'at 0s: fail db'), 'flows.f.errors', 0.2);
  });

  // The missing share of the hits falls as 10^(−t / warm_up), so an empty cache loses those of warm_up / ln 10 seconds.
  const REFILL = 30 / Math.LN10;

  test.each(
    sampled(
      'measured facts',
      [
        ['', 'flush c', REFILL],
        ['', 'flush 50% of c', REFILL / 2],
        ['shards: 2', 'flush c.shard(1)', REFILL / 2],
        ['shards: 4', 'fail c for 20s', 20 + REFILL],
        ['shards: 2  engine: memcached', 'fail c.shard(1) for 20s', (20 + REFILL) / 2],
        ['', 'stress c.memory to 50% for 20s', (20 + REFILL) / 2],
        // Half of the entries expire, evenly over the outage.
        ['ttl: 40s', 'fail db for 20s', 20 / 4 + REFILL / 2],
        ['ttl: 1h', 'fail db for 20s', 0],
        ['replication_factor: 2', 'fail c.replica(1) for 40s', 0],
        // Only a miss that succeeds brings a value back.
        ['', 'flush c  at 10s: fail db for 20s', 20 + REFILL],
      ],
      2,
    ),
  )('with `%s`, `%s` loses the hits of about %i seconds, and opens no verdict', async (more, fault, seconds) => {
    for (const [, settings] of ENGINES) {
      const results = await run(aside(`warm_up: 30s  ${more}`), `at 10s: ${fault}\nexpect errors(f) < 60%`, settings);
      expect(Math.abs(value(results, 'components.c.hit_ratio') - 0.8 * (1 - seconds / 100))).toBeLessThan(0.01);
      expect(verdicts(results)).toEqual([true]);
    }
  });

  test.each(
    sampled(
      'measured facts',
      [
        ['cdn c { hit_ratio: 80%  warm_up: 30s }', 'flush c', REFILL],
        ['cdn c { hit_ratio: 80%  ttl: 30s }', 'flush c', REFILL],
        ['cdn c { hit_ratio: 80%  ttl: 30s  stale_if_error: 1m }', 'fail db for 20s', 0],
        ['cache c { hit_ratio: 80%  ttl: 30s }', 'skew c by 15s', REFILL / 2],
        ['api_gateway c { cache: { hit_ratio: 80%, ttl: 40s, warm_up: 30s } }', 'fail db for 20s', 20 / 4 + REFILL / 2],
      ],
      2,
    ),
  )('`%s` refills after `%s`', async (cache, fault, seconds) => {
    const { metrics } = (await run(`${STORE}${cache}\nflow f { u -> c -> db: read }`, `at 10s: ${fault}`)).components.c!;
    expect(Math.abs((metrics.hit_ratio ?? metrics.cache_hit_ratio)!.value! - 0.8 * (1 - seconds / 100))).toBeLessThan(0.01);
  });

  test('a scaled and sampled run refills as fast', async () => {
    const text = aside('warm_up: 30s').replace('200/s', '800/s').replaceAll('time: 1ms', 'time: 1ms  concurrency: 16');
    expectNear(
      await run(text, 'at 10s: flush c', { shortcut: { scale: 4, sampleEvents: 2000 } }),
      'components.c.hit_ratio',
      0.8 * (1 - REFILL / 100),
    );
  });

  test('its refill has as many misses as that of equally popular keys', async () => {
    const text = (cache: string): string => `${STORE}cache c { ${cache} }\nflow f { u -> c -> db: read }`;
    const seconds = value(await solved(text('keys: 2000  popularity: uniform')), 'components.c.warm_up');
    const results = await run(text(`hit_ratio: 100%  warm_up: ${seconds.toFixed(2)}s`), 'at 10s: flush c');
    expectNear(results, 'components.db.throughput', 2000 / 100);
  });

  test('a cache that is lost with its source opens no pass', async () => {
    const text = `users u { rate: 5/s }  region r { app_server api  sql_database db }  cache c { runs_in: api  hit_ratio: 80%  ttl: 1m }
      flow f { u -> api -> c: read on miss -> db: read }`;
    expect(verdicts(await run(text, 'at 80s: fail r\nexpect errors(f) < 50%'))).toEqual([true]);
  });

  test('the metrics of the entries name what to write', async () => {
    const text = `${aside('ttl: 1m')}\nflow g { u -> api -> db: write }\nexpect stale_reads(c) < 1%\nexpect evictions(c) < 1/s`;
    for (const results of [await solved(text), await simulated(text, { duration: 20, replications: 2 })]) {
      expect(verdicts(results)).toEqual([null, null]);
      for (const metric of ['stale_reads', 'stale_age', 'evictions', 'warm_up', 'memory_used'])
        expect(figure(results, `components.c.${metric}`).method, metric).toContain('replace its `hit_ratio`');
    }
    expect(value(await solved(aside()), 'components.c.stale_reads')).toBe(0);
  });

  test('no search changes the capacity', async () => {
    const architecture = await design('cache a { capacity: 50GiB }\ncache b { capacity: 50GiB  hit_ratio: 50% }');
    expect(architecture.components.map((each) => sizeRangesOf(each, architecture).map(({ name }) => name))).toEqual([['capacity'], []]);
  });

  test('a cause beside it gets a finding', async () => {
    expect((await findings(aside('keys: 5'))).map(({ message }) => message)).toContainEqual(
      expect.stringContaining('`keys` of c has no effect'),
    );
  });
});

describe('a surge', () => {
  const shop = (load = 'rate: 200/s'): string => `users u { ${load} }
    app_server api { time: 100us }
    flow read { u -> api }
    flow buy { share: 25%  u -> api }`;

  test.each([
    ['at 50s: surge buy to 3x', 150, 100],
    ['at 0s: surge buy to 80/s', 150, 80],
    ['load: u * 2\nat 0s: surge buy to 80/s', 300, 80],
    ['at 0s: surge buy to 2x\nat 0s: surge u to 2x', 300, 200],
    ['at 0s: surge buy to 2x\nat 0s: surge read to 0.5x', 75, 100],
    ['at 0s: surge u to 400/s\nat 25s: surge u to 800/s for 50s', 450, 150],
  ])('%j gives %d reads and %d purchases a second', async (events, reads, purchases) => {
    for (const [, settings] of ENGINES) {
      const results = await run(shop(), events, settings);
      expectNear(results, 'flows.read.throughput', reads);
      expectNear(results, 'flows.buy.throughput', purchases);
    }
  });

  test('of a flow is named after it, and leaves the steady state as it is', async () => {
    expect((await run(shop(), 'at 1s: surge buy to 2x')).faults).toMatchObject([{ text: 'surge buy' }]);
    const results = await solved(`${shop()}\nscenario s { at 1s: surge buy to 2x }`);
    for (const place of ['flows.buy.p99', 'components.u.offered', 'whole.cost'])
      expect(value(results, place)).toBeCloseTo(value(await solved(shop()), place), 9);
  });

  test('of one flow of waiting users is not known, and they have no rate', async () => {
    expect(verdicts(await run(shop('count: 10'), 'at 1s: surge buy to 2x\nexpect p99(buy) < 1s'))).toEqual([null]);
    await expect(run(shop('count: 10'), 'at 1s: surge u to 50/s')).rejects.toThrow('`u` has no rate');
  });
});

describe('a slowdown to a time', () => {
  const calling = (callee: string): string => `users u { rate: 0.1/s  arrivals: constant }\n${callee}\nflow f { u -> x }`;

  test.each([
    'external_service x { time: constant(400ms) }',
    'app_server x { time: constant(20ms)  workers: 4  authentication: session }',
    'web_server x { time: constant(20ms)  tls: terminate }',
    'load_balancer x { time: constant(1ms)  tls: terminate }',
    'function x { time: constant(20ms)  cold_start: 0s }',
    'cache x { keys: 10  time: constant(1ms) }',
    'sql_database x { time: constant(2ms)  replication_factor: 3 }',
    'wide_column_database x { time: constant(2ms) }',
    'search_engine x { time: constant(20ms)  shards: 2 }',
    'object_storage x { time: constant(20ms) }',
  ])('%s takes 2s', async (callee) => {
    expectNear(await run(calling(callee), 'at 0s: slow x to 2s'), 'flows.f.mean', 2);
  });

  test('keeps the proportion of the operations', async () => {
    const text = `users u { rate: 10/s }
      sql_database x { concurrency: 64  replication_factor: 3  time: { read: constant(1ms), write: constant(5ms) } }
      flow r { share: 75%  u -> x: read }
      flow w { u -> x: write }`;
    const results = await run(text, 'at 0s: slow x to 200ms');
    expectNear(results, 'flows.r.mean', 0.1);
    expectNear(results, 'flows.w.mean', 0.5);
  });

  test('applies to a component that only a single run calls', async () => {
    const text = 'schedule once { count: 5 }  external_service x { time: constant(400ms) }  flow f { once -> x }';
    expectNear(await run(text, 'at 0s: slow x to 2s\nat 1s: run once'), 'flows.f.mean', 2);
  });

  test('replaces an earlier one', async () => {
    expectNear(await run(calling('app_server x { time: constant(1ms) }'), 'at 0s: slow x to 1s\nat 1ms: slow x to 3s'), 'flows.f.mean', 3);
  });
});

describe('users in a region', () => {
  const world = (users: string, routing: string): string => `region east "us-east-1"
    region west "us-west-2"
    region india "ap-south-1"
    users u { rate: 50/s  ${users} }
    app_server a { in: east  time: 1ms }
    app_server b { in: west  time: 1ms }
    dns d { ${routing}  targets: [a, b]  ttl: 5s  health_check: { interval: 10s, failures: 1 } }
    flow f { u -> d -> a
      d -> b }`;

  test.each(
    sampled(
      'measured facts',
      [
        ['in: west', 'routing: latency'],
        ['from: west', 'routing: latency'],
        ['in: east  from: west', 'routing: latency'],
        ['in: india', 'routing: geolocation  locations: { asia: b, default: a }'],
      ],
      2,
    ),
  )('with `%s` and `%s`, they reach the west, and the east after its loss', async (users, routing) => {
    expect(value(await solved(world(users, routing)), 'components.b.throughput')).toBeCloseTo(50, 6);
    expect(verdicts(await run(world(users, routing), 'at 10s: fail west\nexpect throughput(a) > 40/s after 60s'))).toEqual([true]);
  });

  test('`in` and `from` give one latency and one bill, and braces alone add no distance', async () => {
    const text = (users: string): string => `${users}\nregion us "us-east-1"\napp_server a { in: us  time: 1ms }\nflow f { u -> a }`;
    const placed = await solved(text('region eu "eu-central-1"\nusers u { rate: 50/s  in: eu }'));
    const located = await solved(text('region eu "eu-central-1"\nusers u { rate: 50/s  from: { europe: 100% } }'));
    for (const place of ['flows.f.mean', 'whole.cost']) expect(value(placed, place)).toBeCloseTo(value(located, place), 6);
    expect(value(await solved(text('region eu "eu-central-1" { users u { rate: 50/s } }')), 'flows.f.mean')).toBeLessThan(0.002);
  });

  test('a region without a place gets a finding', async () => {
    const found = await findings('region home\nusers u { rate: 1/s  in: home }\napp_server a { in: home }\nu -> a');
    expect(found.map(({ message }) => message)).toContainEqual(
      expect.stringContaining('`in` of u has no effect without the place of home'),
    );
  });
});
