/** Security and operational defaults that apply to every design. */
import { describe, expect, test } from 'vitest';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import { built, builtText, type Built } from '../../built/index.js';
import { design } from '../../design.js';

const DESIGN = `
  region home "eu-west-1" {}
  users people { rate: 10/s }
  load_balancer front { in: home tls: terminate rate_limit: 900/s }
  load_balancer wire { in: home layer: l4 tls: terminate }
  web_server web { in: home }
  app_server api { in: home }
  alert hot { when: utilisation(api) > 80% for: 5min severity: page }
  flow buy { people -> front -> web }
  flow look { people -> front -> web }
  flow feed { people -> wire -> api }
  expect p99(buy) < 250ms
  expect p99(look) < 250ms
  expect availability(look) >= 99.9%`;

const EXPOSED = { terraform: { expose: ['tags', 'log_retention_days'] } };

const files = async (target: 'terraform' | 'cdk', text = DESIGN): Promise<Map<string, string>> =>
  new Map(exportArchitecture(await design(text), target, null, EXPOSED).files.map((file) => [file.path, file.text]));

const resources = async (text = DESIGN, variables = {}): Promise<Built> =>
  built(exportArchitecture(await design(text), 'terraform', null, EXPOSED), variables);

/** A statement of the policy of a resource, as JSON. */
function statementOf(all: Built, address: string, sid: string): string {
  return JSON.stringify(
    all.values<{ policy: { Statement: { Sid: string }[] } }>(address)[0]!.policy.Statement.find(({ Sid }) => Sid === sid),
  );
}

