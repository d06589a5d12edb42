import { expect, test } from 'vitest';
import { value } from '../../catalogue/kinds/design.js';
import { expectNear, run } from './run.js';

const STORES = `dataset rows { size: 10GB }  users u { rate: 4/s  arrivals: constant }
  sql_database db { holds: rows  time: 1ms }  sql_database copy { follows: db  time: 1ms }  document_database docs { holds: rows  time: 1ms }
  flow f { u -> db: read }  flow g { u -> copy: read }  flow h { u -> docs: read }`;
const NIGHTLY = 'backup nightly { of: [db, docs]  bandwidth: 100MB/s }';

// A restore takes 10 GB / 100 MB/s = 100 s. The numbers are the seconds without db, its follower and docs.
test.each([
  ['corrupt db', NIGHTLY, [100, 100, 0]],
  ['corrupt docs', NIGHTLY, [0, 0, 100]],
  ['corrupt rows', NIGHTLY, [100, 100, 200]],
  ['corrupt db for 150s', NIGHTLY, [150, 150, 0]],
  ['corrupt db', `${NIGHTLY}  backup fast { of: [db]  bandwidth: 200MB/s }`, [50, 50, 0]],
  ['corrupt db', '', [390, 390, 0]],
])('`%s` with `%s` lasts %j s', async (fault, backups, seconds) => {
  const results = await run(`${STORES}  ${backups}`, 400, `at 10s: ${fault}`);
  for (const [index, flow] of ['f', 'g', 'h'].entries())
    expectNear(results, `flows.${flow}.errors`, seconds[index] / 400, 0.15 * (seconds[index] / 400));
  expect(results.faults[0].notSimulated).toBeUndefined();
});

const alone = (store: string): string => `users u { rate: 4/s  arrivals: constant }  ${store}  flow f { u -> db: read }`;

test('a flow recovers with the end of the restore', async () => {
  const text = alone('dataset rows { size: 10GB }  sql_database db { holds: rows }  backup b { of: [db]  bandwidth: 100MB/s }');
  const results = await run(text, 200, 'at 10s: corrupt db', 'expect recovery_time(f) < 2m', 'expect recovery_time(f) < 90s');
  expect(Math.abs(value(results, 'flows.f.recovery_time') - 100)).toBeLessThan(3);
  expect(results.expectations.map(({ passed }) => passed)).toEqual([true, false]);
  expect(results.notes.join('\n')).toContain('its restore from b starts with the corruption and takes 1m 40s');
});

test.each([
  'sql_database db  backup b { of: [db] }',
  'sql_database db { backup: on }',
  'object_storage db { versioning: on }',
  'sql_database source  sql_database db { follows: source }',
])('the recovery of `%s` is not known', async (store) => {
  const { expectations } = await run(alone(store), 60, 'at 10s: corrupt db', 'expect recovery_time(f) < 30s', 'expect errors(f) < 1%');
  const open = { passed: null, reason: expect.stringContaining('the time to restore db is not known') as string };
  expect(expectations).toMatchObject([open, open]);
});
