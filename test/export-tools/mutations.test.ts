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
import { terraformResources } from './terraform/resources.js';
import { TERRAFORM, type Ran } from './terraform/run.js';
import { awsSchema } from './terraform/schema.js';
import { builtProblems, staticProblems } from './terraform/static-check.js';
import { has } from '../support/platform.js';
import { sampled } from '../support/sample.js';

const runsTerraform = has(TERRAFORM);
const all = new Map((await designs()).map((design) => [design.name, design]));
const shop = all.get('shop')!;

const moduleOf = (name: string): string => `modules/${name}/main.tf`;

/** Replaces a text in one file. The text must exist. */
function mutated(files: readonly ExportFile[], path: string, from: string | RegExp, to: string): ExportFile[] {
  if (!files.some((file) => file.path === path)) throw new Error(`the export has no ${path}`);
  return files.map((file) => {
    if (file.path !== path) return file;
    const text = file.text.replace(from, to);
    if (text === file.text) throw new Error(`${path} has no ${String(from)}`);
    return { path, text };
  });
}

describe('The parser and the schema detect', { tags: 'release' }, () => {
  test.each([
    ['invalid HCL syntax', moduleOf('load_balancer'), 'resource "aws_lb" "this" {', 'resource "aws_lb" "this" {{'],
    ['an unknown resource type', moduleOf('load_balancer'), 'resource "aws_lb" "this"', 'resource "aws_load_balancer" "this"'],
    ['an unknown argument', moduleOf('load_balancer'), 'drop_invalid_header_fields', 'drop_invalid_headers'],
    ['a missing argument', moduleOf('sql_database'), /^ *instance_class .*\n/m, ''],
    ['an invalid number', moduleOf('sql_database'), /allocated_storage += .*/, 'allocated_storage = "much"'],
    ['a read-only argument', moduleOf('load_balancer'), 'load_balancer_type ', 'arn = "x"\n  load_balancer_type '],
    ['a reference to an undeclared resource', moduleOf('service'), 'aws_iam_role.task.arn', 'aws_iam_role.other.arn'],
    ['an undeclared variable', 'main.tf', 'var.web_image', 'var.wed_image'],
    ['a missing block', moduleOf('load_balancer'), /default_action \{\s+type = "redirect"[\s\S]*?\n {2}\}/, ''],
  ])('%s', async (_, path, from, to) => {
    expect(await staticProblems(mutated(shop.terraform, path, from, to), awsSchema())).not.toEqual([]);
  });

  test('a wrong input of a module', () => {
    const problems = (to: string): string[] => builtProblems(mutated(shop.terraform, 'main.tf', /memory_mib += \d+/, to), awsSchema());
    expect(problems('memory_mib = [1]')).toEqual([expect.stringContaining('aws_ecs_task_definition.this.memory is no')]);
    expect(() => problems('memory = 1')).toThrow('has no input memory');
    expect(() => problems('')).toThrow('var.memory_mib has no value');
  });
});

