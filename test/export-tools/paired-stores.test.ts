/** The copies of a keyspace, a file system, a volume and a Valkey store, as the real tools build them. */
import { expect, test } from 'vitest';
import { design } from '../features/export/design.js';
import { has } from '../support/platform.js';
import { isExhaustive } from '../support/sample.js';
import { checkTypes, ownTests, synthesise, writeProject } from './cdk/check.js';
import { Exports } from './designs.js';
import { builtDifferences } from './terraform/built-differences.js';
import { checkFormat, checkTerraform } from './terraform/check.js';
import { terraformResources } from './terraform/resources.js';
import { TERRAFORM } from './terraform/run.js';
import { awsSchema } from './terraform/schema.js';
import { staticProblems } from './terraform/static-check.js';

const TEXT = `architecture paired
  region east "us-east-1" { zones: 2 }  region west "eu-west-1" { zones: 2 }
  users people { rate: 5/s }
  app_server api { in: east }
  key_value_store carts { in: east  engine: redis  replication_factor: 2 }
  wide_column_database history { in: east }
  file_storage scans { in: east }
  file_storage spare { in: west  follows: scans }
  block_storage disks { in: east  replicas: 2 }
  backup nightly { of: [spare] }
  disaster_recovery plan { strategy: warm_standby  primary: east  secondary: west }
  flow buy { people -> api  api -> carts: write  api -> history: write  api -> scans: write }`;
const { terraform, cdk, plan } = new Exports('paired', await design(TEXT, 'paired.arch'));

test('the module matches the schema of the provider', async () => {
  expect(await staticProblems(terraform, awsSchema())).toEqual([]);
});

if (has(TERRAFORM))
  test('Terraform connects each copy with its source', async () => {
    expect((await checkFormat(new Map([['paired', terraform]]))).stdout).toBe('');
    if (isExhaustive) {
      const { validate, again, test: own, resources } = await checkTerraform(terraform);
      expect(validate).toEqual({ valid: true, diagnostics: [] });
      expect([again.code, own.code]).toEqual([0, 0]);
      expect(builtDifferences(terraform, resources)).toEqual([]);
    }
    const resources = await terraformResources(terraform);
    const all = (type: string) => resources.filter((each) => each.type === `aws_${type}`).map(({ values }) => values);
    expect(all('keyspaces_keyspace')).toMatchObject([{ replication_specification: [{ region_list: ['eu-west-1', 'us-east-1'] }] }]);
    expect(all('ebs_volume')).toHaveLength(2);
    const [scans, spare] = all('efs_file_system');
    expect(spare).toMatchObject({ protection: [{ replication_overwrite: 'DISABLED' }] });
    expect(all('efs_replication_configuration')).toMatchObject([
      { source_file_system_id: scans!.id, destination: [{ region: 'eu-west-1', file_system_id: spare!.id }] },
    ]);
    const [primary, secondary] = all('elasticache_replication_group');
    expect(all('elasticache_global_replication_group')).toMatchObject([
      { primary_replication_group_id: primary!.id, global_replication_group_id: secondary!.global_replication_group_id },
    ]);
  });

test('the CDK connects each copy with its source', { tags: 'release' }, async () => {
  const project = writeProject('paired', cdk, plan);
  if (isExhaustive) expect((await checkTypes([project])).stdout).toBe('');
  const [app, own] = await synthesise([project, ownTests(project)]);
  expect([app!.said, app!.error, own!.error]).toEqual(['', null, null]);
  const resources = app!.templates.flatMap(({ Resources }) => Object.values(Resources));
  const all = (type: string, property: string) =>
    resources.flatMap(({ Type, Properties }) => (Type === `AWS::${type}` ? (Properties?.[property] ?? []) : []));
  expect(all('EC2::Volume', 'Size')).toHaveLength(2);
  expect(all('Cassandra::Keyspace', 'ReplicationSpecification')).toMatchObject([{ RegionList: ['us-east-1', 'eu-west-1'] }]);
  expect(all('EFS::FileSystem', 'ReplicationConfiguration')).toMatchObject([{ Destinations: [{ Region: 'eu-west-1' }] }]);
  expect(all('EFS::FileSystem', 'FileSystemProtection')).toEqual([{ ReplicationOverwriteProtection: 'DISABLED' }]);
  expect(all('ElastiCache::GlobalReplicationGroup', 'Members')).toMatchObject([{ Role: 'PRIMARY', ReplicationGroupRegion: 'us-east-1' }]);
  expect(all('ElastiCache::ReplicationGroup', 'GlobalReplicationGroupId')).toHaveLength(1);
});
