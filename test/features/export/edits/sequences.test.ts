/** Limits that AWS enforces only during a deployment, so that no plan shows them, and several edits in a row. */
import { expect, test } from 'vitest';
import { exportArchitecture, type Exported } from '../../../../src/features/export/index.js';
import { built, builtText } from '../built/index.js';
import { design } from '../design.js';
import { manifestOf } from '../manifest.js';

const HOME = 'region home "us-east-1" { zones: 3 }';

/** The last of several exports into one folder. */
async function after(...texts: string[]) {
  let last: Exported | null = null;
  for (const text of texts) last = exportArchitecture(await design(`${HOME} ${text}`), 'terraform', last && manifestOf(last));
  const code = builtText({ files: last!.files.filter(({ path }) => !path.endsWith('.md')) }).replace(/\s+/g, ' ');
  return { ...last!, code, said: last!.notes.join('\n') };
}

test.each([
  ['sql_database', 'storage: 100GiB', 'storage: 50GiB', 'allocated_storage = 100 '],
  ['sql_database', 'storage: 100GiB', 'storage: 105GiB', 'allocated_storage = 110 '],
  ['sql_database', 'version: "17"', 'version: "9.6"', 'engine_version = "17"'],
  ['sql_database', 'engine: mysql version: "8.4"', 'engine: mysql version: "8.0.40"', 'engine_version = "8.4"'],
  ['block_storage', 'disk_size: 100GiB', 'disk_size: 50GiB', ' size = 100 '],
  ['message_queue', 'partitions: 6', 'partitions: 3', 'partition_count = 6 '],
  ['cache', 'shards: 1', 'shards: 4 capacity: 16GiB', '"cache.r7g.xlarge"'],
  ['cache', 'shards: 2', 'shards: 1', 'num_node_groups = 1 '],
])('%s with %s, then %s, has %s in every later export', async (kind, first, second, expected) => {
  const [one, two] = [`${kind} s { in: home ${first} }`, `${kind} s { in: home ${second} }`];
  const edited = await after(one, two);
  expect(edited.code).toContain(expected);
  expect(edited.losses).toEqual([]);
  expect((await after(one, two, two)).files).toEqual(edited.files);
});

test('the first shard keeps its address when a database has one shard again', async () => {
  const { code, losses } = await after(...[1, 2, 1].map((shards) => `sql_database s { shards: ${shards} }`));
  expect(code).toContain('"module.s.aws_db_instance.primary[1]"');
  expect(code).toContain('identifier = "design-prod-s" ');
  expect(losses).toMatchObject([{ message: expect.stringContaining('would lose shard 2') }]);
});

test('a removed store stays in the account, is announced until the edit is undone, and has its settings then', async () => {
  const [small, large, none] = ['block_storage s { disk_size: 50GiB }', 'block_storage s { disk_size: 100GiB }', 'cache c {}'];
  const removed = await after(large, none, none);
  expect(removed.code).toContain('removed { from = module.s.aws_ebs_volume.this lifecycle { destroy = false } }');
  expect(removed.losses).toMatchObject([{ component: 's' }]);
  const undone = await after(large, none, small);
  expect(undone.files.find(({ path }) => path === 'removed.tf')?.text).not.toContain('removed {');
  expect(undone.code).toContain(' size = 100 ');
  expect(undone.losses).toEqual([]);
});

test('the validation record of a removed certificate stays for the other certificates of its domain', async () => {
  const one = 'users u { rate: 1/s } dns d "a.example" {} load_balancer a {} web_server w {} flow f { u -> d -> a -> w }';
  const { code } = await after(`${one} load_balancer b {} flow g { u -> d -> b -> w }`, one);
  expect(code).toContain('removed { from = aws_route53_record.b_certificate');
});

test('a removed region keeps its provider and the key of its data', async () => {
  const { code } = await after('cache c { in: home } region west "eu-west-1" {} file_storage f { in: west }', 'cache c { in: home }');
  expect(code).toContain('alias = "west" region = "eu-west-1"');
  expect(code).toContain('removed { from = module.shared-in-west.aws_kms_key.data ');
});

