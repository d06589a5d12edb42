import { expect, test } from 'vitest';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { built, type Built } from '../../built/index.js';
import { design } from '../../design.js';

interface Exports {
  /** Reads a file of either export. */
  (file: string): string;
  readonly terraform: (variables?: Record<string, unknown>) => Built;
}

/** Exports a design with Terraform and the CDK. */
async function exported(text: string, expose: string[] = []): Promise<Exports> {
  const architecture = await design(text);
  const both = {
    terraform: exportArchitecture(architecture, 'terraform', null, { terraform: { expose } }),
    cdk: exportArchitecture(architecture, 'cdk'),
  };
  const all = new Map<string, string>(
    Object.entries(both).flatMap(([target, { files }]) => files.map((file) => [`${target}/${file.path}`, file.text] as const)),
  );
  const read = (file: string): string => {
    const found = all.get(file);
    if (found === undefined) throw new Error(`no ${file} among ${[...all.keys()].join(', ')}`);
    return found;
  };
  return Object.assign(read, { terraform: (variables = {}) => built(both.terraform, variables) });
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
  expect(file.terraform().text('module.api.aws_ecs_service')).toContain('ignore_changes = [desired_count]');
});

test('Read replicas, and stacks of an unprotected environment, have no deletion protection', async () => {
  const file = await exported(`${SHOP} dns names "shop.test" { targets: [entry] } ${CALLS}`);
  const protections = (isProtected: boolean): unknown[] =>
    file
      .terraform({ deletion_protection: isProtected })
      .values('aws_db_instance')
      .map((each) => each.deletion_protection);
  expect(protections(true)).toEqual([true, false, false]);
  expect(protections(false)).toEqual([false, false, false]);
  const stacks = file('cdk/lib/stacks.ts');
  expect(stacks.match(/terminationProtection: config\.deletionProtection/g)).toHaveLength(2);
  expect(stacks).not.toContain('terminationProtection: true');
});

test('Subnets are part of the configured network, whatever its size', async () => {
  const file = await exported(SHOP);
  expect(file('cdk/lib/network-stack.ts')).toContain('subnetBits: 5');
  expect(file('terraform/main.tf')).toMatch(/cidr += var\.vpc_cidr/);
  expect(file('terraform/main.tf')).not.toContain('subnet_bits');
  expect(file('terraform/modules/network/variables.tf')).toMatch(/"subnet_bits" \{[^}]*default += 5\n/);
  expect(file('terraform/modules/network/main.tf')).toContain('cidrsubnet(var.cidr, var.subnet_bits, each.value)');
});

test('Route 53 health checks exist only where DNS has another answer', async () => {
  const asked = 'health_check: { interval: 10s, failures: 3 }';
  const simple = await exported(`${SHOP} dns names "shop.test" { targets: [entry] ${asked} } ${CALLS}`);
  expect(simple.terraform().addresses('aws_route53_health_check')).toEqual([]);
  expect(simple('cdk/lib/app-stack.ts')).not.toContain('HealthCheck(');
  expect(simple('terraform/README.md')).toContain('so no health check is exported');
  const other = 'region away "us-east-1" {} load_balancer far { in: away tls: terminate } web_server w { in: away } far -> w';
  const led = await exported(
    `${SHOP} ${other} dns names "shop.test" { routing: failover primary: entry secondary: far ${asked} } ${CALLS}`,
  );
  expect(led.terraform().addresses('aws_route53_health_check')).toHaveLength(2);
  expect(led('terraform/README.md')).not.toContain('so no health check is exported');
});

test('Requests without a healthy target count as unavailable', async () => {
  const file = await exported(`${SHOP} dns names "shop.test" { targets: [entry] } ${CALLS}`);
  const alarm = file.terraform().text('aws_cloudwatch_metric_alarm.this["buy_availability"]');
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
  expect(reserved('terraform/README.md')).toContain('`terraform apply -target=module.names.aws_route53_zone.this`');
  expect(reserved('cdk/README.md')).toContain("`npx --no-install cdk deploy '*-names'`");
  const real = await exported(`${SHOP} dns names "shop.dev" { targets: [entry] } ${CALLS}`);
  expect(variable(real('terraform/variables.tf'))).toMatch(/default += "shop\.dev"/);
  expect(JSON.parse(real('cdk/cdk.json'))).toMatchObject({ context: { domains: { names: 'shop.dev' } } });
  expect((await exported(SHOP))('terraform/README.md')).not.toContain('-target');
});

