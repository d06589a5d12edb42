import { describe, expect, test } from 'vitest';
import { figure, solved, value } from '../../../catalogue/kinds/design.js';
import { anomaly, BASE, exampleOf, expectNone, expectTheory, FAST, followed } from './run.js';
import { sampled } from '../../../support/sample.js';

const REPLICAS = `sql_database db { holds: rows  replicas: 2  read_from: replicas  lag: constant(500ms)  ${FAST} }\n`;
const APART = 'users r { rate: 100/s } users w { rate: 100/s } flow look { r -> api -> db: read } flow edit { w -> api -> db: write }';

describe('a store whose records are written once a second', () => {
  test('has stale reads when a write falls into the lag, and their age is that of the first one', async () => {
    const results = await followed(REPLICAS + APART, 100);
    const stale = 1 - Math.exp(-0.5);
    expectTheory(results, 'db.stale_reads', stale);
    expectTheory(results, 'db.stale_age', 0.5 / stale - 1);
  });

  // The last write is missed with the chance C(N − W, R) / C(N, R) × w / (w + R / lag).
  test.each([
    ['R: 1  W: 1', (2 / 3) * (1 / 3)],
    ['R: 2  W: 1', (1 / 3) * (1 / 5)],
    ['R: 1  W: 2', (1 / 3) * (1 / 3)],
  ])('has the stale reads of a partial quorum with `%s`', async (quorum, stale) => {
    expectTheory(await followed(`wide_column_database db { holds: rows  lag: 500ms  ${quorum} } ${APART}`, 100), 'db.stale_reads', stale);
  });

  test('has the solved age of a partial quorum', async () => {
    const text = `wide_column_database db { holds: rows  lag: 500ms  R: 2  W: 1 } ${APART}`;
    expectTheory(await followed(text, 100), 'db.stale_age', value(await solved(BASE + text), 'components.db.stale_age'));
  });

  test('has the solved stale queries of an index', async () => {
    const text = `search_engine db { holds: rows  refresh_interval: 1s  ${FAST} } ${APART.replace('read', 'query')}`;
    expect(value(await solved(BASE + text), 'components.db.stale_reads')).toBeCloseTo(Math.exp(-1), 3);
    expectTheory(await followed(text, 100), 'db.stale_reads', Math.exp(-1));
  });

  test('has none when the quorums overlap', async () => {
    expectNone(await followed(`wide_column_database db { holds: rows  lag: 500ms  R: 2  W: 2 } ${APART}`, 20), 'db.stale_reads');
  });

  test('has them in a database that follows it', async () => {
    const stores = 'sql_database db { holds: rows } sql_database copy { holds: rows  follows: db  lag: constant(500ms) }';
    expectTheory(await followed(stores + APART.replace('db: read', 'copy: read'), 100), 'copy.stale_reads', 1 - Math.exp(-0.5));
  });
});

describe('a job that reads what its request wrote', () => {
  const job = (engine: string, write: string, read: string): string => `${REPLICAS} users u { rate: 5/s }
    message_queue q { engine: ${engine} } worker w { time: constant(1ms) }
    flow f { u -> api -> db: write ${write}  api -> q: publish  q ~> w -> db: read ${read} }
    expect stale_reads(db) < 10%  expect missed_own_writes(db) < 1%`;
  const ROW = '{ record: rows }';

  test.each(['sqs', 'kafka', 'rabbitmq'])('always misses it behind %s', async (engine) => {
    const results = await followed(job(engine, ROW, ROW), 400);
    expect(results.expectations).toMatchObject([
      { passed: false, value: 1 },
      { passed: false, value: 1 },
    ]);
    expect(exampleOf(results, 'db.missed_own_writes')).toEqual(['1 db: writes the new value', '1 db: reads the old value from a replica']);
  });

  test('never misses it at the primary', async () => {
    const results = await followed(job('sqs', ROW, '{ record: rows, read_from: primary }'), 50);
    expectNone(results, 'db.missed_own_writes');
    expectNone(results, 'db.stale_reads');
  });

  test('gets no verdict while the same record is only presumed', async () => {
    const results = await followed(job('sqs', '', ''), 50);
    for (const each of [...results.expectations, ...(await solved(BASE + job('sqs', '', ''))).expectations])
      expect(each).toMatchObject({ passed: null, reason: expect.stringContaining('only presumed') });
    expect(anomaly(results, 'db.missed_own_writes')?.presumed).toBe(true);
  });

  test.each([
    [REPLICAS.replace('constant(500ms)', '500ms'), 'read', Math.exp(-0.5)],
    [`search_engine db { refresh_interval: 1s  ${FAST} }`, 'query', 0.75],
  ])('misses it after 250 ms when the lag is longer: %s', async (store, operation, missed) => {
    const text = `${store} users u { rate: 20/s } external_service wait { time: constant(250ms) }
      flow f { u -> api -> db: write ${ROW}  api -> wait  api -> db: ${operation} ${ROW} }`;
    expectTheory(await followed(text, 100), 'db.missed_own_writes', missed);
  });
});

