import { describe, expect, test } from 'vitest';
import { exportArchitecture, type Exported } from '../../../../src/features/export/index.js';
import { built, builtText } from '../built/index.js';
import { design } from '../design.js';

const BASE = 'region home "us-east-1" { zones: 3 } users u { rate: 1/s } load_balancer lb { in: home } app_server api { in: home }';

/** An export as one text, with the spaces of aligned arguments reduced to one. */
const exported = async (target, store) => {
  const { files } = exportArchitecture(await design(`${BASE} ${store}`), target);
  return builtText({ files }).replace(/ +/g, ' ');
};

describe('An edit of a stored component changes it in place', () => {
  test('object lock is enabled by a resource of its own, because the argument of the bucket replaces it', async () => {
    const text = await exported('terraform', 'object_storage files { in: home immutable: on } flow f { u -> lb -> api -> files: write }');
    expect(text).toContain('resource "aws_s3_bucket_object_lock_configuration" "module.files.');
    expect(text).not.toContain('object_lock_enabled');
  });

  test.each([
    ['terraform', 'allow_major_version_upgrade = true'],
    ['cdk', 'allowMajorVersionUpgrade: true'],
  ])('a new major version of a database is allowed (%s)', async (target, argument) => {
    const text = await exported(target, 'sql_database orders { in: home version: "17" } flow f { u -> lb -> api -> orders: write }');
    expect(text).toContain(argument);
  });
});

test.each([
  ['sql_database', 'aws_db_instance'],
  ['document_database', 'aws_docdb_cluster'],
  ['graph_database', 'aws_neptune_cluster'],
])('the final snapshot of a %s has another name after each creation', async (kind, type) => {
  const text = await exported('terraform', `${kind} d { in: home } flow f { u -> lb -> api -> d: write }`);
  const resource = text.slice(text.indexOf(`resource "${type}" "module.d.`)).split(/^\}/m)[0] ?? '';
  expect(resource).toMatch(/final_snapshot_identifier = ".*-final-\$\{timestamp\(\)\}"/);
  expect(resource).toContain('ignore_changes = [final_snapshot_identifier]');
});

describe('An export has the capacity of the design', () => {
  test.each([
    ['document_database', 'aws_docdb_cluster_instance'],
    ['graph_database', 'aws_neptune_cluster_instance'],
  ])('a %s with 2 replicas has 3 instances', async (kind, type) => {
    const text = await exported('terraform', `${kind} d { in: home replicas: 2 } flow f { u -> lb -> api -> d: write }`);
    expect(text.match(new RegExp(`resource "${type}"`, 'g'))).toHaveLength(3);
  });

  test('an ordered queue has high throughput: more than 300 calls a second', async () => {
    const queue = 'message_queue q { in: home engine: sqs ordered: on } worker w { in: home } flow f { u -> lb -> api ~> q ~> w }';
    expect(await exported('terraform', queue)).toContain('fifo_throughput_limit = "perMessageGroupId"');
    expect(await exported('cdk', queue)).toContain('FifoThroughputLimit.PER_MESSAGE_GROUP_ID');
  });
});

test('Kafka stores its messages in the volume', async () => {
  const text = await exported(
    'compose',
    'message_queue log { in: home engine: kafka } worker w { in: home } flow f { u -> lb -> api ~> log ~> w }',
  );
  const [, folder] = /KAFKA_LOG_DIRS"?[:\s]+(?:value: )?"?([\w/]+)/.exec(text) ?? [];
  expect(folder).toBe('/var/lib/kafka/data');
  expect(text).toMatch(`:${folder}`);
});

test('RabbitMQ keeps its host name and with it its data in a new container', async () => {
  const text = await exported(
    'compose',
    'message_queue jobs { in: home engine: rabbitmq } worker w { in: home } flow f { u -> lb -> api ~> jobs ~> w }',
  );
  expect(text).toContain('hostname: jobs');
});

describe('Another zone for the region of a Kafka cluster', () => {
  const text = (zones) => `region home "us-east-1" { zones: ${zones} }
    users u { rate: 1/s } load_balancer lb { in: home } app_server api { in: home }
    message_queue log { in: home engine: kafka replicas: 6 } worker w { in: home } flow f { u -> lb -> api ~> log ~> w }`;
  const manifest = ({ kept }) => JSON.stringify({ version: 2, source: 'd.arch', kept, files: [] });
  const cluster = (of) => built(of).text('aws_msk_cluster');

  test.each(['terraform', 'cdk'])('leaves the cluster in its zones, because AWS would replace it (%s)', async (target) => {
    const before = exportArchitecture(await design(text(2)), target);
    const after = exportArchitecture(await design(text(3)), target, manifest(before));
    expect(after.notes.join('\n')).toContain('It keeps 2 zones');
    if (target === 'terraform') expect(cluster(after).match(/us-east-1[a-z]/g)).toEqual(['us-east-1a', 'us-east-1b']);
    expect(exportArchitecture(await design(text(3)), target, manifest(after)).notes.join('\n')).toContain('It keeps 2 zones');
  });

  test('a region with a zone less keeps the subnets of the cluster', async () => {
    const before = exportArchitecture(await design(text(3)), 'terraform');
    const after = exportArchitecture(await design(text(2)), 'terraform', manifest(before));
    expect(cluster(after)).toBe(cluster(before));
    expect(built(after).text('aws_subnet')).toContain('us-east-1c');
  });
});

test('a rename beside a resize gets the advice to rename first, which then loses nothing', async () => {
  const over = async (earlier: Exported | null, store: string): Promise<Exported> =>
    exportArchitecture(await design(`${BASE} ${store}`), 'cdk', earlier && JSON.stringify({ version: 2, files: [], kept: earlier.kept }));
  const first = await over(null, 'sql_database db { in: home  storage: 20GiB }');
  const resized = 'sql_database orders { in: home  storage: 50GiB }';
  expect((await over(first, resized)).losses).toMatchObject([
    { migration: expect.stringMatching(/^If `orders` is its new name, export the rename alone/) },
  ]);
  expect((await over(first, '')).losses).toMatchObject([{ migration: expect.stringMatching(/^To keep the data, undo/) }]);
  expect((await over(await over(first, resized.replace('50', '20')), resized)).losses).toEqual([]);
});
