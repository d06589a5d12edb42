import { describe, expect, test } from 'vitest';
import { prepareRun } from '../../../src/analysis/measure/scenarios/prepared-run.js';
import { solveArchitecture, solveAtPeak } from '../../../src/analysis/judge/solve.js';
import { FLUID_SHORTCUT, simulateNetwork } from '../../../src/queueing/simulator/index.js';
import { arrowKey, trafficOf } from '../../../src/features/diagram/graph/traffic.js';
import { exportArchitecture } from '../../../src/features/export/index.js';
import { design, figure, findings, simulated, solved, value } from './design.js';
import { countWindows, followCrash } from './stream-reference.js';
import { verdictsOf } from '../../../src/analysis/judge/verdicts.js';
import { sampled } from '../../support/sample.js';

const pipeline = (processor: string, { users = 'rate: 200/s', queue = '', more = '' } = {}): string => `
  users u { ${users} }
  message_queue q { partitions: 12  ${queue} }
  stream_processor p { replicas: 3  ${processor} }
  app_server sink { time: constant(1us)  concurrency: 8 }
  flow f { u -> q: publish  q ~> p -> sink }
  ${more}`;

function expectNear(actual: number, expected: number, tolerance: number): void {
  expect(Math.abs(actual / expected - 1), `${actual} against ${expected}`).toBeLessThan(tolerance);
}

describe('windows', () => {
  test.each(
    sampled(
      'counted windows',
      [
        { length: 10, slide: 10, watermark: 0, keys: 1000, exponent: 0 },
        { length: 10, slide: 10, watermark: 3, keys: 20_000, exponent: 1.1 },
        { length: 10, slide: 2, watermark: 5, keys: 3000, exponent: 0.5 },
        { length: 10, slide: 4, watermark: 0, keys: 50, exponent: 0 },
      ],
      1,
    ),
  )('results, state and delay are those of counted events: %o', async (window) => {
    const { length, slide, watermark, keys, exponent } = window;
    const text = pipeline(`window: ${length}s  slide: ${slide}s  watermark: ${watermark}s  keys: ${keys}  popularity: zipf(${exponent})`);
    const counted = countWindows(window, 200, 600);
    const formulas = await solved(text);
    expectNear(value(formulas, 'components.sink.throughput'), counted.results, 0.02);
    expectNear(value(formulas, 'components.p.state_size'), counted.entries * 100, 0.02);
    expectNear(value(formulas, 'components.p.result_delay'), counted.delay, 0.02);
    const run = await simulated(text, { duration: 300, replications: 2, warmup: 0 });
    expectNear(value(run, 'components.p.output_rate'), counted.results, 0.05);
    expectNear(value(run, 'components.p.result_delay'), counted.delay, 0.02);
  });

  /** Results per second of 1,000 equally frequent keys in windows of 10 s. */
  const resultsAt = (rate: number): number => 100 * (1 - Math.exp(-rate / 100));
  const WINDOW = 'window: 10s  keys: 1000';

  test.each([
    ['', 'load: u * 5', resultsAt(500)],
    ['', 'at 50s: surge u to 5x for 50s', (resultsAt(100) + resultsAt(500)) / 2],
    ['shape: spike(to: 5x, at: 50s, lasts: 50s)', '', (resultsAt(100) + resultsAt(500)) / 2],
  ])('the keys limit the results of a higher load: %s%s', async (shape, events, expected) => {
    const text = pipeline(WINDOW, { users: `rate: 100/s ${shape}`, more: `scenario s { duration: 100s  ${events} }` });
    expectNear(value(await simulated(text, { scenario: 's', replications: 2 }), 'components.sink.throughput'), expected, 0.03);
  });

  test('the solver has the results of the daily peak', async () => {
    const peak = solveAtPeak(await design(pipeline(WINDOW, { users: 'rate: 100/s  shape: diurnal(peak: 12:00, ratio: 3)' })));
    expect(value(peak, 'components.sink.throughput')).toBeCloseTo(resultsAt(150), 3);
  });

  test('a second window gets the results of the first, and the diagram has their rates', async () => {
    const architecture = await design(`users u { rate: 200/s } message_queue a  message_queue b  app_server sink
      stream_processor second { ${WINDOW} }  stream_processor first { ${WINDOW} }
      flow f { u -> a: publish  a ~> first -> b: publish  b ~> second -> sink }`);
    const results = solveArchitecture(architecture);
    const expected = resultsAt(resultsAt(200));
    expect(value(results, 'components.sink.throughput')).toBeCloseTo(expected, 3);
    expectNear(value(results, 'components.second.state_size'), expected * 10 * 100, 1e-6);
    expect(trafficOf(architecture, results).get(arrowKey('second', 'sink', 'sync'))?.rate).toBeCloseTo(expected, 3);
  });

  test.each([
    ['', '', 0],
    ['', 'delivery: exactly_once', 10],
    ['engine: spark  time: 1us', '', 30],
  ])('a result waits for its commit or its trigger: %s%s', async (engine, queue, seconds) => {
    const text = pipeline(`${WINDOW}  checkpoint_interval: 20s  ${engine}`, { queue });
    expectNear(value(await simulated(text, { duration: 10, replications: 2 }), 'components.p.result_delay'), 5 + seconds, 0.01);
  });

  test('a batched call collects the results', async () => {
    const text = pipeline(WINDOW).replace('-> sink', '-> sink { batch: 10, linger: 5s }');
    for (const results of [await solved(text), await simulated(text, { duration: 100, replications: 2 })]) {
      expectNear(value(results, 'components.p.output_rate'), resultsAt(200), 0.03);
      expectNear(value(results, 'components.sink.throughput'), resultsAt(200) / 10, 0.03);
      expect(value(results, 'components.p.emit_time')).toBeLessThan(0.01);
    }
  });

  test('a limit on a wait holds only with room for the burst of results', async () => {
    // 100 results of 50 ms each come at once, and wait 2.5 s on average.
    const { expectations } = await simulated(
      `users u { rate: 200/s } message_queue a  message_queue b  worker w { time: 50ms }  stream_processor p { window: 10s  keys: 100 }
      flow f { u -> a: publish  a ~> p -> b: publish  b ~> w }
      expect lag_time(b) < 2s  expect lag_time(b) < 3s  expect lag_time(a) < 1s`,
      { duration: 100, replications: 2 },
    );
    expect(expectations.map(({ passed }) => passed)).toEqual([null, true, true]);
    expect(expectations[0]?.reason).toContain('can add 2.5s');
  });
});

