import { describe, expect, test } from 'vitest';
import { applyEdits } from '../../../language/fixes.js';
import { withArchitecture, type EditsOf } from '../../../language/load.js';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { exportDesign } from '../../../src/api/export.js';
import { changesOf } from '../../../src/api/what-if/settings.js';
import { datasetHoldersOf } from '../../../src/catalogue/contracts/view.js';
import { updateDesign } from '../../../src/features/import/update/update.js';
import { axisOf } from '../../../src/features/sweep/axes.js';
import { SPELLINGS, type Architecture, type Fields } from '../../../src/model/index.js';
import { design, findings } from '../../catalogue/kinds/design.js';
import { compare } from '../../features/review/designs.js';
import { sampled } from '../../support/sample.js';
import { editor } from '../services/editor.js';
import { services } from '../reading.js';

const FILE = 'file:///design.arch';

/** Reads a valid text, in the environment `e` if it has one. */
function read<T>(text: string, use: (architecture: Architecture, editsOf: EditsOf) => T): Promise<T> {
  const source = { uri: FILE, text, variant: text.includes('environment e') ? { environment: 'e' } : {} };
  return withArchitecture(services, source, { read: () => undefined, list: () => [] }, (result, editsOf) => {
    expect(result.findings.filter(({ code }) => code !== 'hidden-name').map(({ message }) => message)).toEqual([]);
    return use(result.architecture!, editsOf);
  });
}

function valuesOf(text: string, id = 'x'): Promise<Fields | undefined> {
  return read(text, ({ components }) => components.find((each) => each.id === id)?.properties);
}

const PAIRS = [
  ['cache', 'content: d', 'holds: d'],
  ['cdn', 'content: d', 'holds: d'],
  ['cache', 'takeover: 3s', 'failover: 3s'],
  ['load_balancer', 'takeover: 3s', 'failover: 3s'],
  ['cdn', 'compress: on', 'compression: on'],
  ['loki', 'compressed_to: 7%', 'compression: 93%'],
  ['tempo', 'compressed_to: 20%', 'compression: 80%'],
  ['document_database', 'write_concern: 1', 'acks: 1'],
  ['wide_column_database', 'W: 3', 'acks: 3'],
  ['wide_column_database', 'N: 2', 'replication_factor: 2'],
  ['message_queue', 'replication: 2', 'replication_factor: 2'],
  ['hadoop_cluster', 'replication: 2', 'replication_factor: 2'],
  ['sql_database', 'replication_factor: 5', 'replicas: 4'],
  ['document_database', 'replication_factor: 5', 'replicas: 4'],
  ['graph_database', 'replication_factor: 5', 'replicas: 4'],
  ['search_engine', 'replication_factor: 5', 'replicas: 4'],
  ['cache', 'replication_factor: 5', 'replicas: 5'],
  ['key_value_store', 'replication_factor: 5', 'replicas: 5'],
  ['sql_database', 'acks: 2', 'replication: semi_sync'],
  ['block_storage', 'acks: 1', 'replication: async'],
] as const;

const OWN_FACTOR = 'kind k extends sql_database { property replication_factor: integer = 7 }';
const DATA = 'dataset d { objects: 1M  object_size: 4KiB }';
const loaded = (kind: string, property: string): string => `${DATA}
  users u { rate: 10/s } app_server s { instrument: [logs, traces] }
  ${kind} x { ${property} }
  flow f { u -> ${/cdn|balancer/.test(kind) ? 'x -> s' : 's -> x'}${kind.endsWith('database') ? ': write' : ''} }`;

const EXPORTED = sampled('exported spellings', PAIRS, 4).map((pair) => pair.join());

