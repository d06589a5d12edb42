import { describe, expect, test } from 'vitest';
import { explainLatency } from '../../../../src/analysis/judge/explain/index.js';
import type { RunResults } from '../../../../src/catalogue/contracts/metrics/results.js';
import { readResults, runText } from '../../../../src/features/report/index.js';
import { figure, findings, design, simulated, value } from '../../../catalogue/kinds/design.js';
import { measureScorecard } from '../../../browser/panels/measured-scorecard.js';
import { shareRuns } from '../../../support/shared-runs.js';
import { sampled } from '../../../support/sample.js';

shareRuns();

const ENGINES = ['kafka', 'sqs', 'rabbitmq', 'kinesis'];
const run = (system: string, body: string, seed = 1): Promise<RunResults> =>
  simulated(`${system}\nscenario x {\n${body}\n}`, { scenario: 'x', replications: 3, seed });
const verdicts = ({ expectations }: RunResults): (boolean | null)[] => expectations.map(({ passed }) => passed);
const queue = (own: string, worker = 'time: 5ms'): string => `users u { rate: 20/s } app_server api { replicas: 2  time: 1ms }
  message_queue q { ${own} } worker w { ${worker}  idempotent: on } flow f { u -> api -> q: publish ~> w }`;

/** Within 5 %. */
function expectNear(found: number | null | undefined, wanted: number): void {
  expect((found ?? NaN) / wanted).toBeCloseTo(1, 1);
}

describe('unfinished requests', () => {
  const clerks = (load: string): string => `users u { ${load} } app_server api { replicas: 3  time: 5ms  connection_pool: 10 }
    sql_database db { replicas: 1  backup: on } flow f { u -> api -> db: write }`;

  test('on a slow branch hang only when they are older than its work', async () => {
    const text = `users u { rate: 5/s } system shop { app_server api  app_server slow { concurrency: 200  time: constant(30s) } }
      flow f { u -> api  20% { api -> slow } }`;
    const limits = ['f', 'u', 'api', 'shop'].map((subject) => `expect errors(${subject}) < 5%`).join('  ');
    expect(verdicts(await run(text, `duration: 25s  at 1s: slow api by 2x  ${limits}`))).toEqual([true, true, true, true]);
    expect(verdicts(await run(text, `duration: 70s  at 1s: pause slow  ${limits}`))).toEqual([false, false, false, false]);
  });

  test('are named in the explanation of a latency', async () => {
    const architecture = await design(`${clerks('rate: 20/s')}
      scenario hang { duration: 40s  at 30s: pause db } scenario back { duration: 40s  at 5s: pause db for 5s }`);
    const notesOf = (scenario: string): string => explainLatency(architecture, { scenario, replications: 3 }).notes.join();
    expect(notesOf('hang')).toMatch(/2[3-7]% of the requests of f still wait/);
    expect(notesOf('back')).not.toContain('still wait');
  });

  test('of closed users count with their age', async () => {
    const results = await run(
      clerks('count: 800  think: 10s'),
      `duration: 5m  at 20s: pause db
      expect p95(f) < 1s  expect mean(f) < 1s  expect availability(f) >= 99%  expect apdex(f) > 0.9  expect p95(u) < 1s  expect p95(api) < 1s
      expect availability(f) >= 99% after 4m  expect p50(f) < 1s after 4m  expect p50(f) < 1s  expect availability(f) >= 99% until 20s`,
    );
    expect(verdicts(results)).toEqual([...Array<boolean>(8).fill(false), null, true]);
    // 1,600 requests are answered. Then each user sends one more, after an exponential time.
    expectNear(results.expectations[0]?.value, 280 + 10 * Math.log(0.85));
    expectNear(results.expectations[1]?.value, 270 / 3);
    expectNear(results.expectations[2]?.value, 2 / 3);
  });

  test.each([
    ['one user', 'count: 1  think: constant(10s)', 95, 0.1],
    ['the last 3 % of a run', 'rate: 80/s', 291, 0.03],
  ])('are errors also for %s', async (_, load, at, errors) => {
    const results = await run(clerks(load), `duration: 5m  at ${at}s: pause db`);
    expect(Math.abs(value(results, 'flows.f.errors') / errors - 1)).toBeLessThan(0.1);
  });

  test.each([
    ['users u { count: 2000  think: 1s }', 'time: 10ms'],
    ['users u { rate: 95/s }', 'time: exponential(10ms)'],
    ['users u { rate: 1/s }', 'time: exponential(40s)  concurrency: 200'],
    ['users u { rate: 1/s }', 'time: constant(50s)  concurrency: 200'],
  ])('are no errors in a healthy run: %s, %s', async (users, server) => {
    for (const seed of [1, 2, 3])
      expect(value(await run(`${users} app_server s { ${server} } flow f { u -> s }`, 'duration: 2m', seed), 'flows.f.errors')).toBe(0);
  });

  test.each([
    ['commit_latency', 'key_value_store s { engine: etcd }', 's: write', 's'],
    ['refresh_lag', 'search_engine s', 's: index', 's'],
    ['added_latency', 'load_balancer s { engine: haproxy } app_server t', 's -> t', 's'],
    ['pool_wait', 'sql_database s { pooler: on }', 's: write', 's'],
    ['replication_lag', 'sql_database s { replicas: 1  replication: async }', 's: write', 's.replica(1)'],
    ['mean', 'worker s app_server t', 't ~> s', 's'],
  ])('count in %s', async (metric, components, path, paused) => {
    const body = `duration: 60s  at 20s: pause ${paused}  expect ${metric}(s) < 3s  expect ${metric}(s) < 3s until 20s`;
    expect(verdicts(await run(`users u { rate: 5/s } ${components} flow f { u -> ${path} }`, body))).toEqual([false, true]);
  });
});

