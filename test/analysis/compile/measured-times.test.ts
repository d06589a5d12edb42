import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../src/analysis/judge/index.js';
import { capacityRowsOf } from '../../../src/analysis/measure/index.js';
import type { CapacityRow } from '../../../src/catalogue/contracts/capacity/capacity-row.js';
import { defaultsIn } from '../../../src/catalogue/kinds/default-values.js';
import { design, findings, ms, simulated, solved, value } from '../../catalogue/kinds/design.js';
import { loadLimitOf } from '../../../src/analysis/probe/load/load-limit.js';
import { measuredDefaultGuesses } from '../../../src/analysis/probe/guesses/measured-defaults.js';
import { sampled } from '../../support/sample.js';

const MIX = '70% { u -> c: read }  30% { u -> c: write }';
const called = (component: string, rate = '600/s', rest = '', calls = 'u -> c'): string =>
  `users u { rate: ${rate} }  ${component}  flow f { ${calls} }  ${rest}`;
const server = (properties: string, rate?: string, rest?: string): string => called(`app_server c { ${properties} }`, rate, rest);

const BUSY = 'measured: { busy: 35%  rate: 600/s  replicas: 4  cores: 2 }';
const TESTED = 'measured: { sustains: 400/s  replicas: 1  cores: 1 }';

async function rowsOf(text: string): Promise<CapacityRow[]> {
  const architecture = await design(text);
  return capacityRowsOf(architecture, solveArchitecture(architecture));
}

const utilisationOf = async (text: string): Promise<number> => value(await solved(text), 'components.c.utilisation');

