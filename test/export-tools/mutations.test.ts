/** Checks the checks: each of them must detect a known error. */
import { beforeAll, describe, expect, test } from 'vitest';
import { exportArchitecture, type ExportFile } from '../../src/features/export/index.js';
import { design } from '../features/export/design.js';
import { checkTypes, synthesise, writeProject, type Synthesis } from './cdk/check.js';
import { cloudFormationFacts } from './cdk/facts.js';
import { designs, type Design } from './designs.js';
import { checkFormat, checkTerraform } from './terraform/check.js';
import { terraformFacts } from './terraform/facts.js';
import { policyFindings } from './terraform/policy.js';
import { TERRAFORM, type Ran } from './terraform/run.js';
import { awsSchema } from './terraform/schema.js';
import { staticProblems } from './terraform/static-check.js';
import { has } from '../support/platform.js';

const runsTerraform = has(TERRAFORM);
const all = new Map((await designs()).map((design) => [design.name, design]));
const shop = all.get('shop')!;

/** Replaces a text in one file. The text must exist. */
function mutated(files: readonly ExportFile[], path: string, from: string | RegExp, to: string): ExportFile[] {
  return files.map((file) => {
    if (file.path !== path) return file;
    const text = file.text.replace(from, to);
    if (text === file.text) throw new Error(`${path} has no ${String(from)}`);
    return { path, text };
  });
}

describe('The parser and the schema detect', () => {
  test.each([
    ['invalid HCL syntax', 'edge.tf', 'resource "aws_lb" "balancer" {', 'resource "aws_lb" "balancer" {{'],
    ['an unknown resource type', 'edge.tf', 'resource "aws_lb" "balancer"', 'resource "aws_load_balancer" "balancer"'],
    ['an unknown argument', 'edge.tf', 'drop_invalid_header_fields =', 'drop_invalid_headers ='],
    ['a missing argument', 'data.tf', /^ *instance_class .*\n/m, ''],
    ['an invalid number', 'data.tf', /allocated_storage += \d+/, 'allocated_storage = "much"'],
    ['a read-only argument', 'edge.tf', 'load_balancer_type ', 'arn = "x"\n  load_balancer_type '],
    ['a reference to an undeclared resource', 'compute.tf', 'aws_ecs_cluster.main[0].id', 'aws_ecs_cluster.other.id'],
    ['an undeclared variable', 'compute.tf', 'var.web_image', 'var.wed_image'],
    ['a missing block', 'edge.tf', /default_action \{[^{}]*\}/, ''],
  ])('%s', async (_, path, from, to) => {
    expect(await staticProblems(mutated(shop.terraform, path, from, to), awsSchema())).not.toEqual([]);
  });
});

/** One change that violates each rule of the policy. All changes are applied at once, because an apply takes seconds. */
const VIOLATIONS: readonly (readonly [rule: string, path: string, from: string | RegExp, to: string])[] = [
  ['databases are encrypted', 'data.tf', /storage_encrypted( +)= true/, 'storage_encrypted$1= false'],
  ['databases are private', 'data.tf', /publicly_accessible( +)= false/, 'publicly_accessible$1= true'],
  ['primaries are backed up', 'data.tf', /backup_retention_period( +)= \d+/, 'backup_retention_period$1= 0'],
  ['caches are encrypted in transit', 'data.tf', /transit_encryption_enabled( +)= true/, 'transit_encryption_enabled$1= false'],
  ['caches are encrypted at rest', 'data.tf', /at_rest_encryption_enabled( +)= true/, 'at_rest_encryption_enabled$1= false'],
  [
    'only public load balancers are reachable from the internet',
    'security.tf',
    /("api_from_web"[\s\S]*?)referenced_security_group_id = aws_security_group\.web\.id/,
    '$1cidr_ipv4 = "0.0.0.0/0"',
  ],
  ['public listeners are encrypted', 'edge.tf', /port( +)= 443\n( +)protocol( +)= "HTTPS"/, 'port = 8080\n  protocol = "HTTP"'],
  ['regional web ACLs protect a load balancer', 'edge.tf', /resource "aws_wafv2_web_acl_association"[^}]*\}/, ''],
  ['Application Load Balancers have access logs', 'edge.tf', /access_logs \{[^}]*\}/, ''],
  ['networks have flow logs', 'network.tf', /resource "aws_flow_log" "main" \{[\s\S]*?\n\}/, ''],
  ['the default security group is closed', 'network.tf', /resource "aws_default_security_group" "main" \{[\s\S]*?\n\}/, ''],
  ['logs are retained for a year', 'variables.tf', /default( +)= 365/, 'default = 30'],
  ['keys rotate', 'security.tf', /enable_key_rotation( +)= true/, 'enable_key_rotation = false'],
  [
    'containers have a read-only file system',
    'modules/service/main.tf',
    /readonlyRootFilesystem( +)= true/,
    'readonlyRootFilesystem = false',
  ],
  ['tasks have no public address', 'compute.tf', /assign_public_ip( +)= false/, 'assign_public_ip = true'],
  ['no policy allows everything', 'modules/service/main.tf', '["ecr:GetAuthorizationToken"]', '["*"]'],
  ['buckets are private', 'edge.tf', /block_public_policy( +)= true/, 'block_public_policy = false'],
  ['no password in the state', 'data.tf', 'secret_string_wo ', 'secret_string = "correcthorse"\n  secret_string_wo '],
];

