import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../../../src/analysis/judge/solve.js';
import { gapsOf } from '../../../../../src/catalogue/aws-plan/tracing/gaps.js';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import { programsOf } from '../../../../../src/features/export/programs/application/aws-endpoints.js';
import { exportArchitecture, type Exported } from '../../../../../src/features/export/index.js';
import { copyTable, isKind, type Architecture } from '../../../../../src/model/index.js';
import { built } from '../../built/index.js';
import { design } from '../../design.js';
import { twoSystems } from '../../parts.js';
import { manifestOf } from '../../manifest.js';
import { memoiseByObject } from '../../../../../src/base/index.js';

const [whole, existing] = [await design(twoSystems()), await design(twoSystems('existing: on'))];
const resourcesOf = memoiseByObject((architecture: Architecture) => built(exportArchitecture(architecture, 'terraform')));
const shop = (db: string, api = ''): Promise<Architecture> =>
  design(`users u { rate: 5/s }  load_balancer lb  app_server web  app_server api { ${api} }  sql_database db { ${db} }
    flow f { u -> lb -> web -> api  web -> db }`);
const textOf = ({ files }: Exported, end: string): string =>
  files
    .filter(({ path }) => path.endsWith(end) && !path.includes('/'))
    .map(({ text }) => text)
    .join('\n');

