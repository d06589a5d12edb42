import { describe, expect, test } from 'vitest';
import { exportDesign } from '../../../../src/api/export.js';
import { furtherNotes, rankedDifferences } from '../../../../src/features/export/judgement/differences/ranking.js';
import { reconcile, type ExportTarget } from '../../../../src/features/export/index.js';
import { built } from '../built/index.js';
import { design } from '../design.js';

async function exported(text: string, target: ExportTarget = 'terraform', previous: string | null = null) {
  const result = await exportDesign({ architecture: await design(`users u { rate: 5/s }  app_server app\n${text}`) }, { target, previous });
  return {
    ...result,
    file: (name: string) => result.files.find(({ path }) => path === name)?.text ?? '',
    refusals: result.consequences!.filter(({ about }) => about === 'protection').map(({ message }) => message),
  };
}

describe('A gateway with OIDC and without an identity provider', () => {
  const text = 'api_gateway door { authentication: oidc  authorization: scopes  rate_limit: 500/s }  flow f { u -> door -> app }';

  test('has required variables in Terraform', async () => {
    const { file, files, refusals } = await exported(text);
    const given = { door_token_issuer: 'https://login', door_token_audience: 'shop', door_token_scopes: 'buy' };
    const resources = built({ files }, given);
    expect(resources.values('aws_apigatewayv2_route').filter(({ target }) => target)).toMatchObject([
      { authorization_type: 'JWT', authorization_scopes: ['buy'] },
    ]);
    expect(resources.values('aws_apigatewayv2_authorizer')).toMatchObject([
      { jwt_configuration: [{ issuer: 'https://login', audience: ['shop'] }] },
    ]);
    for (const name of Object.keys(given)) {
      expect(new RegExp(`variable "${name}" \\{[^]*?\\n\\}`).exec(file('variables.tf'))![0]).not.toContain('default');
    }
    expect(refusals).toEqual([]);
  });

  test('is provided in Kubernetes only after a manual step', async () => {
    expect((await exported(text, 'kubernetes')).file('README.md')).toMatch(
      /the flow `f` can fail or run unprotected.*`door` +\| This export, after the manual step above/s,
    );
    expect((await exported(text)).file('README.md')).toMatch(/`authentication: oidc` +\| `door` +\| This export +\|/);
  });

  test('has empty settings in the CDK, which it rejects', async () => {
    const { file } = await exported(text, 'cdk');
    const empty = { door: '' };
    expect(JSON.parse(file('cdk.json'))).toMatchObject({ context: { tokenIssuers: empty, tokenAudiences: empty, tokenScopes: empty } });
    expect(file('lib/config.ts')).toContain("texts('tokenIssuers', ['door'], '^https://\\\\S+$')");
  });
});

test.each([
  ['cdn c  load_balancer x { authentication: oidc }  flow f { u -> c -> x -> app }', 'under the host name of `c`'],
  ['cdn c  load_balancer x { authentication: mtls }  flow f { u -> c -> x -> app }', 'end at `c`'],
  ['cdn c  load_balancer x { rate_limit: 9/s per client }  flow f { u -> c -> x -> app }  u -> x', 'can forge'],
  ['load_balancer x { rate_limit: 5/min per client }  flow f { u -> x -> app }', '10 requests in 60 s'],
  ['waf x { rate_limit: 9/s }  load_balancer b { rate_limit: 90/s }  flow f { u -> x -> b -> app }', '5400 requests in 60 s'],
  ['waf x  load_balancer b { layer: l4 }  flow f { u -> x -> b -> app }', 'cannot check the requests of `b`'],
  ['waf x  cdn c  load_balancer b  worker w  flow f { u -> x -> c -> b -> app }  w -> b', 'the origin `b` is public'],
  ['waf x  cdn c  api_gateway g  flow f { u -> x -> c -> g -> app }', 'the origin `g` is public'],
  ['waf x { existing: on }  load_balancer b  flow f { u -> x -> b -> app }', 'Attach its web ACL'],
  ['waf x  api_gateway g  function fn  flow f { u -> x -> g -> fn }', 'cannot check the requests of `g`'],
  ['waf x { public: off }  load_balancer b { public: on }  flow f { u -> x -> b -> app }', 'the public `b`'],
  ['api_gateway x { public: off  authentication: oidc }  flow f { u -> x -> app }', 'only one authorizer'],
  ['api_gateway x { rate_limit: 9/s }  function fn  flow f { route: "GET /a/:id"  u -> x -> fn }', 'each route'],
  ['load_balancer x { public: off  encryption: in_transit }  flow f { u -> x -> app }', 'Write `tls: terminate`'],
  ['load_balancer b  app_server x { encryption: in_transit }  flow f { u -> b -> x }', '`tls: reencrypt`'],
  ['kind strict extends api_gateway { validate_requests: on }  strict x  flow f { u -> x -> app }', '`validate_requests`'],
])('AWS refuses %s', async (text, reason) => {
  const { refusals } = await exported(text);
  expect(refusals).toEqual([expect.stringContaining(reason)]);
  expect(refusals[0]).toMatch(/^`x`: /);
});

