// The fluid model against arithmetic and against a full run.
import { describe, expect, test } from 'vitest';
import { resultsOfMeasurements } from '../../../../src/analysis/judge/results-of.js';
import { withoutDistortedLatencies } from '../../../../src/analysis/judge/runs/distorted-latencies.js';
import { prepareRun } from '../../../../src/analysis/measure/scenarios/prepared-run.js';
import { verdictsOf } from '../../../../src/analysis/judge/verdicts.js';
import type { MetricValue } from '../../../../src/catalogue/contracts/metrics/results.js';
import { verdictRemarks } from '../../../../src/analysis/judge/verdict-wording/index.js';
import type { Network, ProgramStep } from '../../../../src/queueing/network/index.js';
import {
  FLUID_SHORTCUT,
  simulateNetwork,
  unsupportedByFluidModel,
  type SimulationOptions,
} from '../../../../src/queueing/simulator/index.js';
import { variedScenario } from '../../../accuracy/shortcuts/varied-scenario.js';
import { design } from '../../../features/export/design.js';
import { omissionReachOf } from '../../../../src/queueing/network/omission-reach.js';
import { sampled } from '../../../support/sample.js';

const prepared = async (text: string) => prepareRun(await design(text), { scenario: 's', seed: 1 }) ?? expect.fail();

/** The first replication has no bias. */
async function resultsFor(text: string, options: Partial<SimulationOptions> = { shortcut: FLUID_SHORTCUT }) {
  const run = await prepared(text);
  const measured = simulateNetwork(run.compiled.network, run.experiment, { ...run.options, replications: 1, ...options });
  return resultsOfMeasurements(run.compiled, measured, { ...run, seed: 1 });
}

function near({ value, method }: MetricValue, truth: number | null, tolerance = 0.04) {
  expect(Math.abs((value ?? NaN) / (truth ?? NaN) - 1), `${value} (${method}) against ${truth}`).toBeLessThan(tolerance);
}

const verdicts = async (text: string) => verdictsOf(await design(text), { simulate: 'all', scenario: 's', events: 8e6 }).expectations;