/** A CloudFront distribution with a bucket and a load balancer as origins, and its own domain. */
const CDN_DESIGN = `
  region home "us-east-1" { zones: 2 }
  users people { rate: 1/s }
  dns names "served.example" {}
  waf guard
  cdn near { ttl: 1h }
  object_storage files { in: home }
  load_balancer entry { in: home tls: terminate }
  web_server web { in: home }
  flow f { people -> names -> guard -> near -> files: read  near -> entry -> web }`;

const CDN_VIOLATIONS: typeof VIOLATIONS = [
  ['distributions redirect to HTTPS', 'edge.tf', '"redirect-to-https"', '"allow-all"'],
  ['global web ACLs protect a distribution', 'edge.tf', /web_acl_id .*\n/, ''],
  ['distributions have access logs', 'edge.tf', /logging_config \{[^}]*\}/, ''],
  ['distributions send security headers', 'edge.tf', /response_headers_policy_id .*\n/, ''],
  ['custom domains need TLS 1.2', 'edge.tf', '"TLSv1.2_2021"', '"TLSv1"'],
  ['distributions sign requests to buckets', 'edge.tf', /signing_behavior( +)= "always"/, 'signing_behavior$1= "never"'],
  ['connections to origins need TLS 1.2', 'edge.tf', '"https-only"', '"match-viewer"'],
];

if (runsTerraform) {
  describe('Terraform detects', () => {
    const { terraform } = all.get('first')!;
    const check = (path: string, from: string | RegExp, to: string): ReturnType<typeof checkTerraform> =>
      checkTerraform(mutated(terraform, path, from, to), 'plan');

    test.concurrent('an unformatted line', async () => {
      const { code, stdout } = await checkFormat(new Map([['first', mutated(terraform, 'locals.tf', 'Project ', 'Project   ')]]));
      expect(code).toBe(3);
      expect(stdout).toContain('first/locals.tf');
    });

    test.concurrent.each([
      ['invalid HCL syntax', 'edge.tf', 'resource "aws_lb" "entry" {', 'resource "aws_lb" "entry" {{'],
      ['an unknown argument', 'data.tf', 'publicly_accessible', 'public_access'],
      ['an unknown block', 'edge.tf', 'access_logs {', 'access_log {'],
      ['a value of another type', 'compute.tf', 'assign_public_ip = false', 'assign_public_ip = "never"'],
      ['an unknown attribute', 'compute.tf', 'aws_ecs_cluster.main[0].id', 'aws_ecs_cluster.main[0].number'],
      ['a reference to an undeclared resource', 'security.tf', 'aws_security_group.web.id', 'aws_security_group.wed.id'],
      ['an unknown function', 'network.tf', 'cidrsubnet(', 'cidr_subnet('],
      ['a dependency cycle', 'network.tf', /cidr_block( +)= var\.vpc_cidr/, 'cidr_block = aws_subnet.public["us-east-1a"].cidr_block'],
      ['a missing index', 'network.tf', 'aws_eip.nat[each.key].id', 'aws_eip.nat.id'],
    ])('%s', async (_, path, from, to) => {
      const { validate, plan } = await check(path, from, to);
      expect(validate.valid && plan.code === 0).toBe(false);
    });

    test.concurrent('a module that differs from the design, and one with permanent changes', async () => {
      const fewer = mutated(terraform, 'compute.tf', /desired_count( +)= .*/, 'desired_count$1= 7');
      const { test: own, again } = await checkTerraform(mutated(fewer, 'security.tf', '"Data at rest of ${local.name}"', 'timestamp()'));
      expect(own.stdout).toMatch(/0 passed, 1 failed/);
      expect(own.stderr).toContain('must start with');
      expect(again.code).toBe(2);
    });

    test.concurrent.each([
      ['a network without space for its subnets', 'variables.tf', '"10.0.0.0/16"', '"10.0.0.0/24"'],
      ['an image without a tag', 'terraform.tfvars.example', 'web:1.0.0', 'web'],
      ['an environment with a name that is too long', 'variables.tf', '"prod"', '"production"'],
    ])('%s, during the plan', async (_, path, from, to) => {
      const { validate, plan } = await check(path, from, to);
      expect(validate.valid).toBe(true);
      expect(plan.code).toBe(1);
    });
  });
}

