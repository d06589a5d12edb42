// Each setting that an old folder kept on AWS, as its manifest lists it and as its release implies it.
import { describe, expect, test } from 'vitest';
import { withEditable } from '../../../../src/api/editable.js';
import { exportArchitecture, MANIFEST, type Exported } from '../../../../src/features/export/index.js';
import { withTexts } from '../../../../src/features/export/folder/manifest.js';
import { recordOf } from '../../../compatibility/upgrades/folders.js';
import { design } from '../design.js';
import { exportOver, listRefusals } from '../earlier-export.js';
import { listDropped, listRefused, openOldFolder, type Old } from './old-folder.js';

const USERS = 'users u { rate: 5/s }\n';
const SERVICE = `${USERS}load_balancer entry\napp_server web\nflow f { u -> entry -> web }`;
const TWO_SERVICES = `${SERVICE}\napp_server admin\nflow g { route: "POST /admin"  u -> entry -> admin }`;
const SITE = `${USERS}cdn site\nobject_storage files\nflow f { u -> site -> files: read }`;
const CACHED = `${USERS}cdn site\nload_balancer entry\napp_server web\nflow f { route: "GET /news"  u -> site: read -> entry -> web }`;
const api = (properties = '', route = '') =>
  `${USERS}api_gateway door { ${properties} }\nfunction fn\nflow f { ${route}  u -> door -> fn }`;
const consumer = (engine: string) =>
  `${USERS}app_server web\nmessage_queue jobs { engine: ${engine} }\nfunction fn\nflow f { u -> web -> jobs: publish  jobs ~> fn }`;
const UPLOADS = `${USERS}app_server web\nobject_storage files\nfunction fn\nflow f { u -> web -> files: write  files ~> fn }`;
const DATABASE = `app_server web { env: { DATABASE_URL: db.url } }\nsql_database db { logins: master }\nweb -> db`;
const POOL = `${USERS}identity_provider accounts { case_sensitive: on }\nflow f { u -> accounts: login }`;

const copied = (...behaviour: string[]): Old => ({ lists: { behaviour } });
const codeOf = ({ files }: Exported): string => files.flatMap(({ path, text }) => (/^lib\/[\w-]+\.ts$/.test(path) ? text : [])).join('\n');

function applyEdit(text: string, { refusals }: Exported, line: string): Promise<string> {
  const changes = refusals.flatMap(({ edit, message }) => (edit && message.includes(line) ? edit.changes : []));
  const disk = { read: () => undefined, list: () => [] };
  return withEditable({ uri: 'file:///designs/design.arch', text }, disk, async (editable) => editable.edited(changes));
}

const READER = ['and a standby', 'and a standby, 1 read replica'] as const;

