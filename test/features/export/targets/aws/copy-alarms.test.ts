import { describe, expect, test } from 'vitest';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import type { Plan } from '../../../../../src/catalogue/aws-resources/plan.js';
import { manualSteps } from '../../../../../src/features/export/edits/manual-steps.js';
import { storesIn } from '../../../../../src/features/export/edits/stores.js';
import { exportArchitecture, type Exported } from '../../../../../src/features/export/index.js';
import { built } from '../../built/index.js';
import { design } from '../../design.js';
import { manifestOf } from '../../manifest.js';

const [EAST, WEST] = ['us-east-1', 'eu-west-1'];
const REGIONS = `region east "${EAST}" region west "${WEST}"`;
const PLAN = 'disaster_recovery r { strategy: warm_standby  primary: east  secondary: west }';
const standby = (kind: string, settings = '', rest = PLAN): string => `${REGIONS} users u { rate: 5/s } app_server api { in: east }
  ${kind} x { in: east  ${settings} } flow f { u -> api -> x: write } ${rest}`;

/** The region, metric, threshold and treatment of missing data of each alarm with a key like this. */
function alarmsIn({ regions }: Plan, keys = /^x.*_copy_/): string[] {
  return regions.flatMap(({ code, alarms }) =>
    alarms
      .filter(({ key }) => keys.test(key))
      .map(({ reading, comparison, threshold, withoutData = '' }) => {
        const name = 'part' in reading ? reading.part[0]! : reading.name;
        return `${code} ${name} ${comparison.startsWith('Less') ? '<' : '>'} ${threshold} ${withoutData}`.trim();
      }),
  );
}

const BOTH = [EAST, WEST].map((code) => `${code} ReplicationLatency > 1200000 ignore`);

describe.each([
  ['sql_database', 'engine: mysql', [`${WEST} ReplicaLag > 1200`, `${WEST} ReplicaLag < 0 breaching`]],
  ['key_value_store', 'engine: dynamodb', BOTH],
  ['wide_column_database', 'engine: keyspaces', BOTH],
  ['key_value_store', 'engine: redis  replication_factor: 2', [`${WEST} GlobalDatastoreReplicationLag > 1200`]],
  ['document_database', 'engine: documentdb', [`${WEST} GlobalClusterReplicationLag > 1200000 breaching`]],
  ['graph_database', 'engine: neptune', [`${WEST} GlobalDbProgressLag > 1200000 breaching`]],
  ['object_storage', '', [`${EAST} OperationsFailedReplication > 0 ignore`, `${WEST} ReplicationLatency > 1200 ignore`]],
  ['file_storage', '', [`${EAST} TimeSinceLastSync > 1200 breaching`]],
])('%s { %s }', (kind, settings, expected) => {
  test.each([
    ['derived', `${PLAN} expect rpo(r) < 20m`],
    ['written', `${kind} x2 { in: west  follows: x  ${settings} } ${PLAN} app_server spare { in: west } expect rpo(r) < 20m`],
  ])('has alarms for the `rpo` of a %s copy', async (_how, rest) => {
    const planned = plan(await design(standby(kind, settings, rest)));
    expect(alarmsIn(planned)).toEqual(expected);
    expect(planned.notes.filter(({ message }) => message.includes('no alarm'))).toEqual([]);
  });
});

test.each([
  ['a minute without an objective', 'mysql', PLAN, 60, false],
  ['a promise', 'mysql', PLAN.replace('}', 'promise: { rpo: 30s } }'), 30, false],
  ['the lowest objective', 'mysql', `${PLAN} expect rpo(r) < 10m  expect rpo(x) < 2m`, 120, false],
  ['above the lag of the design', 'mysql', PLAN.replace('}', 'west.x { lag: 2m } }'), 241, false],
  ['above the lag of an idle PostgreSQL', 'postgres', `${PLAN} expect rpo(r) < 1m`, 300, true],
])('the limit of a lag is %s', async (_what, engine, rest, seconds, hasNote) => {
  const planned = plan(await design(standby('sql_database', `engine: ${engine}`, rest)));
  expect(alarmsIn(planned, /copy_lag/)).toEqual([`${WEST} ReplicaLag > ${seconds}`]);
  expect(planned.notes.some(({ message }) => message.includes('A healthy copy'))).toBe(hasNote);
});

test('an alert on `rpo` pages in the region of the metric', async () => {
  const alert = 'alert late { when: rpo(r) > 10m  for: 3m  severity: page }';
  const { regions } = plan(await design(standby('sql_database', '', `${PLAN} ${alert}`)));
  const pages = regions.map(({ alarms }) => alarms.filter(({ severity }) => severity === 'page'));
  expect(pages).toMatchObject([[], [{ threshold: 600, periods: 3, origin: { component: 'late' } }]]);
});

