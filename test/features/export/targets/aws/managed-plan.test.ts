import { describe, expect, test } from 'vitest';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import type { ManagedPlan } from '../../../../../src/catalogue/aws-resources/managed-services.js';
import type { AlarmPlan, Plan, RegionPlan } from '../../../../../src/catalogue/aws-resources/plan.js';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { built } from '../../built/index.js';
import { design } from '../../design.js';

const planned = async (text: string): Promise<Plan> => plan(await design(text));
const only = (of: Plan): RegionPlan => {
  const [region] = of.regions;
  if (!region) throw new Error('no region');
  return region;
};
const managed = (of: Plan, key: string): ManagedPlan | undefined => only(of).managed.find(({ origin }) => origin.key === key);
const notesOf = (of: Plan, component: string): string =>
  of.notes
    .filter((note) => note.component === component)
    .map(({ message }) => message)
    .join(' ');

/** A design in which a service calls a store. */
const caller = (store: string, step: string): string => `
  region home "us-east-1" {}
  users u { rate: 1/s }
  load_balancer lb { in: home }
  app_server api { in: home }
  ${store}
  flow f { u -> lb -> api ${step} }`;

const actionsOf = async (store: string, step: string): Promise<readonly string[] | undefined> =>
  only(await planned(caller(store, step))).services[0]?.uses[0]?.actions;

describe('Permissions follow the operations in flows', () => {
  test.each([
    ['reads a table', 'key_value_store s { in: home engine: dynamodb }', '-> s: read', 'dynamodb:GetItem', 'dynamodb:PutItem'],
    ['writes to a table', 'key_value_store s { in: home engine: dynamodb }', '-> s: write', 'dynamodb:PutItem', 'dynamodb:GetItem'],
    ['calls a table', 'key_value_store s { in: home engine: dynamodb }', '-> s', 'dynamodb:GetItem', 'dynamodb:PutItem'],
    ['reads a bucket', 'object_storage s { in: home }', '-> s: read', 's3:GetObject', 's3:PutObject'],
    ['sends to a queue', 'message_queue s { in: home engine: sqs }', '~> s', 'sqs:SendMessage', 'sqs:ReceiveMessage'],
    ['writes to a stream', 'message_queue s { in: home engine: kinesis }', '~> s', 'kinesis:PutRecord', 'kinesis:GetRecords'],
    [
      'publishes to Kafka',
      'message_queue s { in: home engine: kafka }',
      '~> s',
      'kafka-cluster:WriteDataIdempotently',
      'kafka-cluster:ReadData',
    ],
    ['creates the tables that it writes', 'wide_column_database s { in: home }', '-> s: write', 'cassandra:Create', 'cassandra:Drop'],
    ['checks if an index exists', 'search_engine s { in: home }', '-> s: query', 'es:ESHttpHead', 'es:ESHttpPut'],
    ['calls a function', 'function s { in: home }', '-> s', 'lambda:InvokeFunction', 'lambda:UpdateFunctionCode'],
  ])('%s', async (_, store, step, may, mayNot) => {
    const actions = await actionsOf(store, step);
    expect(actions).toContain(may);
    expect(actions).not.toContain(mayNot);
  });

  test('only consumers can receive messages', async () => {
    const of = await planned(caller('message_queue s { in: home engine: sqs } worker w { in: home }', '~> s ~> w'));
    const [api, worker] = ['api', 'w'].map((key) => only(of).services.find(({ origin }) => origin.key === key));
    expect(worker?.uses[0]?.actions).toContain('sqs:DeleteMessage');
    expect(api?.uses[0]?.actions).not.toContain('sqs:DeleteMessage');
  });

  test('a queue is the event source of the function that consumes it', async () => {
    const of = await planned(caller('message_queue s { in: home engine: sqs } function w { in: home }', '~> s ~> w'));
    expect(managed(of, 'w')).toMatchObject({ is: 'function', sources: [{ key: 's', topic: null }] });
  });

  test('functions that call each other get permissions in one direction, and a note', async () => {
    const of = await planned(caller('function a { in: home } function b { in: home }', '-> a -> b -> a'));
    expect(notesOf(of, 'a') + notesOf(of, 'b')).toContain('call each other');
    expect(
      exportArchitecture(await design(caller('function a { in: home } function b { in: home }', '-> a -> b -> a')), 'cdk').files.length,
    ).toBeGreaterThan(0);
  });
});

