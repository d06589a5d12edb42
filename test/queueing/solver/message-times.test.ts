// The solved lag and times of messages, against theory and the simulator.
import { describe, expect, test } from 'vitest';
import { figure, simulated, solved, value } from '../../catalogue/kinds/design.js';
import { sampled } from '../../support/sample.js';

const design = (
  queue: string,
  worker: string,
  { source = 'users u { rate: 100/s }', steps = 'u -> q: publish  q ~> w', more = '' } = {},
): string => `${source}\nmessage_queue q { time: 0ms  ${queue} }\nworker w { ${worker} }\n${more}\nflow f {\n${steps}\n}\n`;
const FLAKY = { steps: 'u -> q: publish  q ~> w -> x', more: 'external_service x { time: constant(1ms)  availability: 99.8% }' };
const verdicts = async (text: string, ...limits: string[]): Promise<(boolean | null)[]> =>
  (await solved(text + limits.map((limit) => `expect ${limit}\n`).join(''))).expectations.map(({ passed }) => passed);

describe('theory', () => {
  const golden = (3 - Math.sqrt(5)) / 2;
  test.each<[string, string, Record<string, number>]>([
    ['M/M/1', design('', 'time: 5ms'), { lag_time: 0.005, end_to_end: 0.01, lag: 1, delivery_p99: 0.01 * Math.log(100) }],
    ['M/M/2', design('engine: sqs', 'replicas: 2  time: 10ms'), { lag_time: 0.01 / 3, lag: 4 / 3 }],
    ['M/M/2 with a prefetch of 1', design('engine: rabbitmq  prefetch: 1', 'replicas: 2  time: 10ms'), { lag_time: 0.01 / 3 }],
    ['M/D/1 with idle consumers', design('', 'replicas: 3  time: constant(5ms)'), { lag_time: 0.0025 }],
    // σ = (1 / (2 − σ))² at half of the capacity.
    ['E2/M/1 for partitions in turn', design('partitions: 2', 'replicas: 2  time: 10ms'), { end_to_end: 0.01 / (1 - golden) }],
    ['E2/M/1 without a prefetch', design('engine: rabbitmq', 'replicas: 2  time: 10ms'), { end_to_end: 0.01 / (1 - golden) }],
    [
      'M/G/1 for each partition',
      design('partitions: 4  key: hash', 'replicas: 4  time: hyperexponential(mean: 20ms, scv: 4)'),
      { lag_time: 0.05 },
    ],
    [
      'a visibility timeout after each failure',
      design('engine: sqs', 'replicas: 20  time: 1ms', FLAKY),
      { lag_time: (30 * 0.002) / 0.998 },
    ],
    ['a burst', design('', 'time: constant(5ms)', { source: 'schedule u { every: 1m  count: 1000 }' }), { lag_time: (0.005 * 999) / 2 }],
    [
      'M[X]/M/1',
      design('engine: sqs', 'time: 1ms', { steps: 'u -> a  repeat 5 { a -> q: publish  q ~> w }', more: 'app_server a { time: 0ms }' }),
      { end_to_end: (0.001 * (5 + 1)) / (2 * 0.5) },
    ],
  ])('%s', async (_, text, figures) => {
    const results = await solved(text);
    for (const [metric, exact] of Object.entries(figures))
      expect(value(results, `components.q.${metric}`) / exact, metric).toBeCloseTo(1, 2);
  });

  test('only a formula without an approximation is exact', async () => {
    const label = async (time: string) =>
      figure(await solved(design('engine: sqs', `replicas: 2  time: ${time}`)), 'components.q.lag_time').accuracy;
    expect(await label('10ms')).toBe('exact');
    expect(await label('constant(10ms)')).not.toBe('exact');
  });
});

test.each(
  sampled(
    'simulated messages',
    [
      ['skewed keys', design('partitions: 8  key: skewed', 'replicas: 8  time: 20ms')],
      ['uneven partitions', design('partitions: 4', 'replicas: 3  time: 15ms')],
      ['pauses after failures', design('partitions: 4', 'replicas: 4  time: 10ms', FLAKY)],
      ['a linger', design('partitions: 2  linger: 100ms', 'replicas: 2  time: 2ms')],
      [
        'a chain',
        design('engine: sqs', 'replicas: 2  time: 14ms', {
          steps: 'u -> first: publish  first ~> v -> q: publish  q ~> w',
          more: 'message_queue first  worker v { time: 5ms }',
        }),
      ],
    ],
    2,
    ([name]) => name,
  ),
)('the simulator agrees on %s', async (_, text) => {
  const [results, run] = [await solved(text), await simulated(text, { duration: 500, replications: 2 })];
  for (const metric of ['lag_time', 'end_to_end'])
    expect(Math.abs(value(results, `components.q.${metric}`) / value(run, `components.q.${metric}`) - 1), metric).toBeLessThan(0.2);
});

describe('verdicts', () => {
  test('a publisher waits for its batch, also when it is a consumer', async () => {
    const more = 'message_queue next { partitions: 50  linger: 50ms }';
    expect(await verdicts(design('partitions: 50  linger: 50ms', 'time: 1ms'), 'mean(f) < 45ms', 'p99(f) < 60ms')).toEqual([false, true]);
    expect(await verdicts(design('', 'time: 1ms', { steps: 'u -> q ~> w -> next', more }), 'lag_time(q) < 1m')).toEqual([false]);
  });

  test('a limit within the margin is open on both sides', async () => {
    const text = design('partitions: 4', 'replicas: 4  time: lognormal(median: 15ms, p99: 90ms)');
    const wait = value(await solved(text), 'components.q.lag_time');
    expect(await verdicts(text, ...[0.1, 0.9, 1.1, 10].map((factor) => `lag_time(q) < ${factor * wait}s`))).toEqual([
      false,
      null,
      null,
      true,
    ]);
  });

  test.each([
    ['a maximum', design('', 'time: 5ms'), 'oldest_age'],
    ['a percentile that redeliveries reach', design('engine: sqs', 'replicas: 20  time: 1ms', FLAKY), 'delivery_p999'],
    ['machines that fail', design('', 'time: 5ms  mtbf: 1h  mttr: 10m'), 'lag_time'],
    ['late acknowledgements', design('engine: sqs  visibility_timeout: 1s', 'replicas: 90  time: 500ms'), 'lag_time'],
    ['a consumer that the keys overload', design('partitions: 100  key: hash', 'replicas: 100  time: 900ms'), 'lag_time'],
    [
      'a faster group with a doubt',
      design('partitions: 4', 'time: 9ms', {
        steps: 'u -> q: publish  q ~> w  q ~> v',
        more: 'worker v { time: 1ms  scaling: { min: 1, max: 4, lag: 1000 } }',
      }),
      'lag_time',
    ],
  ])('%s is left to the simulator', async (_, text, metric) => {
    const [result] = (await solved(`${text}expect ${metric}(q) < 20s`)).expectations;
    expect(result).toMatchObject({ passed: null, needsSimulation: true });
  });
});
