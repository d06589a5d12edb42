// A snippet that is left as it is turns no failing verdict green. The designs are those in which each property has an effect.
import { describe, expect, test } from 'vitest';
import { standardCatalogue } from '../../../../language/index.js';
import { plainText } from '../../../../language/services/completion/snippet-text.js';
import { simulateArchitecture } from '../../../../src/analysis/probe/simulation/simulate.js';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { TECHNOLOGIES } from '../../../../language/vocabulary/technologies.js';
import { LIBRARY } from '../../../../src/catalogue/contracts/generated/library.js';
import { guessesDeclaredFor } from '../../../../src/analysis/probe/guesses/declared.js';
import type { MetricValues, RunResults } from '../../../../src/catalogue/contracts/metrics/results.js';
import { DIMENSION_OF } from '../../../../src/catalogue/contracts/metrics/units.js';
import { HIGHER_IS_BETTER, quantityLiteral, RUNTIMES } from '../../../../src/model/index.js';
import { designOf } from '../../../catalogue/kinds/catalogue.js';
import { design } from '../../../catalogue/kinds/design.js';
import { sampled } from '../../../support/sample.js';
import { editor } from '../editor.js';
import { accepted, DESIGN, offered } from './offers.js';

type Written = Readonly<Record<string, string>>;