describe('a measured utilisation', () => {
  test.each([
    ['replicas: 4  cores: 2', '600/s', 0.35],
    ['replicas: 4  cores: 2', '1200/s', 0.7],
    ['replicas: 7  cores: 2', '600/s', 0.2],
    ['replicas: 4  cores: 8', '600/s', 0.0875],
    ['replicas: 4  instance: "m7g.xlarge"', '600/s', 0.175],
    ['replicas: 4  cpu_share: 1', '600/s', 0.7],
    // One event loop uses one of the two cores.
    ['replicas: 4  cores: 2  event_loop: on', '600/s', 0.7],
    ['replicas: 4  cores: 2  workload: page', '600/s', 0.35],
  ])('follows the utilisation law with %s at %s', async (size, rate, expected) => {
    expect(await utilisationOf(server(`${size}  ${BUSY}`, rate))).toBeCloseTo(expected, 6);
  });

  test.each(
    sampled(
      'measured kinds',
      [
        ['web_server', 'replicas: 3  cores: 2', 'replicas: 3  cores: 2'],
        ['load_balancer', 'engine: haproxy  replicas: 2  cores: 2  redundancy: active_active', 'replicas: 2  cores: 2'],
        ['api_gateway', 'managed: off  replicas: 2  cores: 2', 'replicas: 2  cores: 2'],
        ['waf', 'managed: off  replicas: 2  cores: 2', 'replicas: 2  cores: 2'],
        ['sql_database', 'cores: 16', 'replicas: 0  cores: 16'],
        ['sql_database', 'cores: 4  replicas: 2  read_from: replicas  shards: 2', 'replicas: 2  cores: 4  shards: 2'],
        ['document_database', 'cores: 4', 'replicas: 2  cores: 4'],
        ['graph_database', 'cores: 4', 'replicas: 0  cores: 4'],
        ['wide_column_database', 'replicas: 6  cores: 4', 'replicas: 6  cores: 4'],
        ['key_value_store', 'engine: etcd  cores: 2', 'replicas: 3  cores: 2'],
        ['key_value_store', 'engine: redis  replicas: 2', 'replicas: 2'],
        ['time_series_database', 'cores: 4', 'replicas: 1  cores: 4'],
        ['cache', 'shards: 3', 'replicas: 1  shards: 3'],
        ['cache', 'engine: memcached  cores: 2', 'replicas: 1  cores: 2'],
        ['search_engine', 'nodes: 3  shards: 6  cores: 4', 'nodes: 3  shards: 6  cores: 4'],
        ['message_queue', 'replicas: 3  partitions: 12  cores: 2', 'replicas: 3  cores: 2'],
      ],
      8,
    ),
  )('is that of %s { %s }, and doubles with the load', async (kind, size, measuredSize) => {
    const component = `${kind} c { ${size}  measured: { busy: 35%  rate: 600/s  ${measuredSize} } }`;
    expect(await utilisationOf(called(component, '600/s', '', MIX))).toBeCloseTo(0.35, 3);
    expect(await utilisationOf(called(component, '1200/s', '', MIX))).toBeCloseTo(0.7, 3);
    expect(defaultsIn(await design(called(component, '600/s', '', MIX))).filter(({ property }) => property === undefined)).toEqual([]);
  });

  test.each(['worker', 'stream_processor'])('is that of a %s behind its queue', async (kind) => {
    const text = called(`message_queue q { partitions: 8 }  ${kind} c { replicas: 4  cores: 2  ${BUSY} }`, '900/s', '', 'u -> q ~> c');
    expect(await utilisationOf(text)).toBeCloseTo(0.525, 6);
  });

  test('followers relieve a primary of its reads only, and shards of all calls', async () => {
    const database = (size: string): string =>
      called(
        `sql_database c { ${size}  cores: 4  time: 1s  measured: { busy: 60%  rate: 600/s  replicas: 0  cores: 4 } }`,
        '600/s',
        '',
        MIX,
      );
    expect(await utilisationOf(database('replicas: 2'))).toBeCloseTo(0.6, 3);
    expect(await utilisationOf(database('shards: 2'))).toBeCloseTo(0.3, 3);
    const split = await utilisationOf(database('replicas: 4  read_from: replicas'));
    expect(split).toBeGreaterThanOrEqual(0.3 * 0.6 - 1e-9);
    expect(split).toBeLessThan(0.6 / 2);
  });

  test('gives the time of M/M/1 in both engines', async () => {
    // 5 ms of work at 160/s: 1 / (200 − 160) = 25 ms.
    const text = server('cores: 1  measured: { busy: 50%  rate: 400/s  replicas: 4  cores: 1 }', '160/s');
    expect(value(await solved(text), 'flows.f.mean')).toBeCloseTo(ms(25), 9);
    // The busy time of 160,000 requests has a standard error of 0.8 × √(2 / 160,000) = 0.003.
    const run = await simulated(text, { duration: 200 });
    expect(Math.abs(value(run, 'components.c.utilisation') - 0.8)).toBeLessThan(4 * 0.003);
  });

  test.each([
    ['app_server', 'replicas: 4  cores: 64', 'replicas: 4  cores: 64'],
    ['sql_database', 'cores: 128', 'replicas: 0  cores: 128'],
  ])('leaves a written `time` of a %s as its latency', async (kind, size, measuredSize) => {
    const text = called(`${kind} c { ${size}  time: constant(80ms)  measured: { busy: 5%  rate: 600/s  ${measuredSize} } }`);
    for (const results of [await solved(text), await simulated(text, { duration: 20, replications: 1 })]) {
      expect(value(results, 'flows.f.mean')).toBeCloseTo(ms(80), 4);
      expect(value(results, 'components.c.utilisation')).toBeCloseTo(0.05, 2);
    }
  });

  test('keeps the proportions of written times', async () => {
    // The mean of 0.7 × 1 + 0.3 × 3 = 1.6 units is 0.35 × 8 / 600 s.
    const text = `users u { rate: 1/s }  app_server c { replicas: 4  cores: 2  time: { read: 1ms, write: 3ms }  ${BUSY} }
      flow r { share: 70%  u -> c: read }  flow w { share: 30%  u -> c: write }`;
    expect(value(await solved(text), 'flows.w.mean')).toBeCloseTo((3 * 0.35 * 8) / 600 / 1.6, 6);
  });

  test('has its origin in the capacity table', async () => {
    const [row] = await rowsOf(server(`replicas: 4  cores: 2  ${BUSY}`, '1800/s'));
    expect(row).toMatchObject({ demand: { origin: 'measured' }, use: expect.closeTo(1.05, 9), state: 'exceeded' });
  });

  test('answers the question for a time, which names it', async () => {
    const questionsOf = async (properties: string): Promise<string[]> =>
      measuredDefaultGuesses(await design(server(properties))).map(({ question }) => question);
    expect(await questionsOf('cores: 2')).toEqual([expect.stringContaining('`measured`')]);
    expect(await questionsOf(`cores: 2  ${BUSY}`)).toEqual([]);
  });

  test('is ignored without its load', async () => {
    expect(await utilisationOf(server('cores: 1  measured: { busy: 90%  replicas: 1 }', '100/s'))).toBeCloseTo(0.3, 9);
  });

  test.each(['busy: 120%', 'busy: 600/s', 'sustains: 40%', 'replicas: 1.5', 'bussy: 35%'])('rejects `%s`', async (field) => {
    await expect(design(server(`measured: { ${field} }`))).rejects.toThrow(/^line 1/);
  });

  test('leaves the name to a kind that declares it', async () => {
    const text = called('kind own extends app_server { property measured: text }  own c { measured: "yes"  cores: 1 }', '100/s');
    expect(await utilisationOf(text)).toBeCloseTo(0.3, 9);
  });
});

