import { expect, test } from 'vitest';
import { exportArchitecture } from '../../../src/features/export/index.js';
import { design, FLAT } from './design.js';

/** Exports a design with Terraform and the CDK. Returns a function that reads a file of either. */
async function exported(text: string): Promise<(file: string) => string> {
  const architecture = await design(text);
  const all = new Map<string, string>(
    (['terraform', 'cdk'] as const).flatMap((target) =>
      exportArchitecture(architecture, target, FLAT).files.map((file) => [`${target}/${file.path}`, file.text] as const),
    ),
  );
  return (file) => {
    const found = all.get(file);
    if (found === undefined) throw new Error(`no ${file} among ${[...all.keys()].join(', ')}`);
    return found;
  };
}

/** The block of a Terraform resource. */
function block(text: string, type: string, name: string): string {
  return new RegExp(`resource "${type}" "${name}" \\{\\n[^]*?\\n\\}`).exec(text)?.[0] ?? '';
}

const SHOP = `region home "eu-west-1" { zones: 3 }
  users u { rate: 10/s }
  load_balancer entry { in: home tls: terminate }
  app_server api { in: home replicas: 3 scaling: { min: 2, max: 9, target: 60% } }
  app_server mail { in: home replicas: 4 }
  sql_database db { in: home replicas: 3 replication: async }`;
const CALLS = 'flow buy { u -> names -> entry -> api -> mail  api -> db: read }  expect availability(buy) >= 99%';

test('A deployment does not reset the number of tasks that autoscaling has set', async () => {
  const file = await exported(`${SHOP} dns names "shop.test" { targets: [entry] } ${CALLS}`);
  const services = file('cdk/lib/app-stack.ts');
  expect(services).toContain('desiredCount: config.small ? 1 : 4');
  expect(services.match(/desiredCount/g)).toHaveLength(1);
  expect(block(file('terraform/compute.tf'), 'aws_ecs_service', 'api')).toContain('ignore_changes = [desired_count]');
});

test('Read replicas, and stacks of an unprotected environment, have no deletion protection', async () => {
  const file = await exported(`${SHOP} dns names "shop.test" { targets: [entry] } ${CALLS}`);
  const data = file('terraform/data.tf');
  expect(block(data, 'aws_db_instance', 'db_replica')).toMatch(/deletion_protection += false/);
  expect(block(data, 'aws_db_instance', 'db_primary')).toMatch(/deletion_protection += var\.deletion_protection/);
  const stacks = file('cdk/lib/stacks.ts');
  expect(stacks.match(/terminationProtection: config\.deletionProtection/g)).toHaveLength(2);
  expect(stacks).not.toContain('terminationProtection: true');
});

test('Subnets are part of the configured network, whatever its size', async () => {
  const file = await exported(SHOP);
  expect(file('cdk/lib/network-stack.ts')).toContain('subnetBits: 5');
  expect(file('terraform/network.tf')).toContain('cidrsubnet(aws_vpc.main[0].cidr_block, 5, each.value)');
});

test('Route 53 health checks exist only where DNS has another answer', async () => {
  const asked = 'health_check: { interval: 10s, failures: 3 }';
  const simple = await exported(`${SHOP} dns names "shop.test" { targets: [entry] ${asked} } ${CALLS}`);
  expect(simple('terraform/edge.tf')).not.toContain('aws_route53_health_check');
  expect(simple('cdk/lib/app-stack.ts')).not.toContain('HealthCheck(');
  expect(simple('terraform/README.md')).toContain('so no health check is exported');
  const other = 'region away "us-east-1" {} load_balancer far { in: away tls: terminate } web_server w { in: away } far -> w';
  const led = await exported(
    `${SHOP} ${other} dns names "shop.test" { routing: failover primary: entry secondary: far ${asked} } ${CALLS}`,
  );
  expect(led('terraform/edge.tf').match(/resource "aws_route53_health_check"/g)).toHaveLength(2);
  expect(led('terraform/README.md')).not.toContain('so no health check is exported');
});

test('Requests without a healthy target count as unavailable', async () => {
  const file = await exported(`${SHOP} dns names "shop.test" { targets: [entry] } ${CALLS}`);
  const alarm = block(file('terraform/observability.tf'), 'aws_cloudwatch_metric_alarm', 'buy_availability');
  expect(alarm).toContain('"(FILL(part1, 0) + FILL(part2, 0)) / (FILL(whole1, 0) + FILL(whole2, 0))"');
  expect([...alarm.matchAll(/metric_name = "(\w+)"/g)].map(([, name]) => name)).toEqual([
    'HTTPCode_Target_5XX_Count',
    'HTTPCode_ELB_5XX_Count',
    'RequestCount',
    'HTTPCode_ELB_503_Count',
  ]);
});

