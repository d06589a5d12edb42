import { describe, expect, test } from 'vitest';
import { standardCatalogue } from '../../../language/index.js';
import { callsIn } from '../../../src/catalogue/contracts/call-graph.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import { connectionsOf, referencesOf } from '../../../src/features/diagram/graph/connections.js';
import { exportArchitecture } from '../../../src/features/export/index.js';
import type { Architecture } from '../../../src/model/index.js';
import { differInExport, differInMetrics } from './catalogue.js';
import { design, findings, simulated, solved, value } from './design.js';
import { relationCases } from './relation-cases.js';
import { sampled } from '../../support/sample.js';

const kinds = (await standardCatalogue(LIBRARY)).kinds;
const components = kinds.filter(({ lineage }) => lineage.includes('component'));
const namesKind = (type: string): boolean =>
  type
    // The name of a field is no type, but a table has the type of its keys in that place.
    .replace(/^\{ (\w+): (\w+) \}$/, '$1 $2')
    .replaceAll(/\w+:/g, '')
    .split(/\W+/)
    .some((word) => word === 'system' || components.some(({ name }) => name === word));

const relations = components.flatMap(({ name: owner, properties }) =>
  properties.filter(({ declaredBy, type }) => declaredBy === owner && namesKind(type)).map(({ name }) => [owner, name] as const),
);

function drawn(architecture: Architecture): unknown {
  const calls = connectionsOf(architecture);
  return [calls, referencesOf(architecture, calls), architecture.systems?.map(({ members }) => members)];
}

const terraform = (architecture: Architecture): unknown =>
  exportArchitecture(architecture, 'terraform').files.filter(({ path }) => path.endsWith('.tf'));

test.each(sampled('relations', relations, 10))('the component in %s.%s takes part without a second statement', async (owner, property) => {
  const kind = components.findLast(({ name, abstract, extends: parent }) => !abstract && (name === owner || parent === owner));
  const cases = relationCases(components.find(({ name, abstract }) => name === owner && !abstract)?.name ?? kind?.name ?? owner);
  const found = cases[`${owner}.${property}`] ?? cases[property];
  if (!found) throw new Error(`Add \`${owner}.${property}\` to test/catalogue/kinds/relation-cases.ts`);
  const textWith = (setting: string): string => `users u { rate: 20/s }  ${found.text.replace('…', setting)}`;
  const text = textWith(`${property}: ${found.value}`);
  const [without, once] = [await design(textWith('')), await design(text)];
  if (found.only === 'diagram') expect(drawn(once)).not.toEqual(drawn(without));
  else expect((found.only === 'export' ? differInExport : differInMetrics)([without, once])).toBe(true);
  if (!found.again) return;
  expect(text).toContain(found.again[0]);
  const twice = await design(text.replace(...found.again));
  expect(differInMetrics([once, twice])).toBe(false);
  expect(drawn(once)).toEqual(drawn(twice));
  expect(terraform(once)).toEqual(terraform(twice));
});

test('a scraped server has its series', async () => {
  const results = await solved('users u  app_server hub { replicas: 2  series: 2M }  prometheus p { scrapes: [hub] }  u -> hub');
  expect(value(results, 'components.p.memory_used')).toBe(4e6 * 4096);
});

describe('a name', () => {
  const WEIGHTED = 'users u { rate: 60/s }  app_server large { replicas: 8  time: 50ms }  app_server small { time: 50ms }';

  test.each(['u -> n -> large', 'u -> n  u -> large', 'u -> n', 'u -> n -> wall -> large'])(
    'follows its weights with `%s`',
    async (flow) => {
      const results = await solved(
        `${WEIGHTED}  waf wall  dns n { routing: weighted  weights: { large: 1, small: 1 } }  flow f { ${flow} }`,
      );
      // The small server gets 30/s, and serves 20/s.
      expect(value(results, 'flows.f.errors')).toBeCloseTo(10 / 60, 2);
    },
  );

  test('fails over to a secondary without an arrow', async () => {
    const text = `users u { rate: 20/s }  web_server a  web_server b  flow f { u -> n -> a }  scenario s { duration: 10m  at 1m: fail a }
      dns n { ttl: 60s  routing: failover  primary: a  secondary: b  health_check: { interval: 100s, failures: 3 } }`;
    // All requests fail for three checks, and half of them for the TTL.
    expect(600 * value(await simulated(text, { scenario: 's' }), 'flows.f.errors')).toBeCloseTo(300 + 30, -1);
  });

  test('has no verdict while blocks leave a weighted target out', async () => {
    const text = `${WEIGHTED}  dns n { routing: weighted  weights: { large: 1, small: 1 } }
      flow f { u -> n  50% { n -> large } }  expect errors(f) < 1%`;
    expect((await solved(text)).expectations[0]?.passed).toBeNull();
    expect((await findings(text)).find(({ code }) => code === 'component/unsupported')?.message).toContain('write `n -> small`');
  });
});

describe('the implied calls', () => {
  const PARTS = `users u  app_server a  app_server b  sql_database da  sql_database db  object_storage page  load_balancer empty`;
  const failover = (secondary: string): string => `dns n { routing: failover  primary: a  secondary: ${secondary} }`;
  const WRITE = 'flow f { u -> n -> a -> da: write }';

  test.each([
    ['repeat those of the written target', `${failover('b')}  ${WRITE}`, ['n b', 'b da write']],
    ['use the own store of a target', `${failover('b')}  ${WRITE}  b -> db`, ['n b', 'b db write']],
    ['follow the arrows of a target that differs', `${failover('b')}  ${WRITE}  b -> page`, ['n b', 'b page']],
    ['end at a target of another kind', `${failover('page')}  ${WRITE}`, ['n page']],
    ['pass a second name', `${failover('m')}  dns m { targets: [b] }  ${WRITE}`, ['n m', 'm b']],
    [
      'use the named target of a second balancer',
      `dns n { routing: failover  primary: east  secondary: west }  load_balancer east  load_balancer west { targets: [b] }
      flow f { u -> n -> east -> a -> da: write }`,
      ['n west', 'west b', 'b da write'],
    ],
    ['end in a circle', 'dns n { targets: [c] }  cdn c { origin: n }  flow f { u -> n }', ['n c']],
    ['leave out a proxy without a backend', `${failover('empty')}  ${WRITE}`, []],
    ['leave out a property of another policy', `dns n { weights: { a: 1, b: 1 } }  ${WRITE}`, []],
    ['leave a lookup of one target alone', 'dns n { targets: [a] }  flow f { u -> n  u -> a }', []],
    ['leave separate records alone', `dns n { targets: [a, b] }  ${WRITE}  flow g { u -> n -> b }`, []],
    ['do not lengthen a sequence', 'load_balancer n { targets: [a, b] }  flow f { u -> n -> page  n -> a }', []],
    ['leave a route beside a split alone', `load_balancer n { split: { a: 90%, b: 10% } }  flow f { u -> n -> page }`, []],
  ])('%s', async (_, text, expected) => {
    const calls = (await design(`${PARTS}  ${text}`)).flows.flatMap(callsIn).filter(({ implied }) => implied);
    expect(calls.map(({ from, to, operation }) => [from, to, operation].join(' ').trim())).toEqual(expected);
  });
});
