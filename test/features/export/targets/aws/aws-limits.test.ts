import { describe, expect, test } from 'vitest';
import { exportArchitecture, reconcile } from '../../../../../src/features/export/index.js';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import type { RegionPlan } from '../../../../../src/catalogue/aws-resources/plan.js';
import { built } from '../../built/index.js';
import { design } from '../../design.js';

/** The planned region of a design. */
async function regionOf(text: string): Promise<RegionPlan> {
  const [region] = plan(await design(`region home "eu-west-1" { zones: 2 }\n${text}`)).regions;
  if (!region) throw new Error('no region');
  return region;
}

const managed = async (text: string, key: string): Promise<unknown> =>
  (await regionOf(text)).managed.find(({ origin }) => origin.key === key);

/** Combinations that Terraform and the CDK accept, but AWS rejects during the deployment. */
describe('The plan avoids settings that AWS rejects', () => {
  test('the visibility timeout of a queue is six times the timeout of its function', async () => {
    const text = (timeout: string): string => `users u { rate: 1/s } message_queue q { in: home engine: sqs }
      app_server a { in: home } function f { in: home timeout: ${timeout} } flow x { u -> a ~> q ~> f }`;
    expect(await managed(text('10s'), 'q')).toMatchObject({ visibilitySeconds: 60 });
    expect(await managed(text('10min'), 'q')).toMatchObject({ visibilitySeconds: 3600 });
  });

  test('a written visibility timeout is exported, and is at least the timeout of its function', async () => {
    const text = (timeout: string): string => `users u { rate: 1/s } app_server a { in: home } function f { in: home timeout: ${timeout} }
      message_queue q { in: home engine: sqs visibility_timeout: 45s max_receives: 3 } flow x { u -> a ~> q ~> f }`;
    expect(await managed(text('10s'), 'q')).toMatchObject({ visibilitySeconds: 45, maxReceives: 3 });
    expect(await managed(text('2min'), 'q')).toMatchObject({ visibilitySeconds: 120 });
  });

  test('a volume is large enough for its IOPS, and has enough IOPS for its throughput', async () => {
    expect(await managed('block_storage s { in: home disk_size: 10GiB iops: 12k/s }', 's')).toMatchObject({ type: 'gp3', size: 24 });
    expect(await managed('block_storage s { in: home disk_size: 10GiB iops: 40k/s }', 's')).toMatchObject({ type: 'gp3', size: 80 });
    expect(await managed('block_storage s { in: home disk_size: 10GiB iops: 100k/s }', 's')).toMatchObject({ type: 'io2', size: 100 });
    expect(await managed('block_storage s { in: home disk_size: 10GiB iops: 100/s bandwidth: 1000MiB/s }', 's')).toMatchObject({
      iops: 4000,
      throughput: 1000,
      size: 10,
    });
  });

  test('files move to the archive after they move to cold storage', async () => {
    const cold = async (text: string): Promise<unknown> => managed(`file_storage s { in: home ${text} }`, 's');
    expect(await cold('lifecycle: [after(80d, cold), after(85d, archive)]')).toMatchObject({ cold: { days: 90, archive: 180 } });
    expect(await cold('lifecycle: [after(30d, cold), after(200d, archive)]')).toMatchObject({ cold: { days: 30, archive: 270 } });
    expect(await cold('lifecycle: [after(365d, cold), after(400d, archive)]')).toMatchObject({ cold: { days: 270, archive: 365 } });
    expect(await cold('tier: archive')).toMatchObject({ cold: { days: 7, archive: 14 } });
  });

  test('a TCP listener forwards to TCP targets, and TLS targets have no stickiness', async () => {
    const target = async (balancer: string, web = ''): Promise<unknown> =>
      (
        await regionOf(
          `users u { rate: 1/s } load_balancer l { in: home layer: l4 ${balancer} } web_server w { in: home ${web} } flow f { u -> l -> w }`,
        )
      ).balancers[0]?.targets[0];
    expect(await target('public: off tls: none', 'tls: terminate')).toMatchObject({ protocol: 'TCP' });
    expect(await target('tls: terminate sticky: on')).toMatchObject({ protocol: 'TCP', stickiness: 'source_ip' });
    expect(await target('tls: reencrypt sticky: on')).toMatchObject({ protocol: 'TLS', stickiness: null });
  });

  test('a Kafka cluster runs in at most three zones', async () => {
    const [region] = plan(
      await design('region home "us-east-1" { zones: 5 } message_queue q { in: home engine: kafka replicas: 3 }'),
    ).regions;
    expect(region?.network.zones).toHaveLength(5);
    expect(region?.managed[0]).toMatchObject({ zones: ['us-east-1a', 'us-east-1b', 'us-east-1c'], brokers: 3 });
  });

  test('a service behind a load balancer depends on its listener, rule, network and files', async () => {
    const { files } = exportArchitecture(
      await design(`region home "eu-west-1" {} users u { rate: 1/s } load_balancer l { in: home }
        file_storage s { in: home }
        web_server first { in: home } web_server second { in: home } flow f { u -> l -> first -> s: read } flow g { u -> l -> second }`),
      'terraform',
    );
    const fileOf = (name: string): string => files.find(({ path }) => path === name)!.text;
    // A resource waits for the dependencies of each output that it reads.
    const waitsOf = (module: string, output: string): string | undefined =>
      new RegExp(`output "${output}" (?:.*\\n+ )+? *depends_on = (.*)`).exec(fileOf(`modules/${module}/outputs.tf`))?.[1];
    for (const service of ['first', 'second']) expect(fileOf('main.tf')).toMatch(new RegExp(`behind += \\[module.l.targets.${service}\\]`));
    expect(waitsOf('load_balancer', 'targets')).toMatch(/aws_lb_listener\.main.*aws_lb_listener_rule\.this/);
    // Tasks that start too early cannot pull their image and fail the deployment, and nothing starts another.
    const first = built({ files }).text('module.first.aws_ecs_service');
    expect(first).toContain('aws_subnet.private');
    expect(waitsOf('network', 'private_subnets')).toContain('aws_route.private');
    expect(first).toMatch(/depends_on = \[\n(?: +module\.s\.aws_efs_mount_target.*\n)+ +module\.first\.module\.security_group,/);
  });

  test('functions need images from ECR in their own region', async () => {
    const { files } = exportArchitecture(
      await design('region home "eu-west-1" {} function f { in: home } web_server w { in: home }'),
      'terraform',
    );
    const variables = files.find(({ path }) => path === 'variables.tf')?.text ?? '';
    const pattern = (name: string): RegExp => {
      const [, text = ''] = new RegExp(`regex\\("(.*)", var\\.${name}_image`).exec(variables) ?? [];
      return new RegExp(text.replaceAll('\\\\', '\\'));
    };
    expect('123456789012.dkr.ecr.eu-west-1.amazonaws.com/f:1').toMatch(pattern('f'));
    for (const image of ['nginx:1.27', '123456789012.dkr.ecr.us-east-1.amazonaws.com/f:1']) {
      expect(image).not.toMatch(pattern('f'));
      expect(image).toMatch(pattern('w'));
    }
  });

  test('a stack above the limits of CloudFormation that cannot be divided gets a note', async () => {
    const names = Array.from({ length: 24 }, (_, index) => `s${index}`);
    const services = `region home "eu-west-1" {}\n${names.map((name) => `app_server ${name} { in: home }`).join('\n')}`;
    const calls = names.flatMap((name, index) => names.slice(index + 1).map((other) => `${name} -> ${other}`));
    const first = exportArchitecture(await design(services), 'cdk');
    expect(first.notes.join('\n')).not.toContain('CloudFormation limit');
    // Existing components stay in their stacks, and so do their rules.
    const { manifest } = reconcile(first.files, null, new Map(), { kept: first.kept });
    const grown = exportArchitecture(await design(`${services}\n${calls.join('\n')}`), 'cdk', manifest.text);
    expect(grown.notes.join('\n')).toMatch(/Its network stack has about \d+ resources, and the CloudFormation limit is 500/);
    const one = exportArchitecture(await design('region home "eu-west-1" {}\nsql_database db { in: home shards: 40 replicas: 2 }'), 'cdk');
    expect(one.notes.join('\n')).toMatch(/Its data stack has about \d+ outputs, and the CloudFormation limit is 200/);
  });

  test('no load balancer has a name that starts with internal-', async () => {
    expect(plan(await design('architecture internal_tools\nweb_server w {}')).project).toBe('x-internal-tools');
    expect(plan(await design('architecture internals\nweb_server w {}')).project).toBe('internals');
  });

  test('the smallest classes of MySQL have no performance insights', async () => {
    const insights = async (text: string): Promise<unknown> =>
      (await regionOf(`sql_database d { in: home ${text} }`)).databases[0]?.insights;
    expect(await insights('engine: mysql instance: "t4g.small"')).toBe(false);
    expect(await insights('engine: mysql instance: "t4g.medium"')).toBe(true);
    expect(await insights('engine: postgres instance: "t4g.small"')).toBe(true);
  });
});

/** The length limits of resource names. For prefixes, it is the part that the provider leaves. */
const LIMITS: Readonly<Record<string, readonly [attribute: string, length: number]>> = {
  aws_lb: ['name', 32],
  aws_opensearch_domain: ['domain_name', 28],
  aws_s3_bucket: ['bucket_prefix', 37],
  aws_elasticache_replication_group: ['replication_group_id', 40],
  aws_keyspaces_keyspace: ['name', 48],
  aws_backup_vault: ['name', 50],
  aws_backup_plan: ['name', 50],
  aws_backup_restore_testing_plan: ['name', 50],
  aws_db_instance: ['identifier', 63],
  aws_docdb_cluster: ['cluster_identifier', 63],
  aws_iam_role: ['name', 64],
  aws_lambda_function: ['function_name', 64],
  aws_msk_cluster: ['cluster_name', 64],
  aws_scheduler_schedule: ['name', 64],
  aws_sqs_queue: ['name', 80],
};

test.each(['shop', 'three_regions', 'a_recommendation_engine_for_everybody'])(
  'Names are within the length limits of AWS for any environment, in %s',
  async (architecture) => {
    const long = (name: string): string => `${name}_of_a_quite_long_name_for_it`;
    const { files } = exportArchitecture(
      await design(`architecture ${architecture}
      region home "eu-west-1" { zones: 2 } region away "us-east-1" { zones: 2 }
      users u { rate: 1/s }
      load_balancer ${long('entry')} { in: home } web_server ${long('web')} { in: home }
      cache ${long('cache')} { in: home replicas: 2 } sql_database ${long('store')} { in: home shards: 12 replicas: 2 }
      search_engine ${long('find')} { in: home } object_storage ${long('files')} { in: home } wide_column_database ${long('rows')} { in: home }
      document_database ${long('texts')} { in: home } function ${long('tidy')} { in: home } schedule ${long('often')} { every: 1h }
      message_queue ${long('log')} { in: home engine: kafka } message_queue ${long('line')} { in: home engine: sqs ordered: on }
      backup ${long('copies')} { of: [${long('store')}] copy_to: away restore_test: 30d }
      flow f { u -> ${long('entry')} -> ${long('web')} -> ${long('store')} } flow g { ${long('often')} -> ${long('tidy')} }`),
      'terraform',
    );
    const resources = built({ files }, { environment: '12345678' });
    for (const [type, [attribute, length]] of Object.entries(LIMITS)) {
      const names = resources.values<Record<string, string>>(type).map((values) => values[attribute]!);
      expect(names, type).not.toEqual([]);
      expect(
        names.filter((name) => name.length > length || name.includes('$')),
        type,
      ).toEqual([]);
    }
  },
);