describe.each(ENGINES)('unprocessed messages of %s', (engine) => {
  test.each(sampled(`stopped consumers of ${engine}`, ['fail', 'pause'], 1))(
    'count with their age after %s',
    { tags: 'release' },
    async (fault) => {
      const results = await run(
        queue(`engine: ${engine}`),
        `duration: 10m  at 20s: ${fault} w  expect lag_time(q) < 5s  expect end_to_end(q) < 5s  expect recovery_time(f) < 9m`,
      );
      expect(verdicts(results)).toEqual([false, false, false]);
      for (const metric of ['lag_time', 'end_to_end']) expectNear(value(results, `components.q.${metric}`), 580 ** 2 / 2 / 600);
      expect(runText(readResults(JSON.parse(JSON.stringify(results)))!).replace(/\s+/g, ' ')).toContain(
        `The fault is still active: ${fault} w The consumers of q are still behind`,
      );
    },
  );

  test('count with the retention when they expire', async () => {
    const results = await run(queue(`engine: ${engine}  retention: 60s`), 'duration: 10m  at 300s: fail w');
    expectNear(value(results, 'components.q.lag_time'), (240 * 60 + 60 * 30) / 600);
  });

  test('are an outage until they have drained', async () => {
    // 400 messages drain at 40/s - 20/s.
    const results = await run(queue(`engine: ${engine}`, 'time: constant(25ms)  concurrency: 1'), 'duration: 2m  at 20s: pause w for 20s');
    expect(Math.abs(value(results, 'flows.f.recovery_time') - 40)).toBeLessThan(4);
  });
});

describe.each(sampled('lost consumers', ENGINES, 1))('unprocessed messages of %s', (engine) => {
  test('are a fault that the scorecard survives only with a second consumer', { tags: 'release' }, async () => {
    const outcome = async (replicas: number, objective: string): Promise<(boolean | null)[] | undefined> => {
      const card = await measureScorecard(
        await design(`${queue(`engine: ${engine}  partitions: 4`, `time: 5ms  replicas: ${replicas}`)} ${objective}`),
      );
      return card.faults.find(({ component }) => component === 'w')?.objectives.map(({ holds }) => holds);
    };
    expect(await outcome(1, 'expect lag_time(q) < 5s')).toEqual([false, false]);
    expect(await outcome(1, 'expect p50(f) < 1s')).toEqual([true, false]);
    expect(await outcome(2, 'expect p50(f) < 1s')).toEqual([true, true]);
    expect(await outcome(2, 'expect lag_time(q) < 5s')).toEqual([true, true]);
  });
});

