/** A call passes only with an address, a route, a certificate and a principal. The ordinary designs get all four. */
import { describe, expect, test } from 'vitest';
import { gapsOf } from '../../../../src/catalogue/aws-plan/tracing/gaps.js';
import type { Plan } from '../../../../src/catalogue/aws-resources/plan.js';
import { rulesOf, selects } from '../../../../src/catalogue/plan-parts/request-match.js';
import { blockingOf } from '../../../../src/features/export/judgement/differences/consequence.js';
import { withDifferences } from '../../../../src/features/export/judgement/differences/index.js';
import { draftOf, type ExportTarget } from '../../../../src/features/export/index.js';
import { design } from '../design.js';
import { notesOf, only, planned } from '../planned.js';

const TOOLS = ['terraform', 'cdk'] as const;

async function exportOf(source: string, target: ExportTarget) {
  const architecture = await design(source);
  const draft = draftOf(architecture, target, null, {});
  const exported = withDifferences(architecture, draft);
  const own = exported.files.filter(({ path }) => !/^modules\/|^lib\/construc|README/.test(path));
  return {
    ...exported,
    text: own.map(({ text }) => text).join('\n'),
    said: [...exported.notes, ...exported.warnings.map(({ message }) => message)].join('\n'),
    blocking: blockingOf(exported).map(({ message }) => message),
  };
}

async function gapsIn(source: string, change = (built: Plan): Plan => built): Promise<string[]> {
  const gaps = gapsOf(await design(source), change(await planned(source)));
  return gaps.map(({ call, effect }) => `${call?.from ?? ''} ${call?.to ?? ''}: ${call?.lack ?? ''}, ${effect}`);
}

describe('A program that calls a load balancer', () => {
  const inner = (properties = 'tls: terminate  public: off', way = 'inner', more = ''): string => `
    region eu "eu-west-1" { load_balancer entry { tls: terminate }  app_server web  load_balancer inner { ${properties} }  app_server stock }
    users people { rate: 10/s }  ${more}
    flow browse { people -> entry -> web -> ${way} -> stock }`;
  const NAMED = inner(undefined, 'names -> inner', 'dns names "stock.example.com"');
  const EVENTS = `
    region eu "eu-west-1" {
      load_balancer entry { tls: terminate }  app_server collector  message_queue raw { engine: kinesis }
      worker enrich { image: "enrich:1"  env: { IGLU_URL: iglu_entry.url + "/api" } }
      load_balancer iglu_entry { tls: terminate }  app_server iglu
    }
    users browsers { rate: 100/s }  users analysts { rate: 1/min }
    flow track { browsers -> entry -> collector -> raw: publish  raw ~> enrich -> iglu_entry -> iglu }
    flow add_schema { analysts -> iglu_entry -> iglu }`;

  test.each([
    ['terraform', inner(), /INNER_URL += "https:\/\/\$\{var\.inner_domain\}:443"/],
    ['cdk', inner(), /INNER_URL: .*https:\/\/.*config\.domains\.inner\b/],
    ['terraform', NAMED, /INNER_URL += "https:\/\/\$\{var\.names_domain\}:443"/],
    ['cdk', NAMED, /INNER_URL: .*https:\/\/.*config\.domains\.names\b/],
    ['terraform', EVENTS, /IGLU_URL += "https:\/\/\$\{var\.iglu_entry_domain\}:443\/api"/],
    ['cdk', EVENTS, /IGLU_URL:\s.*https:\/\/.*config\.domains\.igluEntry\b/],
    ['terraform', inner('tls: none  public: off'), /INNER_URL += "http:\/\/\$\{module\.inner\.host\}:80"/],
  ] as const)('gets a name of its certificate, with %s in case %#', async (target, source, variable) => {
    const { text, blocking } = await exportOf(source, target);
    expect(text).toMatch(variable);
    expect(blocking).toEqual([]);
  });

  test('needs the record of the owner only without a `dns`', async () => {
    expect(notesOf(await planned(inner()), 'inner')).toContain('`inner_domain`');
    expect(notesOf(await planned(NAMED), 'inner')).not.toContain('_domain');
  });

  test('gets the name that CloudFront has for it', async () => {
    const source = inner(
      'tls: terminate',
      'inner',
      'cdn edge  dns site "shop.example"  flow page { people -> site -> edge -> inner -> stock }',
    );
    expect(only(await planned(source)).balancers[1]!.host).toEqual({ from: 'domain', domain: 'site', subdomain: 'inner-origin' });
    expect(await gapsIn(source)).toEqual([]);
  });

  test.each([
    [inner('tls: terminate  public: on'), 'public entry'],
    [inner('tls: terminate  public: off  authentication: oidc'), 'sign-in'],
    [inner(undefined, 'inner', 'dns names "a.example" { routing: weighted  targets: [entry, inner] }'), 'shared name'],
  ])('has a gap in case %#', async (source, lack) => {
    expect(await gapsIn(source)).toEqual([`web inner: ${lack}, fail`]);
  });

  test('has a gap when the certificate is for another domain', async () => {
    const other = (built: Plan): Plan => JSON.parse(JSON.stringify(built).replace('"domains":["names"]', '"domains":["other"]')) as Plan;
    expect(await gapsIn(NAMED, other)).toEqual(['web inner: certificate, fail']);
  });

  test('cannot call a server with TLS directly', async () => {
    const source =
      'users u { rate: 1/s }  load_balancer entry  app_server web  web_server api { tls: terminate }  u -> entry -> web -> api';
    expect(await gapsIn(source)).toEqual(['web api: plain text, fail']);
  });
});

