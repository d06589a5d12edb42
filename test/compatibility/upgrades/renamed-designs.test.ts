// A folder whose design file is gone.
import { describe, expect, test } from 'vitest';
import { design } from '../../features/export/design.js';
import { exportOver, recordOf, RELEASES } from './folders.js';

const GONE = { source: 'new.arch', design: { path: '../new.arch', identify: async () => 'missing' as const }, dryRun: true };

describe.each(['terraform', 'cdk'] as const)('A folder of %s', (tool) => {
  test.each(RELEASES)('from %s goes to its renamed design, and to no other', async (release) => {
    const record = recordOf(release);
    const exported = async (text: string) => exportOver(new Map(Object.entries(record[tool]!)), await design(text, 'new.arch'), tool, GONE);
    expect((await exported(record.design)).comparison.manifest.text).toContain('"design": "../new.arch"');
    await expect(exported('users u  app_server web  u -> web')).rejects.toThrow('library.arch, is gone, and new.arch lacks');
  });
});

const SHOP = `users u { rate: 5/s }  load_balancer entry  app_server api { replicas: 2 }  cache recent  sql_database db { storage: 30GiB }
u -> entry -> api -> db  api -> recent`;

test.each([
  ['one edit', SHOP.replace('replicas: 2', 'replicas: 3'), null],
  ['a renamed component', SHOP.replaceAll('db', 'orders'), null],
  ['a further component', `${SHOP}  object_storage files  api -> files`, null],
  ['a missing store', SHOP.replace(/sql_database.*| -> db/g, ''), 'lacks `db`'],
  ['another kind', SHOP.replace('sql_database', 'document_database'), 'lacks `db`'],
  ['the same names and other values', SHOP.replace(/\d+/g, '7'), 'differs in `u`, `api`, `db`'],
])('A design with %s', async (_, text, refusal) => {
  const files = new Map<string, string>();
  await exportOver(files, await design(SHOP), 'terraform', { source: 'old.arch' });
  const questions: string[] = [];
  await exportOver(files, await design(text), 'terraform', { ...GONE, mayAdopt: (problem) => questions.push(problem) > 0 });
  expect(questions).toEqual(refusal === null ? [] : [expect.stringContaining(refusal)]);
});