test('the recovery from a flood of messages lasts until the queue has drained', async () => {
  const results = await run(
    `users tenants { rate: 10/s } users one { rate: 0.1/s } users readers { rate: 1/s } app_server api { replicas: 3 }
    message_queue jobs { engine: sqs } worker runner { replicas: 4  concurrency: 5  time: 1s }
    flow usual { tenants -> api -> jobs: publish ~> runner } flow flood { one -> api -> jobs: publish ~> runner } flow read { readers -> api }`,
    'duration: 30m  at 1m: surge one to 800x for 3m',
  );
  expectNear(value(results, 'flows.usual.recovery_time'), 180 + (180 * (90 - 20)) / (20 - 10.1));
  expect(value(results, 'flows.read.recovery_time')).toBe(0);
});

test.each(
  sampled(
    'unfinished',
    [
      ['a busy consumer', 'time: exponential(45ms)  concurrency: 1', 'slow api by 2x'],
      ['long jobs', 'time: constant(20s)  concurrency: 600', 'slow api by 2x'],
      ['a surge within the capacity', 'time: constant(10s)  concurrency: 2000', 'surge u to 5x for 1m'],
    ],
    1,
  ),
)('the lag of %s is no outage', async (_, worker, fault) => {
  for (const seed of sampled(`lags with ${worker}`, [1, 2, 3, 4, 5], 2))
    expect(figure(await run(queue('engine: sqs', worker), `duration: 5m  at 2s: ${fault}`, seed), 'flows.f.recovery_time').value).toBe(0);
});

test('messages in progress do not bias a healthy run', async () => {
  const results = await run(queue('engine: sqs', 'time: constant(20s)  concurrency: 600'), 'duration: 1m');
  expect(value(results, 'components.q.lag_time')).toBe(0);
  expect(value(results, 'components.q.end_to_end')).toBeCloseTo(20, 1);
});

test('the scorecard judges the expectations of a store', { tags: 'release' }, async () => {
  const card = await measureScorecard(
    await design(`users u { rate: 100/s } sql_database db { replicas: 1  replication: async  lag: constant(1s) }
    flow f { u -> db: write } expect lost_writes(db) < 1  expect errors(db) < 5%`),
  );
  expect(card.faults[0]?.objectives.map(({ text, holds }) => [text, holds])).toEqual([
    ['lost_writes(db) < 1', false],
    ['errors(db) < 5%', true],
    ['f is served', true],
  ]);
});

test('the only consumer is a single point of failure', async () => {
  const messages = async (replicas: number): Promise<string[]> =>
    (await findings(queue('engine: sqs', `replicas: ${replicas}`))).flatMap(({ code, message }) =>
      code === 'reliability/spof' ? message : [],
    );
  expect(await messages(1)).toEqual(['The messages of q need w, which runs on a single machine']);
  expect(await messages(2)).toEqual([]);
});

test('the scorecard finds the loss of the only consumer of long jobs', { tags: 'release' }, async () => {
  const card = await measureScorecard(await design(queue('engine: sqs', 'time: constant(20s)  concurrency: 600')));
  expect(card.faults.find(({ component }) => component === 'w')).toMatchObject({ objectives: [{ holds: false }], servedAfter: null });
  expect(card.faults.find(({ component }) => component === 'api')).toMatchObject({ objectives: [{ holds: true }] });
});

describe('a backlog that grows without end', () => {
  const system = (time: string, own = ''): string => queue(`engine: sqs ${own}`, `replicas: 1  concurrency: 1  time: constant(${time})`);
  const limits = 'duration: 2m  expect lag_time(q) < 1h  expect oldest_age(q) < 1h  expect lag_time(q) < 1h until 1m';

  test('breaks every limit with a steady load', async () => {
    const results = await run(system('100ms'), limits);
    expect(verdicts(results)).toEqual([false, false, true]);
    expect(results.expectations[0]).toMatchObject({ unbounded: true, why: expect.stringContaining('1 consumer can process') });
  });

  test.each([
    ['surge u to 3x', '', null],
    ['fail w', '', null],
    ['surge u to 3x for 40s', '', true],
    ['fail w', 'retention: 60s', true],
  ])('after `%s` %s gives %s', async (fault, own, passed) => {
    expect(verdicts(await run(system('40ms', own), `at 10s: ${fault}  ${limits}`))).toEqual([passed, passed, true]);
  });
});
