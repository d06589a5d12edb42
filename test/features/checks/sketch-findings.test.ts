import { describe, expect, test } from 'vitest';
import { check } from '../../../src/api/check.js';
import { open } from '../../../src/api/open.js';
import { allEngineRecords, engineNamesOf } from '../../../src/catalogue/kinds/engine-registry.js';
import { ENGINE_PRODUCTS } from '../../../src/catalogue/kinds/engine-products.js';
import type { Severities } from '../../../src/features/checks/index.js';
import { isSketch, TECHNOLOGY_NOT_ENGINE, type Finding } from '../../../src/model/index.js';
import { design, findings as allFindings, repaired } from '../../catalogue/kinds/design.js';
import { sampled } from '../../support/sample.js';

async function shown(text: string, severities: Severities = {}): Promise<readonly Finding[]> {
  const loaded = await open({ uri: 'file:///design.arch', text });
  return check(loaded, { trimsSketch: true, configuration: { severities, findings: [] } }).findings.filter(
    ({ severity }) => severity !== 'hint',
  );
}

const brief = (findings: readonly Finding[]): string[] => findings.map(({ severity, code }) => `${severity} ${code}`);

const SHOP = `users idle
users staff
app_server web
sql_database db
cache sessions
external_service labels
staff -> web -> db
web -> labels`;

describe('the findings of a sketch', () => {
  test('have one invitation, for the users with calls', async () => {
    expect(await shown(SHOP)).toMatchObject([
      {
        severity: 'info',
        component: 'staff',
        message: 'The design is a sketch: add a `rate` to staff to get metrics, a bill and all checks',
      },
    ]);
  });

  test.each([SHOP, 'app_server api\nweb_server web\nsql_database db\nweb -> api -> db', 'schedule nightly\nworker w\nnightly -> w'])(
    'are all shown after the fix of the invitation: %j',
    async (text) => {
      const [invitation, ...others] = await shown(text);
      expect(others.filter(({ reminder }) => !reminder)).toEqual([]);
      const loaded = await repaired(text, (all) => invitation?.fixes[0] ?? all[0]?.fixes[0]);
      expect(isSketch(await design(loaded))).toBe(false);
      const untrimmed = check(await open({ uri: 'file:///design.arch', text: loaded })).findings;
      expect(await shown(loaded)).toEqual(untrimmed.filter(({ severity }) => severity !== 'hint'));
    },
  );

  test.each([
    ['box a\nbox b\nbox c { shape: person }\na ..> b', 2],
    ['box a\nbox b\nbox c\na ..> c\nb ..> a', 1],
    ['sql_database db\napp_server a\na ..> db', 1],
    ['box a\nbox b\na ..> b\nb ..> a', 0],
    ['box a', 0],
  ])('have one invitation at the entry of a drawing without users: %j', async (text, line) => {
    expect(await shown(text)).toMatchObject([
      {
        severity: 'info',
        source: { start: { line } },
        message: 'The design is a sketch: add `users` with a `rate` to get metrics, a bill and all checks',
      },
    ]);
  });

  test('stay for tools', async () => {
    expect(brief(await allFindings(SHOP))).toEqual(expect.arrayContaining(['warning users/no-load', 'warning sql/no-backup']));
  });

  test('keep the severity that is set for their rule', async () => {
    expect(brief(await shown(SHOP, { 'sql/*': 'error', 'users/no-load': 'off' }))).toContain('error sql/no-backup');
    expect(brief(await shown(SHOP, { 'users/no-load': 'off' }))).toEqual([]);
  });

  test('keep a written gap in security, and make an unstated protection a note', async () => {
    const found = brief(await shown('users u\nload_balancer lb\napp_server a\nsql_database db { public: on }\nu -> lb -> a -> db'));
    expect(found).toEqual(expect.arrayContaining(['error sql/public', 'info public/no-tls']));
  });

  test('keep a contradiction and a failed expectation', async () => {
    const found = brief(await shown('cache c { engine: memcached  replicas: 3 }\nexpect cost(c) < $1/mo'));
    expect(found).toEqual(expect.arrayContaining(['error cache/memcached-replicas', 'warning expectation/fails']));
  });

  test.each([
    ['', 'a -> disk\nb -> disk', 'info'],
    ['', 'flow f { u -> a -> disk: write }\nflow g { u -> b -> disk: write }', 'error'],
    ['{ rate: 1/s }', 'u -> a -> disk\na -> b -> disk', 'error'],
  ])('count only stated writers of a disk: %s %j', async (load, calls, severity) => {
    const found = await allFindings(`users u ${load}\napp_server a\napp_server b\nblock_storage disk\n${calls}`);
    expect(found.find(({ code }) => code === 'block/many-writers')?.severity).toBe(severity);
  });
});

