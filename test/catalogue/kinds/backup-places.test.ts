import { describe, expect, test } from 'vitest';
import { findings, solved, value } from './design.js';

const regions = (backup: string, more = ''): string => `dataset rows { size: 100GB  ${more} }
  region a "eu-west-1" { sql_database db { holds: rows }  object_storage near  object_storage source }
  region b "us-east-1" { object_storage vault  object_storage mirror { follows: source  lag: constant(1h) } }
  backup nightly { of: [db]  ${backup} }`;
const PLAN = 'disaster_recovery plan { primary: a  secondary: b  strategy: backup_restore }';

describe.each([
  ['', false],
  ['to: near', false],
  ['to: near  copy_to: a', false],
  ['copy_to: b', true],
  ['to: vault', true],
  ['to: vault  copy_to: a', true],
  ['to: source', true],
])('a backup with `%s`', (backup, leaves) => {
  test(`leaves its region for every rule: ${leaves}`, async () => {
    const found = await findings(`${regions(backup, 'classification: pii')}  ${PLAN}`);
    const has = (text: RegExp): boolean => found.some(({ message }) => text.test(message));
    expect(has(/nightly stays in a/)).toBe(!leaves);
    expect(has(/\bdb\b.* no copy in b/)).toBe(!leaves);
    expect(has(/nightly copies rows .* to b, which is outside the European Union/)).toBe(leaves);
  });
});

test('a plan restores from the storage in its region, and from a follower after its lag', async () => {
  const rpoWith = async (backup: string): Promise<number> => {
    const text = regions(`${backup}  method: snapshot`).replace('object_storage near', '');
    const copied = 'backup rest { of: [source]  every: 1h  copy_to: b }';
    return value(await solved(`${text}  ${copied}  ${PLAN}`), 'components.plan.rpo');
  };
  expect(await rpoWith('to: vault')).toBe(await rpoWith('copy_to: b'));
  expect((await rpoWith('to: source')) - (await rpoWith('to: vault'))).toBeCloseTo(3600, 0);
});

test('a store without a replica has at least the recovery point of its backup', async () => {
  const { expectations } = await solved(
    `${regions('every: 6h')}  users u { rate: 1/s }  u -> db  expect rpo(db) < 1h  expect rpo(db) < 1d`,
  );
  expect(expectations).toMatchObject([{ passed: false }, { passed: null, reason: expect.stringContaining('`rpo(nightly)`') as string }]);
  expect(expectations[0]?.cause).toMatchObject({ component: 'db', copy: 'backup', every: 6 * 3600 });
  expect(JSON.stringify(expectations)).not.toContain('no backup');
});

test('the bill has the transfer to a storage in another region', async () => {
  const costWith = async (backup: string): Promise<number> =>
    value(await solved(regions(`${backup}  kind: full`)), 'components.nightly.cost');
  // 100 GB a day at $0.02 for each GiB.
  expect(((await costWith('to: vault')) - (await costWith('to: near'))) / ((100e9 / 2 ** 30) * 30.4 * 0.02)).toBeCloseTo(1, 1);
});