describe('Jobs of a Spark cluster', () => {
  const text = `region home "us-east-1" {} region away "eu-west-1" {}
    dataset logs { size: 1TiB } dataset other { size: 1TiB }
    object_storage lake { in: home holds: logs } object_storage pond { in: home holds: other } object_storage copy { in: away holds: logs }
    spark_cluster s { in: home } job j { on: s reads: logs }
    worker starter { in: home } starter -> s`;

  test('can read only the stores with their datasets, in their region', async () => {
    const of = await planned(text);
    expect(managed(of, 's')).toMatchObject({ uses: [{ key: 'lake', actions: ['s3:GetObject', 's3:ListBucket'] }] });
  });

  test('have a role that their caller can pass', async () => {
    const file = async (target: 'cdk', path: string): Promise<string> =>
      exportArchitecture(await design(text), target).files.find((each) => each.path === path)?.text ?? '';
    const [role] = built(exportArchitecture(await design(text), 'terraform')).values<{ policy: { Statement: object[] } }>(
      'aws_iam_role_policy.task',
    );
    expect(role!.policy.Statement).toContainEqual({
      Effect: 'Allow',
      Action: ['iam:PassRole'],
      Resource: ['${module.s.aws_iam_role.jobs.arn}'],
      Condition: { StringEquals: { 'iam:PassedToService': ['emr-serverless.amazonaws.com'] } },
    });
    expect(await file('cdk', 'lib/data-stack.ts')).toContain("reads: [{ on: lakeBucket, actions: ['s3:GetObject', 's3:ListBucket'] }]");
  });
});

describe('Features without a counterpart on AWS have a note', () => {
  test.each([
    ['key_value_store s { in: home engine: etcd }', 's', 'etcd'],
    ['search_engine s { in: home engine: solr }', 's', 'Solr'],
    ['message_queue s { in: home engine: rabbitmq }', 's', 'the state contains its password'],
    ['message_queue s { in: home engine: kafka acks: 1 replicas: 4 }', 's', '`acks` is a setting of the publisher'],
    [
      'message_queue k { in: home engine: kafka } function s { in: home } app_server a { in: home } users u { rate: 1/s } flow f { u -> a ~> k ~> s }',
      's',
      'poller',
    ],
    ['object_storage s { in: home erasure_code: 6+3 }', 's', '`erasure_code` is up to S3'],
    ['document_database s { in: home engine: mongodb shards: 3 }', 's', 'without shards'],
    ['web_server s { in: home owner: "a|b" }', 's', 'letters, digits, spaces'],
    ['web_server s { in: home tags: { "cost centre?": "x" } }', 's', 'AWS allows no other characters'],
  ])('%s', async (text, component, said) => {
    expect(notesOf(await planned(`region home "us-east-1" {}\n${text}`), component)).toContain(said);
  });

  test.each(['terraform', 'cdk'] as const)('a design without AWS resources has no files, only a note: %s', async (target) => {
    for (const text of ['users u { rate: 1/s }', 'region home "us-east-1" {}', 'key_value_store s { engine: etcd }']) {
      const { files, notes } = exportArchitecture(await design(text), target);
      expect(files).toEqual([]);
      expect(notes.at(-1)).toContain('nothing is exported');
    }
  });
});

describe('Backups', () => {
  const base = `
    region home "us-east-1" {} region away "eu-west-1" {}
    sql_database db { in: home } key_value_store t { in: home engine: dynamodb } cache c { in: home }`;

  test('have the schedule, retention and copies of the design', async () => {
    const of = await planned(
      `${base} backup b { of: [db, t] every: 6h keep: 30d copy_to: away immutable: on window: { start: 02:15 length: 3h } }`,
    );
    expect(managed(of, 'b')).toMatchObject({
      of: ['db', 't'],
      schedule: 'cron(15 2/6 * * ? *)',
      startMinutes: 180,
      keepDays: 30,
      lock: true,
      copyTo: 'eu-west-1',
    });
  });

  test('have a start window that is no longer than their interval', async () => {
    const begins = async (every: string): Promise<unknown> => managed(await planned(`${base} backup b { of: [db] every: ${every} }`), 'b');
    expect(await begins('1h')).toMatchObject({ schedule: 'cron(0 0/1 * * ? *)', startMinutes: 60 });
    // The default of AWS Backup: eight hours.
    expect(await begins('1d')).toMatchObject({ startMinutes: 480 });
  });

  test('of an unsupported component get a note', async () => {
    const of = await planned(`${base} backup b { of: [db, c] }`);
    expect(managed(of, 'b')).toMatchObject({ of: ['db'] });
    expect(notesOf(of, 'b')).toContain('`c` is not supported by AWS Backup');
  });

  test('for a recovery plan cover the components in its primary region without another backup', async () => {
    const of = await planned(
      `${base} backup b { of: [db] copy_to: away } disaster_recovery r { strategy: backup_restore primary: home secondary: away promise: { rpo: 4h rto: 1d } }`,
    );
    expect(managed(of, 'r')).toMatchObject({ of: ['t'], schedule: 'cron(0 3/4 * * ? *)', copyTo: 'eu-west-1' });
  });
});

