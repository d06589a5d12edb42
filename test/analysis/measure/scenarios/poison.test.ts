import { describe, expect, test } from 'vitest';
import type { RunResults } from '../../../../src/catalogue/contracts/metrics/results.js';
import { design, simulated, value } from '../../../catalogue/kinds/design.js';
import { resultsOfMeasurements } from '../../../../src/analysis/judge/results-of.js';
import { prepareRun } from '../../../../src/analysis/measure/scenarios/prepared-run.js';
import { FLUID_SHORTCUT, simulateNetwork } from '../../../../src/queueing/simulator/index.js';
import { largestScale } from '../../../../src/queueing/simulator/shortcuts/scaling/distortion.js';
import { sampled } from '../../../support/sample.js';

function text(queue: string, fault: string, worker = 'replicas: 2  startup: 10s'): string {
  return `dataset rows { objects: 10 } users u { rate: 20/s } users readers { rate: 20/s }
    message_queue q { ${queue} } message_queue dead { engine: sqs } worker w { ${worker}  concurrency: 2  time: constant(1ms) }
    flow f { u -> q: publish { record: rows }\nq ~> w } flow show { readers -> w }
    scenario s { duration: 200s  at 20s: ${fault} }`;
}

const run = (...parts: Parameters<typeof text>): Promise<RunResults> => simulated(text(...parts), { scenario: 's', replications: 6 });
const eventOf = ({ stories }: RunResults, type: string) => stories?.[0]?.events.find((each) => each.type === type);
const lastLag = ({ timeline }: RunResults): number => timeline!.series['components.q.lag'].at(-1)!;

describe('a message that always fails', () => {
  // Six runs count at least 2,160 waiting messages, so three standard deviations are 6.5 %.
  test.each([
    ['one of four partitions', 'partitions: 4', 20 / 4],
    ['one of ten FIFO groups', 'engine: sqs  key: hash  max_receives: 1000', 20 / 10],
    ['its record in RabbitMQ', 'engine: rabbitmq  key: hash', 20 / 10],
  ])('blocks %s', async (_, queue, rate) => {
    const results = await run(queue, 'poison q');
    expect(Math.abs(lastLag(results) / (180 * rate) - 1)).toBeLessThan(0.065);
    expect(eventOf(results, 'flow_not_recovered')).toMatchObject({ flow: 'f', causes: [{ type: 'fault_lasts' }, { type: 'lagging' }] });
  });

  test.each(
    sampled(
      'poison',
      [
        ['partitions: 4  dead_letter: dead', 4],
        ['engine: rabbitmq  dead_letter: dead', 19],
        ['engine: sqs', 5 * 30],
        ['engine: sqs  key: hash  max_receives: 2', 2 * 30],
      ],
      2,
    ),
  )('with %s is a dead letter after %d s', async (queue, seconds) => {
    const results = await run(queue, 'poison q');
    expect(value(results, 'components.q.dead_letters')).toBe(1);
    expect(value(results, 'components.q.oldest_age')).toBeCloseTo(seconds, 1);
    expect(eventOf(results, 'poison_removed')).toMatchObject({ component: 'q', target: 'w' });
    expect(lastLag(results)).toBeLessThan(1);
  });

  test('succeeds at its first delivery after a fix', async () => {
    const results = await run('engine: sqs', 'poison q for 45s');
    expect(value(results, 'components.q.oldest_age')).toBeCloseTo(60, 1);
    expect(eventOf(results, 'poison_removed')).toBeUndefined();
  });
});

describe('a message that crashes its consumer', () => {
  const worker = (replicas: number): string => `replicas: ${replicas}  startup: 10s  restart_backoff: { first: 0s, max: 0s }`;

  test.each(
    sampled(
      'poison',
      [
        // Five deliveries, 30 s apart.
        ['engine: sqs', 1, 5, 50],
        // All replicas die at once, twice.
        ['engine: rabbitmq  dead_letter: dead  max_receives: 6', 3, 6, 20],
        // Each round is a start of 10 s and a rebalance of 3 s.
        ['dead_letter: dead', 1, 14, 140],
        ['partitions: 6', 3, 14, 0],
        ['partitions: 6  delivery: at_most_once', 3, 1, 0],
      ],
      2,
    ),
  )('with %s and %d replicas kills %d, and stops other requests for %d s', async (queue, replicas, count, seconds) => {
    const results = await run(queue, 'poison q crashing w', worker(replicas));
    expect(eventOf(results, 'crashed')).toMatchObject({ component: 'w', cause: 'poison', count });
    expect(Math.abs(value(results, 'flows.show.errors') - seconds / 200)).toBeLessThan(0.01);
  });

  test('loses no other message of a partition', async () => {
    const results = await run('partitions: 12', 'poison q crashing w for 60s', `${worker(3)}  batch: 10`);
    expect(value(results, 'components.q.lost_messages')).toBe(0);
    expect(lastLag(results)).toBeLessThan(1);
  });
});

