import { expect, test } from 'vitest';
import { design, findings, simulated, solved, value } from './design.js';
import { sampled } from '../../support/sample.js';

const calls = (store: string, rate: number, records = 'objects: 1', call = 'write { record: rows }'): string => `
  dataset rows { ${records}  record_size: 100B }
  users u { rate: ${rate}/s }
  app_server api { time: 0ms }
  ${store}
  flow f { u -> api -> db: ${call} }`;
const saturation = async (text: string): Promise<number> => value(await solved(text), 'components.db.saturation');

const NODE = 'time: constant(10ms)  concurrency: 2';
const TABLE = 'key_value_store db { engine: dynamodb  holds: rows }';

/** Stores with many partitions, and the writes per second of one partition. */
const PARTITIONED: readonly (readonly [kind: string, properties: string, limit: number])[] = [
  ['sql_database', `shards: 12  ${NODE}`, 200],
  ['document_database', `shards: 12  ${NODE}`, 200],
  ['cache', 'shards: 12  time: constant(10ms)', 100],
  ['wide_column_database', `replicas: 36  timeout: 1m  ${NODE}`, 200],
  ['search_engine', `nodes: 24  shards: 12  ${NODE}`, 200],
  ['wide_column_database', 'engine: keyspaces', 1000],
  ['key_value_store', 'engine: dynamodb', 1000],
  ['object_storage', 'prefixes: 12', 3500],
];

/** One leader or one volume takes all writes, or the store appends points and has no records. */
const UNPARTITIONED = ['graph_database', 'block_storage', 'file_storage', 'time_series_database'];

test('every store of the library has a case', async () => {
  const { catalogue } = await design('cache c');
  const stores = catalogue.kinds.filter(({ lineage, abstract }) => !abstract && lineage.includes('data_store'));
  expect(new Set([...PARTITIONED.map(([kind]) => kind), ...UNPARTITIONED])).toEqual(new Set(['cache', ...stores.map(({ name }) => name)]));
});

test.each(sampled('partitioned stores', PARTITIONED, 3))('one record of %s { %s } gets one partition', async (kind, properties, limit) => {
  const store = `${kind} db { ${properties} }`;
  expect(await saturation(calls(store, 0.9 * limit))).toBeCloseTo(0.9, 1);
  expect(await saturation(calls(store, 2 * limit, 'objects: 1M'))).toBeLessThan(0.2);
  // The first record has 6 / π² of the requests.
  expect(await saturation(calls(store, limit, 'objects: 1M  popularity: zipf(2)'))).toBeGreaterThan(0.6);
  const overloads = (await findings(calls(store, 2 * limit))).filter(({ code }) => code === 'load/overload');
  expect(overloads).not.toEqual([]);
  expect(overloads.flatMap(({ fixes = [] }) => fixes.map(({ title }) => title)).join()).not.toContain('shards');
  const run = await simulated(calls(store, 2 * limit), { duration: 6, warmup: 2, replications: 1 });
  expect(value(run, 'flows.f.throughput') / limit).toBeLessThan(1.05);
  expect(value(run, 'flows.f.throughput') / limit).toBeGreaterThan(0.9);
});

test('a counter in DynamoDB refuses two thirds of 3,000 writes a second', async () => {
  const results = await solved(`${calls(TABLE, 3000, 'objects: 1', 'write { record: rows, atomic: on }')} expect throttled(db) < 1%`);
  expect(value(results, 'components.db.throttled')).toBeCloseTo(2 / 3, 2);
  expect(results.expectations[0]?.passed).toBe(false);
  expect(value(await solved(calls(TABLE, 3000, 'objects: 2')), 'components.db.throttled')).toBeCloseTo(1 / 3, 2);
});

test('inserts and the misses of a cache have no hot record', async () => {
  const popular = 'objects: 1M  popularity: zipf(2)';
  expect(await saturation(calls(TABLE, 4000, popular, 'write { insert: on }'))).toBeCloseTo(0.1, 2);
  const direct = calls('sql_database db { shards: 4  holds: rows } cache c { holds: rows  ttl: 1m }', 100, popular, 'read');
  expect(value(await solved(direct), 'components.db.shard_imbalance')).toBeCloseTo(1 + 18 / Math.PI ** 2, 3);
  const cached = direct.replace('-> db: read', '-> c: read on miss -> db: read');
  expect(value(await solved(cached), 'components.db.shard_imbalance')).toBe(1);
});

test('the shard of a hot key is a queue of its own', async () => {
  // M/M/1 at 80%.
  const text = calls('cache db { shards: 4  time: 1ms  concurrency: 1 }', 800);
  expect(value(await simulated(text, { duration: 100, replications: 1 }), 'flows.f.mean')).toBeCloseTo(0.005, 3);
  expect(await saturation(text)).toBeCloseTo(0.8, 1);
});

test.each(PARTITIONED.filter(([kind]) => kind !== 'cache'))(
  'a copy adds no load to the hot record of %s { %s }',
  async (kind, properties, limit) => {
    const store = `${kind} db { ${properties} ${kind === 'wide_column_database' ? 'consistency: local_quorum' : ''} }`;
    const copy = store.replace('db {', 'copy { follows: db ');
    expect(await saturation(calls(`${store} ${copy}`, 0.7 * limit))).toBeCloseTo(await saturation(calls(store, 0.7 * limit)), 1);
  },
);