describe('arithmetic', () => {
  const surge = (settings: string, more = '') => `users u { rate: 500k/s }
    app_server api { replicas: 100  concurrency: 10  time: 1ms  ${settings} }  flow f { u -> api }
    scenario s { duration: 10m  at 1m: surge u to 3x for 1m  ${more} }`;

  test('a surge builds a backlog of 30 s, which drains in a minute', async () => {
    const { flows, periods } = await resultsFor(surge('', 'expect mean(f) < 1s after 200s'));
    // 120M of 360M requests wait 15 s on average.
    near(flows.f.mean, 5);
    near(flows.f.p99, 30 * (1 - 3.6 / 120));
    near(flows.f.recovery_time, 120);
    near(periods![0].flows.f.mean, 0.001);
  });

  test('an outage that ends shortly before the run may not end', async () => {
    const verdict = async (duration: string) =>
      (await resultsFor(surge('', 'expect recovery_time(f) < 1h').replace('10m', duration))).expectations[0].passed;
    expect([await verdict('200s'), await verdict('4m')]).toEqual([null, true]);
  });

  test('a limited queue rejects the excess', async () => {
    near((await resultsFor(surge('queue: 1000'))).flows.f.errors, 30 / 360);
  });

  test('threads limit the rate to a slow callee', async () => {
    const { components } = await resultsFor(`users u { rate: 50k/s }  app_server api { replicas: 100  time: 10us  threads: 20  queue: 1000 }
      external_service bank { time: 10ms  availability: 100% }  flow f { u -> api -> bank }
      scenario s { duration: 10m  at 5m: slow bank by 10x }`);
    near(components.bank.metrics.throughput, (50_000 + 2000 / 0.1) / 2);
  });

  test('waiting users send less to a slow server', async () => {
    const { flows } = await resultsFor(`users u { count: 1M  think: 10s }  app_server api { replicas: 200  time: 1ms }  flow f { u -> api }
      scenario s { duration: 20m  at 10m: slow api by 4x }`);
    near(flows.f.throughput, (100_000 + 50_000) / 2);
    near(flows.f.p90, 1e6 / 50_000 - 10);
  });

  test('a flushed cache misses each key once', async () => {
    const { components } =
      await resultsFor(`users u { rate: 100k/s }  cache c { keys: 6M  entry_size: 100B  popularity: uniform  capacity: 8GiB  shards: 6  ttl: 30d }
      app_server api { replicas: 100  time: 100us }  app_server origin { replicas: 100  time: 100us }
      flow f { u -> api -> c: read\n on miss -> origin }  scenario s { duration: 10m  at 1m: flush c }`);
    near(components.c.metrics.hit_ratio, 0.9, 0.005);
  });

  test('a period has the same values beside another one', { tags: 'release' }, async () => {
    const late = 'expect p99(f) < 1s after 100s';
    const [alone, second] = [await resultsFor(surge('', late)), await resultsFor(surge('', `expect p99(f) < 1s after 50s  ${late}`))];
    expect(second.periods![1].flows.f.mean.value).toBe(alone.periods![0].flows.f.mean.value);
  });

  const called = (options: string, fault: string, settings = '', clients = '100') => `users u { rate: 50k/s  clients: ${clients} }
    app_server api { replicas: 100  time: 1ms  ${settings} }  flow f { u -> api { ${options} } }  scenario s { duration: 5m  at 1m: ${fault} }`;

  test('a breaker opens after half its window, and closes at the first trial after the outage', async () => {
    const { flows } = await resultsFor(called('circuit_breaker: { window: 10s, open_for: 40s }', 'fail api for 1m'));
    near(flows.f.errors, (5 + 2 * 40) / 300, 0.02);
  });

  test('a retry budget repeats only its share of the calls', async () => {
    // Half of 1.2 tries for each request succeed.
    near((await resultsFor(called('retries: 3, retry_budget: 20%', 'fail 50% of u -> api'))).flows.f.errors, 0.4 * 0.8);
  });

  test('the reserves of many clients pay for all retries', async () => {
    near(
      (await resultsFor(called('retries: 3, retry_budget: 20%', 'fail 50% of u -> api', '', '10M'))).flows.f.errors,
      0.5 ** 4 * 0.8,
      0.1,
    );
  });

  test('retries keep an overload alive when their load exceeds the capacity', async () => {
    const after = async (settings: string) =>
      (await resultsFor(called('timeout: 200ms, retries: 2', 'surge u to 12x for 10s', settings))).flows.f;
    near((await after('')).availability, 60 / 410);
    // 1.8M tries a second against 400k leave 14M, and 150k go on arriving.
    near((await after('concurrency: 4')).recovery_time, 10 + 14e6 / 250e3, 0.1);
  });

  test('a process serves after its start', async () => {
    near((await resultsFor(called('', 'fail api for 20s', 'startup: 40s'))).flows.f.errors, 60 / 300);
  });

  test('a release lacks one batch of processes during each start', async () => {
    const { flows } = await resultsFor(called('', 'deploy api', 'startup: 40s  queue: 1000  rollout: { batch: 75 }'));
    near(flows.f.errors, (0.5 * 40) / 300);
  });

  test('a crash fails the requests in service at a shared queue', async () => {
    const { flows } = await resultsFor(`users u { rate: 1000/s }  app_server api { replicas: 2  concurrency: 2000  time: constant(1s) }
      flow f { u -> api }  scenario s { duration: 1m  at 30s: fail api.replica(1) }`);
    near(flows.f.errors, 0.5 / 59, 0.15);
  });

  test('a surge starts instances until the first ones are ready', async () => {
    const { components } = await resultsFor(`users u { rate: 5000/s }  flow f { u -> fn }
      function fn { time: constant(200ms)  cold_start: constant(1s)  concurrency_limit: 100000 }
      scenario s { duration: 100s  at 50s: surge u to 3x }`);
    near(components.fn.metrics.cold_starts, (10_000 * 1.2) / 1e6, 0.3);
  });

  const cached = (settings: string, fault: string) => `users u { rate: 10k/s }  app_server api { replicas: 10  time: 100us }
    cache c { entry_size: 1KB  popularity: uniform  ${settings} }  external_service origin { time: constant(500ms)  availability: 100% }
    flow f { u -> api -> c: read\n on miss -> origin }  scenario s { duration: 10m  at 5m: ${fault} }`;

  test('a cache with half its memory has half its hits', { tags: 'release' }, async () => {
    const hits = async (fault: string) =>
      (await resultsFor(cached('keys: 1M  capacity: 800MB  ttl: 30d', fault))).components.c.metrics.hit_ratio;
    near(await hits('stress c.memory to 50%'), 0.75 * (await hits('slow api by 2x')).value!);
  });

  test('the values of a cache outlast their origin by half a TTL', { tags: 'release' }, async () => {
    near((await resultsFor(cached('keys: 1000  ttl: 2m', 'fail origin'))).flows.f.errors, (300 - 60) / 600);
  });

  test('coalesced requests load each key once in a TTL and a load', async () => {
    const { components } = await resultsFor(cached('keys: 1000  ttl: 2s  stampede: lock', 'flush c'));
    near(components.origin.metrics.throughput, 1000 / (2 + 0.5 + 0.1), 0.08);
  });

  const batched = (queue: string, fault = 'fail db') => `users u { rate: 2000/s }  message_queue dead  message_queue q { ${queue} }
    worker w { replicas: 30  time: 100us }  sql_database db  flow f { u -> q: publish  q ~> w -> db: write { batch: 500, linger: 2s } }
    scenario s { duration: 5m  at 1m: ${fault} for 70s }`;

  test('the messages of a failed batch return after each visibility timeout', { tags: 'release' }, async () => {
    near((await resultsFor(batched('engine: sqs'))).components.q.metrics.oldest_age, 3 * 30);
  });

  test.each(sampled('oldest messages', ['pause db', 'fail w'], 1))(
    'the oldest message waits for the end of "%s"',
    { tags: 'release' },
    async (fault) => {
      const text = batched('partitions: 30  linger: 50ms', fault).replace('100us', '100us  batch: 5000');
      near((await resultsFor(text)).components.q.metrics.oldest_age, 74, 0.06);
    },
  );

  test('a batch with limited attempts becomes dead letters', { tags: 'release' }, async () => {
    const text = batched('engine: kafka  partitions: 30  max_receives: 3  dead_letter: dead');
    near((await resultsFor(text)).components.q.metrics.dead_letters, 2000 * 68);
  });

  test.each(sampled('consumers that catch up', ['kafka  partitions: 200', 'sqs'], 1))(
    'consumers of %s catch up in as long as they were down',
    async (engine) => {
      const { components, flows } = await resultsFor(`users u { rate: 10k/s }  message_queue q { engine: ${engine} }
      worker w { replicas: 200  time: constant(10ms) }  flow f { u -> q: publish  q ~> w }
      scenario s { duration: 4h  at 30m: fail w for 1h }`);
      near(components.q.metrics.lag_time, 900);
      near(components.q.metrics.lag, 9e6);
      near(flows.f.recovery_time, 7200);
    },
  );
});