test('copied backups have an alarm for failed jobs, and their `rpo` has a note', async () => {
  const rest = `backup nightly { of: [x]  copy_to: west } ${PLAN.replace('warm_standby', 'backup_restore')} expect rpo(r) < 2d`;
  const planned = plan(await design(standby('sql_database', '', rest)));
  expect(alarmsIn(planned, /^nightly/)).toEqual([`${EAST} NumberOfCopyJobsFailed > 0`]);
  expect(planned.notes.map(({ message }) => message)).toContainEqual(expect.stringMatching(/no alarm for `rpo.*no replica/));
});

const SHOP = standby(
  'file_storage',
  '',
  `key_value_store orders { in: east  engine: dynamodb } object_storage covers { in: east }
   key_value_store scores { in: east  engine: redis  replication_factor: 2  instance: "cache.r7g.large" } ${PLAN}`,
);

test('Terraform watches, permits and resizes the copies', async () => {
  const resources = built(exportArchitecture(await design(SHOP), 'terraform'));
  const alarm = (name: string) => resources.values(`aws_cloudwatch_metric_alarm.${name}`)[0];
  expect(alarm('orders_copy_lag')).toMatchObject({ dimensions: { ReceivingRegion: WEST } });
  expect(alarm('orders_west_copy_lag')).toMatchObject({
    dimensions: { ReceivingRegion: EAST },
    alarm_actions: [expect.stringContaining('west')],
  });
  expect(alarm('x_copy_lag')).toMatchObject({
    dimensions: { FileSystemId: expect.stringContaining('.x.'), DestinationFileSystemId: expect.stringContaining('.x_west.') },
  });
  expect(resources.text('aws_cloudwatch_metric_alarm.covers_west_copy_lag')).toMatch(/DestinationBucket.*covers_west/);
  const [role] = resources.values<{ policy: { Statement: object[] } }>('aws_iam_role_policy.covers_replication');
  expect(role!.policy.Statement.at(-1)).toMatchObject({ Action: ['kms:Decrypt', 'kms:Encrypt', 'kms:GenerateDataKey'] });
  expect(resources.values('aws_elasticache_global_replication_group')).toMatchObject([{ cache_node_type: 'cache.r7g.large' }]);
  expect(resources.text('module.scores')).toMatch(/ignore_changes += \[node_type,/);
});

test.each([
  ['terraform', 'alert_email'],
  ['cdk', 'alertEmail'],
] as const)('the steps for %s end with a subscriber in each region', async (target, setting) => {
  const { files } = exportArchitecture(await design(SHOP), target);
  const sections = files.find(({ path }) => path === 'README.md')!.text.split('\n## ');
  const [, sync, last, ...more] = sections.find((each) => each.startsWith('Deployment'))!.split('\n### ');
  expect(sync).toContain('`west.api` cannot mount it');
  for (const part of [setting, 'each of the 2 emails', `--region ${EAST}`, `--region ${WEST}`]) expect(last).toContain(part);
  expect(more).toEqual([]);
});

describe('Another `instance` of a Valkey store', () => {
  const valkey = (type: string, rest = PLAN) => design(standby('key_value_store', `engine: redis  instance: "cache.${type}"`, rest));

  test('leaves the primary of the CDK as it joined its datastore', async () => {
    let planned = plan(await valkey('r7g.large'));
    const types = [];
    for (const type of ['r7g.large', 'r7g.xlarge', 'r7g.2xlarge', 'r7g.large']) {
      planned = plan(await valkey(type), { ...planned.kept, stores: storesIn(planned, 'cdk') });
      types.push(planned.regions[0]!.caches[0]!.joinedAs);
    }
    expect(types).toEqual([undefined, 'cache.r7g.large', 'cache.r7g.large', 'cache.r7g.large']);
  });

  test('reaches the datastore of the CDK through the manifest', async () => {
    let manifest: string | null = null;
    let stack = '';
    for (const type of ['r7g.large', 'r7g.xlarge', 'r7g.xlarge']) {
      const exported: Exported = exportArchitecture(await valkey(type), 'cdk', manifest);
      manifest = manifestOf(exported);
      stack = exported.files.find(({ path }) => path === 'lib/data-stack.ts')!.text;
    }
    expect(stack).toMatch(/nodeType: 'cache.r7g.xlarge',[^}]*joinedAs: 'cache.r7g.large',/);
  });

  test.each([
    ['t4g.medium', 1],
    ['m7g.large', 0],
  ])('with a first copy needs, after %s, %i manual steps', async (type, steps) => {
    const [before, after] = [await valkey(type, ''), await valkey('r7g.large')].map((each) => storesIn(plan(each), 'terraform'));
    expect(manualSteps(before!, after!)).toHaveLength(steps);
  });
});
