import { describe, expect, test } from 'vitest';
import { exportDesign } from '../../../../src/api/export.js';
import { judgeDeployed } from '../../../../src/api/export-judgement.js';
import { plan } from '../../../../src/catalogue/aws-plan/plan.js';
import { untracedCalls } from '../../../../src/catalogue/aws-plan/tracing/index.js';
import type { Plan } from '../../../../src/catalogue/aws-resources/plan.js';
import { NO_PREVIOUS_EXPORT } from '../../../../src/catalogue/plan-parts/previous-export.js';
import { blockingOf } from '../../../../src/features/export/judgement/differences/consequence.js';
import { withoutStandbys, type Architecture } from '../../../../src/model/index.js';
import { ALL_EXAMPLES } from '../../../support/examples.js';
import { design, example } from '../design.js';
import { CLAIMS, FRONT, MISS, RENTALS, VACANCIES } from '../programs/web-applications.js';

const ENTRY = 'users u { rate: 5/s }  load_balancer lb { tls: terminate }  app_server web\n';

const DESIGNS = {
  front: await design(FRONT),
  rentals: await design(RENTALS),
  claims: await design(CLAIMS),
  vacancies: await design(VACANCIES),
  regions: await design(`users u { rate: 5/s }  region far "eu-west-1" { sql_database db }
    region near "us-east-1" {
      api_gateway door  app_server web  message_queue q { engine: sqs }  message_queue log { engine: kafka }  function a  function b
    }
    flow f { u -> door -> web -> db: write  web ~> q  q ~> a  q ~> b  web ~> log ~> a }`),
};

function untraced(architecture: Architecture, built = plan(architecture)): string[] {
  const written = withoutStandbys(architecture);
  const calls = written.flows.flatMap((flow) => untracedCalls(flow, written, built));
  return [...new Set(calls.map(({ from, to, lack }) => `${from} ${to}: ${lack}`))];
}

/** A plan without those items of the lists with a name whose JSON has a text. */
function without(built: Plan, list: string, text: string): Plan {
  const isKept = (item: unknown): boolean => !JSON.stringify(item).includes(text);
  return JSON.parse(
    JSON.stringify(built, (name, value: unknown) => (name === list && Array.isArray(value) ? value.filter(isKept) : value)),
  );
}

test.each(Object.entries(DESIGNS))('every call of %s is traced', (_, architecture) => {
  expect(untraced(architecture)).toEqual([]);
});

test(
  'the examples lack only the volume of a managed store, and entries for servers that users call directly',
  { tags: 'release' },
  async () => {
    const calls: string[] = [];
    for (const name of ALL_EXAMPLES) calls.push(...untraced(await example(name)).map((call) => `${name} ${call}`));
    expect(calls.filter((call) => !call.endsWith(': entry'))).toEqual(['storage.arch index volume: way']);
  },
);

test.each([
  ['front', 'records', '"on":"cdn"', ['site edge: record']],
  ['front', 'records', 'entry-origin', ['edge entry: record']],
  ['front', 'matches', 'static', ['edge files: origin']],
  ['front', 'origins', '"balancer"', ['edge entry: origin']],
  ['front', 'access', 'CloudFront calls entry', ['edge entry: network']],
  ['front', 'access', 'entry calls web', ['entry web: network']],
  ['rentals', 'access', 'web calls db', ['web db: network']],
  ['rentals', 'access', 'receipts fetches', ['receipts jobs: network', 'receipts mail: network']],
  ['rentals', 'calls', 'billing', ['web billing: address']],
  ['rentals', 'external', 'cards', ['billing cards: address']],
  ['rentals', 'actions', 'sqs:SendMessage', ['web jobs: permission']],
  ['rentals', 'actions', 'sqs:DeleteMessage', ['receipts jobs: permission']],
  ['claims', 'matches', 'POST', ['api submit: route']],
  ['claims', 'actions', 's3:GetObject', ['read_scan scans: permission']],
  ['claims', 'events', 'read_scan', ['scans read_scan: event']],
  ['claims', 'sources', 'approvals', ['notify approvals: source']],
  ['vacancies', 'matches', 'POST', ['inner postings: listener rule']],
  ['vacancies', 'access', 'gate calls inner', ['gate inner: network']],
  ['vacancies', 'access', 'matcher calls changes', ['matcher changes: network']],
  ['vacancies', 'actions', 'es:ESHttpPut', ['indexer index: permission']],
  ['regions', 'access', 'door_entry calls web', ['door web: network']],
  ['regions', 'peerings', 'far', ['web db: network']],
  ['regions', 'access', '"from":{"party":"region"', ['web db: network']],
  ['regions', 'actions', 'sns:Publish', ['web q: permission']],
  ['regions', 'queues', 'q_b', ['b q: permission']],
  ['regions', 'access', 'Lambda fetches', ['a log: network']],
] as const)('%s loses a call without its %s of %s', (name, list, text, lost) => {
  expect(untraced(DESIGNS[name], without(plan(DESIGNS[name]), list, text))).toEqual(lost);
});

