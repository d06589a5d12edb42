/** Exports with the inputs for an existing account. The exports test has the same design without them. */
import { describe, expect, test } from 'vitest';
import { plan } from '../../src/catalogue/aws-plan/plan.js';
import { exportArchitecture, type ExportFile } from '../../src/features/export/index.js';
import { design } from '../features/export/design.js';
import { has } from '../support/platform.js';
import { ACCOUNT } from './account-design.js';
import { synthesise, writeProject, type Synthesis } from './cdk/check.js';
import { checkTerraform } from './terraform/check.js';
import { terraformResources } from './terraform/resources.js';
import { TERRAFORM } from './terraform/run.js';

const architecture = await design(ACCOUNT);
const BOUNDARY = 'arn:aws:iam::123456789012:policy/limits';
const ROLE = 'arn:aws:iam::123456789012:role/deploy';
const keyIn = (code: string): string => `arn:aws:kms:${code}:123456789012:key/00000000-0000-0000-0000-000000000000`;
const subnets = (letter: string): string[] => [1, 2].map((number) => `subnet-${letter}000000${number}`);
const EAST = { id: 'vpc-e0000000', cidr: '172.20.0.0/16', zones: ['us-east-1d', 'us-east-1f'] };
const WEST = { id: 'vpc-f0000000', cidr: '172.21.0.0/16' };

if (has(TERRAFORM)) {
  describe('Terraform', () => {
    const vpc = { ...EAST, public_subnet_ids: subnets('a'), private_subnet_ids: subnets('b') };
    const westVpc = { ...WEST, private_subnet_ids: subnets('c'), isolated_subnet_ids: subnets('d') };
    const filesWith = (values: object): ExportFile[] => [
      ...exportArchitecture(architecture, 'terraform').files,
      { path: 'given.auto.tfvars.json', text: JSON.stringify(values) },
    ];

    test('uses the given VPCs, cluster, keys, boundary and prefix', async () => {
      const files = filesWith({
        vpc,
        west_vpc: westVpc,
        ecs_cluster: { name: 'shared' },
        kms_key: { arn: keyIn('us-east-1') },
        west_kms_key: { arn: keyIn('eu-west-1') },
        south_kms_key: { arn: keyIn('eu-central-1'), logs_arn: `${keyIn('eu-central-1')}1` },
        account_id: '123456789012',
        assume_role_arn: ROLE,
        permissions_boundary: BOUNDARY,
        name_prefix: 'acme-pay',
      });
      const resources = await terraformResources(files);
      const all = (type: string, name: string): unknown[] =>
        resources.filter((each) => each.type === type).map(({ values }) => values[name]);
      expect(
        resources
          .map(({ type }) => type)
          .filter((type) => /^aws_(?:vpc(?!_security)|subnet|route|nat|eip|internet|default|flow|kms|ecs_cluster)/.test(type)),
      ).toEqual([]);
      expect(new Set(all('aws_security_group', 'vpc_id'))).toEqual(new Set([EAST.id, WEST.id]));
      expect(all('aws_lb', 'subnets')).toEqual([subnets('a')]);
      expect(all('aws_efs_mount_target', 'subnet_id')).toEqual(subnets('b'));
      expect(all('aws_db_subnet_group', 'subnet_ids')).toEqual([subnets('d')]);
      expect(all('aws_ebs_volume', 'availability_zone')).toEqual(['us-east-1d']);
      expect(all('aws_vpc_security_group_ingress_rule', 'cidr_ipv4')).toContain(EAST.cidr);
      expect(all('aws_db_instance', 'kms_key_id')).toEqual([keyIn('eu-west-1')]);
      expect(all('aws_cloudwatch_log_group', 'kms_key_id')).toContain(`${keyIn('eu-central-1')}1`);
      expect(all('aws_ecs_service', 'name')).toEqual(['acme-pay-prod-api', 'acme-pay-prod-web']);
      expect(all('aws_ecs_service', 'cluster')).toContain('arn:aws:ecs:us-east-1:123456789012:cluster/shared');
      expect(new Set(all('aws_iam_role', 'permissions_boundary'))).toEqual(new Set([BOUNDARY]));
    });

    const wrongInputs = [
      [
        { vpc: { ...vpc, public_subnet_ids: [] }, kms_key: { arn: keyIn('eu-west-1') }, name_prefix: 'a'.repeat(30) },
        ['2 different subnets in vpc.public_subnet_ids', 'a KMS key in us-east-1', 'characters together'],
      ],
      [{ west_vpc: westVpc }, ['in both regions, or in neither']],
    ] as const;

    test.each(wrongInputs)('names wrong inputs: %#', { tags: 'release' }, async (values, messages) => {
      const { stderr } = (await checkTerraform(filesWith(values), 'build')).plan;
      for (const message of messages) expect(stderr).toContain(message);
    });
  });
}

