import { describe, expect, test } from 'vitest';
import { resultsOfRun } from '../../../src/analysis/probe/simulation/simulate.js';
import { prepareRun } from '../../../src/analysis/measure/scenarios/prepared-run.js';
import { FLUID_SHORTCUT, simulateNetwork } from '../../../src/queueing/simulator/index.js';
import { design } from './design.js';
import { sampled } from '../../support/sample.js';

const KAFKA = 'message_queue q { engine: kafka  replicas: 3  partitions: 3  failover: 10s }';
const SQS = 'message_queue q { engine: sqs }';
const RABBIT = 'message_queue q { engine: rabbitmq  failover: 10s }';
const REDIS = 'message_queue q { engine: redis  replicas: 2 }';

describe.each(['full', 'fluid'] as const)('in a %s run', (shortcut) => {
  /** For 100 s, 20 messages come and 10 go in each second. Then 1,000 wait, and the oldest is from second 50. */
  async function measured(queue: string, fault: string): Promise<number[]> {
    const text = `users u { rate: 20/s }
${queue}
worker w { threads: 1  time: constant(100ms) }
flow f { u -> q ~> w }
scenario s {
  duration: 200s
  at 100s: surge u to 0.0001x for 100s
  at 100s: ${fault} for 60s
  expect lag(q) < 1 after 150s until 160s
  expect lag(q) < 1 after 190s
  expect oldest_age(q) < 1s
}`;
    const settings = { scenario: 's', seed: 1, replications: 6, explains: false };
    const run = prepareRun(await design(text), settings)!;
    const options = { ...run.options, ...(shortcut === 'fluid' && { shortcut: FLUID_SHORTCUT, replications: 1 }) };
    return resultsOfRun(run, simulateNetwork(run.compiled.network, run.experiment, options), settings).expectations.map(
      ({ value }) => value!,
    );
  }

  test.each(
    sampled(
      `queues in a ${shortcut} run`,
      [
        [KAFKA, 'fail q', 70],
        [KAFKA, 'pause q', 60],
        [SQS, 'fail q', 60],
        [SQS, 'pause q', 60],
        [RABBIT, 'fail q', 70],
        [RABBIT, 'pause q', 60],
        [REDIS, 'fail q', 60],
        [REDIS, 'pause q', 60],
        ['message_queue bus { engine: kafka }  message_queue q { in: bus }', 'pause bus', 60],
      ],
      1,
    ),
  )('%s delivers nothing after `%s` for %d s', async (queue, fault, silence) => {
    const [during, after, age] = await measured(queue, fault);
    // Three standard errors of 2,000 arrivals in six replications are 55 messages.
    expect(Math.abs(during - 1000)).toBeLessThan(55);
    expect(Math.abs(during - after - 10 * (195 - 100 - silence))).toBeLessThan(6);
    // Each second of reading takes the messages of half a second.
    expect(Math.abs(age - (200 - (200 - silence) / 2))).toBeLessThan(3);
  });

  test('only the partitions without a leader wait', async () => {
    const [during, , age] = await measured(KAFKA.replace('}', 'replication_factor: 1 }'), 'fail q.replica(1)');
    expect(Math.abs(during - 450)).toBeLessThan(55);
    // The message of second 50 is read after the election, at second 170.
    expect(Math.abs(age - 120)).toBeLessThan(3);
  });
});