test.each([
  ['message_queue a { engine: sqs }  message_queue b { engine: sqs }', 'web ~> a ~> b', ['a b: way']],
  ['message_queue a { engine: sqs }  external_service x', 'web ~> a ~> x', ['a x: way']],
  ['external_service x', 'lb -> x', ['lb x: listener rule']],
  ['function g', 'lb -> g', ['lb g: listener rule']],
  ['dns name  object_storage o', 'u -> name -> o: read', ['name o: record']],
  ['cdn c { origin: o }  object_storage o', 'u -> c on miss -> o: read', []],
  ['cache c  sql_database db', 'web -> c -> db: read', []],
  ['sql_database db { existing: on }', 'web -> db: read', []],
])('%s with %s', async (components, steps, lost) => {
  expect(untraced(await design(`${ENTRY} ${components}  flow f { u -> lb -> web  ${steps} }`))).toEqual(lost);
});

test('a shared security group carries the calls of its members', async () => {
  const names = Array.from({ length: 64 }, (_, index) => `s${index}`);
  const architecture = await design(
    `${ENTRY} cache c  ${names.map((name) => `app_server ${name}  flow to_${name} { u -> lb -> web -> ${name} -> c }`).join('\n')}`,
  );
  const built = plan(architecture);
  expect(untraced(architecture, built)).toEqual([]);
  expect(untraced(architecture, without(built, 'members', 's63'))).toEqual(['web s63: network', 's63 c: network']);
});

test('the users of a system need an entry', async () => {
  const architecture = await design('users u { rate: 5/s }  system shop { app_server web }  u -> web');
  expect(untraced(architecture, plan(architecture, { ...NO_PREVIOUS_EXPORT, system: 'shop' }))).toEqual(['u web: entry']);
});

describe('As deployed', () => {
  const exported = async (text: string) => exportDesign({ architecture: await design(text) }, { target: 'terraform', previous: null });

  test('a miss that the DNS handles breaks its flow and its expectation', async () => {
    const result = await exported(`${MISS}  expect availability(page) > 99%`);
    expect(blockingOf(result)).toMatchObject([{ message: expect.stringMatching(/^The flow `image` .* `edge` has no way to `files`/) }]);
    expect(result.verdict).toMatch(/^As deployed, 1 of 3 expectations fails\. `availability\(image\) > 99%` cannot hold/);
    expect(blockingOf(await exported(MISS.replace('on miss ', '')))).toEqual([]);
  });

  test('an expectation that needs a component of the owner is not known', async () => {
    const architecture = await design(`${ENTRY} key_value_store kv { engine: etcd }  flow f { u -> lb -> web -> kv }  expect p50(f) < 9s`);
    expect((await judgeDeployed(architecture, plan(architecture))).verdicts).toMatchObject([
      { passed: null, reason: 'the export leaves out `kv`' },
    ]);
  });
});