const CALLERS = ['app_server', 'app_server', 'worker', 'function', 'web_server', 'stream_processor', 'external_service', 'message_queue'];
const PROXIES = ['load_balancer', 'api_gateway', 'cdn', 'waf', 'dns'];
const STORES = ['sql_database', 'document_database', 'key_value_store', 'wide_column_database', 'graph_database', 'time_series_database'];
const OTHERS = ['cache', 'search_engine', 'object_storage', 'file_storage', 'block_storage', 'identity_provider'];
const MONITORS = ['prometheus', 'grafana', 'alertmanager', 'otel_collector', 'loki', 'jaeger', 'spark_cluster'];
const REGIONS = ['"westeurope" { provider: azure }', '"europe-west1" { provider: google }', '"eu-west-1"', '"East US"', null];

/** A drawing: kinds and arrows, without any value. */
function randomSketch(seed: number): string {
  let state = seed * 7919;
  const below = (limit: number): number => Math.floor(((state = (state * 48_271) % 2_147_483_647) / 2_147_483_647) * limit);
  const some = (kinds: readonly string[], count: number, prefix: string): { kind: string; name: string }[] =>
    Array.from({ length: count }, (_, index) => ({ kind: kinds[below(kinds.length)] ?? '', name: `${prefix}${index}` }));
  const callers = [...some(['users', 'users', 'schedule'], 2, 'u'), ...some(PROXIES, below(3), 'p'), ...some(CALLERS, 2 + below(8), 'c')];
  const all = [...callers, ...some([...STORES, ...OTHERS], 1 + below(5), 's'), ...some(MONITORS, below(3), 'm')];
  const region = REGIONS[seed % REGIONS.length];
  const isPlaced = (kind: string): boolean => !['users', 'schedule', 'external_service', 'dns', 'cdn'].includes(kind);
  const arrows = callers.flatMap(({ name }, index) =>
    Array.from({ length: below(3) + 1 }, () => {
      const first = Math.max(2, index + 1);
      return `${name} ${index > 1 && below(4) === 0 ? '~>' : '->'} ${all[first + below(all.length - first)]?.name ?? ''}`;
    }),
  );
  const cards = all.map(({ kind, name }) => `${kind} ${name}${region && isPlaced(kind) && below(4) > 0 ? ' { in: r }' : ''}`);
  return [...(region ? [`region r ${region}`] : []), ...cards, ...new Set(arrows)].join('\n');
}

test('a drawing without values has one invitation, and no error or warning', async () => {
  const loud = new Map<string, string>();
  const seeds = Array.from({ length: 60 }, (_, index) => index + 1);
  for (const seed of sampled('random sketches', seeds, 25)) {
    const findings = await shown(randomSketch(seed));
    expect(
      findings.filter(({ message }) => message.startsWith('The design is a sketch')),
      randomSketch(seed),
    ).toHaveLength(1);
    for (const { severity, code, message } of findings) if (severity !== 'info') loud.set(code, message);
  }
  expect([...loud]).toEqual([]);
});

describe('a text that names an engine', () => {
  const offers = async (text: string): Promise<string[]> =>
    check(await open({ uri: 'file:///design.arch', text }))
      .findings.filter(({ code }) => code !== TECHNOLOGY_NOT_ENGINE)
      .flatMap(({ fixes }) => fixes.slice(0, 1))
      .flatMap(({ title }) => /`engine: (\w+)`/.exec(title)?.[1] ?? []);

  test('gets one offer, for each engine of each kind', async () => {
    const kinds = ['load_balancer', 'web_server', 'message_queue', 'stream_processor', 'cache', 'search_engine', ...STORES];
    const { components } = await design(kinds.map((kind) => `${kind} c_${kind}`).join('\n'));
    const pairs = components.flatMap((each) =>
      engineNamesOf(each).flatMap((engine) => (ENGINE_PRODUCTS.get(engine) ? { kind: each.kind, engine } : [])),
    );
    expect(pairs).toHaveLength(allEngineRecords().filter(([name]) => ENGINE_PRODUCTS.get(name)).length);
    const expected = pairs.map(({ engine }) => engine).sort();
    for (const form of ['"Main PRODUCT 8"', '{ technology: "PRODUCT" }']) {
      const lines = pairs.map(({ kind, engine }, at) => `${kind} c${at} ${form.replace('PRODUCT', ENGINE_PRODUCTS.get(engine) ?? '')}`);
      expect((await offers(lines.join('\n'))).sort(), form).toEqual(expected);
    }
  });

  test('gets none beside a written engine, or inside a longer word', async () => {
    expect(await offers('sql_database a "MySQL" { engine: postgres }\nkey_value_store b "Consultants"')).toEqual([]);
  });
});