test.each([
  'waf x { rate_limit: 9/s per client }  cdn c  waf w  load_balancer b { rate_limit: 90/s }  flow f { u -> x -> c -> w -> b -> app }',
  'waf x { rate_limit: 9/s per client }  cdn c  load_balancer b  flow f { u -> x -> c -> b -> app }',
  'cdn c  load_balancer x { rate_limit: 9/s per client }  flow f { u -> c -> x -> app }',
  'waf x { rate_limit: 9/s per client }  api_gateway g  flow f { u -> x -> g -> app }',
  'load_balancer b { tls: reencrypt }  app_server x { encryption: both }  flow f { u -> b -> x }',
  'kind small extends function { concurrency_limit: 3 }  small x  app -> x',
])('AWS has %s', async (text) => {
  expect((await exported(text)).refusals).toEqual([]);
});

test.each([
  ['waf x  system s { api_gateway g  function fn }  u -> x -> g -> fn', 1],
  ['waf x  system s { load_balancer b  app_server app }  u -> x -> b -> app', 0],
  ['sql_database db  system s { backup x { of: [db]  immutable: on } }', 1],
  ['sql_database db  backup x { of: [db]  immutable: on }  system s { function fn }', 0],
])('one system of %s lacks %i', async (text, count) => {
  const { consequences } = await exportDesign(
    { architecture: await design(`users u  ${text}`) },
    { target: 'terraform', previous: null, system: 's' },
  );
  expect(consequences!.filter(({ about }) => about === 'protection')).toHaveLength(count);
});

test('the copies of an immutable backup are locked', async () => {
  const text =
    'region a "eu-west-1" { sql_database db }  region b "us-east-1"  backup x { of: [db]  keep: 35d  copy_to: b  immutable: on }';
  const resources = built(await exported(text));
  expect(resources.values('aws_backup_vault_lock_configuration.copies')).toMatchObject([
    { region: 'us-east-1', backup_vault_name: resources.values('aws_backup_vault.copies')[0]!.name, min_retention_days: 35 },
  ]);
  expect((await exported(text, 'cdk')).file('lib/stacks.ts')).toContain('lockDays: [35]');
});

test('protections of programs and of existing components are named', async () => {
  const { notes, refusals, file } = await exported(`
    load_balancer b { existing: on  connection_limit: 9 }  web_server web { authentication: oidc }  flow f { u -> b -> web }`);
  expect(refusals).toEqual([]);
  expect(notes.join('\n')).toMatch(
    /Your programs must .* `authentication: oidc` of `web`\.\n.*outside this export .* `connection_limit` of `b`/,
  );
  expect(file('README.md')).toMatch(/`authentication: oidc` +\| `web` +\| Your program/);
});

test('differences are ranked: exposure, loss of data, outage, cost', async () => {
  const { files, kept } = await exported('sql_database db  app -> db', 'terraform', null);
  const { manifest } = reconcile(files, null, new Map(), { kept });
  const edited = await exported(
    'load_balancer b { connection_limit: 900 }  u -> b -> app  flow f { u -> app }',
    'terraform',
    manifest.text,
  );
  expect([...new Set(rankedDifferences(edited).map(({ harm = 'outage' }) => harm))]).toEqual(['exposure', 'data', 'outage', 'cost']);
  expect(edited.file('README.md')).toContain('## As deployed\n\n- **Warning.** `b`: `connection_limit` is not exported');
  expect(furtherNotes(edited).join()).not.toContain('connection_limit');
});