test('WAF logs contain only blocked and counted requests', async () => {
  const file = await exported(`${SHOP} waf guard flow buy { u -> guard -> entry -> api }`);
  const logging = file.terraform().text('aws_wafv2_web_acl_logging_configuration');
  expect(logging).toMatch(/logging_filter \{\s+default_behavior = "DROP"/);
  expect([...logging.matchAll(/action = "(\w+)"/g)].map(([, action]) => action)).toEqual(['BLOCK', 'COUNT', 'EXCLUDED_AS_COUNT']);
});

test('A service without a load balancer has its own health check, and a failed release fails the deployment', async () => {
  const file = await exported(`${SHOP} dns names "shop.test" { targets: [entry] } ${CALLS}`);

  expect(file.terraform().text('module.mail.aws_ecs_task_definition')).toContain('["CMD-SHELL", var.mail_health_command]');
  expect(file.terraform().text('module.api.aws_ecs_task_definition')).not.toContain('healthCheck');
  expect(
    file
      .terraform()
      .text('aws_ecs_service')
      .match(/wait_for_steady_state += true/g),
  ).toHaveLength(2);
  expect(file('terraform/terraform.tfvars.example')).toContain('mail_health_command = "grep ');
  expect(file('cdk/lib/app-stack.ts').match(/healthCommand: config\.healthCommands\.mail/g)).toHaveLength(1);
});

test('A cache has no automatic upgrades, after which Terraform would replace it', async () => {
  const file = await exported('region home "eu-west-1" {} cache c { in: home } app_server a { in: home } a -> c: read');
  expect(file.terraform().text('module.c.aws_elasticache_replication_group')).toMatch(/auto_minor_version_upgrade += false/);
  expect(file('cdk/lib/constructs/cache.ts')).toContain('autoMinorVersionUpgrade: false');
});

test('Every database instance has alarms, and read replicas have one for their lag', async () => {
  const file = await exported(
    'region home "eu-west-1" {} sql_database db { in: home shards: 2 replicas: 2 } app_server a { in: home } a -> db: read',
  );
  const of = (name: string, small = false) => file.terraform({ small }).values(new RegExp(`alarm\\.this\\["${name}-`));
  const watching = (instances: string): object[] =>
    file
      .terraform()
      .values(instances)
      .map(({ identifier }) => ({ dimensions: { DBInstanceIdentifier: identifier } }));
  for (const what of ['cpu', 'storage', 'memory']) {
    expect(of(what)).toMatchObject(watching('aws_db_instance.primary'));
    expect(of(`replica_${what}`)).toMatchObject(watching('aws_db_instance.replica'));
  }
  expect(of('replica_lag').map((each) => each.metric_name)).toEqual(['ReplicaLag', 'ReplicaLag']);
  // 5 % of the 8 GiB of a `db.m7g.large`.
  expect([of('memory')[0], of('memory', true)[0]]).toMatchObject([{ threshold: 429497000 }, { threshold: 214749000 }]);
  expect(file('cdk/lib/app-stack.ts')).toContain("'2-1': { DBInstanceIdentifier: props.data.databases.db.readerIdentifiers[1] }");
});

test('A database has only its major version, because RDS retires old minor versions', async () => {
  const file = await exported('region home "eu-west-1" {} sql_database db { in: home }');
  expect(file.terraform().text('aws_db_instance')).toMatch(/engine_version += "17"/);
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
  const logins = (caller: string): string[] =>
    file
      .terraform()
      .text(`module.${caller}.aws_iam_role_policy`)
      .match(/(?<=:dbuser:).*\/\w+/g) ?? [];
  for (const caller of ['a', 'f'])
    expect(logins(caller)).toEqual(
      ['primary["1"]', 'replica["1-1"]'].map((each) => `\${module.db.aws_db_instance.${each}.resource_id}/${caller}`),
    );
  expect(logins('b')).toEqual([]);
  expect(
    file
      .terraform()
      .text('aws_iam_role_policy')
      .match(/rds-db:connect/g),
  ).toHaveLength(2);
  expect(file('cdk/lib/app-stack.ts').match(/logins: .*/g)).toEqual([
    "logins: { user: 'f', databases: [props.data.databases.db] },",
    "logins: { user: 'a', databases: [props.data.databases.db] },",
  ]);
});

test('Both exports have outputs for pipelines, and Terraform has all addresses', async () => {
  const file = await exported(
    'region home "eu-west-1" {} sql_database db { in: home } cache c { in: home } app_server a { in: home } a -> db: read a -> c: read',
    ['outbound_addresses', 'cluster_name', 'db_addresses'],
  );
  for (const name of ['outbound_addresses', 'cluster_name', 'db_addresses', 'c_address'])
    expect(file('terraform/outputs.tf')).toContain(`output "${name}"`);
  expect(file('cdk/lib/constructs/network.ts')).toContain("'OutboundAddresses'");
  expect(file('cdk/lib/app-stack.ts')).toContain("'ClusterName'");
});

test('A small environment has small instances, with alarms for their memory', async () => {
  const text = `region home "eu-west-1" {} sql_database db { in: home instance: "r7g.4xlarge" } cache c { in: home } cache m { in: home engine: memcached }
    sql_database little { in: home instance: "t4g.small" } sql_database bought { in: home engine: sqlserver }`;
  const file = await exported(text);
  const sizes = (small: boolean): unknown[] =>
    file
      .terraform({ small })
      .values(/aws_(?:db_instance|elasticache_(?:cluster|replication_group))\./)
      .map((each) => each.instance_class ?? each.node_type);
  expect(sizes(false)).toEqual(['db.r7g.4xlarge', 'db.t4g.small', 'db.m6i.xlarge', 'cache.m7g.large', 'cache.m7g.large']);
  expect(sizes(true)).toEqual(['db.t4g.medium', 'db.t4g.small', 'db.m6i.xlarge', 'cache.t4g.small', 'cache.t4g.small']);
  // 5 % of 4 GiB, and of 128 GiB.
  expect([true, false].flatMap((small) => file.terraform({ small }).values(/^module\.db\..*"memory"/))).toMatchObject([
    { threshold: 214748000 },
    { threshold: 6871950000 },
  ]);
  const cdk = file('cdk/lib/data-stack.ts') + file('cdk/lib/app-stack.ts');
  expect(cdk).toContain("new ec2.InstanceType(props.config.small ? 't4g.medium' : 'r7g.4xlarge')");
  expect(cdk).toContain("'<', config.small ? 214748000 : 6871950000");
});

test('A small environment has fewer tasks and replicas, and a small design has no such option', async () => {
  const file = await exported(`${SHOP} dns names "shop.test" { targets: [entry] } ${CALLS}`);
  const both = [true, false].map((small) => file.terraform({ small }));
  expect(both.flatMap((each) => each.values('module.mail.aws_ecs_service'))).toMatchObject([{ desired_count: 1 }, { desired_count: 4 }]);
  expect(both.map((each) => each.addresses('aws_db_instance.replica').length)).toEqual([0, 2]);
  expect(file('cdk/lib/app-stack.ts')).toContain('desiredCount: config.small ? 1 : 4');
  expect(file('cdk/lib/data-stack.ts')).toContain('small: props.config.small');
  const single = await exported(
    'region home "eu-west-1" {} app_server a { in: home } sql_database db { in: home instance: "t4g.medium" } a -> db: read',
  );
  for (const each of ['terraform/variables.tf', 'terraform/locals.tf', 'terraform/main.tf', 'cdk/cdk.json', 'cdk/lib/config.ts'])
    expect(single(each)).not.toMatch(/small/);
});
