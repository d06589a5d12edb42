import { describe, expect, test } from 'vitest';
import { verdictsOf } from '../../../../src/analysis/judge/verdicts.js';
import { design, figure, solved, value } from '../../../catalogue/kinds/design.js';
import { anomaly, BASE, exampleOf, expectNone, expectTheory, FAST, followed } from './run.js';
import { sampled } from '../../../support/sample.js';

/** Each record is updated once a second, with 200 ms between the read and the write. */
const steps = (read = '', write = ''): string =>
  `api -> db: read { record: rows ${read} }  api -> think  api -> db: write { record: rows ${write} }`;
const updates = (body: string, store = `sql_database db { ${FAST} }`): string =>
  `users u { rate: 100/s } external_service think { time: constant(200ms) } ${store} flow f { u -> api  ${body} }`;
const LOST = 1 - Math.exp(-0.2);
const LOCKED = `transaction db { ${steps(', lock: on')} }`;

test.each(sampled('stores that lose updates', ['sql_database', 'document_database', 'key_value_store', 'cache'], 2))(
  'a %s loses an update when another write falls between read and write',
  async (kind) => {
    const results = await followed(updates(steps(), `${kind} db`), 60);
    expectTheory(results, 'db.lost_updates', LOST);
  },
);

test('the example has two reads of one version', async () => {
  const results = await followed(updates(steps()).replace('100/s', '5/s'), 200);
  expect(exampleOf(results, 'db.lost_updates')).toEqual([
    '1 db: reads the old value',
    '2 db: reads the old value',
    '1 db: writes new value 1',
    '2 db: writes new value 2',
  ]);
});

test('popular records lose more', async () => {
  const weights = Array.from({ length: 50 }, (_, rank) => 1 / (rank + 1));
  const sum = weights.reduce((a, b) => a + b);
  const lost = weights.reduce((all, weight) => all + (weight / sum) * (1 - Math.exp((-100 * 0.2 * weight) / sum)), 0);
  const text = `dataset hot { objects: 50  popularity: zipf(1) } ${updates(steps().replaceAll('rows', 'hot'))}`;
  expectTheory(await followed(text, 60), 'db.lost_updates', lost);
});

// The column P4 of Kleppmann's Hermitage (github.com/ept/hermitage).
test.each([
  ['postgres', 'read_committed', true],
  ['postgres', 'repeatable_read', false],
  ['postgres', 'serializable', false],
  ['mysql', 'read_uncommitted', true],
  ['mysql', 'read_committed', true],
  ['mysql', 'repeatable_read', true],
  ['mysql', 'serializable', false],
  ['sqlserver', 'read_uncommitted', true],
  ['sqlserver', 'read_committed', true],
  ['sqlserver', 'repeatable_read', false],
  ['sqlserver', 'snapshot', false],
  ['sqlserver', 'serializable', false],
])('%s with %s loses updates: %s', async (engine, isolation, loses) => {
  const store = `sql_database db { engine: ${engine}  isolation: ${isolation}  ${FAST} }`;
  const results = await followed(updates(`transaction db { ${steps()} }`, store), 40);
  if (loses) expectTheory(results, 'db.lost_updates', LOST);
  else {
    expectNone(results, 'db.lost_updates');
    expect(value(results, 'components.db.aborts')).toBeGreaterThan(0.1);
  }
});

test('no level protects a read outside of the transaction', async () => {
  expectTheory(await followed(updates(steps(), `sql_database db { isolation: serializable  ${FAST} }`), 40), 'db.lost_updates', LOST);
});

test('a lock proves nothing with several asynchronous primaries', async () => {
  const results = await followed(`${updates(LOCKED, 'sql_database db { replicas: 1  write_to: any }')} expect lost_updates(db) < 1%`, 10);
  expect(results.expectations[0]?.passed).not.toBe(true);
});