describe.each(PAIRS)('%s with `%s` and with `%s`', (kind, other, shared) => {
  const tags = EXPORTED.includes([kind, other, shared].join()) ? [] : 'release';

  test('has the same metrics, bill and export', { tags }, async () => {
    const answers = [other, shared].map(async (property) => {
      const architecture = await design(loaded(kind, property));
      const { components, flows, whole } = solveArchitecture(architecture);
      const { files } = await exportDesign({ architecture }, { target: 'terraform', previous: null }, { budget: 1000 });
      const written = architecture.components.at(-1)?.written.map(({ name, text }) => [name, text]);
      return { components, flows, whole, files, written };
    });
    expect(await answers[0]).toEqual(await answers[1]);
  });

  test('has the same values from a body, a kind and an environment', async () => {
    const [usual, expected] = [await valuesOf(`${kind} x`), await valuesOf(`${DATA} ${kind} x { ${shared} }`)];
    expect(expected).not.toEqual(usual);
    for (const text of [`${kind} x { ${other} }`, `kind k extends ${kind} { ${other} } k x`, `${kind} x\nenvironment e { x { ${other} } }`])
      expect(await valuesOf(`${DATA} ${text}`), text).toEqual(expected);
    expect(await valuesOf(`${DATA} ${kind} x { ${other} }\nenvironment e { x { without ${shared.split(':')[0]} } }`)).toEqual(usual);
  });

  test('is no change for a review', async () => {
    expect(await compare(loaded(kind, other), loaded(kind, shared))).toMatchObject({ edits: [], consequences: [] });
  });

  test('cannot have both', async () => {
    await expect(design(`${DATA} ${kind} x { ${other}  ${shared} }`)).rejects.toThrow('are two spellings of one property');
  });
});

test('each spelling has a pair above', () => {
  expect(PAIRS).toHaveLength(SPELLINGS.length);
});

test.each([
  ['wide_column_database', 'acks: all', 'W: 3'],
  ['wide_column_database', 'acks: majority  consistency: one', 'W: 2  consistency: one'],
  ['cdn', 'compression: 70%', 'compress: on'],
])('%s with `%s` is solved like `%s`', async (kind, one, other) => {
  const metricsOf = async (property: string): Promise<unknown> => solveArchitecture(await design(loaded(kind, property))).components;
  expect(await metricsOf(one)).toEqual(await metricsOf(other));
});

test.each([
  ['kind k extends loki { compressed_to: 20% } k x { compression: 50% }', { compression: 0.5 }],
  ['kind k extends loki { compression: 50% } kind l extends k { compressed_to: 20% } l x', { compression: 0.8 }],
  ['kind k extends loki { compressed_to: 20% } kind l extends k { compression: 50% } l x', { compression: 0.5 }],
  ['loki x { compressed_to: 20% }\nenvironment e { x { compression: 50% } }', { compression: 0.5 }],
  ['kind k extends cache { property takeover: duration = 4s } k x', { 'k.takeover': 4 }],
  ['kind k extends loki { property compression: text = "gzip" } k x', { compression: 0.9, 'k.compression': 'gzip' }],
  ['kind k extends cache { property failover: flag } k x { failover: on  takeover: 2s }', { failover: 2, 'k.failover': true }],
  ['kind k extends wide_column_database { replicas: 2 * N } k x { replication_factor: 4 }', { replicas: 8 }],
  ['kind k extends wide_column_database { replicas: replication_factor } k x { N: 5 }', { replicas: 5 }],
  [`${OWN_FACTOR} k x`, { replication_factor: 1, 'k.replication_factor': 7 }],
  ['kind k extends cache { property replication_factor: text } k x', { replication_factor: 1 }],
  ['kind k extends sql_database { connections: 10 * replicas } k x { replication_factor: 4 }', { connections: 30 }],
  ['kind k extends sql_database { replicas: 2  connections: 10 * replication_factor } k x', { connections: 30 }],
  ['let replication_factor = 2\nkind k extends message_queue { replication: replication_factor } k x', { replication_factor: 2 }],
])('%s has %o', async (text, expected) => {
  expect(await valuesOf(text)).toMatchObject(expected);
});

test('a recovery plan overrides one spelling with the other', async () => {
  const text = `region a region b cache x { in: a  failover: 9s }
    disaster_recovery p { strategy: warm_standby  primary: a  secondary: b  b.x { takeover: 2s } }`;
  expect(await valuesOf(text, 'b.x')).toMatchObject({ failover: 2 });
});

test('a cache or a CDN is no store of its dataset', async () => {
  const architecture = await design(`${DATA} cache c { holds: d } cdn n { holds: d } sql_database s { holds: d }`);
  expect(datasetHoldersOf(architecture, 'd').map(({ id }) => id)).toEqual(['s']);
});