test('a surge up to the capacity may cause no outage', async () => {
  const text = `users u { rate: 500k/s }  app_server api { replicas: 100  concurrency: 10  time: 1ms }  flow f { u -> api }
    scenario s { duration: 10m  at 1m: surge u to 2x for 5m  expect recovery_time(f) < 10s }`;
  expect((await resultsFor(text, { shortcut: FLUID_SHORTCUT, replications: 3 })).expectations[0].passed).toBeNull();
});

const kafka = (size: number, rate: number, scenario: string) => `users u { rate: ${rate}/s }
  region r "us-east-1" {
    load_balancer entry { engine: alb  health_check: { interval: 5s, failures: 2 } }
    app_server api { replicas: ${12 * size}  concurrency: 4  time: 500us }
    message_queue q { engine: kafka  replicas: ${3 * size}  partitions: ${72 * size}  message_size: 200B  min_in_sync: 2 }
    worker sink { replicas: ${18 * size}  concurrency: 4  time: ${(4 * size) / rate}s }
    wide_column_database store { replicas: ${12 * size}  concurrency: 8 }
  }
  flow f { u -> entry -> api -> q: publish  q ~> sink -> store: write }
  scenario s { ${scenario} }`;

test('the loss of a zone with Kafka has the values of the full run', { tags: 'release' }, async () => {
  const text = kafka(1, 400, 'duration: 2m  at 10s: fail r.zone(1) for 70s');
  const [fluid, full] = [
    await resultsFor(text, { shortcut: FLUID_SHORTCUT, replications: 3 }),
    await resultsFor(text, { replications: 3 }),
  ];
  for (const name of ['p50', 'p99', 'recovery_time']) near(fluid.flows.f[name], full.flows.f[name].value, 0.1);
  for (const name of ['lag', 'lag_time', 'oldest_age']) near(fluid.components.q.metrics[name], full.components.q.metrics[name].value, 0.1);
  expect(fluid.components.q.metrics.duplicates.value).toBeNull();
});