describe('A setting that the language can state', () => {
  test.each<[line: string, text: string, built: RegExp, ...Old[]]>([
    [
      '`payload_format: v2` in `door`, at design.arch:2',
      api('api_type: rest'),
      /^(?![\s\S]*payloadFormat)/,
      { release: '0.5' },
      copied('door.payload_format=v2'),
    ],
    ['`rate_limit: 2/s` in `door`', api('rate_limit: 2/s per client'), /rate: 2,/, { release: '0.2' }, copied('door.throttle=2')],
    [
      '`{ batch: 10, linger: 1s }` after the call to `fn` at design.arch:5',
      consumer('sqs'),
      /batchSize: 10\b/,
      { release: '0.2' },
      copied('fn.queue_batch=10'),
    ],
    ['`{ batch: 100, linger: 1s }`', consumer('kinesis'), /batchSize: 100\b/, { release: '0.2' }, copied('fn.stream_batch=100')],
    ['`max_receives: 4` in `jobs`', consumer('kinesis'), /retries: 3\b/, copied('fn.stream_retries=3')],
    [
      '`{ retries: 0 }`',
      'schedule nightly { every: 1d }\nfunction fn\nflow f { nightly -> fn }',
      /asyncRetries: 0/,
      { release: 'before 0.3' },
      copied('fn.async_retries=0'),
    ],
    [
      '`visibility_timeout: 180s`',
      consumer('sqs'),
      /visibility: Duration.seconds\(180\)/,
      { release: '0.2', built: [/(?<=visibility: Duration.seconds\()\d+/, '180'] },
      copied('jobs.visibility_timeout=180'),
    ],
    ['`{ envelope: on }`', UPLOADS, /^(?![\s\S]*Records)/, { release: '0.5' }, copied('files.events=eventbridge')],
    [
      '`replication_factor: 3`',
      'sql_database db { replicas: 1 }',
      /[rR]eplicas: 1\b/,
      { release: '0.2', built: READER },
      { lists: { sizes: ['db=readers'] }, built: READER },
    ],
    [
      '`instance: "db.r6g.large"`',
      'document_database db { concurrency: 8 }',
      /r6g\.large/,
      { release: '0.2', built: ['r6g.2xlarge', 'r6g.large'] },
    ],
    [
      '`instance: "kafka.m7g.large"`',
      'message_queue log { concurrency: 8 }',
      /m7g\.large/,
      { lists: { sizes: ['log=size'] }, built: ['m7g.2xlarge', 'm7g.large'] },
    ],
    [
      '`instance: "cache.r7g.xlarge"`',
      'cache pages',
      /r7g\.xlarge/,
      { lists: { sizes: ['pages=type'] }, built: ['m7g.large', 'r7g.xlarge'] },
    ],
    [
      '`master_eligible: 3`',
      'search_engine index { engine: opensearch  nodes: 6 }',
      /masters: 3/,
      { release: '0.1' },
      { lists: { extras: ['index=masters'] } },
    ],
    ['`waf entry_waf` and `entry_waf -> entry`', SERVICE, /[fF]irewall/, { lists: { extras: ['entry=firewall'] } }],
    ['`waf site_waf` and `site_waf -> site`', SITE, /EdgeStack/, { lists: { extras: ['site=firewall'] } }],
  ])('stops the export until the design has %s', async (line, text, built, ...folders) => {
    for (const old of folders) {
      const exportInto = await openOldFolder(text, old);
      const refused = await exportInto();
      const { message } = refused.refusals.find((each) => each.message.includes(line)) ?? expect.fail(listRefused(refused));
      expect(codeOf(refused)).not.toMatch(built);
      const stated = await exportInto(await applyEdit(text, refused, line));
      expect(codeOf(stated)).toMatch(built);
      expect(listRefused(stated)).not.toContain(message.split('. To keep')[0]);
      expect(stated.refusals.filter(({ type }) => type !== 'change').length).toBeLessThanOrEqual(
        refused.refusals.filter(({ type }) => type !== 'change').length,
      );
    }
  });
});

test.each(['0.1', 'portal/0.1', '0.2'])('All edits for the folder of %s apply together, and leave no further one', async (release) => {
  const record = recordOf(release);
  const files = new Map(Object.entries(record.cdk!));
  const exportText = async (text: string) => exportArchitecture(await design(text), 'cdk', withTexts(files.get(MANIFEST)!, files));
  const refused = await exportText(record.design);
  expect(refused.refusals.filter(({ edit }) => edit).length).toBeGreaterThan(2);
  const stated = await exportText(await applyEdit(record.design, refused, ''));
  expect([stated.losses, stated.refusals.filter(({ edit }) => edit)]).toEqual([[], []]);
  expect(listRefusals(refused)).toEqual(expect.arrayContaining(listRefusals(stated)));
});

describe('A setting that a running system can need', () => {
  test.each<[component: string, words: string, text: string, ...Old[]]>([
    ['entry', 'managed rules of AWS WAF', SERVICE, { release: '0.1' }],
    [
      'entry',
      'bodies above 8 KiB',
      `${USERS}waf guard\nload_balancer entry\napp_server web\nflow f { u -> guard -> entry { request: 1MiB } -> web }`,
      { release: '0.2' },
      copied('entry.large_bodies=blocked'),
    ],
    ['accounts', 'threat protection', POOL, { release: '0.1' }, { lists: { extras: ['accounts=threat_protection'] } }],
    ['eu', 'NAT gateways', 'region eu "eu-west-1" { object_storage files }', { release: '0.1' }, { lists: { extras: ['eu=nat'] } }],
    [
      'eu',
      'VPC is deleted',
      'region eu "eu-west-1" { object_storage files }',
      { release: '0.2' },
      { lists: { networks: ['eu=own', 'eu=vpc'] } },
    ],
    ['fn', 'leaves the VPC', api(), { release: '0.2' }, { lists: { networks: ['fn=vpc'] } }],
    [
      'web',
      '`DB_ADDRESS`',
      DATABASE,
      { release: '0.5' },
      { lists: { variables: undefined } },
      { lists: { variables: ['web=DB_ADDRESS'] } },
    ],
    ['web', 'TLS mode', DATABASE, { release: '0.5' }, copied('web.sql_urls=bare')],
    ['web', 'into memory', SERVICE, { release: '0.5' }, copied('web.tmp=disk')],
    [
      'inner',
      'name that its certificate covers',
      'app_server web\nload_balancer inner { tls: terminate }\napp_server api\nweb -> inner\ninner -> api',
      { release: '0.5' },
      copied('inner.address=aws'),
    ],
    ['entry', 'no rule selects', TWO_SERVICES, { release: '0.3' }, copied('entry.default_target=admin')],
    ['entry', 'spreads all requests', `${SERVICE.replace(/flow.*/, '')}app_server admin\nu -> entry\nentry -> web\nentry -> admin`, {}],
    ['site', '`Host` header', CACHED, { release: '0.3' }, copied('site.host=origin')],
    ['door', 'pages of any origin', api(), { release: '0.5' }, copied('door.preflights=off')],
    ['door', 'without its authorizer', api('authentication: oidc'), { release: '0.2' }, copied('door.wiring=manual')],
    ['files', 'replaces the notifications', UPLOADS, { release: 'before 0.3' }, copied('files.wiring=manual')],
    [
      'entry',
      'a DNS record for CloudFront',
      `dns name\n${CACHED.replace('u -> site', 'u -> name -> site')}`,
      { release: '0.2' },
      copied('entry.wiring=manual'),
    ],
    [
      'nightly',
      '`RUN_COUNT`',
      'schedule nightly { every: 1d  count: 5 }\nworker job\nflow f { nightly -> job }',
      { release: '0.4' },
      copied('nightly.tasks=per_request'),
    ],
    ['jobs', 'capacity falls', 'spark_cluster jobs { instance: "m5.large" }', { release: '0.2' }, { lists: { sizes: ['jobs=size'] } }],
    ['db', 'README of the last export is missing', 'sql_database db', { release: '0.2', built: [/^\| `db`.*/m, ''] }],
  ])('stops the export until it is accepted: %s, %s', async (component, words, text, ...folders) => {
    const line = new RegExp(`^${component}: .*${words}`, 'm');
    const fresh = exportArchitecture(await design(text), 'cdk');
    expect(listRefused(await exportOver(fresh, text, 'cdk'))).not.toMatch(line);
    for (const old of folders) {
      const exportInto = await openOldFolder(text, old);
      expect(listRefused(await exportInto())).toMatch(line);
      expect(listRefused(await exportInto(text, { notDeployed: [component] }))).not.toMatch(line);
      const accepted = await exportInto(text, { acceptChange: [component] });
      expect(listRefused(accepted)).not.toMatch(line);
      expect(accepted.notes.join('\n')).toMatch(line);
      expect(codeOf(accepted)).toBe(codeOf(fresh));
    }
  });

  test.each<[string, string, Old]>([
    ['a route for every path', TWO_SERVICES.replace('flow f {', '$& route: "/*" '), { release: '0.3' }],
    ['the target that is the default now', TWO_SERVICES, copied('entry.default_target=web')],
  ])('needs no consent for the default target with %s', async (_, text, old) => {
    expect(listRefused(await (await openOldFolder(text, old))())).not.toContain('no rule selects');
  });

  test('does not concern a component that is new', async () => {
    const exportInto = await openOldFolder('app_server web', { release: '0.1' });
    expect(listRefused(await exportInto(SERVICE))).not.toContain('entry:');
  });
});

test.each<[words: string, harm: string | undefined, text: string, ...Old[]]>([
  ['Visitors can no longer register', 'exposure', POOL, { release: '0.3', target: 'terraform' }, copied('accounts.sign_up=open')],
  ['removes `Set-Cookie`', 'exposure', CACHED, { release: '0.4' }],
  ['no longer caches the paths', 'exposure', CACHED, { release: '0.3' }],
  ['only the requests that its routes name', 'exposure', api('', 'route: "GET /a"'), { release: '0.5' }],
  ['`route: "/admin/*"`', 'exposure', TWO_SERVICES, { release: '0.2' }, copied('entry.paths=admin')],
  ['CORS preflights of a `route`', undefined, TWO_SERVICES, { release: '0.5' }, copied('entry.preflights=off')],
  ['`batchItemFailures`', undefined, consumer('sqs'), { release: '0.2' }, copied('fn.partial_failures=off')],
  ['regions of its stores', undefined, consumer('sqs'), { release: '0.2' }, { lists: { contract: ['fn=variables'] } }],
  ['fire without a fault', undefined, SERVICE, copied('entry.false_alarms=on')],
  ['one-time schedule', undefined, 'schedule once { once: on }\nworker job\nflow f { once -> job }', copied('once.start=at')],
])('A setting ends with one line, and without a question: %s', async (words, harm, text, ...folders) => {
  expect(listDropped(await (await openOldFolder(text, {}))())).not.toContain(words);
  for (const old of folders) {
    const exported = await (await openOldFolder(text, old))();
    expect(listRefused(exported)).not.toContain(words);
    expect(
      exported.warnings.filter(({ isMigration, message }) => isMigration && message.includes(words)).map((each) => each.harm),
    ).toContain(harm);
  }
});

describe('A folder without records of its sensitive settings', () => {
  test.each([
    ['fn: A new event source', consumer('kinesis'), consumer('kinesis').replace('function fn', '$& { starting_position: latest }')],
    ['entry: It would move from us-east-1', `region eu "Ireland" { load_balancer entry  app_server web }\n${USERS}u -> entry -> web`, null],
  ])('needs consent for another value: %s', async (line, text, stated) => {
    const exportInto = await openOldFolder(text, { lists: { places: [] } });
    expect(listRefused(await exportInto())).toContain(line);
    if (stated) expect(listRefused(await exportInto(stated))).not.toContain(line);
  });
});

describe('An edit of a current folder', () => {
  const FUNCTION = 'region eu "eu-west-1" { function fn  cache pages }';
  const edit = async (before: string, after: string, decisions = {}) =>
    exportOver(await exportOver(null, before, 'cdk'), after, 'cdk', decisions);

  test.each([
    ['fn: It leaves the VPC', `${FUNCTION}  fn -> pages`, FUNCTION],
    ['web: It no longer gets `DB_ADDRESS`', DATABASE.replace(/\{ env.*/, ''), DATABASE],
  ])('needs consent once: %s', async (line, before, after) => {
    expect(listRefused(await edit(before, after))).toContain(line);
    const accepted = await edit(before, after, { acceptChange: [line.split(':')[0]] });
    expect(accepted.refusals).toEqual([]);
    expect(await exportOver(accepted, after, 'cdk')).toMatchObject({ refusals: [], files: accepted.files, kept: accepted.kept });
  });

  test('keeps the VPC of a store that has left the design', async () => {
    const { kept, refusals } = await edit('sql_database db  object_storage files', 'object_storage files');
    expect([kept!.networks, refusals]).toEqual([['home=vpc'], []]);
  });
});
