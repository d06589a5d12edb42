import { describe, expect, test } from 'vitest';
import { SkippedCandidates } from '../../../src/base/skipped-candidates.js';
import { sized } from '../../../src/features/edits/sized.js';
import { variablesOf } from '../../../src/features/edits/variables.js';
import type { Finding } from '../../../src/model/index.js';
import { design, findings, repaired, simulated, solved, value } from './design.js';
import { resourceNeedsOf } from '../../../src/analysis/measure/index.js';
import { worstMomentSteps } from '../../../src/analysis/probe/index.js';
import { SURGE_GOAL } from '../../../src/catalogue/contracts/reserve.js';
import { contextOf } from '../../../src/features/checks/context.js';
import { explained } from '../../features/fixes/search/reported.js';
import { sampled } from '../../support/sample.js';

/** A consumer processes 20/s. */
const topic = (queue: string, replicas = 16, rate = 100): string =>
  `users u { rate: ${rate}/s }  message_queue q { ${queue} }  worker w { replicas: ${replicas}  time: 50ms }
  flow f { u -> q: publish  q ~> w }  expect delivery_p99(q) < 1m`;

const withCode = (code: string) => (all: readonly Finding[]) => all.find((each) => each.code === code);
const lagIn = withCode('queue/lag-grows');
const changedBy = (finding: Finding | undefined): string[] =>
  (finding?.fixes ?? []).flatMap(({ changes }) => changes.flatMap((each) => ('property' in each ? each.property : [])));

describe('the busiest key of a queue', () => {
  test.each([16, 64, 400])('keeps its share with %i partitions', async (partitions) => {
    const results = await solved(topic(`partitions: ${partitions}  hot_key: 25%`, partitions));
    expect(value(results, 'components.q.lag_slope')).toBeCloseTo(25 + 75 / partitions - 20, 3);
    expect(results.expectations[0]?.passed).toBe(false);
  });

  test('has that share in a simulation', async () => {
    const run = await simulated(topic('partitions: 16  hot_key: 10%'), { duration: 300, replications: 3 });
    expect(value(run, 'components.q.partition_throughput') / (10 + 90 / 16)).toBeCloseTo(1, 1);
  });

  test('has one consumer in a queue without partitions', async () => {
    expect(value(await solved(topic('engine: sqs  hot_key: 25%')), 'components.q.lag_slope')).toBeCloseTo(25 + 75 / 16 - 20, 3);
  });

  test('has the same rates in the rule and in the cause', async () => {
    const all = await findings(topic('partitions: 16  hot_key: 20%'));
    expect(lagIn(all)?.message).toContain('The consumer of the busiest partition gets 25/s and can process 20/s: its lag grows by 5/s');
    expect(withCode('expectation/fails')(all)?.message).toContain('its consumer in w gets 25/s, and can process 20/s');
  });

  test.each([
    'partitions: 16  hot_key: 25%',
    'partitions: 16  key: hash  hot_key: 25%',
    'partitions: 16  key: skewed  key_skew: 5x',
    'engine: sqs  key: skewed  key_skew: 5x',
  ])('is repaired only by another key with `%s`', async (queue) => {
    const text = topic(queue);
    const lag = lagIn(await findings(text));
    expect(lag?.fixes.map(({ title }) => title)).toEqual([
      'Give q a key that spreads evenly, if its consumers need no order within the present key',
    ]);
    expect(lagIn(await findings(await repaired(text, (all) => lagIn(all)?.fixes[0])))).toBeUndefined();
    const { edits } = sized(await design(text), () => true, new SkippedCandidates());
    expect(JSON.stringify(edits)).not.toMatch(/partitions|"w"/);
  });

  test.each(
    sampled(
      'searches for another key',
      ['partitions: 16  hot_key: 25%', 'partitions: 16  key: skewed  key_skew: 4x', 'engine: rabbitmq  key: skewed  key_skew: 5x'],
      1,
    ),
  )('gets another key from the search for a fix with `%s`', async (queue) => {
    expect(await explained(topic(queue), null)).toBe('Give q a key that spreads evenly');
  });

  test('gets no partitions for a peak whose goal exceeds the capacity', async () => {
    const text = topic('partitions: 16  key: skewed  key_skew: 4x');
    const context = contextOf(await design(text), await solved(text));
    const group = resourceNeedsOf(context).find(({ part }) => part.primitive === 'group');
    expect(group && worstMomentSteps(group, context, SURGE_GOAL)).toEqual([]);
  });

  test('gets no partitions for idle consumers that would hide it', async () => {
    const idle = withCode('queue/idle-consumers')(await findings(topic('partitions: 16  key: skewed  key_skew: 5x', 32)));
    expect(idle?.fixes).toEqual([]);
  });

  test('gets another key and more consumers when all of them are too few', async () => {
    const text = topic('partitions: 2  hot_key: 25%', 2);
    expect(changedBy(lagIn(await findings(text)))).toEqual(['key', 'hot_key', 'replicas', 'partitions']);
    expect(lagIn(await findings(await repaired(text, (all) => lagIn(all)?.fixes[0])))).toBeUndefined();
  });

  test('gets the partitions for the other keys when it fits', async () => {
    // The key takes 10/s of the 14/s at 70 %. The other 90/s need 90 / 4 partitions.
    const [fix] = lagIn(await findings(topic('partitions: 4  hot_key: 10%', 4)))?.fixes ?? [];
    expect(fix?.title).toBe('Run 23 consumers in w, with 23 partitions in q');
  });

  test('replaces `key_skew`', async () => {
    const all = await findings(topic('partitions: 16  key: skewed  key_skew: 3x  hot_key: 1%'));
    expect(withCode('component/no-effect')(all)?.message).toContain('`hot_key` replaces it');
  });

  test('gives the optimizer no consumers that only seem to divide it', async () => {
    const names = async (queue: string): Promise<string[]> =>
      variablesOf(await design(topic(queue)), await solved(topic(queue))).map(({ id }) => id);
    expect(await names('engine: sqs')).toContain('w.replicas');
    expect(await names('engine: sqs  key: skewed  key_skew: 5x')).not.toContain('w.replicas');
  });
});