test('it is decided at 80,000 requests a second', { tags: 'release' }, async () => {
  const [holds, fails] = await verdicts(
    kafka(4, 80_000, 'duration: 10m  at 2m: fail r.zone(1) for 5m  expect errors(f) < 1%  expect errors(f) < 0.2%'),
  );
  expect([holds.passed, fails.passed, verdictRemarks(holds, ['scope']).join()]).toEqual([
    true,
    false,
    'estimated from rates, without simulating each request',
  ]);
  // A third of the requests fail for 7.5 s.
  expect(holds.ci?.[0]).toBeLessThan(2.5 / 600);
  expect(holds.ci?.[1]).toBeGreaterThan(2.5 / 600);
});

describe('a part that the model lacks', () => {
  const bank = (api: string, objects = '100') => `dataset accounts { objects: ${objects}  record_size: 1KB }  users u { rate: 20k/s }
    app_server api { replicas: 120  time: 8ms  concurrency: 4  ${api} }  sql_database db { holds: accounts }
    flow look { share: 99%  u -> api }
    flow pay { share: 1%  u -> api -> db: read { record: accounts }  api -> db: write { record: accounts, conditional: on } }
    scenario s { duration: 10m  at 1m: fail api for 6s  expect availability(look) > 90%  expect availability(pay) > 90% }`;

  test('blocks only the expectations that it reaches, and is named with the way out', { tags: 'release' }, async () => {
    const [look, pay] = await verdicts(bank(''));
    expect([look.passed, pay.passed, pay.value]).toEqual([true, null, null]);
    expect(pay.reason).toMatch(/the competition for the records of db; shorten the scenario/);
  });

  const withJob = (schedule: string, target: string, event = ''): string => `users u { rate: 1M/s }  schedule job { ${schedule} }
    app_server api { replicas: 500  cores: 8  time: 1ms }  app_server office  flow f { u -> api }  flow g { job -> ${target} }
    scenario s { duration: 10m  at 1m: fail api for 6s  ${event}  expect availability(f) > 90% }`;

  test.each(
    sampled(
      'fluid',
      [
        ['a started run elsewhere', withJob('once: on  count: 10', 'office', 'at 2m: run job'), true],
        ['a single run that nothing starts', withJob('once: on  count: 10  concurrency: 2', 'api'), true],
        ['a run that is due after the end', withJob('every: 1d  count: 1M', 'api'), true],
        ['a run that is due before the end', withJob('every: 5m  count: 1M', 'api'), null],
        ['a daily run that the scenario starts', withJob('every: 1d  count: 1M', 'api', 'at 2m: run job'), null],
      ],
      2,
    ),
  )('and a schedule: %s', async (_, text, passed) => {
    expect(await verdicts(text)).toMatchObject([{ passed }]);
  });

  test.each([
    // 500 machines × 10 min / 10 years = 0.001 failures in a run.
    ['10y', true],
    ['1d', null],
  ])('and random failures every %s', { tags: 'release' }, async (mtbf, passed) => {
    const text = withJob('every: 1d', 'office').replace('replicas: 500', `replicas: 500  mtbf: ${mtbf}  mttr: 10m`);
    const { compiled, experiment } = await prepared(text);
    const omitted = unsupportedByFluidModel(compiled.network, experiment, 600).map(({ feature }) => feature);
    expect(omitted).toEqual(passed ? [] : ['the random failures']);
    if (passed) expect(await verdicts(text)).toMatchObject([{ passed, shortcut: { fluid: true } }]);
  });

  test('is no run that is due after the end, which then adds no load', async () => {
    const { components } = await resultsFor(withJob('every: 1d  count: 1M', 'office'));
    expect(components.office.metrics.utilisation.value).toBe(0);
  });

  test('is no record that requests rarely share', async () => {
    const { flows, components } = await resultsFor(bank('', '1M'));
    near(flows.pay.errors, 0.01);
    expect(components.db.metrics.aborts.value).toBeNull();
  });

  test('reaches other flows through shared threads', async () => {
    expect(await verdicts(bank('threads: 50'))).toMatchObject([{ passed: null }, { passed: null }]);
  });

  test('behind a consumer reaches the recovery, and not the publisher', async () => {
    const omission = { owner: 'store', feature: '' };
    const reach = omissionReachOf((await prepared(kafka(1, 400, 'duration: 1m'))).compiled.network, [omission]);
    expect(reach).toMatchObject({ flows: [undefined], recoveries: [omission] });
    expect([...reach.owners.keys()].sort()).toEqual(['q', 'sink', 'store']);
  });

  test('is a rare request that publishes many messages', { tags: 'release' }, async () => {
    const { components } = await resultsFor(`users u { rate: 0.1/s }  app_server api  message_queue q  worker w { time: 10ms }
      flow f { u -> api  repeat 50 { api -> q: publish  q ~> w } }  scenario s { duration: 1h  at 1m: slow w by 2x }`);
    expect(components.q.metrics.lag_time.method).toContain('the bursts of api');
  });

  test.each([
    ['a quota', 'quota q { of: api  limit: 50/s }', []],
    ['a run on one replica', 'schedule burst { every: 1s  count: 20  jitter: 1s  one_replica_of: api } flow g { burst -> api }', ['api']],
  ])('is found for %s only when the model lacks it', async (_, part, owners) => {
    const { compiled, experiment } = await prepared(
      `users u { rate: 100/s } app_server api { replicas: 4  time: 1ms } flow f { u -> api } ${part} scenario s { duration: 1m }`,
    );
    const omitted = unsupportedByFluidModel(compiled.network, experiment, 60).filter(({ owner }) => owner !== 'burst');
    expect(omitted.map(({ owner }) => owner)).toEqual(owners);
  });

  test('is any field, list or step that it does not know', async () => {
    const { compiled, experiment } = await prepared(kafka(1, 400, 'duration: 1m'));
    const { network } = compiled;
    const owners = (added: Partial<Network> | object) =>
      unsupportedByFluidModel({ ...network, ...added }, experiment, 60).map(({ owner }) => owner);
    expect(owners({})).toEqual([]);
    expect(owners({ logs: network.logs?.map((log) => ({ ...log, novel: 1 })) })).toEqual(['q']);
    expect(owners({ novelties: [{ owner: 'api' }] })).toEqual(['api']);
    expect(owners({ flows: [{ name: 'f', body: { do: 'shed', shedder: 0 } satisfies ProgramStep }] })).toEqual(['u']);
  });

  test('is a backlog that nears a timeout with retries', async () => {
    const { flows, timeline } = await resultsFor(`users u { rate: 50k/s }  app_server api { replicas: 100  time: 1ms }
      flow f { u -> api { timeout: 200ms, retries: 3, backoff: 1s } }  scenario s { duration: 3m  at 1m: surge u to 2.03x for 10s }`);
    expect(flows.f.availability.value).toBeNull();
    expect(flows.f.availability.method).toContain('a retry collapse of api');
    expect(Object.keys(timeline?.series ?? {})).toEqual([]);
  });
});

test('a sampled run that escapes a retry collapse decides nothing', { tags: 'release' }, async () => {
  const { run } = await resultsFor(variedScenario(3028, 100_000).text.replace('trouble', 's'), {
    shortcut: { scale: 1, sampleEvents: 30_000 },
    replications: 3,
  });
  expect(run?.shortcut?.problem).toBe('the calls to orders are near a retry collapse');
});

test('a scaled system with slower cores shows no latency', async () => {
  const text = `users u { rate: 5000/s }  app_server api { replicas: 1  time: 100us }  flow f { u -> api }
    scenario s { duration: 1m  at 10s: fail api for 6s  expect p50(f) < 1s }`;
  const scaled = await resultsFor(text, { shortcut: { scale: 20, sampleEvents: 10_000 } });
  expect(scaled.flows.f.p50.value).toBeGreaterThan(0.001);
  const { flows, expectations, timeline } = withoutDistortedLatencies(scaled);
  expect([flows.f.p50.value, expectations[0].value, timeline?.series['flows.f.p99']]).toEqual([null, null, undefined]);
  near(flows.f.availability, 0.9);
});
