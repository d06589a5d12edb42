// The times of messages against queueing theory and the arithmetic of an outage.
import { describe, expect, test } from 'vitest';
import type { RunResults } from '../../../src/catalogue/contracts/metrics/results.js';
import { answerChart } from '../../../src/features/report/answer-chart.js';
import { figure, simulated, solved, value } from './design.js';
import { sampled } from '../../support/sample.js';

/** Ten evenly spaced messages a second for ten minutes. Each takes 10 ms. */
const run = (queue: string, scenario: string, more = ''): Promise<RunResults> =>
  simulated(
    `users u { rate: 10/s  arrivals: constant }  message_queue q { ${queue} }
    external_service sms { time: constant(8ms)  availability: 100% }  worker w { replicas: 3  time: constant(2ms) }
    flow f { u -> q: publish  q ~> w -> sms { timeout: 5s } }  ${more}
    scenario s { duration: 10m  ${scenario} }`,
    { scenario: 's', replications: 2 },
  );

/** A histogram has bins of 0.8 %. */
function expectNear(results: RunResults, expected: Record<string, number>, tolerance = 0.01): void {
  for (const [name, truth] of Object.entries(expected)) {
    const found = value(results, `components.q.${name}`);
    expect.soft(Math.abs(found - truth), `${name} is ${found}, not ${truth}`).toBeLessThanOrEqual(tolerance * truth);
  }
}

function ageAt({ timeline }: RunResults, second: number): number {
  return timeline?.series['components.q.oldest_age']?.[Math.round(second / timeline.step) - 1] ?? NaN;
}

const verdicts = ({ expectations }: RunResults): (boolean | null)[] => expectations.map(({ passed }) => passed);

describe.each(['sqs  max_receives: 100', 'kafka', 'kinesis', 'rabbitmq', 'redis'])('with %s', (engine) => {
  test.each(sampled(`stuck messages of ${engine}`, ['sms', 'w'], 1))('messages are stuck while %s is down', async (failed) => {
    const limits = ['lag_time', 'oldest_age', 'delivery_p50'].map((metric) => `expect ${metric}(q) < 30s`).join('  ');
    const results = await run(`engine: ${engine}`, `at 1m: fail ${failed}  ${limits}`);
    // 5,400 of 6,000 messages have ages from 0 to 540 s.
    expectNear(results, { oldest_age: 540, delivery_p50: 240, delivery_p99: 534, lag_time: 243, end_to_end: 243, lag: 2430 });
    expectNear(results, { lag_slope: 9 }, 0.02);
    expect(ageAt(results, 300)).toBeCloseTo(240, 0);
    expect(verdicts(results)).toEqual([false, false, false]);
  });

  test('an outage that has ended keeps its peak', async () => {
    const results = await run(`engine: ${engine}`, 'at 1m: fail sms for 119s  expect oldest_age(q) < 1s after 5m');
    expectNear(results, { oldest_age: 120, lag_slope: 0, lag_time: value(results, 'components.q.end_to_end') - 0.01 }, 0.02);
    expect(ageAt(results, 600)).toBeLessThan(0.1);
    expect(verdicts(results)).toEqual([true]);
  });
});

test.each(['sqs', 'kafka', 'rabbitmq'])('the time in M/M/1 is exponential: %s', async (engine) => {
  const text = `users u { rate: 6/s }  message_queue q { engine: ${engine} }  worker w { time: 100ms }  flow f { u -> q ~> w }`;
  const results = await simulated(text, { duration: 4000, replications: 6 });
  for (const digits of ['50', '90', '95', '99', '999']) {
    const truth = -Math.log(1 - Number(`0.${digits}`)) / (10 - 6);
    const [low, high] = figure(results, `components.q.delivery_p${digits}`).ci ?? expect.fail(digits);
    expect(Math.abs((low + high) / 2 - truth), digits).toBeLessThan(high - low);
    expect(high - low, digits).toBeLessThan(0.3 * truth);
  }
});

test('a part of a scenario has the whole wait of its messages', async () => {
  const results = await run('engine: sqs  max_receives: 100', 'at 1m: fail sms  expect lag_time(q) < 30s after 5m');
  expect(results.expectations[0]?.value).toBeCloseTo(270, 0);
});

test('a dead letter is never delivered', async () => {
  const queue = 'engine: sqs  visibility_timeout: 5s  max_receives: 2';
  const results = await run(queue, 'at 1m: fail sms for 20s  expect delivery_p95(q) < 30s  expect delivery_p99(q) < 30s');
  // 150 messages fail twice, and 50 once.
  expectNear(results, { oldest_age: 10, lag_time: (150 * 10 + 50 * 5) / 6000 });
  expect(verdicts(results)).toEqual([true, false]);
  expect(results.expectations[1]?.reason).toContain('2.5% of the messages');
});

test.each(['sqs', 'kafka'])('no message outlives the retention: %s', async (engine) => {
  const results = await run(`engine: ${engine}  retention: 2m`, 'at 1m: fail w');
  expectNear(results, { oldest_age: 120 });
  expect(figure(results, 'components.q.delivery_p50').unbounded).toBe(true);
});

test('the chart and an alert read the age over time', async () => {
  const watched =
    'prometheus p { scrape_interval: 15s }  alertmanager m { receiver: "oncall" }  alert a { when: oldest_age(q) > 2m  for: 0s }';
  const results = await run(
    'engine: kafka  instrument: [metrics]',
    'at 1m: fail sms  expect oldest_age(q) < 30s  expect delivery_p99(q) < 30s',
    watched,
  );
  for (const each of results.expectations) expect(answerChart(each, results)).toMatchObject({ metric: 'oldest_age', limit: { at: 30 } });
  expect(value(results, 'components.a.pages')).toBe(1);
});

test('a queue without a consumer meets no limit', async () => {
  const text = 'users u { rate: 1/s }  message_queue q  flow f { u -> q }  expect oldest_age(q) < 1h  expect delivery_p50(q) < 1h';
  for (const results of [await solved(text), await simulated(text, { duration: 10 })]) expect(verdicts(results)).toEqual([null, null]);
});

test('a group with too few messages for a percentile leaves it unknown', async () => {
  const rare = 'users v { rate: 1/min }  worker slow { time: constant(5s) }  flow g { v -> q ~> slow }';
  expect(verdicts(await run('engine: kafka', 'expect delivery_p99(q) < 1s', rare))).toEqual([null]);
});

test('a kind of the design may declare the same names', async () => {
  const results = await solved(`kind inbox extends message_queue { metric oldest_age: number  property delivery_p99: duration = 1s }
    users u { rate: 1/s }  inbox oldest_age { delivery_p99: 2s }  flow f { u -> oldest_age }  expect oldest_age(oldest_age) < 5`);
  expect(verdicts(results)).toEqual([null]);
});

test('by default, SQS gives up a message after five receives', async () => {
  const results = await run('engine: sqs', 'at 1m: fail sms  expect lag_time(q) < 30s  expect delivery_p50(q) < 1h');
  // 3,900 messages leave after 5 × 30 s, and 1,500 remain.
  expectNear(results, { oldest_age: 150, dead_letters: 3900, lag_slope: 2.5, lag_time: (3900 * 150 + 1500 * 75) / 6000 });
  expect(verdicts(results)).toEqual([false, false]);
});