describe('The CDK', () => {
  const vpc = { ...EAST, publicSubnetIds: subnets('a'), privateSubnetIds: subnets('b') };
  const west = { vpc: { ...WEST, privateSubnetIds: subnets('c'), isolatedSubnetIds: subnets('d') }, keyArn: keyIn('eu-west-1') };
  const synthesis = async (values: object): Promise<Synthesis> => {
    const { folder, context } = writeProject('given', exportArchitecture(architecture, 'cdk').files, plan(architecture));
    return (await synthesise([{ folder, context: { ...context, ...values } }]))[0]!;
  };

  test('uses the given VPCs, cluster, keys, boundary and prefix', async () => {
    const { error, said, templates } = await synthesis({
      existing: { east: { vpc, clusterName: 'shared', keyArn: keyIn('us-east-1') }, west, south: { keyArn: keyIn('eu-central-1') } },
      account: '123456789012',
      assumeRoleArn: ROLE,
      permissionsBoundary: BOUNDARY,
      namePrefix: 'acme-pay',
    });
    expect({ error, said }).toEqual({ error: null, said: '' });
    const resources = templates.flatMap(({ Resources }) => Object.values(Resources ?? {}));
    const all = (type: string, name: string): unknown[] =>
      resources.filter(({ Type }) => Type === `AWS::${type}`).map(({ Properties }) => Properties?.[name]);
    expect(resources.map(({ Type }) => Type).filter((type) => /EC2::(?!SecurityGroup|Volume)|KMS|ECS::Cluster/.test(type))).toEqual([]);
    expect(new Set(all('EC2::SecurityGroup', 'VpcId'))).toEqual(new Set([EAST.id, WEST.id]));
    expect(all('ElasticLoadBalancingV2::LoadBalancer', 'Subnets')).toEqual([subnets('a')]);
    expect(all('EFS::MountTarget', 'SubnetId')).toEqual(subnets('b'));
    expect(all('RDS::DBSubnetGroup', 'SubnetIds')).toEqual([subnets('d')]);
    expect(all('EC2::Volume', 'AvailabilityZone')).toEqual(['us-east-1d']);
    expect(JSON.stringify(all('EC2::SecurityGroup', 'SecurityGroupIngress'))).toContain(EAST.cidr);
    expect(all('RDS::DBInstance', 'KmsKeyId')).toEqual([keyIn('eu-west-1')]);
    expect(all('ECS::Service', 'Cluster')).toEqual(['shared', 'shared']);
    expect(new Set(all('IAM::Role', 'PermissionsBoundary'))).toEqual(new Set([BOUNDARY]));
    expect(templates.filter(({ stack }) => !stack.startsWith('acme-pay-prod-'))).toEqual([]);
  });

  test.each([
    ['of the same app', "new ec2.Vpc(base, 'Vpc', { maxAzs: 3 })", /PrivateSubnet1.*PrivateSubnet2.*PrivateSubnet3/],
    ['whose look-up is pending', "ec2.Vpc.fromLookup(base, 'Vpc', { vpcName: 'shared' })", /subnet-00000002/],
  ])('takes an IVpc %s', async (_, code, expected) => {
    const small = await design('region east "us-east-1" { zones: 3 } app_server a { in: east replicas: 3 }');
    const text = `import { App, Stack } from 'aws-cdk-lib';
      import * as ec2 from 'aws-cdk-lib/aws-ec2';
      import { readConfig } from '../lib/config';
      import { addStacks } from '../lib/stacks';
      const app = new App({ postCliContext: { '@aws-cdk/core:validateAgainstDefaultRules': false } });
      const base = new Stack(app, 'base', { env: { account: '123456789012', region: 'us-east-1' } });
      addStacks(app, { ...readConfig(app), account: base.account, existing: { east: { vpc: ${code} } } });
      app.synth();`;
    const [result] = await synthesise([
      writeProject('construct', [...exportArchitecture(small, 'cdk').files, { path: 'bin/app.ts', text }], plan(small)),
    ]);
    expect(result!.error, result!.said).toBeNull();
    expect(JSON.stringify(result!.templates.find(({ stack }) => stack.endsWith('-app')))).toMatch(expected);
  });

  test.each([
    ['2 different public subnets', { existing: { east: { vpc: { ...vpc, publicSubnetIds: [] } }, west } }],
    ['or in neither', { existing: { west } }],
    ['no other fields than vpc', { existing: { east: { vpcId: EAST.id } } }],
    ['a KMS key in us-east-1', { existing: { east: { keyArn: west.keyArn } } }],
    ['must belong to the account', { account: '210987654321', assumeRoleArn: ROLE }],
  ])('names a wrong input: %s', async (message, values) => {
    expect((await synthesis(values)).error).toContain(message);
  });
});

describe('Other zones than those of the design', async () => {
  const west = await design('region west "us-west-1" { zones: 2  app_server api { zone: 2 } }');
  const zones = ['us-west-1c', 'us-west-1b'];

  if (has(TERRAFORM))
    test('reach the subnets of Terraform', async () => {
      const given = { path: 'given.auto.tfvars.json', text: JSON.stringify({ west_availability_zones: zones }) };
      const resources = await terraformResources([...exportArchitecture(west, 'terraform').files, given]);
      const created = resources.filter(({ type }) => type === 'aws_subnet');
      expect(created.map(({ values }) => values.availability_zone)).toEqual([...zones, ...zones, ...zones]);
    });

  test('reach the subnets of the CDK', async () => {
    const { folder, context } = writeProject('zones', exportArchitecture(west, 'cdk').files, plan(west));
    const { error, templates } = (await synthesise([{ folder, context: { ...context, existing: { west: { zones } } } }]))[0]!;
    expect(error).toBeNull();
    const resources = templates.flatMap(({ Resources }) => Object.values(Resources ?? {}));
    const created = resources.filter(({ Type }) => Type === 'AWS::EC2::Subnet');
    expect(created.map(({ Properties }) => Properties?.AvailabilityZone)).toEqual([...zones, ...zones, ...zones]);
    expect(JSON.stringify(resources.find(({ Type }) => Type === 'AWS::ECS::Service')).match(/privateSubnet\d/g)).toEqual([
      'privateSubnet2',
    ]);
  });
});