/** One change that violates each rule of the policy. All changes are applied at once, because an apply takes seconds. */
const VIOLATIONS: readonly (readonly [rule: string, path: string, from: string | RegExp, to: string])[] = [
  ['databases are encrypted', moduleOf('sql_database'), /storage_encrypted( +)= true/, 'storage_encrypted$1= false'],
  ['databases are private', moduleOf('sql_database'), /publicly_accessible( +)= false/, 'publicly_accessible$1= true'],
  ['primaries are backed up', moduleOf('sql_database'), /backup_retention_period( +)= .*/, 'backup_retention_period$1= 0'],
  ['caches are encrypted in transit', moduleOf('cache'), /transit_encryption_enabled( +)= true/g, 'transit_encryption_enabled$1= false'],
  ['caches are encrypted at rest', moduleOf('cache'), /at_rest_encryption_enabled( +)= true/g, 'at_rest_encryption_enabled$1= false'],
  [
    'only public load balancers are reachable from the internet',
    moduleOf('security_group'),
    'referenced_security_group_id = aws_security_group.this.id',
    'cidr_ipv4 = "0.0.0.0/0"',
  ],
  [
    'public listeners are encrypted',
    moduleOf('load_balancer'),
    /port += var\.port\n +protocol += var\.protocol/,
    'port = 8080\n  protocol = "HTTP"',
  ],
  ['regional web ACLs protect a load balancer', moduleOf('firewall'), /resource "aws_wafv2_web_acl_association"[^}]*\}/, ''],
  ['Application Load Balancers have access logs', moduleOf('load_balancer'), /dynamic "access_logs" \{[\s\S]*?\n {2}\}/, ''],
  ['networks have flow logs', moduleOf('network'), /resource "aws_flow_log" "this" \{[\s\S]*?\n\}/, ''],
  ['the default security group is closed', moduleOf('network'), /resource "aws_default_security_group" "this" \{[\s\S]*?\n\}/, ''],
  ['logs are retained for a year', 'modules/shared/variables.tf', /default( +)= 365/, 'default = 30'],
  ['keys rotate', moduleOf('shared'), /enable_key_rotation( +)= true/, 'enable_key_rotation = false'],
  ['containers have a read-only file system', moduleOf('service'), /readonlyRootFilesystem += .*/, 'readonlyRootFilesystem = false'],
  ['tasks have no public address', moduleOf('service'), /assign_public_ip( +)= false/, 'assign_public_ip = true'],
  ['no policy allows everything', moduleOf('service'), '["ecr:GetAuthorizationToken"]', '["*"]'],
  ['buckets are private', moduleOf('access_logs'), /block_public_policy( +)= true/, 'block_public_policy = false'],
  ['no password in the state', moduleOf('sql_database'), 'secret_string_wo ', 'secret_string = "correcthorse"\n  secret_string_wo '],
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
  ['distributions redirect to HTTPS', moduleOf('cdn'), '"redirect-to-https"', '"allow-all"'],
  ['global web ACLs protect a distribution', moduleOf('cdn'), /web_acl_id .*\n/, ''],
  ['distributions have access logs', moduleOf('cdn'), /logging_config \{[^}]*\}/, ''],
  ['distributions send security headers', moduleOf('cdn'), /response_headers_policy_id .*\n/, ''],
  ['custom domains need TLS 1.2', moduleOf('cdn'), '"TLSv1.2_2021"', '"TLSv1"'],
  ['distributions sign requests to buckets', moduleOf('cdn'), /signing_behavior( +)= "always"/, 'signing_behavior$1= "never"'],
  ['connections to origins need TLS 1.2', moduleOf('cdn'), '"https-only"', '"match-viewer"'],
];

const MESSAGE_VIOLATIONS: typeof VIOLATIONS = [
  ['client_broker is "TLS"', moduleOf('kafka'), '"TLS"', '"TLS_PLAINTEXT"'],
  ['client_authentication.sasl.iam is true', moduleOf('kafka'), /sasl \{[^}]*\}/, ''],
  ['publicly_accessible is false', moduleOf('rabbitmq'), /publicly_accessible( +)= false/, 'publicly_accessible$1= true'],
  ['kms_master_key_id is set', moduleOf('queue'), /kms_master_key_id .*\n/, ''],
  ['queues reject unencrypted connections', moduleOf('queue'), '"aws:SecureTransport" = "false"', '"aws:SecureTransport" = "true"'],
  ['primaries get a final snapshot', moduleOf('sql_database'), /skip_final_snapshot( +)= !.*/, 'skip_final_snapshot$1= true'],
];