describe('the sink', () => {
  const withSink = (time: string, call = '', more = ''): string =>
    pipeline('time: 10us  concurrency: 4', { more: `expect result_delay(p) < 1m  expect catch_up_time(p) < 1h  ${more}` })
      .replace('constant(1us)  concurrency: 8', `constant(${time})  concurrency: 1`)
      .replace('-> sink', `-> sink ${call}`);
  const catchUp = async (text: string): Promise<number> => value(await solved(text), 'components.p.catch_up_time');

  test.each(['', '{ batch: 10, linger: 1s, item_time: 5500us }'])(
    'leaves no bound on the delays when it is overloaded: %s',
    async (call) => {
      const text = withSink('5500us', call);
      const failure = { passed: false, unbounded: true, why: expect.stringContaining('sink') as string };
      for (const { expectations } of [await solved(text), await simulated(text, { duration: 30, replications: 1 })])
        expect(expectations).toMatchObject([failure, failure]);
      expect((await findings(text)).find(({ code }) => code === 'queue/lag-grows')?.message).toContain('waits for sink');
    },
  );

  test.each([
    ['4ms', '', '', 0.8],
    ['2ms', '', 'users v { rate: 250/s }  flow g { v -> sink }', 0.4 / (1 - 0.5)],
    // A backlog fills the batches.
    ['40ms', '{ batch: 10, linger: 100ms, item_time: 0ms }', '', 0.8],
  ])('limits the catch-up to its spare capacity: %s %s%s', async (time, call, more, load) => {
    const [stop, atHalf] = [await catchUp(withSink('1us')), await catchUp(withSink('2500us'))];
    expectNear(await catchUp(withSink(time, call, more)), stop + ((atHalf - stop) * load) / (1 - load), 0.02);
    expect(atHalf).toBeGreaterThan(2 * stop);
  });
});