test('A reserved domain must be replaced by the user, and its hosted zone is created first', async () => {
  const reserved = await exported(`${SHOP} dns names "shop.example" { targets: [entry] } ${CALLS}`);
  const variable = (text: string): string => /variable "names_domain" \{\n[\s\S]*?\n\}/.exec(text)?.[0] ?? '';
  expect(variable(reserved('terraform/variables.tf'))).not.toContain('default');
  expect(reserved('terraform/terraform.tfvars.example')).toContain('names_domain = "shop.example"');
  expect(JSON.parse(reserved('cdk/cdk.json'))).toMatchObject({ context: { domains: { names: '' } } });
  expect(reserved('terraform/README.md')).toContain('`terraform apply -target=aws_route53_zone.names`');
  expect(reserved('cdk/README.md')).toContain("`npx --no-install cdk deploy '*-names'`");
  const real = await exported(`${SHOP} dns names "shop.dev" { targets: [entry] } ${CALLS}`);
  expect(variable(real('terraform/variables.tf'))).toMatch(/default += "shop\.dev"/);
  expect(JSON.parse(real('cdk/cdk.json'))).toMatchObject({ context: { domains: { names: 'shop.dev' } } });
  expect((await exported(SHOP))('terraform/README.md')).not.toContain('-target');
});

