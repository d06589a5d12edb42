import { describe, expect, test } from 'vitest';
import { gapsOf } from '../../../../../src/catalogue/aws-plan/tracing/gaps.js';
import { aliasesOf } from '../../../../../src/features/export/programs/application/aliases.js';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { builtText } from '../../built/index.js';
import { design } from '../../design.js';
import { notesOf, planned } from '../../planned.js';

const BASE = 'users u { rate: 5/s }  region eu "eu-west-1"  app_server api { in: eu }\n';
const exported = async (text: string, target: Parameters<typeof exportArchitecture>[1]) => {
  const { files, warnings } = exportArchitecture(await design(text), target);
  return { text: builtText({ files }), warnings: JSON.stringify(warnings) };
};

describe('DNS', () => {
  const named = (check: string, first: string, rest = '') =>
    planned(`${BASE} ${rest}
      load_balancer a { tls: terminate  health_check: { path: "/a" } }  load_balancer b { tls: terminate  health_check: { path: "/b" } }
      dns names { routing: failover  primary: ${first}  secondary: b  health_check: { ${check} } }
      a -> api  b -> api`);

  test.each([
    ['failures: 2', 'a', '', '/a /b'],
    ['failures: 2', 'c', 'cdn c { origin: a }', '/a /b'],
    ['path: "/"', 'a', '', '/ /'],
    ['path: "/own"', 'a', '', '/own /own'],
  ])('the path of a check with `%s` of %s', async (check, first, rest, paths) => {
    expect(
      (await named(check, first, rest)).domains[0]!.records.filter(({ subdomain }) => !subdomain)
        .map(({ health }) => health?.path)
        .join(' '),
    ).toBe(paths);
  });

  test('warns of a guessed path, and names the input for the domain', async () => {
    const plan = await named('failures: 2', 'g', 'api_gateway g  function f  g -> f');
    expect(plan.notes.find(({ message }) => message.includes('`g` counts as down'))?.warning).toBe('action');
    expect(notesOf(plan, 'names')).toContain('`names_domain`');
  });
});

test.each([
  ['terraform', 'us_availability_zones'],
  ['cdk', 'existing.us.zones'],
] as const)('%s names the calls that a failover leaves, and the input for zones', async (target, input) => {
  const { text, warnings } = await exported(
    `${BASE} sql_database db1 { in: eu }
    region us "us-west-1" { app_server api2  sql_database db2 { follows: db1 } }
    flow f { u -> api2 -> db1: write }`,
    target,
  );
  expect(text).toContain('`api2` still calls `db1`');
  expect(text).not.toContain('services write to');
  expect(warnings).toContain(input);
  expect(warnings).not.toContain('eu-west-1a');
});

describe('A caller of a CDN', () => {
  const calling = (call: string) =>
    `${BASE} cdn c { origin: files }  region us "us-east-1" { object_storage files  app_server near }  flow f { u -> ${call} }`;

  test.each([
    ['purge', true],
    ['publish', true],
    ['write', false],
  ])('with %s may invalidate: %s', async (operation, may) => {
    const plan = await planned(calling(`near -> c: ${operation}`));
    expect(plan.regions[1]!.services[0]!.uses[0]!.actions.includes('cloudfront:CreateInvalidation')).toBe(may);
    expect(notesOf(plan, 'c').includes('needs a `write`')).toBe(operation === 'publish');
  });

  test('gets the ID of the distribution', async () => {
    expect((await exported(calling('near -> c: purge'), 'terraform')).text).toMatch(
      /C_DISTRIBUTION_ID"\s+value = module.c.aws_cloudfront_distribution.this.id/,
    );
  });

  test('in another region than the origin breaks its flow', async () => {
    const text = calling('api -> c: purge');
    expect(gapsOf(await design(text), await planned(text)).map(({ cause }) => cause)).toContain(
      '`api` has no way to `c`, because it gets no permission',
    );
  });
});

describe('Variables of callees with reserved names', () => {
  test.each(['terraform', 'cdk', 'compose', 'kubernetes'] as const)('have the name of the design in %s', async (target) => {
    const { text } = await exported(
      `${BASE} app_server tasks { in: eu }  sql_database main { in: eu }  external_service security
      flow f { u -> api -> tasks  api -> main: read  api -> security }`,
      target,
    );
    for (const name of ['TASKS_URL', 'MAIN_ADDRESS', 'MAIN_PASSWORD', 'SECURITY_API_KEY']) expect(text.includes(name), name).toBe(true);
    // The CDK renames the variables of its constructs, so its code has both names.
    for (const name of ['TASKS_2_URL', 'MAIN_2_PASSWORD']) expect(text.includes(name), name).toBe(target !== 'terraform');
  });

  test('leave the names of other callees alone', () => {
    const callees = Object.entries({ aB: 'a_b', a_b: 'a_b_2', app: 'app_2', app_2_x: 'app_2_x' }).map(([id, prefix]) => ({ id, prefix }));
    expect([...aliasesOf(['A_B_URL', 'A_B_2_TLS', 'APP_2_URL', 'APP_2_X_URL'], callees)]).toEqual([['APP_2_URL', 'APP_URL']]);
  });
});

test('the README of a design without a VPC has no NAT gateways', async () => {
  const { text } = await exported(
    'users u { rate: 1/s }  api_gateway g  function f  external_service psp  u -> g -> f -> psp',
    'terraform',
  );
  expect(text).toContain('## External services');
  expect(text).not.toMatch(/NAT gateway|private subnets/);
});

test('the CDK creates the vault that a backup copies to, also with long names', async () => {
  const { text } = await exported(
    `${BASE} region us "us-east-1"  sql_database db { in: eu }
    backup nightly_copies_of_all_the_orders { of: [db]  copy_to: us }`,
    'cdk',
  );
  const [created, used] = [/vaults:\[(config.+?copies')/, /vault:(config.+?copies')/].map(
    (pattern) => pattern.exec(text.replace(/\s|props\./g, ''))![1],
  );
  expect(created).toBe(used);
});