test('a run that is shorter than a window does not confirm its delay', async () => {
  const architecture = await design(pipeline('window: 10h  keys: 1M', { more: 'expect result_delay(p) < 6h' }));
  expect(verdictsOf(architecture, { simulate: 'undecided' }).confirmation).toBeUndefined();
  expect(verdictsOf(architecture, { simulate: 'all' }).expectations).toMatchObject([{ passed: true, engine: 'solver' }]);
});

test('stored results start no simulation, which has the same formula', async () => {
  const text = pipeline('', { more: 'sql_database db { retention: 1d }  expect storage_used(db) < 40GB' });
  const results = verdictsOf(await design(text.replace('-> sink', '-> db: write { size: 1KB }')), { simulate: 'undecided' });
  expect(results.expectations).toMatchObject([{ passed: true, accuracy: 'rough' }]);
  expect(results.confirmation).toBeUndefined();
});

describe('checkpoints', () => {
  const STATE = 'keys: 1M  state_per_key: 1KB  state_bandwidth: 50MB/s';

  test('a full checkpoint writes all keys, and an incremental one the changed keys', async () => {
    const timeOf = async (more: string): Promise<number> =>
      value(await solved(pipeline(`${STATE}  checkpoint_interval: 1000s  ${more}`)), 'components.p.checkpoint_time');
    expect(await timeOf('')).toBeCloseTo(20 / 3, 6);
    expect(await timeOf('incremental: on')).toBeCloseTo((20 / 3) * (1 - Math.exp(-0.2)), 6);
  });

  test('the bill has the stored state and four objects for each checkpoint', async () => {
    const { bill } = await solved(pipeline(`${STATE}  checkpoint_interval: 10s`));
    const [stored, writes] = bill.filter(({ what }) => what.includes('checkpoint')).map(({ quantity }) => quantity);
    expect(stored).toBeCloseTo(1e9 / 2 ** 30, 6);
    expect(writes).toBeCloseTo((0.4 * 730 * 3600) / 1e6, 6);
  });

  const CRASH = 'scenario s { duration: 300s  at 80s: fail p.replica(3) }';

  // Two replicas restore 1 GB in 10 s, or a third of it. A full checkpoint of three replicas takes 6.7 s.
  test.each([
    ['checkpoint_interval: 10s  heartbeat_timeout: 20s', { detection: 20, restart: 13, replay: 10 + 20 / 3, lost: 12 }],
    ['checkpoint_interval: 60s  heartbeat_timeout: 20s', { detection: 20, restart: 13, replay: 60 + 20 / 3, lost: 12 }],
    ['engine: kafka_streams', { detection: 45, restart: 3 + 10 / 3, replay: 30, lost: 4 }],
  ])('the lag after a crash is that of a fluid computation: %s', async (settings, crash) => {
    const text = pipeline(`${STATE}  time: constant(5ms)  ${settings}`, { users: 'rate: 200/s  arrivals: constant', more: CRASH });
    const run = await simulated(text, { scenario: 's', replications: 1 });
    const expected = followCrash({ ...crash, partitions: 12, rate: 200, capacity: 400 });
    const { step, series } = run.timeline!;
    const lags = series['components.q.lag']!.map(Number);
    expectNear(Math.max(...lags), expected.highest, 0.05);
    expectNear(value(run, 'components.q.lag') * 300, expected.area, 0.02);
    expectNear(value(run, 'components.q.duplicates'), expected.replayed, 0.02);
    expect(Math.abs((lags.findLastIndex((lag) => lag > 20) + 1) * step - 80 - expected.seconds)).toBeLessThan(step + 1);
    const formula = value(await solved(text), 'components.p.catch_up_time');
    if (crash.lost === 12) expectNear(formula, expected.seconds, 0.01);
    else expect(formula).toBeGreaterThan(expected.seconds);
  });

  test('a replica that returns restarts the job, without a second replay', async () => {
    const more = 'scenario s { duration: 200s  at 40s: fail p.replica(3) for 100s }';
    const run = await simulated(pipeline(`${STATE}  checkpoint_interval: 10s`, { more }), { scenario: 's', replications: 2 });
    expectNear(value(run, 'components.q.duplicates'), 200 * (10 + 20 / 3), 0.05);
    const { step, series } = run.timeline!;
    expectNear(Math.max(...series['components.q.lag']!.slice(135 / step).map(Number)), 200 * (3 + 20 / 3), 0.2);
  });

  test.each(['flink', 'kafka_streams'])('both kernels give the same run of %s', async (engine) => {
    const more = 'scenario s { duration: 200s  at 40s: fail p.replica(3) for 60s  at 120s: restart p }';
    const text = pipeline(`${STATE}  engine: ${engine}`, { users: 'rate: 5/s', more });
    const { compiled, experiment, options } = prepareRun(await design(text), { scenario: 's', seed: 1, replications: 1 })!;
    const { logs } = simulateNetwork(compiled.network, experiment, options);
    expect(logs?.[0]?.groups[0]?.duplicates.value).toBeGreaterThan(0);
    expect(simulateNetwork(compiled.network, experiment, { ...options, compiled: false }).logs).toEqual(logs);
  });

  test('a run that skips steady periods replays as much as the full one', async () => {
    const more = 'scenario s { duration: 20m  at 10m: fail p.replica(3) }';
    const { compiled, experiment, options } = prepareRun(await design(pipeline('', { more })), {
      scenario: 's',
      seed: 1,
      replications: 1,
    })!;
    const { logs, run } = simulateNetwork(compiled.network, experiment, { ...options, shortcut: { scale: 1, sampleEvents: 2000 } });
    expect(run?.shortcut?.simulatedTime).toBeLessThan(0.5);
    expectNear(logs?.[0]?.groups[0]?.duplicates.value ?? 0, 200 * 60, 0.05);
  });

  const FLUID_FAULTS = [
    ['flink', 'at 70s: fail p.replica(3) for 100s'],
    ['flink', 'at 70s: restart p.replica(3)'],
    ['kafka_streams', 'at 70s: fail p.replica(3)'],
    ['kafka_streams', 'at 70s: fail p for 10s'],
    ['flink', 'at 30s: surge u to 2x for 30s  at 70s: fail p.replica(3)'],
  ];

  test.each(sampled('fluid stream processors', FLUID_FAULTS, 1))(
    'the fluid model has the lag and the results of the full run: %s, %s',
    { tags: 'release' },
    async (engine, events) => {
      const processor = `engine: ${engine}  time: 4ms  window: 10s  keys: 1000  state_per_key: 1MB`;
      const text = pipeline(processor, { more: `scenario s { duration: 300s  ${events} }` });
      const { compiled, experiment, options } = prepareRun(await design(text), { scenario: 's', seed: 1, replications: 2 })!;
      const full = simulateNetwork(compiled.network, experiment, options);
      const fluid = simulateNetwork(compiled.network, experiment, { ...options, replications: 6, shortcut: FLUID_SHORTCUT });
      expect(fluid.run?.shortcut?.omitted).toBeUndefined();
      for (const metric of ['lag', 'wait'] as const)
        expectNear(fluid.logs![0]!.groups[0]![metric].value!, full.logs![0]!.groups[0]![metric].value!, 0.1);
      const sink = compiled.network.owners.indexOf('sink');
      expectNear(fluid.owners[sink]!.throughput.value!, full.owners[sink]!.throughput.value!, 0.03);
    },
  );

  test('a crash behind a queue without partitions passes no expectation', async () => {
    const more = 'scenario s { duration: 20s  at 5s: fail p.replica(3)  expect lag_time(q) < 1h }';
    const run = await simulated(pipeline(STATE, { queue: 'engine: rabbitmq', more }), { scenario: 's', replications: 2 });
    expect(run.expectations[0]).toMatchObject({ passed: null, lacksFault: true });
    expect(figure(run, 'components.p.catch_up_time').value).toBeNull();
  });
});

test.each(['terraform', 'cdk', 'compose', 'kubernetes'] as const)('the export to %s names the missing parts', async (target) => {
  expect(exportArchitecture(await design(pipeline('')), target).notes.join('\n')).toContain('no JobManager and no storage for checkpoints');
});

test('a kind of a design keeps the name `stream_processor`', async () => {
  const text = pipeline('window: 1m', { more: 'kind stream_processor extends worker { property window: duration  time: 1ms }' });
  expect(value(await solved(text), 'components.sink.throughput')).toBeCloseTo(200, 6);
});