describe('Users at a bucket', () => {
  const direct = (upload: string, more = ''): string => `
    region eu "eu-west-1" {
      api_gateway gateway  function lister  function tickets  function thumbs  key_value_store table { engine: dynamodb }  object_storage photos
    }
    users people { rate: 10/s }  ${more}
    flow list { share: 10%  route: "GET /uploads"  people -> gateway -> lister -> table: read }
    flow ask { share: 40%  route: "POST /uploads"  people -> gateway -> tickets -> table: write  tickets ~> thumbs }
    flow upload { ${upload} }`;
  const SIGNED = direct('people -> photos: write { signed_by: tickets }');

  test.each(TOOLS)('fail `--strict` in %s without a signer', async (target) => {
    const { blocking, text } = await exportOf(direct('people -> photos: write'), target);
    expect(blocking).toEqual([expect.stringMatching(/^The flow `upload` .* write `\{ signed_by: tickets \}`/)]);
    expect(text).not.toMatch(/cors_methods|corsMethods/);
  });

  test.each([
    ['people -> photos: write', ['tickets', 'lister']],
    ['people -> photos: read', ['lister', 'tickets']],
    ['people -> photos: read  people -> gateway -> tickets -> photos: write', ['tickets', 'lister']],
  ])('with %s have the programs that answer them as possible signers', async (upload, signers) => {
    const source = direct(upload);
    expect(gapsOf(await design(source), await planned(source))[0]?.call).toMatchObject({ lack: 'signature', signers });
  });

  test.each([
    ['terraform', /PHOTOS_BUCKET/, /cors_methods += \["POST", "PUT"\]/],
    ['cdk', /photos\.linksAs\('PHOTOS'\)/, /corsMethods: \['POST', 'PUT'\]/],
    ['compose', /PHOTOS_PUBLIC_ENDPOINT: "?http:\/\/127\.0\.0\.1:80\d\d/, /VGW_CORS_ALLOW_ORIGIN: ["']\*/],
    ['kubernetes', /PHOTOS_BUCKET/, /Give `tickets` the permission for these calls, and the bucket a CORS rule for POST and PUT/],
  ] as const)('give their signer the bucket in %s', async (target, variable, cors) => {
    const { text, said, blocking } = await exportOf(SIGNED, target);
    expect(text).toMatch(variable);
    expect(text + said).toMatch(cors);
    expect(blocking.join()).not.toContain('photos');
  });

  test.each([
    ['people -> photos: read', ['GET', 'HEAD'], 's3:GetObject', 's3:PutObject'],
    ['route: "DELETE /photos/:id"  people -> photos: write', ['DELETE'], 's3:DeleteObject', 's3:GetObject'],
  ])('with %s get only its methods and permissions', async (call, corsMethods, needed, other) => {
    const { managed } = only(await planned(direct(`${call} { signed_by: tickets }`)));
    expect(managed.find(({ is }) => is === 'bucket')).toMatchObject({ corsMethods });
    const holders = (action: string): string[] => managed.flatMap((each) => (JSON.stringify(each).includes(action) ? each.origin.key : []));
    expect([holders(needed), holders(other)]).toEqual([['tickets'], []]);
  });

  test('need a signer in the region of the bucket', async () => {
    const source = direct('people -> photos: write { signed_by: far }', 'region us "us-east-1" { function far }');
    expect(await gapsIn(source)).toEqual(['people photos: signature, fail']);
  });

  test('need a signer with the permission', async () => {
    const without = (built: Plan): Plan => JSON.parse(JSON.stringify(built).replace(',"s3:PutObject"', '')) as Plan;
    expect([await gapsIn(SIGNED), await gapsIn(SIGNED, without)]).toEqual([[], ['people photos: signature, fail']]);
  });

  test('get no permission from a signer at another callee', async () => {
    const source = direct('people -> table: write { signed_by: thumbs }');
    expect(await gapsIn(source)).toEqual(['people table: credentials, fail']);
    expect(only(await planned(source)).managed.find(({ origin }) => origin.key === 'thumbs')).toMatchObject({ uses: [] });
  });

  test('in a standby region get URLs from the signer there', async () => {
    const source = `region eu "eu-west-1" { api_gateway gateway  function tickets  object_storage photos }  region us "us-east-1"
      users people { rate: 1/s }  disaster_recovery plan { strategy: warm_standby  primary: eu  secondary: us }
      flow upload { people -> gateway -> tickets  people -> photos: write { signed_by: tickets } }`;
    expect(await gapsIn(source)).toEqual([]);
    expect((await planned(source)).regions[1]!.managed.find(({ is }) => is === 'bucket')).toMatchObject({ corsMethods: ['POST', 'PUT'] });
  });
});

test.each([
  ['message_queue x { engine: sqs }', 'x: publish'],
  ['message_queue x { engine: kinesis }', 'x: publish'],
  ['identity_provider x { public: off }', 'x'],
  ['api_gateway x { public: off }  function f', 'x -> f'],
])('users have no credentials for %s', async (components, way) => {
  expect(await gapsIn(`users u { rate: 1/s }  ${components}  flow a { u -> ${way} }`)).toEqual(['u x: credentials, fail']);
});

describe('A CORS preflight', () => {
  const notes = (properties = '', more = ''): string => `
    api_gateway gateway { ${properties} }  function get_note  function update_note  users writers { rate: 5/s }  ${more}
    flow get { route: "GET /notes/:id"  writers -> gateway -> get_note }
    flow update { route: "PUT /notes/:id"  writers -> gateway -> update_note }`;
  const ANSWER = /allow_origins|preflights: /;

  test.each(TOOLS)('gets an answer without cookies from a gateway in %s, and reaches no function', async (target) => {
    const { text, files, said } = await exportOf(notes(), target);
    expect(text).toMatch(ANSWER);
    expect(text).not.toContain('OPTIONS');
    expect(files.map((each) => each.text).join()).not.toMatch(/allow_?credentials/i);
    expect(said).toContain('answers CORS preflights for any origin');
  });

  test.each([
    notes('authentication: session'),
    notes('public: off'),
    notes('', 'flow ask { route: "OPTIONS /*"  writers -> gateway -> get_note }'),
    'users u { rate: 1/s }  api_gateway gateway  app_server web  flow f { route: "PUT /notes"  u -> gateway -> web }',
  ])('is left to the code in case %#', async (source) => {
    expect(only(await planned(source)).managed.find(({ is }) => is === 'gateway')).toMatchObject({ answersPreflights: false });
  });

  const site = (...routes: (readonly [route: string, to: string])[]): string =>
    `users u { rate: 1/s }  load_balancer entry  app_server pages  app_server api  app_server admin
    ${[['/*', 'pages'], ...routes].map(([route, to], index) => `flow f${index} { route: "${route}"  u -> entry -> ${to} }`).join('\n')}`;

  test('reaches the target of its request at a load balancer', async () => {
    const built = await planned(
      site(['PUT /api/*', 'api'], ['DELETE /api/users/:id', 'admin'], ['POST /api/contact', 'pages'], ['GET /api/*', 'admin']),
    );
    const rules = rulesOf(only(built).balancers[0]!.targets);
    const targetOf = (path: string): string =>
      rules.find(({ match }) => selects(match, { method: 'OPTIONS', path }, 'wildcards and methods'))?.target.service ?? 'pages';
    expect(['/api/posts', '/api/users/7', '/api/contact', '/about'].map(targetOf)).toEqual(['api', 'admin', 'pages', 'pages']);
    expect(notesOf(built, 'entry')).toContain('`api` gets all CORS preflights of `/api/*`, and must also allow the methods of `admin`');
  });
});

describe('Behind a CDN', () => {
  const login = (route: string): string => `
    region eu "eu-west-1" { cdn edge { ttl: 5m  hit_ratio: 80% }  load_balancer entry { tls: terminate }  app_server site  sql_database db }
    dns names "news.example.com" { targets: [edge] }  users readers { rate: 50/s }
    flow browse { share: 95%  readers -> edge -> entry -> site -> db: read }
    flow login { ${route}  readers -> edge -> entry -> site -> db: write }`;

  test.each(TOOLS)('a write that loses its cookie fails `--strict` in %s, until it has a route', async (target) => {
    expect((await exportOf(login(''), target)).blocking).toEqual([expect.stringMatching(/^The flow `login` .* removes `Set-Cookie`/)]);
    expect((await exportOf(login('route: "POST /login"'), target)).blocking).toEqual([]);
  });

  test.each([
    ['GET /orders/:id', true],
    ['GET /app.js', false],
    ['GET /', false],
  ])('a bucket that serves %s has a note on single-page applications: %s', async (route, hasNote) => {
    const built = await planned(
      `cdn edge  object_storage site  users u { rate: 1/s }  flow app { route: "${route}"  u -> edge -> site: read }`,
    );
    expect(notesOf(built, 'edge').includes('`index.html` only at `/`')).toBe(hasNote);
  });
});