test('a stream that more than doubles gets a note on the steps', async () => {
  const stream = (partitions: number): string => `message_queue s { engine: kinesis partitions: ${partitions} }`;
  expect((await after(stream(2), stream(5))).said).toContain('at most doubles');
  expect((await after(stream(2), stream(4))).said).not.toContain('at most doubles');
});

test.each([
  ['sql_database s { engine: sqlserver instance: "m7g.large" }', '"db.m6i.xlarge"'],
  ['sql_database s { engine: sqlserver instance: "m5.large" replicas: 1 read_from: any }', '"db.m6i.xlarge"'],
  ['sql_database s { instance: "c7g.large" }', '"db.m7g.large"'],
  ['cache s { instance: "t4g.large" }', '"cache.m7g.large"'],
  ['cache s { instance: "r6gd.xlarge" }', 'data_tiering_enabled = true'],
])('%s has %s', async (text, expected) => {
  expect((await after(text)).code).toContain(expected);
});

test('a cache with a replica is migrated to cluster mode in steps, and keeps its node type until it has the shards', async () => {
  const cache = (shards: number): string => `cache s { replicas: 2 capacity: 16GiB shards: ${shards} } worker w {} w -> s`;
  const migrated = await after(cache(1), cache(4));
  expect(migrated.warnings).toMatchObject([{ message: expect.stringContaining('`s_cluster_step` at 1, 2, 3 and 4') }]);
  const steps = [1, 2, 3, 4].map((step) => built(migrated, { s_cluster_step: step }));
  expect(steps.flatMap((each) => each.values('aws_elasticache_replication_group'))).toMatchObject([
    { cluster_mode: 'compatible', num_node_groups: 1, node_type: 'cache.r7g.xlarge' },
    { cluster_mode: 'compatible', num_node_groups: 1, node_type: 'cache.r7g.xlarge' },
    { cluster_mode: 'enabled', num_node_groups: 1, node_type: 'cache.r7g.xlarge' },
    { cluster_mode: 'enabled', num_node_groups: 4, node_type: 'cache.m7g.large' },
  ]);
  expect(steps.map((each) => /(\w+)_endpoint_address/.exec(each.text('module.w'))?.[1])).toEqual([
    'primary',
    'configuration',
    'configuration',
    'configuration',
  ]);
  expect(migrated.code).toContain('-valkey8-cluster"');
  expect(await after(cache(1), cache(4), cache(4))).toMatchObject({ files: migrated.files, warnings: [] });
});

test('a bucket that gets a replica has a warning and a command for its existing objects', async () => {
  const bucket = 'region away "eu-west-1" {} object_storage s { in: home }';
  const replicated = `${bucket} disaster_recovery d { strategy: pilot_light primary: home secondary: away }`;
  const { warnings, code } = await after(bucket, replicated);
  expect(warnings).toMatchObject([{ component: 's', message: expect.stringContaining('S3 Batch Replication') }]);
  expect(code).toMatch(/output "s_batch_replication" \{[^}]*aws s3control create-job --region us-east-1/);
  for (const permission of ['batchoperations.s3.amazonaws.com', 's3:InitiateReplication', 's3:PutInventoryConfiguration'])
    expect(code).toContain(permission);
  expect((await after(replicated)).warnings).toEqual([]);
});

test('the dead-letter topic of a cluster stays when its last function is removed', async () => {
  const cluster = 'message_queue s {} message_queue t { in: s } worker w {} w ~> t';
  const { code } = await after(`${cluster} function f {} t ~> f`, cluster);
  expect(code).toContain('resource "aws_msk_topic" "module.s.aws_msk_topic.this[dead_letters]"');
});

test('settings and addresses of an unknown form in a manifest are ignored', async () => {
  const architecture = await design('sql_database s {}');
  const { files, kept } = exportArchitecture(architecture, 'terraform');
  const stores = kept!.stores!.map((store) => ({ ...store, settings: { ...store.settings, version: '${x}', toString: 1 } }));
  const manifest = JSON.stringify({ version: 2, files: [], kept: { ...kept, stores, retained: ['a }'] } });
  expect(exportArchitecture(architecture, 'terraform', manifest)).toMatchObject({ files, losses: [] });
});