describe('Alarms', () => {
  const watched = (more: string): Promise<Plan> =>
    planned(`
      region home "us-east-1" {}
      users u { rate: 1/s }
      load_balancer lb { in: home }
      web_server web { in: home }
      sql_database db { in: home }
      flow f { u -> lb -> web -> db }
      ${more}`);

  /** The alarms for alerts and expectations of the design. */
  const asked = (of: Plan): readonly AlarmPlan[] => only(of).alarms.filter(({ description }) => /^[a-z]+: /.test(description));

  test('cover expectations', async () => {
    const alarms = asked(await watched('expect p99(f) < 250ms expect utilisation(db) <= 70%'));
    expect(alarms.map(({ reading, comparison, threshold, watches }) => [reading, comparison, threshold, watches])).toEqual([
      [
        { is: 'metric', namespace: 'AWS/ApplicationELB', name: 'TargetResponseTime', statistic: 'p99' },
        'GreaterThanOrEqualToThreshold',
        0.25,
        'lb',
      ],
      [{ is: 'metric', namespace: 'AWS/RDS', name: 'CPUUtilization', statistic: 'Average' }, 'GreaterThanThreshold', 70, 'db'],
    ]);
  });

  test('have the duration of an alert, which replaces an expectation on the same metric', async () => {
    const alarms = asked(await watched('expect p99(f) < 250ms alert slow { when: p99(f) > 800ms for: 3min severity: page }'));
    expect(alarms).toMatchObject([{ threshold: 0.8, comparison: 'GreaterThanThreshold', periods: 3, severity: 'page' }]);
  });

  test('for availability use the error ratio', async () => {
    const alarms = asked(await watched('expect availability(lb) >= 99.9%'));
    expect(alarms).toMatchObject([{ reading: { is: 'share' }, comparison: 'GreaterThanThreshold', threshold: 0.001 }]);
  });

  test('without a CloudWatch metric get a note', async () => {
    const of = await watched('expect cost(web) < $100/mo');
    expect(asked(of)).toEqual([]);
    expect(of.notes.map(({ message }) => message).join()).toContain('`cost(web) < $100/mo`');
  });

  test('for the total cost are a budget with the lowest limit', async () => {
    const of = await watched('expect cost() < $100/mo expect cost() <= $90/mo expect cost() > $1/mo');
    expect(of.budget).toEqual({ dollars: 90, text: 'cost() <= $90/mo' });
    expect((await watched('')).budget).toBeNull();
  });
});

describe('Default alarms', () => {
  const alarms = async (components: string): Promise<readonly unknown[][]> =>
    only(await planned(`region home "us-east-1" { zones: 2 }\n${components}`)).alarms.map(({ key, threshold, periods, parts }) => [
      key,
      threshold,
      periods,
      parts,
    ]);

  test('cover CPU, free storage, free memory and lag of each database instance', async () => {
    expect(await alarms('sql_database db { in: home shards: 2 storage: 100GiB }')).toEqual([
      ['db_cpu', 90, 15, ['1', '2']],
      ['db_storage', 10_737_400_000, 15, ['1', '2']],
      ['db_memory', 429_497_000, 15, ['1', '2']],
    ]);
    expect(await alarms('sql_database db { in: home }')).toMatchObject([
      ['db_cpu', 90, 15, null],
      ['db_storage', expect.any(Number), 15, null],
      ['db_memory', expect.any(Number), 15, null],
    ]);
    expect((await alarms('sql_database db { in: home shards: 2 replicas: 2 }')).slice(3)).toMatchObject([
      ['db_replica_cpu', 90, 15, ['1-1', '2-1']],
      ['db_replica_storage', expect.any(Number), 15, ['1-1', '2-1']],
      ['db_replica_memory', 429_497_000, 15, ['1-1', '2-1']],
      ['db_replica_lag', 60, 15, ['1-1', '2-1']],
    ]);
    expect((await alarms('sql_database db { in: home instance: "db.r6g.2xlarge" }'))[2]).toMatchObject([
      'db_memory',
      3_435_970_000,
      15,
      null,
    ]);
    // The memory of unknown instance families has no alarm.
    expect(await alarms('sql_database db { in: home instance: "db.x2g.large" }')).toHaveLength(2);
  });

  test('cover CPU of each cache node, and memory without eviction', async () => {
    expect(await alarms('cache c { in: home replicas: 2 }')).toEqual([['c_cpu', 90, 15, ['001', '002']]]);
    expect(await alarms('cache c { in: home shards: 2 eviction: none }')).toEqual([
      ['c_cpu', 90, 15, ['0001-001', '0002-001']],
      ['c_memory', 90, 15, ['0001-001', '0002-001']],
    ]);
  });

  test('cover old messages of a queue, and its dead-letter queue', async () => {
    expect(
      await alarms('users u { rate: 1/s } message_queue q { in: home engine: sqs } worker w { in: home } flow f { u -> q -> w }'),
    ).toEqual(
      expect.arrayContaining([
        ['q_age', expect.any(Number), 5, null],
        ['q_dead_letters', 0, 5, null],
      ]),
    );
  });
});