describe('An existing component', () => {
  test('has the same metrics, and breaks no flow', async () => {
    const marked = await shop('existing: on', 'existing: on');
    expect(solveArchitecture(marked).flows).toEqual(solveArchitecture(await shop('')).flows);
    expect(gapsOf(marked, plan(marked))).toEqual([]);
  });

  test.each(['web', 'handler'])('gives %s the variables, rules and permissions of a built one', (key) => {
    const [own, given] = [whole, existing].map((architecture) => {
      const region = plan(architecture).regions[0]!;
      const { uses } = programsOf(region).find(({ origin }) => origin.key === key)!;
      const program = resourcesOf(architecture).text(new RegExp(`^module\\.${key}\\.aws_(?:ecs_task_definition|lambda_function)\\.`));
      const variables = program.match(/(?<=name += ")[A-Z]\w+(?=")|\b[A-Z][A-Z\d_]+(?= +=)/g)!.sort();
      return [variables, uses, region.access.filter(({ reason }) => reason.includes(key))];
    });
    expect(given).toEqual(own);
  });

  test('has an ARN for each one of the built resource', () => {
    const [own, given] = [whole, existing].map((architecture) =>
      resourcesOf(architecture)
        .values<{ policy: { Statement: { Action: string[]; Resource: string | string[] }[] } }>('module.web.aws_iam_role_policy')
        .flatMap(({ policy }) => policy.Statement)
        // A built database has an ARN for each of its instances.
        .filter(({ Action }) => !Action.includes('rds-db:connect'))
        .map(({ Action, Resource }) => `${String(Action)}: ${[Resource].flat().length}`),
    );
    expect(own).toContainEqual(expect.stringMatching(/^kafka-cluster:.*: 3$/));
    expect(given).toEqual(own);
  });

  test('that the CDK has built, and cannot release, is a loss', async () => {
    const marked = await shop('existing: on', 'existing: on');
    const second = exportArchitecture(marked, 'cdk', manifestOf(exportArchitecture(await shop(''), 'cdk')));
    expect(second.losses).toMatchObject([{ component: 'db', migration: expect.stringContaining('retain()') as string }]);
    expect(second.warnings.filter(({ message }) => message.includes('deletes')).map(({ component }) => component)).toEqual(['api']);
    const third = exportArchitecture(marked, 'cdk', manifestOf(second));
    expect([third.losses, third.warnings]).toEqual([second.losses, []]);
  });

  test('that Terraform has built in a module is released, and keeps its subnet group', async () => {
    const [unmarked, marked] = [await shop(''), await shop('existing: on')];
    const second = exportArchitecture(marked, 'terraform', manifestOf(exportArchitecture(unmarked, 'terraform')));
    const third = exportArchitecture(marked, 'terraform', manifestOf(second));
    expect(second.warnings).toMatchObject([{ component: 'db', message: expect.stringContaining('stays in the account') as string }]);
    expect([second.losses, third.losses, third.warnings]).toEqual([[], [], []]);
    for (const each of [second, third]) {
      expect(textOf(each, 'removed.tf')).toMatch(/from = module\.db\s+lifecycle \{\s+destroy = false/);
      expect(textOf(each, 'removed.tf')).toContain('from = module.db-users\n');
      expect(textOf(each, 'main.tf')).toContain('module "database_group"');
    }
    const back = (decisions = {}): Exported => exportArchitecture(unmarked, 'terraform', manifestOf(third), decisions);
    expect(back().losses).toMatchObject([{ component: 'db', migration: expect.stringContaining('`terraform import`') as string }]);
    const undone = back({ notDeployed: ['db'] });
    expect([undone.losses, back({ acceptLoss: ['db'] }).losses, textOf(undone, 'removed.tf').includes('module.db')]).toEqual([
      [],
      [],
      false,
    ]);
  });

  test('that the CDK retains whole is released', async () => {
    const carts = (properties: string) => design(`function api  key_value_store carts { engine: dynamodb ${properties} }  api -> carts`);
    const { losses, warnings } = exportArchitecture(
      await carts('existing: on'),
      'cdk',
      manifestOf(exportArchitecture(await carts(''), 'cdk')),
    );
    expect([losses, warnings]).toMatchObject([
      [],
      [{ component: 'carts', message: expect.stringContaining('CloudFormation retains it') as string }],
    ]);
  });

  test('with a replica in the export is not released', async () => {
    const pair = (properties: string) =>
      design(`region eu "eu-west-1" { app_server api  sql_database db { ${properties} } }
        region us "us-east-2" { sql_database copy { follows: db } }  api -> db`);
    const { losses } = exportArchitecture(
      await pair('existing: on'),
      'terraform',
      manifestOf(exportArchitecture(await pair(''), 'terraform')),
    );
    expect(losses.map(({ component }) => component)).toContain('db');
  });

  test('is an external service in Kubernetes', async () => {
    const before = manifestOf(exportArchitecture(await shop(''), 'kubernetes'));
    const exported = exportArchitecture(await shop('existing: on', 'existing: on'), 'kubernetes', before);
    expect(textOf(exported, 'kustomization.yaml')).not.toMatch(/(?:db|api)\.yaml/);
    expect(textOf(exported, 'secrets.env.example').split('=\n')).toEqual(expect.arrayContaining(['API_URL', 'DB_ADDRESS', 'DB_PASSWORD']));
    expect(exported.warnings.map(({ component }) => component)).toEqual(['api', 'db']);
  });

  test('authorises the requests of a gateway, if it is a user pool', () => {
    const login = { user_pool_id: 'pool', arn: 'arn', client_id: 'shop' };
    expect(built(exportArchitecture(existing, 'terraform'), { login_connection: login }).text('aws_apigatewayv2_authorizer')).toContain(
      'audience = ["shop"]',
    );
  });

  test('breaks the flow of a CDN that has it as an origin', async () => {
    const { notes } = plan(
      await design('users u { rate: 1/s }  cdn edge  object_storage blobs { existing: on }  flow f { u -> edge -> blobs }'),
    );
    expect(notes).toContainEqual({ component: 'edge', message: expect.stringContaining('exists already') as string, warning: 'broken' });
  });

  test('is not meant by a property of that name in an own kind', async () => {
    const { regions } = plan(await design('kind old extends sql_database { property existing: flag }  old db { existing: on }'));
    expect(regions[0]!.databases).toHaveLength(1);
  });

  test('leaves no reference to its resources, whatever names it', { tags: 'release' }, async () => {
    const all = await design(`region a "eu-west-1"  region b "us-east-1"  users u { rate: 1/s }
      dns names "shop.com" { in: a }  cdn edge { in: a }  waf wall { in: a }  load_balancer lb { in: a }  api_gateway door { in: a }
      app_server web { in: a }  function fn { in: a }  object_storage blobs { in: a }  schedule nightly { every: 1d }
      worker one { in: a  scaling: { min: 1, max: 3, lag: 10 } }  worker two { in: a }  worker batch { in: a }  schedule hourly { every: 1h }
      sql_database db { in: a }  sql_database copy { in: b  follows: db }  app_server far { in: b }  backup saved { of: [db, blobs] }
      message_queue jobs { in: a  engine: sqs  dead_letter: failed }  message_queue failed { in: a  engine: sqs }
      prometheus numbers { in: a  scrapes: [web] }  grafana boards { in: a  sources: [numbers] }
      flow page { u -> names -> edge -> wall -> lb -> web -> db  edge -> blobs  lb -> fn  web ~> jobs ~> one  jobs ~> two }
      flow api { u -> door -> fn  door -> web }  flow night { nightly -> fn }  flow hour { hourly -> batch }  far -> db
      expect p99(page) < 1s`);
    for (const marked of all.components.filter((each) => isKind(each, 'placed'))) {
      const components = all.components.map((each) =>
        each === marked ? { ...each, properties: copyTable({ ...each.properties, existing: true }) } : each,
      );
      const text = textOf(exportArchitecture({ ...all, components }, 'terraform', null, { terraform: { expose: ['*'] } }), '.tf');
      const missing = [...text.matchAll(/\b(aws_\w+|var|module)\.([\w-]+)/g)].filter(
        ([, type, label]) => !text.includes(`${{ var: 'variable', module: 'module' }[type!] ?? `"${type}"`} "${label}"`),
      );
      expect(
        missing.map(([address]) => address),
        marked.id,
      ).toEqual([]);
      for (const target of ['cdk', 'kubernetes'] as const) expect(exportArchitecture({ ...all, components }, target).files).not.toEqual([]);
    }
  });
});

test('Callers get an optional address of each component that AWS leaves out', async () => {
  const exported = exportArchitecture(
    await design(`region a "eu-west-1"  region z "westeurope" { provider: azure }  kind ledger extends placed
      app_server web { in: a }  key_value_store locks { in: a  engine: etcd }  app_server far { in: z }  ledger books { in: a }
      web -> locks  web -> far  web -> books`),
    'terraform',
  );
  for (const key of ['locks', 'far', 'books']) {
    const resources = built(exported, { [`${key}_connection`]: { address: 'there.internal:2379', cidr: '10.9.0.0/24' } });
    expect(resources.text('aws_ecs_task_definition')).toContain('there.internal:2379');
    expect(resources.text('aws_vpc_security_group_egress_rule')).toContain('10.9.0.0/24');
  }
  expect(textOf(exported, 'tfvars.example')).not.toContain('_connection');
});