describe('a cache whose keys are read 4 times a second and written every 20 s', () => {
  const cached = (own: string, read: string, edit: string): string => `${REPLICAS} users r { rate: 400/s } users w { rate: 5/s }
    cache c { content: rows  ttl: 10s  ${own} } flow look { r -> api -> c: read on miss -> db: read ${read} } flow edit { w -> ${edit} }`;
  const BOTH = 'api -> db: write  api -> c: write';
  const PRIMARY = '{ read_from: primary }';

  // A lookup comes within the lag and before the next write. Its value stays until the TTL or that write.
  test.each(sampled('reads', ['none', 'lock'], 1))('keeps what a miss loads from a replica, with `stampede: %s`', async (stampede) => {
    const text = cached(`consistency: invalidate  stampede: ${stampede}`, '', BOTH);
    const stale = (4 / 4.05) * (1 - Math.exp(-4.05 * 0.5)) * (1 - Math.exp(-0.5));
    const results = await followed(text, 150);
    expectTheory(results, 'c.stale_reads', stale);
    expect(value(await solved(BASE + text), 'components.c.stale_reads')).toBeCloseTo(stale, 4);
    expect(exampleOf(results, 'c.stale_reads')).toEqual([
      '1 db: writes the new value',
      '1 c: removes the value',
      '2 db: reads the old value from a replica',
      '2 c: stores the old value after a miss',
      '- c: serves the old value to a later request',
    ]);
  });

  test.each([
    ['consistency: invalidate', BOTH],
    ['', BOTH],
    ['write: through', 'api -> c: write -> db: write'],
    ['write: back  flush_every: 1s', 'api -> c: write -> db: write'],
  ])('is never stale with `%s` when a miss asks the primary', async (own, edit) => {
    expectNone(await followed(cached(own, PRIMARY, edit), 30), 'c.stale_reads');
  });

  test('is stale after the writes that skip it, only when they name its records', async () => {
    const some = (write: string): string =>
      cached('consistency: invalidate', PRIMARY, `api -> db: write ${write}  30% { api -> c: write }`);
    expectNone(await followed(some(''), 30), 'c.stale_reads');
    expect(value(await followed(some('{ record: rows }'), 30), 'components.c.stale_reads')).toBeGreaterThan(0.1);
  });

  test('does not promise 0, because a miss can race with a removal', async () => {
    const text = `${cached('consistency: invalidate', PRIMARY, BOTH)} expect stale_reads(c) == 0%  expect stale_reads(c) < 0.1%`;
    for (const { expectations } of [await solved(BASE + text), await followed(text, 10)])
      expect(expectations.map(({ passed }) => passed)).toEqual([null, true]);
  });

  test('keeps the old value when it is removed before a slow write', async () => {
    const text = cached('consistency: invalidate', PRIMARY, 'api -> c: write -> db: write').replace(
      'constant(1us)',
      '{ read: 1us, write: 50ms }',
    );
    expectTheory(await followed(text, 300), 'c.stale_reads', value(await solved(BASE + text), 'components.c.stale_reads'));
  });

  // 40 of 41 lookups hit, and the age of their value is uniform.
  test('is stale until the TTL without an invalidation', async () => {
    expectTheory(
      await followed(cached('', PRIMARY, 'api -> db: write'), 150),
      'c.stale_reads',
      (40 / 41) * (1 - (1 - Math.exp(-0.5)) / 0.5),
    );
  });

  test('has the value of the formula in a run that is shorter than its TTL', async () => {
    const results = await followed(cached('', PRIMARY, 'api -> db: write').replace('10s', '1h'), 10);
    expect(figure(results, 'components.c.stale_reads').value).toBeGreaterThan(0.99);
  });

  test('keeps its hit ratio when a request looks up several keys', async () => {
    const text = cached('', PRIMARY, 'api -> db: write')
      .replace('400/s', '2/s')
      .replace(/r -> api -> c.*primary \}/, 'r -> api  repeat 5 { api -> c: read on miss -> db: read }');
    expectTheory(await followed(text, 500), 'c.hit_ratio', 0.5);
  });
});

test('a cache with the only copy is not stale for a worker behind it', async () => {
  const text =
    'users u { rate: 50/s } cache c { keys: 10 } worker w flow look { u -> api -> c: read } flow save { u -> api -> c: write ~> w }';
  expectNone(await followed(text, 20), 'c.stale_reads');
});
