/** A changed design keeps its existing resources: the new export is planned with the state of the old one. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { exportArchitecture, reconcile, type Exported } from '../../src/features/export/index.js';
import { design } from '../features/export/design.js';
import { releasedManifest, sharded } from '../features/export/edits/sharded.js';
import { appliedFolder, type AppliedFolder } from './terraform/applied-folder.js';
import { filledIn } from './terraform/check.js';
import { terraformResources } from './terraform/resources.js';
import { TERRAFORM } from './terraform/run.js';
import { has } from '../support/platform.js';

const BEFORE = `
  region east "us-east-1" { zones: 2 }
  app_server web { in: east }
  sql_database orders { in: east storage: 50GiB }
  object_storage files { in: east }
  cache sessions { in: east replicas: 1 }
  web -> orders
  web -> files
  web -> sessions`;

const RENAMED = BEFORE.replaceAll('orders', 'purchases').replaceAll('files', 'pictures').replaceAll('sessions', 'logins');
const MORE = `region west "eu-west-1" { zones: 2 }\n${RENAMED.replace('zones: 2', 'zones: 3')}\nsql_database copies { in: west }`;

const first = exportArchitecture(await design(BEFORE), 'terraform');
const manifest = reconcile(first.files, null, new Map(), { kept: first.kept }).manifest.text;
const renamed = exportArchitecture(await design(RENAMED), 'terraform', manifest);
const extended = exportArchitecture(await design(MORE), 'terraform', manifest);
const withoutManifest = exportArchitecture(await design(RENAMED), 'terraform');

/** The action of a plan for each resource that it changes. A plan leaves the state as it is, so all tests share one apply. */
async function changes(folder: AppliedFolder, second: Exported): Promise<ReadonlyMap<string, string>> {
  const emptied = [first, renamed, extended, withoutManifest].flatMap(({ files }) =>
    files.flatMap(({ path }) => (path.endsWith('.tf') ? { path, text: '' } : [])),
  );
  const { resource_changes: all } = await folder.plan([...emptied, ...filledIn(second.files)]);
  const actions = all.map(({ address, change }) => [address, change.actions.join()] as const);
  return new Map(actions.filter(([, action]) => action !== 'no-op' && action !== 'read'));
}

if (has(TERRAFORM)) {
  let folder: AppliedFolder;
  beforeAll(async () => {
    folder = await appliedFolder(filledIn(first.files), [...renamed.files, ...extended.files, ...withoutManifest.files]);
  });
  afterAll(() => folder.stop());

  test('renamed components are moved, without created or deleted resources', async () => {
    const done = await changes(folder, renamed);
    expect([...done].filter(([, action]) => action !== 'update')).toEqual([]);
  });

  test('a second region and a third zone are added without deleted resources', async () => {
    const done = await changes(folder, extended);
    expect([...done].filter(([, action]) => action.includes('delete'))).toEqual([]);
    expect([...done].filter(([, action]) => action === 'create').map(([address]) => address)).toEqual(
      expect.arrayContaining([
        'module.network-in-west[0].aws_vpc.this',
        'module.network[0].aws_subnet.private["us-east-1c"]',
        'module.copies.aws_db_instance.primary["1"]',
      ]),
    );
  });

  test.each([
    ['a new folder', 0, '1 2 3 4 5 6 7 8 9 10 11'],
    ['a folder of version 0.2', 11, '1 10 11 2 3 4 5 6 7 8 9'],
    ['a folder of version 0.2 that gets a shard', 10, '1 10 2 3 4 5 6 7 8 9 11'],
  ] as const)('hosts, read replicas and passwords of shards have one order in %s', async (_, before, order) => {
    const { files } = exportArchitecture(await sharded(11), 'terraform', before > 0 ? await releasedManifest(before) : null);
    const resources = await terraformResources(files);
    const task = resources.find(({ type }) => type === 'aws_ecs_task_definition')!;
    const [container] = JSON.parse(task.values.container_definitions as string) as [Record<string, Record<string, string>[]>];
    const variables = new Map([...container.environment!, ...container.secrets!].map((each) => [each.name, each.value ?? each.valueFrom]));
    const shardsOf = (name: string): unknown[] =>
      variables
        .get(name)!
        .split(',')
        .map(
          (text) =>
            resources.find(({ values }) => values.address === text || `${String(values.arn)}:password::` === text)?.index?.split('-')[0],
        );
    const shards = order.split(' ');
    expect(shardsOf('ORDERS_HOSTS')).toEqual(shards);
    expect([...new Set(shardsOf('ORDERS_READER_HOSTS'))]).toEqual(shards);
    expect(shards.flatMap((__, position) => shardsOf(`ORDERS_${position + 1}_PASSWORD`))).toEqual(shards);
  });

  test('without the manifest, renamed components would be replaced', async () => {
    const done = await changes(folder, withoutManifest);
    expect(done.get('module.orders.aws_db_instance.primary["1"]')).toBe('delete');
    expect(done.get('module.purchases.aws_db_instance.primary["1"]')).toBe('create');
  });
}