test.each([
  ['loki x { compressed_to: 20% }', 'compression', '75%', 'loki x { compression: 75% }'],
  ['loki x { compression: 20% }', 'compressed_to', '75%', 'loki x { compressed_to: 75% }'],
  ['loki x { compressed_to: assumed 20% }', 'compression', '75%', 'loki x { compression: 75% }'],
  ['let n = 20%\nloki x { compressed_to: n }', 'compression', '75%', 'let n = 25%\nloki x { compressed_to: n }'],
  ['let n = 1\nsql_database x { replicas: n }', 'replication_factor', '3', 'let n = 2\nsql_database x { replicas: n }'],
  ['let n = 1\ncache x { replicas: n }', 'replication_factor', '3', 'let n = 3\ncache x { replicas: n }'],
  ['let n = 1\nsql_database x { replication_factor: n }', 'replicas', '3', 'let n = 4\nsql_database x { replication_factor: n }'],
  ['sql_database x { replication_factor: 1 }', 'replicas', '2', 'sql_database x { replicas: 2 }'],
  ['sql_database x { replicas: 1 }', 'replication_factor', '3', 'sql_database x { replication_factor: 3 }'],
  ['sql_database x { replicas: 1 }', 'replicas', '3', 'sql_database x { replicas: 3 }'],
  ['sql_database x { replicas: 1 }', 'acks', 'all', 'sql_database x { replicas: 1  acks: all }'],
  [`${OWN_FACTOR} k x`, 'replicas', '1', `${OWN_FACTOR} k x { replicas: 1 }`],
  [`${OWN_FACTOR} k x { replicas: 1 }`, 'replication_factor', '3', `${OWN_FACTOR} k x { replicas: 1  replication_factor: 3 }`],
  ['wide_column_database x { W: 1 }', 'acks', 'all', 'wide_column_database x { acks: all }'],
  ['wide_column_database x { W: 1 }', 'W', null, 'wide_column_database x'],
  ['cache x\nenvironment e { x { takeover: 2s } }', 'failover', '1s', 'cache x\nenvironment e { x { failover: 1s } }'],
  [
    'cache x { takeover: 2s }\nenvironment e { x { ttl: 1h } }',
    'failover',
    '1s',
    'cache x { takeover: 2s }\nenvironment e { x { ttl: 1h  failover: 1s } }',
  ],
])('an edit of %s with %s: %s', async (text, property, value, expected) => {
  const edits = await read(text, (architecture, editsOf) => editsOf(changesOf([{ component: 'x', property, value }], architecture)));
  expect(applyEdits(text, edits?.get(FILE) ?? [])).toBe(expected);
});

test('the title of a fix has the spelling that it writes', async () => {
  const titles = (await findings('document_database x { write_concern: 1 }')).flatMap(({ fixes }) => fixes.map(({ title }) => title));
  expect(titles.join()).toContain('Set `acks: majority`');
});

test('an export keeps the hash by which a released one recognises a renamed component', async () => {
  const architecture = await design('cache x { failover: 3s  replicas: 2 }');
  const { kept } = await exportDesign({ architecture }, { target: 'terraform', previous: null }, { budget: 1000 });
  expect(JSON.stringify(kept)).toContain('"print":"0iu69s8"');
});

test.each([
  ['cache x { failover: on }', '`replication_factor: 2` adds the standby'],
  ['kind k extends wide_column_database { R: W } k x { acks: all }', '`W`, which cannot state this value of `acks`'],
])('%s is refused', async (text, message) => {
  await expect(design(text)).rejects.toThrow(message);
});

test('a sweep varies an alias', async () => {
  expect(axisOf('x.N=1..3', await design('wide_column_database x'))).toMatchObject({ values: ['1', '2', '3'] });
});

test.each([
  ['replication: 1', 'replication: 1', 'replication_factor: 2', 'replication_factor: 2'],
  ['replication: 1', 'replication: 3', 'replication_factor: 1', 'replication: 3'],
  ['replication: 1', 'replication_factor: 1', 'replication_factor: 2', 'replication_factor: 2'],
])('an import of `%s`, now `%s`, is updated with `%s`', (previous, own, current, expected) => {
  const queue = (property: string): string => `message_queue q { ${property} }\n`;
  expect(updateDesign(queue(previous), queue(own), queue(current))).toEqual({ text: queue(expected), conflicts: [] });
});

test('completion offers the shared name, and the hover of an alias explains it', async () => {
  const offered = async (text: string): Promise<string[]> =>
    (await (await editor(text)).completion()).map(({ label }) => label).filter((label) => /^(?:failover|takeover)$/.test(label));
  expect(await offered('cache x { <|> }')).toEqual(['failover']);
  expect(await offered('cache x { takeover: 1s  <|> }')).toEqual([]);
  expect(await (await editor('loki x { compre<|>ssed_to: 10% }')).hover()).toContain('`compression: 90%`');
});