test('A WAF with `mode: count` counts requests instead of blocking them', async () => {
  const of = await planned(`
    region home "us-east-1" {}
    users u { rate: 1/s }
    waf guard { in: home mode: count rate_limit: 50/s }
    load_balancer lb { in: home }
    web_server web { in: home }
    flow f { u -> guard -> lb -> web }`);
  expect(only(of).balancers[0]?.firewall).toEqual({
    rate: { limit: 3000, window: 60, per: 'all' },
    managedRules: true,
    counts: true,
    uploads: false,
  });
  expect(only(of).access.map(({ from, to }) => [from, to])).toContainEqual([{ party: 'internet' }, { party: 'component', key: 'lb' }]);
});

test.each([
  ['every: 5min', 'rate(5 minutes)'],
  ['every: 1d at: 02:30', 'cron(30 2 * * ? *)'],
  ['every: 6h at: 02:30', 'cron(30 2/6 * * ? *)'],
])('A schedule invokes a function: %s', async (when, expression) => {
  const of = await planned(`region home "us-east-1" {} schedule s { ${when} } function f { in: home } flow x { s -> f }`);
  expect(managed(of, 's')).toMatchObject({ expression, target: 'f' });
});

describe('A CloudFront distribution', () => {
  const served = (more: string, flow: string): Promise<Plan> =>
    planned(`
      region home "eu-west-1" {}
      users u { rate: 1/s }
      cdn c { ttl: 1h }
      object_storage files { in: home }
      load_balancer lb { in: home }
      web_server web { in: home }
      ${more}
      flow f { ${flow} }`);

  test('has buckets and load balancers as origins, the server as default', async () => {
    const of = await served('', 'u -> c -> files: read  c -> lb -> web');
    expect(managed(of, 'c')).toMatchObject({
      origins: [
        { to: 'lb', on: 'balancer', matches: [], name: { from: 'given' } },
        { to: 'files', on: 'bucket', matches: [{ segments: ['files'], hasRest: true }], name: null },
      ],
      ttl: 3600,
      firewall: null,
      domains: [],
    });
    expect(of.regions[0]!.balancers).toMatchObject([{ isCdnOnly: true }]);
  });

  test('has the origin from its property `origin`', async () => {
    const of = await planned('region home "eu-west-1" {} object_storage files { in: home } cdn c { origin: files }');
    expect(managed(of, 'c')).toMatchObject({ origins: [{ to: 'files', on: 'bucket' }] });
  });

  test('calls a load balancer under its domain', async () => {
    const of = await served('dns names "shop.example" { targets: [lb] }', 'u -> c -> lb -> web');
    expect(managed(of, 'c')).toMatchObject({ origins: [{ name: { from: 'domain', domain: 'names' } }] });
  });

  test('has the domains that point to it, and the WAF in front of it', async () => {
    const of = await served(
      'dns names "shop.example" {} waf guard { mode: count rate_limit: 100/s per client }',
      'u -> names -> guard -> c -> files: read',
    );
    expect(managed(of, 'c')).toMatchObject({ firewall: { rate: { limit: 6000, per: 'client' }, counts: true } });
    const named = await served('dns names "shop.example" {}', 'u -> names -> c -> files: read');
    expect(managed(named, 'c')).toMatchObject({ domains: ['names'] });
    expect(named.domains[0]?.records).toMatchObject([{ to: 'c', on: 'cdn' }]);
  });

  test.each([
    ['', 'u -> c -> web', 'because it is not object storage, an API gateway or a load balancer'],
    [
      'load_balancer inner { in: home public: off }',
      'u -> c -> inner -> web',
      '`inner` is not an origin of CloudFront, because it is not a public load balancer',
    ],
    [
      'load_balancer flat { in: home layer: l4 }',
      'u -> c -> flat -> web',
      '`flat` is not an origin of CloudFront, because it is not a public load balancer',
    ],
  ])('has a note on unsupported origins: %s', async (more, flow, said) => {
    const of = await served(more, flow);
    expect(managed(of, 'c')).toBeUndefined();
    expect(notesOf(of, 'c')).toContain(said);
  });
});
