// A request keeps its branches and its keys through retries, hedges and redeliveries.
import { describe, expect, test } from 'vitest';
import { resultsOfMeasurements } from '../../../src/analysis/judge/results-of.js';
import { prepareRun } from '../../../src/analysis/measure/scenarios/prepared-run.js';
import { FLUID_SHORTCUT, simulateNetwork, type SimulationOptions } from '../../../src/queueing/simulator/index.js';
import { design, figure, solved, value } from '../../catalogue/kinds/design.js';
import { sampled } from '../../support/sample.js';

async function run(text: string, options: Partial<SimulationOptions> = {}) {
  const scenario = /scenario (\w+)/.exec(text)?.[1] ?? null;
  const prepared = prepareRun(await design(text), { scenario, seed: 1, ...(!scenario && { duration: 300 }) }) ?? expect.fail();
  const measured = simulateNetwork(prepared.compiled.network, prepared.experiment, { ...prepared.options, replications: 1, ...options });
  return { ...resultsOfMeasurements(prepared.compiled, measured, { ...prepared, seed: 1 }), shortcut: measured.run?.shortcut };
}

function near(found: number, truth: number, tolerance = 0.08): void {
  expect(Math.abs(found / truth - 1), `${found} against ${truth}`).toBeLessThan(tolerance);
}

const shop = (steps: string, more = '', rate = 100): string => `users u { rate: ${rate}/s }
  app_server api { replicas: 20  time: 1ms }
  external_service x { time: constant(10ms)  availability: 100% }
  external_service slow { time: constant(1s)  availability: 100% }
  flow f { ${steps} }
  ${more}`;

const RETRIED = 'u -> api { retries: 2 }';
const FAILS = 'api -> x { errors: 100% }';

describe('the errors of a steady state', () => {
  test.each([
    ['a failing branch', shop(`${RETRIED}  10% { ${FAILS} }`), 0.1],
    ['errors of each attempt', shop(`${RETRIED}  40% { api -> x { errors: 50% } }`), 0.4 * 0.5 ** 3],
    ['two branches', shop(`${RETRIED}  10% { ${FAILS} }  20% { ${FAILS} }`), 1 - 0.9 * 0.8],
    ['nested branches', shop(`${RETRIED}  50% { 20% { ${FAILS} } }`), 0.1],
    ['a slow branch', shop('u -> api { timeout: 500ms, retries: 2 }  10% { api -> slow }'), 0.1],
    ['a hedged call', shop(`u -> api { hedge_after: 50ms }  10% { ${FAILS} }`), 0.1],
    [
      'retries at two levels',
      shop(`u -> web { retries: 1 }  web -> api { retries: 1 }  10% { ${FAILS} }`, 'app_server web { time: 1ms }'),
      0.1,
    ],
    ['retries in a loop', shop(`u -> web  repeat 2 { web -> api { retries: 1 }  10% { ${FAILS} } }`, 'app_server web { time: 1ms }'), 0.19],
    ['an outage', shop(`${RETRIED}  30% { api -> y }`, 'external_service y { availability: 80% }'), 0.3 * 0.2],
    ['invalid requests', shop('u -> g { retries: 2 }  g -> api', 'api_gateway g { validate_requests: on  invalid: 10% }'), 0.1],
  ])('%s', async (_, text, errors) => {
    const theory = figure(await solved(text), 'flows.f.errors');
    expect(theory.value).toBeCloseTo(errors, 5);
    expect(theory.doubt).toBeUndefined();
    near(value(await run(text), 'flows.f.errors'), errors);
  });

  test.each([
    ['a loop', `repeat 3 { 10% { ${FAILS} } }`],
    ['a parallel loop', `parallel { repeat 3 { 10% { ${FAILS} } } }`],
  ])('each run of %s has its own branch, which the solver doubts', async (_, steps) => {
    const text = shop(`${RETRIED}  ${steps}`);
    expect(figure(await solved(text), 'flows.f.errors').doubt?.cause).toBe('repeated_draws');
    near(value(await run(text), 'flows.f.errors'), 1 - 0.9 ** 3);
  });

  test('the solver doubts a cache only when its misses fail more often', async () => {
    const doubtOf = async (steps: string) =>
      figure(await solved(shop(`${RETRIED}  ${steps}`, 'cache c { keys: 1000  ttl: 10s }')), 'flows.f.errors').doubt?.cause;
    expect(await doubtOf('api -> c: read on miss -> x { errors: 30% }')).toBe('repeated_draws');
    expect(await doubtOf('api -> c: read on miss -> slow  api -> x { errors: 30% }')).toBeUndefined();
  });

  test('random failures of a machine in a branch', async () => {
    const text = shop(`${RETRIED}  10% { api -> b }`, 'app_server b { time: 1ms  mtbf: 99h  mttr: 1h }');
    near(value(await solved(text), 'flows.f.errors'), 0.1 * 0.01, 0.01);
  });
});

test('a hedge does not avoid a slow branch', async () => {
  const text = shop('u -> api { hedge_after: 50ms }  5% { api -> slow }');
  for (const results of [await solved(text), await run(text)]) near(value(results, 'flows.f.p99'), 1);
});