const METRICS = ['utilisation', 'mean', 'p99', 'availability', 'cost'];
/** The least relative improvement that gets an expectation. */
const NOTICEABLE = 0.02;
const EMPTY_STOP = /[ [("]\$[1-9]/;

const kinds = (await standardCatalogue(LIBRARY)).kinds.filter(({ abstract, lineage }) => !abstract && lineage.includes('component'));
const isPlaced = (name: string): boolean => kinds.some((kind) => kind.name === name && kind.lineage.includes('placed'));

const isValid = (text: string): Promise<boolean> => design(text).then(Boolean, () => false);

/** Expectations whose limits are halfway between the two results, for each metric that the second one improves. */
function limitsBetween(before: RunResults, after: RunResults): string[] {
  const subjectsOf = ({ flows, components, whole }: RunResults): Map<string, MetricValues> =>
    new Map([['', whole], ...Object.entries(flows), ...Object.entries(components).map(([id, { metrics }]) => [id, metrics] as const)]);
  const later = subjectsOf(after);
  return [...subjectsOf(before)].flatMap(([subject, metrics]) =>
    METRICS.flatMap((name) => {
      const [from, to] = [metrics[name], later.get(subject)?.[name]?.value];
      if (!from || typeof to !== 'number' || subject.includes('.')) return [];
      const worse = from.unbounded ? 10 * to : from.value;
      if (worse === null) return [];
      const isRising = HIGHER_IS_BETTER.has(name);
      const isBetter = isRising ? 1 - to < (1 - worse) * (1 - NOTICEABLE) : to < worse * (1 - NOTICEABLE);
      const limit = quantityLiteral((worse + to) / 2, DIMENSION_OF[from.unit]);
      return isBetter ? `expect ${name}(${subject}) ${isRising ? '>=' : '<'} ${limit}` : [];
    }),
  );
}

/** The expectations that fail for the first text and hold for the second, in the steady state or during a fault. */
async function turnedGreen(before: string, after: string, fault?: string): Promise<string[]> {
  const results = async (text: string, expectations: readonly string[]): Promise<RunResults> => {
    const lines = expectations.join('\n');
    if (fault === undefined) return solveArchitecture(await design(`${text}\n${lines}`));
    const scenario = `scenario law { duration: 2m  at 10s: ${fault}\n${lines} }`;
    return simulateArchitecture(await design(`${text}\n${scenario}`), { scenario: 'law', seed: 1, replications: 2 });
  };
  if (before === after) return [];
  const limits = limitsBetween(await results(before, []), await results(after, []));
  if (limits.length === 0) return [];
  const [failing, holding] = [await results(before, limits), await results(after, limits)];
  return limits.filter((_, index) => failing.expectations[index]?.passed === false && holding.expectations[index]?.passed === true);
}

/** The properties in the text of a component. */
function propertiesIn(text: string): Written {
  const body = /\{(.*)\}/s.exec(text)?.[1] ?? '';
  const pairs = body.split(/\s{2,}/).map((each) => /(\w+): (.*\S)/.exec(each));
  return Object.fromEntries(pairs.flatMap((pair) => (pair ? [[pair[1], pair[2]]] : [])));
}

/**
 * The verdicts that the properties of a snippet turn, with and without a region. Only `typed` follows from the author's word. The other
 * design omits the rest, apart from the assumed values, which the kind may need.
 */
async function turnedBySnippet(kind: string, snippet: string, typed: readonly string[] = []): Promise<string[]> {
  const written = propertiesIn(snippet);
  const omitted = Object.entries(written).flatMap(([name, value]) => {
    if (typed.includes(name)) return [[name, value]];
    return value.startsWith('assumed ') ? [] : [[name, '']];
  });
  const turned: string[] = [];
  for (const placed of isPlaced(kind) ? [true, false] : [false]) {
    const [before = '', after = ''] = [Object.fromEntries(omitted) as Written, written].map((each) => designOf(kind, placed, each, {}));
    turned.push(...(await turnedGreen(before, after)));
    if (placed) turned.push(...(await turnedGreen(before, after, 'fail here.zone(1)')));
  }
  return turned;
}

/** The snippets of all kinds, products, engines and runtimes, each once. Any two letters find the words that begin with them. */
async function componentSnippets(): Promise<{ label: string; kind: string; text: string }[]> {
  const { services } = await editor('');
  const words = services.arch.kinds.vocabulary.all('generic', 'product', 'kind').map(({ word }) => word);
  const engines = kinds.flatMap(({ properties }) => properties.find(({ name }) => name === 'engine')?.type.match(/\w+/g) ?? []);
  const starts = new Set(['', ...[...words, ...engines, ...RUNTIMES.flatMap((each) => each.words)].map((word) => word.slice(0, 2))]);
  const found = new Map<string, { label: string; kind: string; text: string }>();
  for (const start of starts)
    for (const { label, textEdit } of await offered(`${start}<|>`)) {
      const text = plainText(textEdit?.newText ?? '');
      const kind = /^(\w+) name\b/.exec(text)?.[1] ?? '';
      if (!found.has(text) && kinds.some(({ name }) => name === kind)) found.set(text, { label, kind, text });
    }
  return [...found.values()];
}

const components = await componentSnippets();

describe('the snippet of a component', () => {
  test('is found for each kind, and for engines and runtimes', () => {
    expect(new Set(components.map(({ kind }) => kind)).size).toBe(kinds.length);
    expect(components.map(({ text }) => text).join('\n')).toMatch(/^(?=.*engine: memcached)(?=.*engine: sqs)(?=.*threads: 200)/s);
  });

  test.each(sampled('snippets of components', components, 10, ({ text }) => text))(
    '$text turns no verdict green',
    async ({ label, kind, text }) => {
      const runtime = RUNTIMES.some(({ words }) => words.includes(label)) ? ['workers', 'threads', 'event_loop'] : [];
      const named = Object.keys(TECHNOLOGIES.find(({ word }) => word === label)?.settings ?? {});
      expect(await turnedBySnippet(kind, text, label === kind ? [] : ['engine', ...runtime, ...named])).toEqual([]);
    },
  );

  test('answers no guess, except with a default of the runtime that the author named', { tags: 'release' }, async () => {
    const answered: string[] = [];
    for (const { kind, text } of components) {
      const written = propertiesIn(text);
      const component = (await design(designOf(kind, false, written, {}))).components.find(({ id }) => id === 'x');
      for (const { property } of component ? guessesDeclaredFor(component) : [])
        if (written[property]?.startsWith('assumed ') === false && property !== 'threads') answered.push(`${kind}.${property}`);
    }
    expect(answered).toEqual([]);
  });

  test.each([
    ['app_server', '{ replicas: 2 }', /utilisation\(x\)/],
    ['web_server', '{ workload: static_file }', /utilisation\(x\)/],
    ['sql_database', '{ replication_factor: 2 }', /availability\(f\)/],
  ])('would break the law with %s %s', async (kind, snippet, verdict) => {
    expect((await turnedBySnippet(kind, snippet)).join('\n')).toMatch(verdict);
  });

  test('`cloudfront` caches no service, as its `ttl: 1d` did', async () => {
    const around = (cdn: string): string => `users riders { rate: 100/s }
      ${cdn}
      app_server tickets { replicas: 2  cores: 1  time: 40ms }
      sql_database db
      flow my_tickets { riders -> name -> tickets -> db: read }`;
    expect(await turnedGreen(around('cdn name'), around('cdn name { ttl: 1d }'))).toContainEqual(
      expect.stringContaining('p99(my_tickets)'),
    );
    expect(await accepted('cloudfront<|>', 'cloudfront')).toBe('cdn name');
  });

  test('`twilio` states no price, time, quota or availability', async () => {
    expect(await accepted('twilio<|>', 'twilio')).toBe('external_service name { technology: "Twilio" }');
  });
});

/** The snippets of the properties of each kind, in its design. */
async function propertySnippets(): Promise<{ kind: string; name: string; snippet: string }[]> {
  const found = [];
  for (const { name: kind, properties } of kinds)
    for (const { label: name, textEdit } of await offered(`${kind} x { <|> }`))
      if (properties.some((each) => each.name === name)) found.push({ kind, name, snippet: textEdit?.newText ?? '' });
  return found;
}

const properties = await propertySnippets();

/** True for a text with a figure that is not assumed. */
const statesFigure = (text: string): boolean => /(?<![\w"/])\d/.test(text.replace(/\bassumed .*/, ''));

describe('the snippet of a property', () => {
  test('has no figure without a mark, except the minimum of `scaling`', () => {
    expect(properties.length).toBeGreaterThan(1000);
    expect(properties.filter(({ name, snippet }) => name !== 'scaling' && statesFigure(plainText(snippet)))).toEqual([]);
  });

  test('turns no verdict green', { tags: 'release', timeout: 600_000 }, async () => {
    const cases = sampled(
      'completed properties',
      properties.filter(({ snippet }) => !EMPTY_STOP.test(snippet)),
      20,
    );
    const turned: string[] = [];
    let sound = 0;
    for (const { kind, name, snippet } of cases) {
      const value = plainText(snippet).slice(`${name}: `.length);
      const [before = '', after = ''] = ['', value].map((each) => designOf(kind, isPlaced(kind), { [name]: each }));
      // Some properties need others, or exclude them.
      if (!(await isValid(before)) || !(await isValid(after))) continue;
      sound++;
      turned.push(...(await turnedGreen(before, after)).map((verdict) => `${kind} { ${name}: ${value} }: ${verdict}`));
    }
    expect(turned).toEqual([]);
    expect(sound / cases.length).toBeGreaterThan(0.9);
  });
});

test.each([
  'app_server a { time: <|> }',
  'app_server a { time: lognormal(<|>) }',
  'app_server a { time: { <|> } }',
  'load_balancer b { health_check: { <|> } }',
  'users u { shape: <|> }',
  'sql_database d { time: { lookup: <|> } }',
  'kind k extends app_server { <|> }',
  'environment staging { api { <|> } }',
  'flow f { <|> }',
  'flow f { people -> api { <|> } }',
  'scenario s { <|> }',
])('an item at %j has no figure that its label does not show', async (text) => {
  const items = await offered(DESIGN + text);
  // A fault and an expectation ask a question, and a declaration has no effect.
  const stating = items.filter(({ label }) => !/^(?:at|expect|property)$/.test(label) && !statesFigure(label));
  expect(stating.length).toBeGreaterThan(0);
  expect(stating.map(({ textEdit }) => plainText(textEdit?.newText ?? '')).filter(statesFigure)).toEqual([]);
});

test('the snippet of a flow has no figure without a mark', async () => {
  for (const text of ['<|>', `${DESIGN}external_service pay\n<|>`])
    expect(
      (await accepted(text, 'flow'))
        .slice(text.length - 3)
        .split('\n')
        .filter(statesFigure),
    ).toEqual([]);
});

test.each([
  ['app_server a { replicas: 4  sca<|> }', 'scaling: { min: 4, max:  }'],
  ['app_server a {\n  sca<|>\n  replicas: n * 2\n}\nlet n = 2', 'scaling: { min: n * 2, max:  }'],
  ['kind k extends app_server { replicas: 3 }\nk a { <|> }', 'scaling: { min: 3, max:  }'],
  ['app_server a { replicas: 4 }\nenvironment e { a { replicas: 9  <|> } }', 'scaling: { min: , max:  }'],
])('the minimum of `scaling` in %j removes no replica', async (text, expected) => {
  expect(await accepted(text, 'scaling')).toContain(expected);
});
