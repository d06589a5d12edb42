// Backlogs in a sampled run against the fluid model of a queue.
import { describe, expect, test } from 'vitest';
import { resultsOfMeasurements } from '../../../../src/analysis/judge/results-of.js';
import { prepareRun } from '../../../../src/analysis/measure/scenarios/prepared-run.js';
import { simulateNetwork } from '../../../../src/queueing/simulator/index.js';
import { design } from '../../../features/export/design.js';
import { sampled } from '../../../support/sample.js';

/** 100 messages a second, for consumers that can process 200. */
async function sampledRun(queue: string, fault = 'fail w for 1h', more = '', options = {}) {
  const architecture = await design(`users u { rate: 100/s }
    message_queue q { ${queue} }
    worker w { replicas: 4  time: constant(20ms) }
    worker audit { replicas: 4  time: constant(1ms) }
    flow f { u -> q: publish  q ~> w  ${more} }
    scenario s { duration: 4h  at 30m: ${fault} }`);
  const run = prepareRun(architecture, { scenario: 's', seed: 1 }) ?? expect.fail();
  const settings = { ...run.options, replications: 4, shortcut: { scale: 1, sampleEvents: 10_000 }, ...options };
  const measured = simulateNetwork(run.compiled.network, run.experiment, settings);
  const { components, flows, run: facts, timeline } = resultsOfMeasurements(run.compiled, measured, { ...run, seed: 1 });
  const metrics = { ...flows.f, ...components.q.metrics };
  const agrees = (name: string, truth: number) => {
    const [low, high] = metrics[name].ci ?? expect.fail(name);
    expect(Math.abs((metrics[name].value ?? NaN) - truth), name).toBeLessThanOrEqual(high - low);
    expect(high - low, name).toBeLessThanOrEqual(truth / 2);
  };
  const ageAt = (second: number) => timeline?.series['components.q.oldest_age']?.[Math.round(second / timeline.step) - 1] ?? NaN;
  return { agrees, metrics, ageAt, time: facts?.shortcut?.simulatedTime };
}

describe.each(sampled('carried backlogs', ['engine: kafka  partitions: 4', 'engine: sqs', 'engine: rabbitmq  prefetch: 10'], 1))(
  'a backlog with %s',
  (queue) => {
    test('grows for an hour without consumers, and is read in another one', async () => {
      const { agrees, time, ageAt } = await sampledRun(queue);
      // A triangle of 360,000 messages and two hours, in four hours.
      agrees('lag', 90_000);
      agrees('lag_time', 900);
      agrees('oldest_age', 3600);
      agrees('delivery_p90', 2880);
      expect(ageAt(3600) / 1800).toBeCloseTo(1, 2);
      // The fall depends on the rates of the samples.
      expect(Math.abs(ageAt(7200) / 1800 - 1)).toBeLessThan(0.1);
      agrees('recovery_time', 7200);
      expect(time).toBeLessThan(0.1);
    });

    test('grows by the excess of a surge', { tags: 'release' }, async () => {
      const { agrees, time } = await sampledRun(queue, 'surge u to 3x for 1h');
      agrees('lag', 90_000);
      agrees('lag_time', 600);
      expect(time).toBeLessThan(0.1);
    });
  },
);

test.each([1, 2])('the messages that are left count with their ages, at a scale of %i', async (scale) => {
  const { metrics } = await sampledRun('engine: sqs', 'fail w', '', { shortcut: { scale, sampleEvents: 10_000 }, replications: 2 });
  for (const [name, truth] of Object.entries({ oldest_age: 12_600, delivery_p50: 5400, lag_slope: 87.5 }))
    expect((metrics[name].value ?? NaN) / truth, name).toBeCloseTo(1, 1);
});

test('a backlog does not delay another group', async () => {
  (await sampledRun('partitions: 4', undefined, 'q ~> audit')).agrees('lag', 90_000);
});

test('a backlog expires at its retention', { tags: 'release' }, async () => {
  (await sampledRun('engine: sqs  retention: 50m')).agrees('lost_messages', 60_000);
});

test('both kernels carry a backlog alike', async () => {
  const [compiled, plain] = await Promise.all(
    [true, false].map((isCompiled) => sampledRun('partitions: 4', 'fail w for 10m', '', { compiled: isCompiled, replications: 1 })),
  );
  expect(plain.metrics).toEqual(compiled.metrics);
});