describe('a key that is stated for a whole design', () => {
  const ANOTHER_KEY = /^Give \w+ a key that spreads evenly/;

  test('fails with a factor that is written as a share, and gets no partitions', async () => {
    const text = `users devices { rate: 10k/s }  message_queue events { engine: kafka  partitions: 16  key: skewed  key_skew: 25% * 16 }
      worker sink { replicas: 16  time: 0.5ms }  flow ingest { devices -> events: publish  events ~> sink }  expect delivery_p99(events) < 1m`;
    const all = await findings(text);
    expect(lagIn(all)?.message).toContain('gets 2.5k/s and can process 2k/s: its lag grows by 500/s');
    expect(lagIn(all)?.fixes.map(({ title }) => title)).toEqual([expect.stringMatching(ANOTHER_KEY)]);
    expect(all.flatMap(changedBy)).not.toContain('partitions');
    expect(await explained(text, null)).toMatch(ANOTHER_KEY);
  });

  // The factor is the load of the whole partition: 12.8 / 64 of 30k/s. With the share, it also has 24k/s / 64 of the other keys.
  test.each([
    ['key: skewed  key_skew: 20% * 64', '6k/s'],
    ['hot_key: 20%', '6.38k/s'],
  ])('is the one cause in a pipeline with `%s`', async (keys, busiest) => {
    const all = await findings(`users events { rate: 30k/s }  app_server capture { replicas: 20  cores: 8 }
      message_queue raw { engine: kafka  replicas: 6  partitions: 64 }
      stream_processor aggregator { engine: kafka_streams  replicas: 8  time: 1s / 12000  window: 30s }
      message_queue tuples { runs_in: raw  partitions: 64  message_size: 200B  ${keys} }
      worker inserter { replicas: 8  cores: 32  threads: 8  time: 1s / 4000 }
      time_series_database points { engine: clickhouse  replicas: 8  cores: 32  time: { read: 60ms, write: 1ms } }
      flow ingest {
        events -> capture -> raw: publish
        raw ~> aggregator -> tuples: publish
        tuples ~> inserter -> points: write { batch: 65536, linger: 7s }
      }
      expect delivery_p99(tuples) < 5m - 30s`);
    // A thread inserts 4k/s, less the time for which it waits for the store.
    const rates = new RegExp(`gets ${busiest},? and can process 3\\.9\\dk/s`);
    expect(all.filter(({ severity }) => severity === 'error').map(({ message }) => message)).toEqual([expect.stringMatching(rates)]);
    expect(withCode('expectation/fails')(all)?.message).toMatch(rates);
    expect(lagIn(all)?.fixes.map(({ title }) => title)).toEqual([expect.stringMatching(ANOTHER_KEY)]);
    expect(all.flatMap(changedBy)).not.toContain('partitions');
  });
});