describe('a tested capacity', () => {
  const verdictOf = async (text: string) => (await solved(text)).expectations[0];
  const FAST = 'expect p99(f) < 1s';

  test.each([
    ['replicas: 1  cores: 1', '400/s', 400],
    ['replicas: 3  cores: 1', '400/s × 3 machines', 1200],
    ['replicas: 3  cores: 2', '400/s × 3 machines × 2 cores', 2400],
    ['cores: 1  scaling: { max: 5 }', '400/s × 5 machines at most', 2000],
  ])('grows with %s', async (size, calculation, limit) => {
    const rows = await rowsOf(server(`${size}  ${TESTED}`, '300/s'));
    expect(rows).toMatchObject([
      { resource: 'tested capacity', limit: { calculation, origin: 'tested', value: expect.closeTo(limit, 6) }, state: 'within' },
    ]);
  });

  test('does not grow with followers that serve nothing', async () => {
    const text = called('sql_database c { replicas: 3  cores: 4  measured: { sustains: 1k/s  replicas: 0  cores: 4 } }');
    expect((await rowsOf(text)).find(({ resource }) => resource === 'tested capacity')?.limit.value).toBeCloseTo(1000, 6);
  });

  test.each([
    [`cores: 1  replicas: 2  ${TESTED}`, '600/s', true],
    [`cores: 1  replicas: 2  ${TESTED}`, '900/s', null],
    [`cores: 1  replicas: 3  ${TESTED}`, '900/s', true],
    // The processors are 45 % busy, but nobody has tested this load.
    [`cores: 1  replicas: 2  time: 1ms  ${TESTED}`, '900/s', null],
    // The measured processors would be 135 % busy.
    ['cores: 1  measured: { sustains: 400/s  busy: 60%  replicas: 1  cores: 1 }', '900/s', false],
  ])('decides a verdict with %s at %s', async (properties, rate, passed) => {
    const verdict = await verdictOf(server(properties, rate, FAST));
    expect(verdict?.passed).toBe(passed);
    if (passed === null) expect(verdict?.reason).toContain('c gets 900/s, beyond its tested capacity of 400/s × 2 machines = 800/s');
  });

  test('beyond it, the row is a question and `check` has no error', async () => {
    const text = server(`cores: 1  ${TESTED}`, '900/s');
    expect(await rowsOf(text)).toMatchObject([{ state: 'question', use: expect.closeTo(2.25, 9) }]);
    expect((await findings(text)).filter(({ severity }) => severity === 'error')).toEqual([]);
  });

  test('a worker beyond it has no error either', async () => {
    const text = called(
      `message_queue q { partitions: 8 }  worker c { cores: 1  ${TESTED} }`,
      '900/s',
      'expect lag(q) < 100',
      'u -> q ~> c',
    );
    expect((await verdictOf(text))?.passed).toBeNull();
    expect((await findings(text)).filter(({ severity }) => severity === 'error')).toEqual([]);
  });

  test('the load limit is not above it', async () => {
    const architecture = await design(server(`cores: 1  replicas: 2  time: 100us  ${TESTED}`, '200/s', FAST));
    // Two replicas are tested for four times the stated 200/s.
    const { load, isLowerBound } = loadLimitOf(architecture, { simulates: false });
    expect(load).toBeLessThanOrEqual(4 + 1e-6);
    expect(load).toBeGreaterThan(3.9);
    expect(isLowerBound).toBe(true);
  });

  test('a failure stands only if a shorter time would not turn it', async () => {
    // The longest time is 2.5 ms, so the mean is up to 1 / (400 − 300) = 10 ms.
    expect(await verdictOf(server(`cores: 1  ${TESTED}`, '300/s', 'expect mean(f) < 5ms'))).toMatchObject({
      passed: null,
      reason: expect.stringContaining('the longest service time'),
    });
    const slow = `app_server c { cores: 1  ${TESTED} }  external_service e { time: constant(2s) }`;
    expect((await verdictOf(called(slow, '900/s', FAST, 'u -> c -> e')))?.passed).toBe(false);
    expect((await verdictOf(server(`cores: 1  time: 2s  ${TESTED}`, '100/s', FAST)))?.passed).toBe(false);
  });

  test('leaves the verdicts of other flows alone', async () => {
    const other = 'users v { rate: 1/s }  app_server d { time: 1ms }  flow g { v -> d }  expect p99(g) < 1s';
    expect((await verdictOf(server(`cores: 1  ${TESTED}`, '900/s', other)))?.passed).toBe(true);
  });

  test.each(['external_service c { time: 10ms', 'function c { time: 10ms  cold_start: 1ms'])('limits %s }', async (start) => {
    const text = (rate: string): string => called(`${start}  measured: { sustains: 400/s } }`, rate, FAST);
    expect((await verdictOf(text('400/s')))?.passed).toBe(true);
    expect((await verdictOf(text('401/s')))?.passed).toBeNull();
  });

  test.each([
    ['load: u * 1.1', true],
    ['load: u * 2', null],
    ['at 5s: fail c.replica(1)', null],
  ])('counts in a simulated scenario with %s', async (event, passed) => {
    const text = server(`cores: 1  replicas: 2  ${TESTED}`, '500/s', `scenario s { duration: 30s  ${event}  expect p50(f) < 100ms }`);
    const { expectations } = await simulated(text, { scenario: 's', replications: 3 });
    expect(expectations[0]?.passed).toBe(passed);
    expect(expectations[0]?.caveats?.includes('tested-capacity') === true).toBe(passed === null);
  });
});
