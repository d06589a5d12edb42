import { describe, expect, test } from 'vitest';
import { standardCatalogue } from '../../../language/index.js';
import { verdictsOf } from '../../../src/analysis/judge/verdicts.js';
import { ignoredValuesOf } from '../../../src/catalogue/kinds/ignored-values.js';
import { statedQuotasOf } from '../../../src/catalogue/contracts/quotas/stated.js';
import type { Architecture, KindDeclaration, PropertyDeclaration } from '../../../src/model/index.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import { designOf, differInMetrics, valuesOf, variedProperties } from './catalogue.js';
import { COMPANION_PROPERTIES } from './companion-properties.js';
import { isListed } from './descriptive-properties.js';
import { design, findings, solved } from './design.js';
import { sampled } from '../../support/sample.js';

const { kinds } = await standardCatalogue(LIBRARY);

/** The fault of a property in designs that differ only in its value. Null when it has an effect or is reported, but not both. */
async function faultOf(kind: KindDeclaration, property: PropertyDeclaration, engine: string | null): Promise<string | null> {
  const designs: Architecture[] = [];
  const written = (value: string) => ({ [property.name]: value, ...(engine !== null && { engine }) });
  // With another engine the property has its companions, and with the default one it has none.
  const companions = engine === null ? {} : COMPANION_PROPERTIES;
  for (const value of valuesOf(kind.name, property))
    designs.push(await design(designOf(kind.name, kind.lineage.includes('placed'), written(value), companions)));
  const hasEffect = differInMetrics(designs);
  const reported = designs.filter((each) =>
    each.components.some((one) => one.id === 'x' && ignoredValuesOf(one, each).some((value) => value.property === property.name)),
  );
  const place = `\`${property.name}\` ${engine === null ? 'without its companions' : `with \`engine: ${engine}\``}`;
  if (hasEffect)
    return reported.length === designs.length ? `${place} has an effect, and the ignored-properties.ts of its kind denies it` : null;
  // A quota whose properties contradict each other has a rule of its own.
  const lacksForm = kind.name === 'quota' && designs.every((each) => statedQuotasOf(each).length === 0);
  return reported.length > 0 || lacksForm || isListed(kind, property.name, engine)
    ? null
    : `${place} has no effect: add it to the ignored-properties.ts of its kind`;
}

test.each(
  sampled(
    'kinds with ignored values',
    kinds.filter(({ abstract, lineage }) => !abstract && lineage.includes('component')),
    3,
    ({ name }) => name,
  ),
)('each property of $name that needs an engine or another property is reported without it', async (kind) => {
  const { type = '', default: usual } = kind.properties.find(({ name }) => name === 'engine') ?? {};
  const engines = type.split(' | ').filter((name) => name !== '' && name !== usual);
  const faults: (string | null)[] = [];
  for (const property of sampled(`properties of ${kind.name} with each engine`, variedProperties(kind), 6, (each) => each.name)) {
    const { name, declaredBy } = property;
    const isOwn = declaredBy !== 'placed' && declaredBy !== 'component';
    if (isOwn && (COMPANION_PROPERTIES[`${kind.name}.${name}`] ?? COMPANION_PROPERTIES[name]))
      faults.push(await faultOf(kind, property, null));
    if (name !== 'engine') for (const engine of engines) faults.push(await faultOf(kind, property, engine));
  }
  expect(faults.filter((fault) => fault !== null)).toEqual([]);
});

test.each([
  [1, ['partition_threads']],
  [4, []],
])('`partition_threads` needs threads, of which the consumer has %i', async (threads, ignored) => {
  const architecture = await design(`users u { rate: 1/s } message_queue x { partition_threads: 4 } worker w { threads: ${threads} }
    flow f { u -> x: publish ~> w }`);
  expect(architecture.components.flatMap((each) => ignoredValuesOf(each, architecture)).map(({ property }) => property)).toEqual(ignored);
});

describe('a verdict', () => {
  const text = (store: string, expectation: string): string => `users u { rate: 100/s } app_server a { time: 1ms } app_server b
    ${store} flow f { u -> a -> x: read } flow g { u -> b } expect ${expectation}`;
  const ETCD = 'key_value_store x { read_capacity: 5/s }';

  test.each(['errors(f) < 1%', 'errors(a) < 1%', 'throttled(x) < 1%'])('on %s is not known with capacity units on etcd', async (line) => {
    const architecture = await design(text(ETCD, line));
    for (const simulate of ['never', 'all'] as const)
      expect(verdictsOf(architecture, { simulate, events: 100_000 }).expectations).toMatchObject([
        {
          passed: null,
          ignored: [{ component: 'x', property: 'read_capacity', cause: 'other_engine' }],
          reason: expect.stringContaining('`read_capacity` of x has no effect with `engine: etcd`') as string,
        },
      ]);
  });

  test.each([
    ['another flow', ETCD, 'errors(g) < 1%'],
    ['a metric that the value would not change', 'cache x { concurrency: 8 }', 'errors(f) < 1%'],
    ['a default that is written', 'key_value_store x { partitions: 1 }', 'errors(f) < 1%'],
  ])('names nothing for %s', async (_, store, line) => {
    const [result] = (await solved(text(store, line))).expectations;
    expect([result?.passed, result?.ignored]).toEqual([true, undefined]);
  });

  test.each([
    ['holds when the value would only help', 'cache x { concurrency: 8 }', 'p99(f) < 1s', true],
    ['fails anyway', ETCD, 'p99(f) < 1us', false],
  ])('%s, and names it', async (_, store, line, passed) => {
    expect((await solved(text(store, line))).expectations).toMatchObject([{ passed, ignored: [{ component: 'x' }] }]);
  });
});

test('a value that a kind of the design sets is reported too', async () => {
  const found = await findings('kind buffer extends cache { flush_every: 5s } buffer b');
  expect(found.filter(({ code }) => code === 'component/ignored-value')).toMatchObject([
    { message: '`flush_every` of b has no effect without `write: back`', fixes: [] },
  ]);
});