describe('a shard of Kinesis', () => {
  const stream = (keys: string): string =>
    `users u { rate: 4000/s }  message_queue q { engine: kinesis  partitions: 4  message_size: 100B  ${keys} }  flow f { u -> q }`;
  const throttled = withCode('queue/throttled');

  test.each(['hot_key: 50%', 'key: skewed  key_skew: 2.5x'])('rejects the excess of a key with `%s`', async (keys) => {
    // The shard gets 2000 + 2000 / 4, and accepts 1000.
    expect(value(await solved(stream(keys)), 'flows.f.errors')).toBeCloseTo(1500 / 4000, 2);
    const finding = throttled(await findings(stream(keys)));
    expect(finding?.message).toContain('Its busiest key alone sends 2k/s');
    expect(finding?.fixes).toEqual([]);
  });

  test('is added for the other keys', async () => {
    // The key leaves 700 - 400 of its shard to the other 3600/s.
    expect(throttled(await findings(stream('hot_key: 10%')))?.fixes[0]?.title).toContain('`partitions: 12`');
  });
});

describe('the busiest key of a store', () => {
  const called = (store: string, rate = 100): string => `users u { rate: ${rate}/s }  ${store}  flow f { u -> x: write }`;

  test.each([
    ['sql_database', 4],
    ['sql_database', 32],
    ['document_database', 8],
  ])('keeps its share in a %s with %i shards', async (kind, shards) => {
    const results = await solved(called(`${kind} x { shards: ${shards}  hot_key: 20% }`));
    expect(value(results, 'components.x.shard_imbalance')).toBeCloseTo(0.2 * shards + 0.8, 6);
  });

  test('has one partition of DynamoDB', async () => {
    const text = called('key_value_store x { engine: dynamodb  hot_key: 50% }', 4000);
    expect(value(await solved(text), 'flows.f.errors')).toBeCloseTo((2000 - 1000) / 4000, 2);
    expect((await findings(text)).map(({ message }) => message).join()).toContain('choose a key with more values');
  });

  test('gets no partitions of DynamoDB for a skew factor', async () => {
    const text = called('key_value_store x { engine: dynamodb  partitions: 4  key_skew: 2.5x }', 4000);
    const finding = withCode('keyvalue/throttled')(await findings(text));
    expect(finding?.message).toContain('Its busiest key alone gets 2k/s');
    expect(finding?.fixes).toEqual([]);
  });

  test.each([4, 40])('has one node of a cache with %i shards', async (shards) => {
    const { resources = [] } = (await solved(called(`cache x { shards: ${shards}  time: 10ms  hot_key: 50% }`))).components.x ?? {};
    const hot = resources.find(({ name }) => name.includes('hottest record'));
    expect(hot?.rate).toBeCloseTo(50, 3);
    expect(hot?.capacity).toBe(1);
  });

  test('gives the optimizer no further shards for a skew factor', async () => {
    const most = async (keys: string): Promise<number> => {
      const shards = variablesOf(await design(called(`sql_database x { shards: 4  ${keys} }`)), null).find(({ name }) => name === 'shards');
      return Number(shards?.sizes.at(-1)?.text ?? 4);
    };
    expect(await most('key_skew: 3x')).toBe(4);
    expect(await most('hot_key: 20%')).toBeGreaterThan(4);
  });
});