test('WAF logs contain only blocked and counted requests', async () => {
  const file = await exported(`${SHOP} waf guard flow buy { u -> guard -> entry -> api }`);
  const logging = block(file('terraform/edge.tf'), 'aws_wafv2_web_acl_logging_configuration', 'entry');
  expect(logging).toMatch(/logging_filter \{\s+default_behavior = "DROP"/);
  expect([...logging.matchAll(/action = "(\w+)"/g)].map(([, action]) => action)).toEqual(['BLOCK', 'COUNT', 'EXCLUDED_AS_COUNT']);
});

test('A service without a load balancer has its own health check, and a failed release fails the deployment', async () => {
  const file = await exported(`${SHOP} dns names "shop.test" { targets: [entry] } ${CALLS}`);
  const compute = file('terraform/compute.tf');
  expect(block(compute, 'aws_ecs_task_definition', 'mail')).toContain('["CMD-SHELL", var.mail_health_command]');
  expect(block(compute, 'aws_ecs_task_definition', 'api')).not.toContain('healthCheck');
  expect(compute.match(/wait_for_steady_state += true/g)).toHaveLength(2);
  expect(file('terraform/terraform.tfvars.example')).toContain('mail_health_command = "wget ');
  expect(file('cdk/lib/app-stack.ts').match(/healthCommand: config\.healthCommands\.mail/g)).toHaveLength(1);
});

test('A cache has no automatic upgrades, after which Terraform would replace it', async () => {
  const file = await exported('region home "eu-west-1" {} cache c { in: home } app_server a { in: home } a -> c: read');
  expect(block(file('terraform/data.tf'), 'aws_elasticache_replication_group', 'c')).toMatch(/auto_minor_version_upgrade += false/);
  expect(file('cdk/lib/constructs/cache.ts')).toContain('autoMinorVersionUpgrade: false');
});

test('Every database instance has alarms, and read replicas have one for their lag', async () => {
  const file = await exported(
    'region home "eu-west-1" {} sql_database db { in: home shards: 2 replicas: 2 } app_server a { in: home } a -> db: read',
  );
  const alarms = file('terraform/observability.tf');
  const of = (name: string): string => block(alarms, 'aws_cloudwatch_metric_alarm', name);
  for (const what of ['cpu', 'storage', 'memory']) {
    expect(of(`db_${what}`)).toContain('for_each = aws_db_instance.db_primary');
    expect(of(`db_replica_${what}`)).toContain('for_each = aws_db_instance.db_replica');
  }
  expect(of('db_replica_lag')).toMatch(/metric_name += "ReplicaLag"/);
  // 5 % of the 8 GiB of a `db.m7g.large`.
  expect(of('db_memory')).toMatch(/threshold += var\.small \? 214749000 : 429497000\n/);
  expect(file('cdk/lib/app-stack.ts')).toContain("'2-1': { DBInstanceIdentifier: props.data.databases.db.readerIdentifiers[1] }");
});

test('A database has only its major version, because RDS retires old minor versions', async () => {
  const file = await exported('region home "eu-west-1" {} sql_database db { in: home }');
  expect(file('terraform/data.tf')).toMatch(/engine_version += "17"/);
  expect(file('cdk/lib/data-stack.ts')).toContain("rds.PostgresEngineVersion.of('17', '17')");
  // For other engines, CloudFormation needs the full version.
  const other = await exported('region home "eu-west-1" {} sql_database db { in: home engine: mysql }');
  expect(other('cdk/lib/data-stack.ts')).toMatch(/rds\.MysqlEngineVersion\.of\('8\.4\.\d+', '8\.4'\)/);
});

test('A caller can log in only to the databases that it calls, as a user with its own name', async () => {
  const file = await exported(
    `region home "eu-west-1" {} sql_database db { in: home replicas: 2 } sql_database ms { in: home engine: sqlserver }
    app_server a { in: home } app_server b { in: home } function f { in: home } a -> db: read f -> db: read b -> ms: read`,
  );
  const policies = file('terraform/compute.tf');
  expect(block(policies, 'aws_iam_role_policy', 'a_task')).toContain(':dbuser:${aws_db_instance.db_primary.resource_id}/a"');
  expect(block(policies, 'aws_iam_role_policy', 'a_task')).toContain('for instance in aws_db_instance.db_replica');
  expect(block(policies, 'aws_iam_role_policy', 'f_function')).toContain('/f"');
  expect(policies.match(/rds-db:connect/g)).toHaveLength(4);
  expect(file('cdk/lib/app-stack.ts').match(/logins: .*/g)).toEqual([
    "logins: { user: 'f', databases: [props.data.databases.db] },",
    "logins: { user: 'a', databases: [props.data.databases.db] },",
  ]);
});

test('Both exports have outputs for pipelines, and Terraform has all addresses', async () => {
  const file = await exported(
    'region home "eu-west-1" {} sql_database db { in: home } cache c { in: home } app_server a { in: home } a -> db: read a -> c: read',
  );
  for (const name of ['outbound_addresses', 'cluster_name', 'db_addresses', 'c_address'])
    expect(file('terraform/outputs.tf')).toContain(`output "${name}"`);
  expect(file('cdk/lib/constructs/network.ts')).toContain("'OutboundAddresses'");
  expect(file('cdk/lib/app-stack.ts')).toContain("'ClusterName'");
});

test('A small environment has small instances, with alarms for their memory', async () => {
  const text = `region home "eu-west-1" {} sql_database db { in: home instance: "r7g.4xlarge" } cache c { in: home } cache m { in: home engine: memcached }
    sql_database little { in: home instance: "t4g.small" } sql_database bought { in: home engine: sqlserver }`;
  const all = async (target: 'terraform' | 'cdk'): Promise<string> =>
    exportArchitecture(await design(text), target)
      .files.map((each) => each.text)
      .join('\n');
  const terraform = await all('terraform');
  expect(terraform).toMatch(/instance_class += var\.small \? "db\.t4g\.medium" : "db\.r7g\.4xlarge"/);
  expect(terraform).toMatch(/instance_class += "db\.t4g\.small"/);
  expect(terraform).toMatch(/instance_class += "db\.m6i\.xlarge"/);
  expect(terraform.match(/node_type += var\.small \? "cache\.t4g\.small" : "cache\./g)).toHaveLength(2);
  // 5 % of 4 GiB, and of 128 GiB.
  expect(terraform).toMatch(/threshold += var\.small \? 214748000 : 6871950000/);
  const cdk = await all('cdk');
  expect(cdk).toContain("new ec2.InstanceType(props.config.small ? 't4g.medium' : 'r7g.4xlarge')");
  expect(cdk).toContain("'<', config.small ? 214748000 : 6871950000");
});

test('A small environment has fewer tasks and replicas, and a small design has no such option', async () => {
  const file = await exported(`${SHOP} dns names "shop.test" { targets: [entry] } ${CALLS}`);
  expect(block(file('terraform/compute.tf'), 'aws_ecs_service', 'mail')).toContain('var.small ? 1 : 4');
  expect(file('terraform/data.tf')).toContain('db_replicas  = toset(var.small ? [] : ["1", "2"])');
  expect(file('cdk/lib/app-stack.ts')).toContain('desiredCount: config.small ? 1 : 4');
  expect(file('cdk/lib/data-stack.ts')).toContain('small: props.config.small');
  const single = await exported(
    'region home "eu-west-1" {} app_server a { in: home } sql_database db { in: home instance: "t4g.medium" } a -> db: read',
  );
  for (const each of ['terraform/variables.tf', 'terraform/locals.tf', 'terraform/data.tf', 'cdk/cdk.json', 'cdk/lib/config.ts'])
    expect(single(each)).not.toMatch(/small/);
});