test('redeliveries complete the work of a branch', async () => {
  const text = shop(
    'u -> api -> q -> w  10% { w -> x { errors: 50% } }',
    'message_queue q { engine: rabbitmq }  worker w { replicas: 40  time: 1ms }',
  );
  for (const results of [await solved(text), await run(text)]) near(value(results, 'components.x.throughput'), 10);
});

const outage = (target: string): string => `scenario s { duration: 1m  at 0s: fail ${target} }`;

describe.each([
  ['a full run', {}, 400],
  ['the fluid model', { shortcut: FLUID_SHORTCUT }, 4000],
  ['a scaled run', { shortcut: { scale: 4, sampleEvents: 1e9 } }, 1600],
  ['a sampled run', { shortcut: { scale: 1, sampleEvents: 20_000 } }, 1000],
])('%s', (method, options, rate) => {
  test.each(
    sampled(
      `retries in ${method}`,
      [
        ['branch', '10% { api -> x { timeout: 1s } }', outage('x'), 0.1],
        ['shard', 'api -> db: write', `sql_database db { shards: 4  time: 100us }  ${outage('db.shard(1)')}`, 0.25],
        [
          'key',
          'api -> c: read on miss -> x',
          `cache c { keys: 10k  popularity: uniform  capacity: 8MB  entry_size: 1000B  entry_overhead: 0B }  ${outage('x')}`,
          0.2,
        ],
      ],
      1,
    ),
  )('retries need the same %s', async (_, steps, more, errors) => {
    const results = await run(shop(`${RETRIED}  ${steps}`, more, rate), options);
    expect(results.shortcut?.omitted).toBeUndefined();
    near(value(results, 'flows.f.errors'), errors);
    near(value(results, 'components.api.utilisation'), (rate * (1 + 2 * errors) * 0.001) / 20);
  });

  test.each(sampled(`queues in ${method}`, ['kafka  partitions: 4', 'sqs  max_receives: 100', 'rabbitmq'], 1))(
    'a message of %s waits for the provider of its branch',
    { tags: 'release' },
    async (engine) => {
      const text = `users scanners { rate: 20/s }
      app_server ingest { replicas: 2  time: 2ms }
      message_queue scans { engine: ${engine} }
      worker notifier { replicas: 4  time: 1ms }
      external_service sms { time: 100ms }
      flow scan { scanners -> ingest -> scans -> notifier  5% { notifier -> sms { timeout: 3s } } }
      scenario sms_down { duration: 8m  at 1m: fail sms for 5m }`;
      near(value(await run(text, options), 'components.scans.oldest_age'), 300, 0.12);
    },
  );
});

test('the fluid model declines a failing branch in a loop', async () => {
  const { shortcut } = await run(shop(`${RETRIED}  repeat 2 { 10% { api -> x } }`, outage('x')), { shortcut: FLUID_SHORTCUT });
  expect(shortcut?.omitted).toMatchObject([{ owner: 'api' }]);
});

test('a retry finds the value that its first try has loaded', async () => {
  const text = shop(
    'u -> api { timeout: 600ms, retries: 2 }  api -> c: read on miss -> slow',
    'cache c { keys: 1M  ttl: 5s  popularity: uniform }',
  );
  expect(value(await run(text), 'flows.f.errors')).toBe(0);
});

test('kept keys have the popularity of the cache', async () => {
  const text = shop(`${RETRIED}  repeat 2 { api -> c: read on miss -> x }`, 'cache c { keys: 100k  ttl: 10s }');
  near(value(await run(text), 'components.c.hit_ratio'), value(await solved(text), 'components.c.hit_ratio'), 0.03);
});

test('both kernels keep the same draws', async () => {
  const text = shop(
    `${RETRIED}  repeat 3 { api -> c: read on miss -> x  api -> db: write { record: rows }  api -> q -> w  30% { w -> x { errors: 5% } } }  10% { ${FAILS} }`,
    'cache c { keys: 1000  ttl: 5s }  dataset rows { objects: 100 }  sql_database db { holds: rows }  message_queue q { engine: kafka }  worker w { time: 1ms }',
    2,
  );
  expect((await run(text, { compiled: false })).components).toEqual((await run(text)).components);
});

describe('the order and the end of calls', () => {
  test('a later call does not overtake an asynchronous one', async () => {
    const text = `users u { count: 1  think: constant(5s) }  app_server api { time: 1ms }  sql_database db { concurrency: 1  time: { long: read constant(1s), short: read 1ms } }
      flow f { u -> api  api ~> db: long  api -> db: short }`;
    near(value(await run(text), 'flows.f.mean'), 1);
  });

  test('a parallel block fails at its first failure, and its other calls go on', async () => {
    const results = await run(shop(`u -> api on failure -> x  parallel { ${FAILS}  api -> slow }`));
    near(value(results, 'flows.f.mean'), 0.021);
    near(value(results, 'components.slow.throughput'), 100);
  });

  test('a timeout frees a connection while its query goes on', async () => {
    const text = `users u { count: 1  think: constant(100ms) }  app_server api { time: 1ms  connection_pool: 1 }
      sql_database db { concurrency: 10  time: constant(1s) }  flow f { u -> api -> db: read { timeout: 100ms } }`;
    near(value(await run(text), 'components.db.utilisation'), 5 / 10);
  });
});