describe('a locking read', () => {
  test('makes each record an M/D/1 queue', async () => {
    const results = await followed(updates(LOCKED), 100);
    expectNone(results, 'db.lost_updates');
    expectTheory(results, 'flows.f.mean', 0.2 + (0.2 * 0.2) / (2 * 0.8));
  });

  test('also holds up a write without a transaction', async () => {
    const results = await followed(`${updates(LOCKED)} users v { rate: 50/s } flow g { v -> api -> db: write { record: rows } }`, 100);
    expectNone(results, 'db.lost_updates');
    expectTheory(results, 'flows.g.mean', (0.2 * 0.2) / (2 * 0.8));
  });

  test('frees its record after failures and timeouts', async () => {
    const text = updates(LOCKED.replace('lock: on', 'lock: on, timeout: 5s'));
    const results = await followed(
      text,
      100,
      'at 5s: fail 50% of think for 10s  at 20s: pause think for 8s  at 40s: fail db for 2s  expect errors(f) < 0.1% after 60s',
    );
    expectNone(results, 'db.lost_updates');
    expect(results.expectations[0]?.value).toBe(0);
  });

  test('fails one transaction of a deadlock', async () => {
    const both = (a: string, b: string): string =>
      `transaction db { api -> db: read { record: ${a}, lock: on }  api -> think  api -> db: read { record: ${b}, lock: on } }`;
    const text = `dataset a { objects: 1 } dataset b { objects: 1 } ${updates(both('a', 'b'))} flow g { u -> api  ${both('b', 'a')} }`;
    const results = await followed(text.replace('100/s', '1/s'), 1000);
    expect(value(results, 'flows.f.rejected')).toBeGreaterThan(0.05);
    expect(value(results, 'flows.f.in_flight')).toBeLessThan(0.2);
  });
});

// Successful writes of a record are at least 200 ms apart, so a first attempt meets one with the chance 0.2.
test('a conditional write repeats its work, and loses nothing', async () => {
  const results = await followed(updates(steps('', ', conditional: on')), 100);
  const attempts = 1 / (1 - value(results, 'components.db.aborts'));
  expectNone(results, 'db.lost_updates');
  expect(attempts).toBeGreaterThan(1.2);
  expectTheory(results, 'flows.f.mean', 0.2 * attempts);
  expectTheory(results, 'db.throughput', 2 * 100 * attempts);
});

test.each(sampled('contended updates', [LOCKED, steps('', ', conditional: on')], 1))(
  'the solver leaves the latency to the simulator: %s',
  { tags: 'release' },
  async (body) => {
    const text = `${BASE}${updates(body)} expect mean(f) < 210ms`;
    expect(figure(await solved(text), 'flows.f.mean').ignores).toContain('records of db');
    expect(verdictsOf(await design(text), { simulate: 'undecided', explains: true }).expectations).toMatchObject([
      { passed: false, engine: 'simulator' },
    ]);
  },
);

describe('an anomaly that is too rare for the run', () => {
  const RARE = `dataset many { objects: 1000M  popularity: uniform } ${updates(steps().replaceAll('rows', 'many'))}`;

  test('has a bound in place of a value, below which no limit passes', async () => {
    const results = await followed(
      `${RARE} expect lost_updates(db) < 1%  expect lost_updates(db) < 0.001%  expect lost_updates(db) == 0%`,
      10,
    );
    const { chances = 0, rate, atMost } = anomaly(results, 'db.lost_updates') ?? {};
    expect([rate, atMost?.ratio]).toEqual([null, 3 / chances]);
    expect(figure(results, 'components.db.lost_updates')).toMatchObject({ value: null, bounds: { high: 3 / chances } });
    expect(results.expectations.map(({ passed }) => passed)).toEqual([true, null, null]);
  });

  test('is judged by that bound after the solver', async () => {
    const text = `${BASE}${RARE} expect lost_updates(db) < 1%  expect lost_updates(db) <= 0%`;
    const { expectations } = verdictsOf(await design(text), { simulate: 'undecided', events: 2e6 });
    expect(expectations).toMatchObject([{ passed: true, reason: expect.stringContaining('not seen') }, { passed: null }]);
  });

  test('has no bound without a number of records', async () => {
    const results = await followed(`${RARE.replace('objects: 1000M', '')} expect lost_updates(db) < 1%`, 10);
    expect(results.expectations).toMatchObject([{ passed: null, reason: 'no dataset with a number of records' }]);
  });
});