if (runsTerraform) {
  describe('Terraform detects', { tags: 'release' }, () => {
    let terraform: readonly ExportFile[];
    beforeAll(() => {
      terraform = exportArchitecture(all.get('first')!.architecture, 'terraform').files;
    });
    const check = (path: string, from: string | RegExp, to: string): ReturnType<typeof checkTerraform> =>
      checkTerraform(mutated(terraform, path, from, to), 'plan');

    test.concurrent('an unformatted line', async () => {
      const { code, stdout } = await checkFormat(new Map([['first', mutated(terraform, 'locals.tf', 'Project ', 'Project   ')]]));
      expect(code).toBe(3);
      expect(stdout).toContain('first/locals.tf');
    });

    const invalid = [
      ['invalid HCL syntax', moduleOf('load_balancer'), 'resource "aws_lb" "this" {', 'resource "aws_lb" "this" {{'],
      ['an unknown argument', moduleOf('sql_database'), 'publicly_accessible', 'public_access'],
      ['an unknown block', moduleOf('load_balancer'), 'dynamic "access_logs"', 'dynamic "access_log"'],
      ['a value of another type', moduleOf('service'), 'assign_public_ip = false', 'assign_public_ip = "never"'],
      ['an unknown attribute', moduleOf('service'), 'aws_iam_role.task.arn', 'aws_iam_role.task.number'],
      ['a reference to an undeclared resource', moduleOf('service'), 'aws_iam_role.task.arn', 'aws_iam_role.other.arn'],
      ['an unknown output', 'main.tf', 'module.db.endpoint', 'module.db.end_point'],
      ['an unknown function', moduleOf('network'), 'cidrsubnet(', 'cidr_subnet('],
      ['a dependency cycle', moduleOf('network'), /cidr_block( +)= var\.cidr/, 'cidr_block = aws_subnet.public["us-east-1a"].cidr_block'],
      ['a missing index', moduleOf('network'), 'aws_subnet.public[each.key].id', 'aws_subnet.public.id'],
    ] as const;

    test.concurrent.each(sampled('invalid modules', invalid, 2, ([what]) => what))('%s', async (_, path, from, to) => {
      const { validate, plan } = await check(path, from, to);
      expect(validate.valid && plan.code === 0).toBe(false);
    });

    test.concurrent('a module that differs from the design, and one with permanent changes', async () => {
      const fewer = mutated(terraform, moduleOf('service'), /desired_count( +)= .*/, 'desired_count$1= 7');
      const { test: own, again } = await checkTerraform(
        mutated(fewer, moduleOf('shared'), '"Data at rest of ${var.prefix}"', 'timestamp()'),
      );
      expect(own.stdout).toMatch(/0 passed, 1 failed/);
      expect(own.stderr).toContain('must start with');
      expect(again.code).toBe(2);
    });

    const refused = [
      ['a network without space for its subnets', 'variables.tf', '"10.0.0.0/16"', '"10.0.0.0/24"'],
      ['an image without a tag', 'terraform.tfvars.example', 'web:1.0.0', 'web'],
      ['an environment with a name that is too long', 'variables.tf', '"prod"', '"production"'],
    ] as const;

    test.concurrent.each(sampled('refused inputs', refused, 1, ([what]) => what))('%s, during the plan', async (_, path, from, to) => {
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
        return policyFindings(await terraformResources(files)).join('\n');
      };
      const cdnExport = exportArchitecture(await design(CDN_DESIGN), 'terraform').files;
      found = (
        await Promise.all([
          findings(VIOLATIONS, shop.terraform),
          findings(CDN_VIOLATIONS, cdnExport),
          findings(MESSAGE_VIOLATIONS, all.get('messages')!.terraform),
        ])
      ).join('\n');
    });

    test.each([...VIOLATIONS, ...CDN_VIOLATIONS, ...MESSAGE_VIOLATIONS].map(([rule]) => rule))('%s', (rule) => {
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
  ['the number of tasks before a failover', 'services', 'web@west', 'main.tf', /west_takes_over \? 5 : 2/, 'west_takes_over ? 5 : 1'],
  [
    'a database replica',
    'databases',
    'stock@west',
    moduleOf('sql_database'),
    /publicly_accessible += false/,
    'publicly_accessible = !local.is_source',
  ],
  ['a table replica', 'managed', 'carts', moduleOf('table'), /\n {2}dynamic "replica" \{[\s\S]*?\n {2}\}\n/, '\n'],
  [
    'the replication of deletions',
    'managed',
    'pictures',
    'storage.tf',
    /(delete_marker_replication \{\s*status = )"Enabled"/,
    '$1"Disabled"',
  ],
  [
    'the retention of metrics',
    'managed',
    'metrics',
    moduleOf('prometheus'),
    /retention_period_in_days += .*/,
    'retention_period_in_days = 9',
  ],
  ['the permissions of Grafana', 'managed', 'boards', moduleOf('grafana'), /"aps:QueryMetrics"/, '"aps:*"'],
  ['the permission to write metrics', 'permissions', 'web', 'main.tf', /"aps:RemoteWrite"/, '"aps:QueryMetrics"'],
  ['a DNS record for the standby region', 'domains', 'names', 'main.tf', /"SECONDARY"/, '"PRIMARY"'],
];

if (runsTerraform) {
  describe('The facts of a standby region and of monitoring include', { tags: 'release' }, () => {
    let whole: ReturnType<typeof terraformFacts>;
    let broken: ReturnType<typeof terraformFacts>;

    beforeAll(async () => {
      const { terraform } = all.get('standby')!;
      const files = STANDBY_ERRORS.reduce((before, [, , , path, from, to]) => mutated(before, path, from, to), [...terraform]);
      const built = await Promise.all([terraformResources(terraform), terraformResources(files)]);
      [whole, broken] = built.map((resources) => terraformFacts(resources)) as [typeof whole, typeof broken];
    });

    test.each(STANDBY_ERRORS.map(([what, facts, component]) => [what, facts, component] as const))('%s', (_, facts, component) => {
      expect(whole[facts][component]).toBeDefined();
      expect(broken[facts][component]).not.toEqual(whole[facts][component]);
    });
  });
}

describe('The CDK detects', { tags: 'release' }, () => {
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