if (runsTerraform) {
  describe('The policy detects a violation of', () => {
    let found: string;

    beforeAll(async () => {
      const findings = async (all: typeof VIOLATIONS, whole: readonly ExportFile[]): Promise<string> => {
        const files = all.reduce((before, [, path, from, to]) => mutated(before, path, from, to), whole);
        const { resources, plan } = await checkTerraform(files, 'build');
        expect(plan).toMatchObject({ code: 0, stderr: '' });
        return policyFindings(resources).join('\n');
      };
      const cdnExport = exportArchitecture(await design(CDN_DESIGN), 'terraform').files;
      found = (await Promise.all([findings(VIOLATIONS, shop.terraform), findings(CDN_VIOLATIONS, cdnExport)])).join('\n');
    });

    test.each([...VIOLATIONS, ...CDN_VIOLATIONS].map(([rule]) => rule))('%s', (rule) => {
      expect(found).toContain(rule);
    });
  });
}

/** One error for each fact about standby regions and monitoring, in the Terraform export. */
const STANDBY_ERRORS: readonly (readonly [
  what: string,
  facts: 'services' | 'databases' | 'managed' | 'permissions' | 'domains',
  component: string,
  file: string,
  from: RegExp,
  to: string,
])[] = [
  ['the number of tasks before a failover', 'services', 'web@west', 'compute.tf', /west_takes_over \? 5 : 2/, 'west_takes_over ? 5 : 1'],
  [
    'a database replica',
    'databases',
    'stock@west',
    'data.tf',
    /(resource "aws_db_instance" "stock_west_primary" \{[\s\S]*?publicly_accessible +)= false/,
    '$1= true',
  ],
  ['a table replica', 'managed', 'carts', 'data.tf', /\n {2}replica \{\s*region_name[\s\S]*?\n {2}\}\n/, '\n'],
  [
    'the replication of deletions',
    'managed',
    'pictures',
    'storage.tf',
    /(delete_marker_replication \{\s*status = )"Enabled"/,
    '$1"Disabled"',
  ],
  ['the retention of metrics', 'managed', 'metrics', 'observability.tf', /retention_period_in_days = 90/, 'retention_period_in_days = 9'],
  ['the permissions of Grafana', 'managed', 'boards', 'observability.tf', /"aps:QueryMetrics"/, '"aps:*"'],
  ['the permission to write metrics', 'permissions', 'web', 'compute.tf', /"aps:RemoteWrite"/, '"aps:QueryMetrics"'],
  ['a DNS record for the standby region', 'domains', 'names', 'edge.tf', /type = "SECONDARY"/, 'type = "PRIMARY"'],
];

if (runsTerraform) {
  describe('The facts of a standby region and of monitoring include', () => {
    let whole: ReturnType<typeof terraformFacts>;
    let broken: ReturnType<typeof terraformFacts>;

    beforeAll(async () => {
      const { terraform } = all.get('standby')!;
      const files = STANDBY_ERRORS.reduce((before, [, , , path, from, to]) => mutated(before, path, from, to), [...terraform]);
      // The test of the exports needs everything about the first one.
      const built = await Promise.all([checkTerraform(terraform), checkTerraform(files, 'build')]);
      expect(built.map(({ plan }) => plan.stderr)).toEqual(['', '']);
      [whole, broken] = built.map(({ resources }) => terraformFacts(resources)) as [typeof whole, typeof broken];
    });

    test.each(STANDBY_ERRORS.map(([what, facts, component]) => [what, facts, component] as const))('%s', (_, facts, component) => {
      expect(whole[facts][component]).toBeDefined();
      expect(broken[facts][component]).not.toEqual(whole[facts][component]);
    });
  });
}

describe('The CDK detects', () => {
  /** Errors in the export of the smallest design, each in a separate project. */
  const synthetic = [
    ['an invalid Fargate size', 'lib/app-stack.ts', 'cpu: 1024', 'cpu: 1000', 'Cpu'],
    ['an unknown engine version', 'lib/data-stack.ts', /Version\.of\('[^']*'/, "Version.of('17.99'", '17.99'],
    [
      'an open security group',
      'lib/network-stack.ts',
      'allow(groups.entry, groups.web, 8080',
      "allowFromInternet(groups.web, 8080, 'open');\n    allow(groups.entry, groups.web, 8080",
      'AwsSolutions-EC23',
    ],
    [
      'an unencrypted database',
      'lib/constructs/database.ts',
      /storageEncrypted: true,\n\s*storageEncryptionKey: props.key,/,
      '',
      'AwsSolutions-RDS2',
    ],
    ['a deprecated property', 'lib/constructs/network.ts', 'ipAddresses: ec2.IpAddresses.cidr(cidr)', 'cidr: props.cidr', 'deprecated'],
    ['an invalid environment name', 'cdk.json', '"prod"', '"PROD"', 'environment'],
  ] as const;
  const typed = [
    ['an unknown property', 'lib/app-stack.ts', 'desiredCount:', 'desireCount:'],
    ['an unknown member', 'lib/constructs/load-balancer.ts', 'elbv2.SslPolicy.TLS13_RES', 'elbv2.SslPolicy.TLS13_BEST'],
    ['a missing property', 'lib/data-stack.ts', /^ *multiAz: .*\n/m, ''],
    ['an unknown service', 'lib/app-stack.ts', 'config.images.web', 'config.images.wed'],
  ] as const;

  const results = new Map<string, Synthesis>();
  let types: Ran;
  let first: Design;

  beforeAll(async () => {
    first = all.get('first')!;
    const project = (name: string, path: string, from: string | RegExp, to: string): ReturnType<typeof writeProject> =>
      writeProject(`mutated-${name.replaceAll(' ', '-')}`, mutated(first.cdk, path, from, to), first.plan);
    const projects = synthetic.map(([name, path, from, to]) => project(name, path, from, to));
    const wrong = typed.map(([name, path, from, to]) => project(name, path, from, to));
    const [synthesised, checked] = await Promise.all([
      synthesise([...projects, project('another size', 'lib/data-stack.ts', "'m7g.large'", "'m7g.xlarge'")]),
      checkTypes(wrong),
    ]);
    synthetic.forEach(([name], index) => results.set(name, synthesised[index]!));
    results.set('another size', synthesised.at(-1)!);
    types = checked;
  });

  test.each(synthetic.map(([name, , , , word]) => [name, word] as const))('%s', (name, word) => {
    const { error, said } = results.get(name)!;
    expect(error).not.toBeNull();
    expect(`${error ?? ''}\n${said}`).toContain(word);
  });

  test.each(typed.map(([name]) => name))('%s', (name) => {
    expect(types.stdout).toContain(`mutated-${name.replaceAll(' ', '-')}/`);
  });

  test('the facts differ for different exports', () => {
    const { databases } = cloudFormationFacts(results.get('another size')!.templates);
    expect(databases.db).toMatchObject({ class: ['db.m7g.xlarge'] });
    expect(first.plan.regions[0]?.databases[0]?.instanceClass).toBe('db.m7g.large');
  });
});