describe('Terraform', async () => {
  const all = await resources(DESIGN, { log_retention_days: 400, web_image: '123456789012.dkr.ecr.eu-west-1.amazonaws.com/shop/pages:1' });
  const OWN_ACCOUNT = '"aws:SourceAccount":"${module.shared.data.aws_caller_identity.current.account_id}"';

  test('retains access logs for the same configurable time as all other logs', () => {
    expect(all.text('module.access_logs')).toMatch(/ expiration \{\s+days = 400\s+\}/);
    expect(new Set(all.values('aws_cloudwatch_log_group').map((group) => group.retention_in_days))).toEqual(new Set([400]));
  });

  test('lets each type of load balancer write its logs with its own service principal, for this account only', async () => {
    const statement = (sid: string): string => statementOf(all, 'module.access_logs.aws_s3_bucket_policy', sid);
    expect(statement('ApplicationLogs')).toContain('logdelivery.elasticloadbalancing.amazonaws.com');
    expect(statement('ApplicationLogs')).toMatch(/\/front\/AWSLogs\//);
    expect(statement('ApplicationLogs')).not.toMatch(/\/wire\/AWSLogs\//);
    for (const sid of ['NetworkLogs', 'NetworkLogsCheck']) {
      expect(statement(sid)).toContain('delivery.logs.amazonaws.com');
      expect(statement(sid)).toContain(OWN_ACCOUNT);
    }
    const alone = await resources(DESIGN.replace(/load_balancer wire.*\n/, '').replace(/flow feed.*\n/, ''));
    expect(alone.text('module.access_logs')).not.toContain('delivery.logs.amazonaws.com');
  });

  test('redacts headers with credentials from WAF logs', () => {
    expect(all.values('aws_wafv2_web_acl_logging_configuration')).toMatchObject([
      { redacted_fields: ['authorization', 'cookie'].map((name) => ({ single_header: [{ name }] })) },
    ]);
  });

  test('lets only alarms of this account use the KMS key', () => {
    expect(statementOf(all, 'aws_kms_key.data', 'Alarms')).toContain(OWN_ACCOUNT);
  });

  test('creates a new target group before it deletes the old one', () => {
    const group = all.text('module.front.aws_lb_target_group');
    expect(group).toMatch(/name_prefix += "web-"/);
    expect(group).not.toMatch(/^ *name +=/m);
    expect(group).toMatch(/lifecycle \{\s+create_before_destroy = true\s+\}/);
  });

  test('lets a service pull only its own image', () => {
    expect(all.text('module.web').match(/arn:aws:ecr:[^"]*/g)).toEqual(['arn:aws:ecr:eu-west-1:123456789012:repository/shop/pages']);
  });

  test('prints an empty block on one line', async () => {
    expect((await files('terraform')).get('modules/shared/main.tf')).toContain('data "aws_caller_identity" "current" {}\n');
  });
});

test('The CDK export has the same defaults', async () => {
  const cdk = await files('cdk');
  expect(cdk.get('lib/constructs/log-bucket.ts')).toContain('expiration: Duration.days(retention)');
  expect(cdk.get('lib/app-stack.ts')).toContain("new LogBucket(this, 'AccessLogs', config.logRetention)");
  expect([...cdk.values()].join('\n')).not.toContain('repository/*');
  expect(cdk.get('lib/constructs/firewall.ts')).toContain(
    "{ singleHeader: { Name: 'authorization' } }, { singleHeader: { Name: 'cookie' } }",
  );
  expect(cdk.get('lib/constructs/alarms.ts')).toContain("conditions: { StringEquals: { 'aws:SourceAccount': Stack.of(key).account } }");
});

test('The alarm email and common tags are configurable', async () => {
  const terraform = await files('terraform');
  expect(terraform.get('variables.tf')).toMatch(/variable "alert_email" \{[\s\S]*?default += null[\s\S]*?validation \{/);
  expect(terraform.get('variables.tf')).toMatch(/variable "tags" \{[^}]*type += map\(string\)\s+default += \{\}/);
  expect(terraform.get('locals.tf')).toContain('default_tags = merge(var.tags, {');
  expect((await resources()).addresses('aws_sns_topic_subscription')).toEqual([]);
  expect((await resources(DESIGN, { alert_email: 'a@example.com' })).values('aws_sns_topic_subscription.alerts["page"]')).toMatchObject([
    { endpoint: 'a@example.com' },
  ]);
  const cdk = await files('cdk');
  expect(cdk.get('cdk.json')).toContain('"alertEmail": ""');
  expect(cdk.get('lib/app-stack.ts')).toContain('{ key: network.dataKey, email: config.alertEmail }');
  expect(cdk.get('bin/app.ts')).toContain('of Object.entries(config.tags)) Tags.of(app).add(name, value);');
});

describe('An alarm', () => {
  test('quotes the design, and covers equal expectations of two flows with one alarm', async () => {
    const { regions } = plan(await design(DESIGN));
    expect(regions[0]?.alarms.map(({ key, description }) => [key, description])).toEqual([
      ['hot', 'hot: utilisation(api) > 80%'],
      ['buy_p99', 'expected: p99(buy) < 250ms; expected: p99(look) < 250ms'],
      ['look_availability', 'expected: availability(look) >= 99.9%'],
      // Default alarms. The design already covers the failures of the load balancer with `availability`, and the CPU of the api with an alert.
      ['front_web_unhealthy', 'front has targets that fail their health checks'],
      ['front_refusals', 'front returns 5xx errors without a response from its targets'],
      ['wire_api_unhealthy', 'wire has targets that fail their health checks'],
      ['wire_ports', 'wire has no ports left for connections to its targets'],
      ['web_cpu', 'web uses more than 90% of its CPU'],
      ['web_memory', 'web uses more than 90% of its memory'],
      ['api_memory', 'api uses more than 90% of its memory'],
    ]);
  });

  test('has a note only if its metric covers several flows', async () => {
    const { notes } = plan(await design(DESIGN));
    const said = (of: typeof notes): string[] =>
      of.filter(({ message }) => message.includes('all flows together')).map(({ component }) => component);
    expect(said(notes)).toEqual(['front']);
    expect(said(plan(await design(DESIGN.replace(/flow look.*\n/, '').replace(/expect \w+\(look\).*\n?/g, ''))).notes)).toEqual([]);
  });
});

test('An existing hosted zone can be used instead of a new one', async () => {
  const named = `region home "eu-west-1" {} users u { rate: 1/s } dns names "shop.example" {} load_balancer lb { in: home tls: terminate }
    web_server web { in: home } flow f { u -> names -> lb -> web }`;
  const terraform = await files('terraform', named);
  expect(terraform.get('variables.tf')).toMatch(/variable "names_zone_id" \{[^}]*default += null/);
  expect((await resources(named)).addresses('aws_route53_zone')).toHaveLength(1);
  const given = await resources(named, { names_zone_id: 'Z1' });
  expect(given.addresses('aws_route53_zone')).toEqual([]);
  // The validation of the certificate, and the record.
  expect(given.values('aws_route53_record')).toMatchObject([{ zone_id: 'Z1' }, { zone_id: 'Z1' }]);
  const cdk = await files('cdk', named);
  expect(JSON.parse(cdk.get('cdk.json') ?? '')).toMatchObject({ context: { hostedZones: { names: '' } } });
  expect(cdk.get('lib/names-stack.ts')).toContain('existing: props.config.hostedZones.names');
});

test('The README lists the required quotas and settings of the account', async () => {
  const readme = await files(
    'terraform',
    `region home "eu-west-1" { zones: 2 }
    app_server api { in: home replicas: 2 instance: "c7g.xlarge" scaling: { min: 2, max: 10, target: 60% } }
    function f { in: home concurrency_limit: 50 } sql_database db { in: home shards: 2 replicas: 4 } search_engine s { in: home }
    document_database m { in: home } backup b { of: [m] } spark_cluster c { in: home nodes: 4 cores: 8 }`,
  );
  const text = readme.get('README.md') ?? '';
  expect(text).toContain('| eu-west-1 | EC2: EC2-VPC Elastic IPs | 2 |');
  // Ten tasks with four vCPUs each, doubled during a deployment.
  expect(text).toContain('| eu-west-1 | EC2: Running On-Demand Standard (A, C, D, H, I, M, R, T, Z) instances | 80 |');
  expect(text).toContain('| eu-west-1 | Lambda: Concurrent executions | 150 |');
  // Each shard has a primary and three replicas.
  expect(text).toContain('| eu-west-1 | RDS: DB instances | 8 |');
  expect(text).toContain('aws iam create-service-linked-role --aws-service-name opensearchservice.amazonaws.com');
  expect(text).toContain('--resource-type-opt-in-preference DocumentDB=true`');
  expect(text).toContain('| eu-west-1 | EMR Serverless: Max concurrent vCPUs per account | 32 |');
});

/** Settings whose AWS default does not match the design, although the deployment succeeds. */
describe('Unsuitable defaults of AWS are overridden', () => {
  const of = async (text: string, variables = {}): Promise<{ terraform: string; cdk: string }> => {
    const all = async (target: 'terraform' | 'cdk'): Promise<string> =>
      builtText(exportArchitecture(await design(text), target), variables);
    return { terraform: await all('terraform'), cdk: await all('cdk') };
  };

  test('a gateway without a rate limit has the limits of AWS, because the provider would set 0', async () => {
    const { terraform, cdk } =
      await of(`region home "eu-west-1" {} users u { rate: 1/s } api_gateway door { in: home } function f { in: home }
      flow a { u -> door -> f }`);
    expect(terraform).toMatch(/throttling_rate_limit += 10000\n\s+throttling_burst_limit += 5000/);
    expect(cdk).toContain('throttle: { rate: 10000, burst: 5000 }');
  });

  test('a function has reserved concurrency only if the design sets it', async () => {
    const text = (limit: string): string => `region home "eu-west-1" {} function f { in: home ${limit} }`;
    expect((await of(text(''))).terraform).not.toContain('reserved_concurrent_executions');
    expect((await of(text('concurrency_limit: 50'))).terraform).toMatch(/reserved_concurrent_executions = 50/);
  });

  test('AWS does not rotate passwords by itself, and a rotation restarts the tasks', async () => {
    const { terraform, cdk } = await of(
      `region home "eu-west-1" {} app_server a { in: home } app_server b { in: home }
      sql_database d { in: home } document_database m { in: home } a -> d a -> m`,
      { secrets_version: 7 },
    );
    expect(terraform).not.toContain('manage_master_user_password');
    expect(cdk).not.toContain('manageMasterUserPassword');
    expect(terraform.match(/ master_password_wo | password_wo /g)).toHaveLength(2);
    // One of the two services has secrets.
    expect(terraform.match(/triggers = \{\s+secrets_version = 7/g)).toHaveLength(1);
  });

  test('Service Connect has no request timeout', async () => {
    const { terraform, cdk } = await of(`region home "eu-west-1" {} app_server a { in: home } app_server b { in: home } a -> b`);
    // The provider sets missing values to 0, which would keep idle connections forever.
    expect(terraform).toMatch(/timeout \{\s+idle_timeout_seconds += 300\s+per_request_timeout_seconds = 0/);
    expect(cdk).toContain('requestTimeout: Duration.seconds(0)');
  });

  test('the log groups of a database exist before it', async () => {
    const { terraform } = await of(
      `region home "eu-west-1" {} sql_database d { in: home shards: 2 replicas: 2 } graph_database g { in: home }`,
    );
    const databases = terraform.match(/^resource "aws_(?:db_instance|neptune_cluster)"[\s\S]+?^\}/gm)!;
    // Each shard has a primary and a read replica.
    expect(databases).toHaveLength(5);
    for (const database of databases) {
      const [, identifier] = / (?:cluster_)?identifier += "(.*)"/.exec(database)!;
      expect(terraform).toMatch(new RegExp(`name += "/aws/(?:rds/instance|neptune)/${identifier!}/`));
      expect(database).toMatch(/depends_on = \[\s*module\.\w\.aws_cloudwatch_log_group\.database/);
    }
  });

  test('callers of a file system can write to it, and no other role can mount it', async () => {
    const { terraform, cdk } = await of(`region home "eu-west-1" {} app_server a { in: home } file_storage s { in: home } a -> s: write`);
    expect(terraform).toContain('access_point_id = module.s.aws_efs_access_point.this.id');
    expect(terraform).toMatch(/resource "aws_efs_file_system_policy" (?:.*\n )+.*"Deny"/);
    expect(cdk).toContain('accessPointId: files.accessPointId');
  });

  test('a function mounts the file system that it calls', async () => {
    const { terraform, cdk } = await of(`region home "eu-west-1" {} function f { in: home } file_storage s { in: home } f -> s: write`);
    expect(terraform).toMatch(/file_system_config \{\s+arn += module\.s\.aws_efs_access_point\.this\.arn\s+local_mount_path = "\/mnt\/s"/);
    expect(terraform).toMatch(/depends_on = \[\n(?: +module\.s\.aws_efs_mount_target.*\n){3} +module\.f\.aws_iam_role_policy\.this/);
    expect(cdk).toContain("mount: { files: props.data.managed.s, path: '/mnt/s' }");
  });
});

test('An export can be destroyed although its log bucket is never empty', async () => {
  for (const isProtected of [true, false])
    expect((await resources(DESIGN, { deletion_protection: isProtected })).values('module.access_logs.aws_s3_bucket')).toMatchObject([
      { force_destroy: !isProtected },
    ]);
});

test('Notes in a README format only code as code', async () => {
  const readme = (await files('terraform')).get('README.md') ?? '';
  expect(readme).toContain('| `front` | Alarms of flows are measured here, where AWS counts the requests of all flows together. |');
  const compose = exportArchitecture(
    await design('users u { rate: 1/s } load_balancer lb {} web_server w {} hadoop_cluster s {} u -> lb -> w'),
    'compose',
  );
  const text = compose.files.find(({ path }) => path === 'README.md')?.text ?? '';
  expect(text).toContain('- s: Compose has no software for the kind `hadoop_cluster`, so it is not exported.');
});
