import { describe, expect, test } from 'vitest';
import { simulated, value } from '../../catalogue/kinds/design.js';
import { expectNear, expectSameKernels, run, simulatorOf } from '../measure/scenarios/run.js';
import { BOUNDED_QUEUE, cobham, finiteQueue, oneQueue, twoPriorities, twoQueues, WAIT_FOR_JOB } from './job-designs.js';
import { sampled } from '../../support/sample.js';

const steady = (text: string, duration = 4000) => simulated(text, { duration, replications: 2 });

describe('await', () => {
  test('a request takes as long as its job', async () => {
    const results = await steady(WAIT_FOR_JOB.replace('publish', '$& { await: on }'));
    expectNear(results, 'flows.run.p50', 2.01, 0.03);
    expect(results.expectations[0].passed).toBe(false);
  });

  test.each(['engine: redis', 'engine: rabbitmq  prefetch: 1'])('has the response time of M/M/c with %s', async (queue) => {
    expectNear(await steady(oneQueue({ queue, call: 'await: on' })), 'flows.f.mean', finiteQueue(14, 0.1, 2, 500).time, 0.012);
  });

  test('holds the thread of the caller', async () => {
    const text = oneQueue({ call: 'await: on' }).replace('app_server web {', '$& workers: 1  queue: 0 ');
    expectNear(await steady(text), 'flows.f.rejected', 1.4 / 2.4, 0.01);
  });

  test('a timeout ends the wait, and the job is still processed', async () => {
    const results = await steady(oneQueue({ call: 'await: on, timeout: 100ms', consumers: 20 }));
    expectNear(results, 'flows.f.timed_out', Math.exp(-1), 0.01);
    expectNear(results, 'components.w.throughput', 14, 0.2);
  });

  test('waits for the slowest group', async () => {
    const text = oneQueue({ call: 'await: on', consumers: 20 }).replace('jobs ~> w', 'jobs ~> other  $&');
    expectNear(await steady(`${text}  worker other { replicas: 20  time: 100ms }`), 'flows.f.mean', 0.15, 0.003);
  });
});

describe('a bounded queue', () => {
  test('rejects a third of the requests of a stall', async () => {
    const results = await simulated(BOUNDED_QUEUE, { scenario: 'stall' });
    expectNear(results, 'flows.submit.errors', (600 - 100 - 5.5) / 1500, 0.02);
    expect(results.expectations).toMatchObject([{ passed: false, why: expect.stringContaining('runner') }]);
  });

  test.each([
    ['redis', 0],
    ['redis', 3],
    ['rabbitmq  prefetch: 1', 3],
  ])('is M/M/c/K with %s and %i places', async (engine, places) => {
    const results = await steady(oneQueue({ queue: `engine: ${engine}  queue: ${places}`, rate: 24 }), 2000);
    const { loss, time } = finiteQueue(24, 0.1, 2, places);
    expectNear(results, 'flows.f.rejected', loss, 0.008);
    expectNear(results, 'components.jobs.end_to_end', time, 0.004);
    expect(value(results, 'components.jobs.lag_slope')).toBe(0);
  });
});

describe('priorities have the waits of Cobham', () => {
  const [high, low] = cobham([6, 10], 0.1, 2);

  test('in one queue', async () => {
    const results = await steady(twoPriorities(), 8000);
    expectNear(results, 'flows.a.mean', high + 0.1, 0.003);
    expectNear(results, 'flows.b.mean', low + 0.1, 0.025);
  });

  test('in two queues of one worker', async () => {
    const results = await steady(twoQueues(), 8000);
    expectNear(results, 'components.urgent.lag_time', high, 0.003);
    expectNear(results, 'components.bulk.lag_time', low, 0.025);
  });

  test('beside a queue that falls behind', async () => {
    const results = await steady(`${twoQueues(30)}  expect delivery_p99(urgent) < 1s  expect lag_time(bulk) < 1m`, 1500);
    expectNear(results, 'components.urgent.lag_time', 0.05 / 0.7, 0.004);
    expect(results.expectations.map(({ passed }) => passed)).toEqual([true, false]);
  });

  test('but the priority of a flow orders no queue', async () => {
    const text = twoPriorities().replace(', priority: high', '').replace('flow a {', '$& priority: high ');
    expectNear(await steady(text, 8000), 'flows.a.mean', finiteQueue(16, 0.1, 2, 500).time, 0.02);
  });
});

describe('backoff', () => {
  test.each(sampled('job queues', ['redis', 'rabbitmq  prefetch: 1', 'sqs'], 1))(
    'doubles and frees the consumer with %s',
    async (engine) => {
      const queue = `engine: ${engine}  backoff: 10s  max_receives: 3`;
      const results = await steady(oneQueue({ queue, call: 'await: on', delivery: 'errors: 50%', consumers: 10 }));
      expectNear(results, 'flows.f.refused', 1 / 8, 0.005);
      expectNear(results, 'flows.f.mean', (4 * 0.1 + 2 * 10.2 + 30.3) / 7, 0.15);
    },
  );
});

describe('delay', () => {
  test('counts in the delivery time, but not in the lag', async () => {
    const results = await steady(oneQueue({ call: 'delay: 5m', consumers: 20 }));
    expectNear(results, 'components.jobs.end_to_end', 300.1, 0.01);
    expectNear(results, 'components.jobs.lag', 1.4, 0.04);
  });

  test('a run that lacks the jobs passes nothing about their consumers', async () => {
    const limits = ['expect utilisation(w) < 50%', 'expect utilisation(w) < 90% after 1m', 'expect p99(f) < 1s'];
    const { expectations } = await run(oneQueue({ call: 'delay: 1m' }), 120, ...limits);
    expect(expectations.map(({ passed }) => passed)).toEqual([null, true, true]);
  });

  test('a single Redis loses its scheduled jobs', async () => {
    const text = oneQueue({ queue: 'engine: redis  replicas: 1  managed: on', call: 'delay: 30s' });
    expectNear(await run(text, 100, 'at 50s: fail jobs for 5s'), 'components.jobs.lost_messages', 14 * 30, 45);
  });
});

describe.each([
  'redis  replicas: 1  managed: on',
  'redis  visibility_timeout: 1s  key: hash',
  'rabbitmq  prefetch: 3  consumer_timeout: 1s  retention: 6s',
])('all statements under faults, with %s', (engine) => {
  const text = `${twoQueues()}  dataset d { objects: 20  size: 1MB }`
    .replaceAll('engine: redis', `engine: ${engine}  queue: 20  backoff: 1s  max_receives: 3`)
    .replace('urgent: publish', '$& { await: on, timeout: 2s, retries: 1 }')
    .replace('bulk: publish', '$& { delay: 3s, record: d }')
    .replaceAll('~> w', '$& { errors: 20% }');
  const events = ['at 10s: fail w.replica(1) for 10s', 'at 25s: pause w for 10s', 'at 30s: fail bulk for 2s', 'at 31s: fail urgent for 2s'];

  test('balance their accounts', async () => {
    const { logs = [], flows } = (await simulatorOf(text, ...events))({ replications: 3 });
    const groups = logs.flatMap((log) => log.groups);
    expect([...groups, ...flows].map(({ unaccounted }) => unaccounted ?? 0)).toEqual([0, 0, 0, 0]);
    for (const { account } of groups) expect(account?.processed).toBeGreaterThan(250);
  });

  test('are equal in both kernels', () => expectSameKernels(text, ...events));
});