test.each([
  ['', 'poison q', undefined],
  ['', 'poison dead', 'no flow takes messages from dead'],
  ['', 'poison q crashing u', 'no flow takes messages from q to u'],
  ['', 'poison q crashing w', 'write `startup` on w'],
  ['', 'poison q.partition(1)', 'whole components'],
  ['', 'poison q for 1us', 'delivers no message'],
  ['engine: sqs  key: skewed', 'poison q', 'with `key: skewed`'],
])('with "%s", the gap of "%s" is: %s', async (queue, fault, reason) => {
  const { faults } = await run(queue, fault, 'replicas: 2');
  expect(faults[0].notSimulated?.reason).toEqual(reason && expect.stringContaining(reason));
});

const prepared = async (source: string) => prepareRun(await design(source), { scenario: 's', seed: 1, replications: 2 }) ?? expect.fail();

test.each(
  sampled(
    'crashes in both kernels',
    [
      'partitions: 3  key: hash  partition_threads: 2',
      'partitions: 6  key: skewed  static_membership: on',
      'partitions: 7  consumers: { w: 7 }',
      'engine: sqs  key: hash',
      'engine: rabbitmq  consumers: { w: 7 }',
      'engine: redis',
    ],
    2,
  ),
)('both kernels recover alike from crashes with %s', { tags: 'release' }, async (queue) => {
  const { compiled, experiment, options } = await prepared(
    text(queue, 'poison q crashing w for 40s', 'replicas: 3  startup: 5s  batch: 3'),
  );
  const measured = simulateNetwork(compiled.network, experiment, options);
  expect(simulateNetwork(compiled.network, experiment, { ...options, compiled: false }).logs).toEqual(measured.logs);
  for (const { lags } of measured.faultRuns!) expect(lags[0][0].at(-1)).toBeLessThan(2);
});

test('no shortcut passes a poison message', async () => {
  const own = await prepared(`users u { rate: 20/s } message_queue q { engine: sqs  visibility_timeout: 2m } worker w { time: 1ms }
    flow f { u -> q ~> w } scenario s { duration: 2h  at 30m: poison q\nexpect oldest_age(q) < 9m }`);
  const { compiled, experiment, options } = own;
  const [fluid, sampled] = [FLUID_SHORTCUT, { scale: 1, sampleEvents: 2000 }].map((shortcut) =>
    resultsOfMeasurements(compiled, simulateNetwork(compiled.network, experiment, { ...options, shortcut }), { ...own, seed: 1 }),
  );
  expect(fluid.expectations.some(({ passed }) => passed)).toBe(false);
  expect(sampled.run?.shortcut?.simulatedTime).toBeLessThan(0.5);
  expect(value(sampled, 'components.q.oldest_age')).toBeCloseTo(5 * 120, 0);
  expect(largestScale({ network: compiled.network, experiment, hitRatios: [] }, 7200)).toBe(1);
});

test('a scenario without a duration outlasts the deliveries of SQS', async () => {
  const results = await simulated(text('engine: sqs', 'poison q').replace('duration: 200s', ''), { scenario: 's', replications: 2 });
  expect(value(results, 'components.q.dead_letters')).toBe(1);
});

test('its words remain names', async () => {
  const { scenarios } = await design(`users u { rate: 1/s } message_queue poison\nworker crashing
    flow f { u -> poison ~> crashing } scenario s { at 1s: poison poison crashing crashing for 2s\nat 2s: fail crashing\nat 3s: fail poison }`);
  expect(scenarios[0].events.map(({ fault, target, other }) => [fault, target.component, other?.component])).toEqual([
    ['poison', 'poison', 'crashing'],
    ['fail', 'crashing', undefined],
    ['fail', 'poison', undefined],
  ]);
});
