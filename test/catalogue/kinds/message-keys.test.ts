import { describe, expect, test } from 'vitest';
import { figure, findings, repaired, simulated, solved, value } from './design.js';

const RUN = { duration: 200, replications: 3 };

describe('consumers that read and write the record of their message', () => {
  const lostUpdates = async (queue: string): Promise<number> => {
    const text = `dataset rows { objects: 20 } users u { rate: 50/s } message_queue q { ${queue} }
      worker w { replicas: 2  concurrency: 8  time: 1ms } sql_database db { holds: rows  time: 10ms  concurrency: 16 }
      flow f { u -> q: publish { record: rows }\nq ~> w -> db: read { record: rows }\nw -> db: write { record: rows } }`;
    const lost = figure(await simulated(text, { duration: 60, replications: 2 }), 'components.db.lost_updates');
    return lost.value ?? expect.fail(lost.method);
  };

  test.each([
    'partitions: 8  key: hash',
    'partitions: 8  key: skewed',
    'engine: kinesis  partitions: 8  key: hash',
    'engine: sqs  key: hash',
    'engine: sqs  ordered: on',
    'engine: rabbitmq  key: hash',
    'engine: redis  key: hash',
  ])('lose no update with %s', async (queue) => {
    expect(await lostUpdates(queue)).toBe(0);
  });

  // Another write comes within the 10 ms of a write for 2.5 % of them.
  test.each(['partitions: 8', 'engine: sqs', 'partition_threads: 8', 'partitions: 2  key: hash  partition_threads: 8'])(
    'lose updates with %s',
    async (queue) => {
      expect(await lostUpdates(queue)).toBeGreaterThan(0.015);
    },
  );
});

describe('a popular record', () => {
  const design = (rows: string, queue: string, rate: number): string => `dataset rows { ${rows} } users u { rate: ${rate}/s }
    message_queue q { key: hash  ${queue} } worker w { replicas: 64  concurrency: 1  time: constant(100ms) }
    flow f { u -> q: publish { record: rows }\nq ~> w }`;

  // The first of three records has 1 / (1 + 1/4 + 1/9) = 36/49 of the messages, and one consumer processes 10/s.
  test.each(['partitions: 64', 'engine: sqs'])('overloads its consumer with %s, in both engines', async (queue) => {
    const text = design('objects: 3  popularity: zipf(2)', queue, 24.5);
    const formulas = await solved(text);
    expect(figure(formulas, 'components.q.lag').unbounded).toBe(true);
    expect(value(formulas, 'components.q.lag_slope')).toBeCloseTo(8, 0);
    expect(value(await simulated(text, RUN), 'components.w.throughput')).toBeCloseTo(16.5, 0);
  });

  test('is named by a rule that offers no further consumers', async () => {
    const lag = (await findings(design('objects: 3  popularity: zipf(2)', 'partitions: 64', 24.5))).find(
      ({ code }) => code === 'queue/lag-grows',
    );
    expect(lag?.message).toContain('its most popular record gives one consumer 73.5% of the messages');
    expect(lag?.fixes ?? []).toEqual([]);
  });

  // M/D/1 at a load of 0.5 waits for half a service.
  test('is a queue of its own in a FIFO queue', async () => {
    const text = design('objects: 10', 'engine: sqs', 50);
    for (const results of [await solved(text), await simulated(text, RUN)])
      expect(value(results, 'components.q.lag_time')).toBeCloseTo(0.05, 2);
  });
});

test.each([
  ['', 10],
  ['partition_threads: 4', 40],
  ['partition_threads: 100', 80],
  ['partition_threads: 4  partitions: 2  key: hash', 80],
])('with "%s", replicas of 8 threads process %d messages of 100 ms per second', async (queue, rate) => {
  const text = `users u { rate: 100/s } message_queue q { ${queue} } worker w { replicas: 2  concurrency: 8  time: constant(100ms) }
    flow f { u -> q: publish\nq ~> w }`;
  for (const results of [await solved(text), await simulated(text, { duration: 60, replications: 2 })])
    expect(value(results, 'components.w.throughput') / rate).toBeCloseTo(1, 1);
});

test('rules and sizes count the threads of a partition', async () => {
  const text = `users u { rate: 100/s } message_queue q { partition_threads: 4  ordered: on } worker w { concurrency: 4  time: 100ms }
    flow f { u -> q: publish\nq ~> w }`;
  const codes = (await findings(text)).map(({ code }) => code);
  expect(codes).toContain('queue/order-lost');
  expect(codes).not.toContain('queue/idle-consumers');
  // Ten busy consumers at 70 % need 15 threads.
  expect(await repaired(text, (all) => all.find(({ code }) => code === 'queue/lag-grows')?.fixes?.[0])).toContain('partitions: 4');
});