test('the README names an expectation that fails as designed too', async () => {
  const { file } = await exported('load_balancer b  flow f { u -> b -> app }  expect mean(f) < 1us');
  expect(file('README.md')).toMatch(/`mean\(f\) < 1us` fails as designed \(.+\), and fails as deployed/);
});

test('a budget that already fails allows no added cost', async () => {
  const { consequences, notes } = await exported('load_balancer b  flow f { u -> b -> app }  expect cost() < $1/mo');
  expect(consequences).toMatchObject([{ about: 'cost', isBlocking: true }]);
  expect(notes.join()).toContain('`cost() < $1/mo` fails as designed');
});

test('Compose says that its scenarios are not judged', async () => {
  const { file, consequences } = await exported(
    'flow f { u -> app }  scenario s { at 1s: slow app by 2x  expect mean(f) < 1s }',
    'compose',
  );
  expect(consequences).toMatchObject([{ about: 'unknown', isBlocking: true }]);
  expect(file('README.md')).toContain('The expectations in `s` are not known as deployed');
  expect(file('README.md')).not.toContain('None.');
});

describe('Kubernetes', () => {
  test('needs the provider of a gateway before it applies anything', async () => {
    const { file, refusals } = await exported('api_gateway door { authentication: oidc }  flow f { u -> door -> app }', 'kubernetes');
    expect(file('kustomization.yaml')).toContain('- path: door.oidc.yml\n');
    expect(file('door.oidc.yml')).toBe('');
    expect(file('door.oidc.yml.example')).toContain('issuer: https://login.invalid');
    expect(refusals).toEqual([]);
  });

  test('refuses the authentication of a gateway behind a load balancer', async () => {
    const text = 'load_balancer b  api_gateway door { authentication: oidc }  flow f { u -> b -> door -> app }';
    expect((await exported(text, 'kubernetes')).refusals).toEqual([expect.stringMatching(/^`door`: `authentication: oidc`/)]);
  });

  test.each(['sql_database x {', 'message_queue x {', 'key_value_store x {', 'file_storage x {', 'cache x { persistence: on', 'loki x {'])(
    'never changes the storage class of %s }',
    async (start) => {
      for (const [before, after] of [
        ['none', 'at_rest'],
        ['at_rest', 'none'],
        ['at_rest', 'at_rest'],
      ]) {
        const { files, kept } = await exported(`${start} encryption: ${before} }  app -> x`, 'kubernetes');
        const { manifest } = reconcile(files, null, new Map(), { kept });
        const next = await exported(`${start} encryption: ${after} }  app -> x`, 'kubernetes', manifest.text);
        expect(next.files.some(({ text }) => /: (?:shared-files-)?encrypted$/m.test(text))).toBe(before === 'at_rest');
        expect(next.refusals).toEqual(before === 'none' ? [expect.stringContaining('keep their storage class')] : []);
      }
    },
  );
});

test.each([
  ['cache x { replication_factor: 2 }', 'replication_factor: 2'],
  ['cache x { replicas: 2 }', 'replicas: 2'],
  ['kind pair extends cache { replication_factor: 2 }  pair x', 'replication_factor: 2'],
  ['kind pair extends cache { replicas: 2 }  pair x', ': 2'],
  ['key_value_store x { engine: redis  replication_factor: 2 }', 'replication_factor: 2'],
  ['message_queue x { engine: redis  replicas: 2 }', 'replicas: 2'],
  ['cache x { replication_factor: 1 }', null],
  ['cache x { replication_factor: 2  managed: on }', null],
  ['key_value_store x { engine: redis }', null],
  ['sql_database x { replication_factor: 2 }', null],
])('Kubernetes lacks a stated standby of `%s`: %s', async (store, setting) => {
  const { refusals } = await exported(`${store}  u -> app -> x`, 'kubernetes');
  expect(refusals).toEqual(setting ? [expect.stringContaining(`${setting}\` is not exported, because it runs as one pod`)] : []);
});
