import { expect, test } from 'vitest';
import { exportArchitecture, type Decisions, type Exported } from '../../../../src/features/export/index.js';
import { built } from '../built/index.js';
import { design } from '../design.js';
import { manifestOf, releasedManifest, sharded } from './sharded.js';

const BY_NUMBER = '1 2 3 4 5 6 7 8 9 10 11 12';
const AS_TEXT = '1 10 11 12 2 3 4 5 6 7 8 9';

const terraform = async (shards: number, previous: string | null, decisions: Decisions = {}): Promise<Exported> =>
  exportArchitecture(await sharded(shards), 'terraform', previous, decisions);
const warningsOf = ({ warnings }: Exported): string => warnings.map(({ message }) => message).join('\n');

/** The shards by position. Fails unless the hosts and the passwords of all callers have that order. */
function orderOf({ files }: Exported): string {
  const callers = built({ files }).text(/aws_(?:ecs_task_definition|lambda_function)\./);
  const passwords: string[] = [];
  for (const [, position, shard = ''] of callers.matchAll(/_(\d+)_(?:PASSWORD|CREDENTIALS)[\s\S]*?secret\.\w+\["(\d+)"\]/g))
    expect((passwords[Number(position) - 1] ??= shard)).toBe(shard);
  const lists = [...callers.matchAll(/(?<!READER)_HOSTS(?:"\s+value)? += (.*)/g)];
  expect(lists).not.toEqual([]);
  for (const [, hosts = ''] of lists) expect(hosts.match(/(?<=primary\[")\d+/g)).toEqual(passwords);
  return passwords.join(' ');
}

test('twelve shards are ordered by number, also in the next export', async () => {
  const first = await terraform(12, null);
  expect(orderOf(first)).toBe(BY_NUMBER);
  expect(await terraform(12, manifestOf(first))).toMatchObject({ files: first.files, warnings: [] });
});

test('nine shards of version 0.2 keep their positions when more are added', async () => {
  expect(orderOf(await terraform(12, await releasedManifest(9)))).toBe(BY_NUMBER);
});

test.each([
  ['0.1', ['stores', 'extras', 'fixed']],
  ['0.2', ['sortedAsText']],
])('twelve shards of version %s keep their positions, unless they were not deployed', async (_, missing) => {
  const kept = await terraform(12, manifestOf(await terraform(12, null), missing));
  expect(orderOf(kept)).toBe(AS_TEXT);
  expect(warningsOf(kept)).toContain('`ORDERS_N_CREDENTIALS` belongs to the Nth host');
  expect(orderOf(await terraform(14, manifestOf(kept)))).toBe(`${AS_TEXT} 13 14`);
  const fresh = await terraform(12, manifestOf(kept), { notDeployed: ['orders'] });
  expect(orderOf(await terraform(12, manifestOf(fresh)))).toBe(BY_NUMBER);
});

test('an edit that moves a shard has a warning, and undoing it restores the order', async () => {
  const fewer = await terraform(3, await releasedManifest(12));
  expect(warningsOf(fewer)).toContain('in the order 1, 2, 3 instead of 1, 10, 11, 12, 2,');
  expect(orderOf(await terraform(12, manifestOf(fewer)))).toBe(AS_TEXT);
});

test.each([
  ['a function', 'function f { in: eu }  f -> orders'],
  ['another region', 'app_server far { in: us }  far -> orders'],
  ['a follower', 'sql_database copy { in: us  follows: orders }  app_server far { in: us }  far -> copy'],
  ['a standby region', 'disaster_recovery plan { strategy: warm_standby  primary: eu  secondary: us }'],
])('%s has the same order', async (_, more) => {
  const architecture = await sharded(12, `region us "us-east-1"  ${more}`);
  expect(orderOf(exportArchitecture(architecture, 'terraform'))).toBe(BY_NUMBER);
  expect(orderOf(exportArchitecture(architecture, 'terraform', await releasedManifest(12)))).toBe(AS_TEXT);
});

test('a CDK folder of version 0.2 does not change', async () => {
  const architecture = await sharded(12);
  const { files } = exportArchitecture(architecture, 'cdk');
  expect(exportArchitecture(architecture, 'cdk', await releasedManifest(12, 'cdk'))).toMatchObject({ files, warnings: [] });
});

test('only relational databases on AWS have a list of hosts or a login for each shard', async () => {
  const kinds = (await sharded(1)).catalogue.kinds.filter(
    (kind) => !kind.abstract && kind.properties.some(({ name }) => name === 'shards'),
  );
  const found: string[] = [];
  for (const { name } of kinds) {
    const architecture = await design(`app_server api  ${name} x { shards: 12 }  api -> x`);
    for (const target of ['terraform', 'cdk', 'compose', 'kubernetes'] as const)
      if (exportArchitecture(architecture, target).files.some(({ text }) => /\bX_(?:HOSTS|\d)/.test(text))) found.push(`${name} ${target}`);
  }
  expect(found).toEqual(['sql_database terraform', 'sql_database cdk']);
});
