// A design's own name wins over any word of the language. The words come from the library and the grammar, so a new one is tested too.
import { describe, expect, test } from 'vitest';
import { FUNCTIONS } from '../../../language/types/arithmetic.js';
import { isBuiltin } from '../../../language/types/shape.js';
import { Drawing } from '../../accuracy/engines/drawing.js';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { checkArchitecture } from '../../../src/features/checks/index.js';
import { problems, read } from '../reading.js';
import { runs } from '../../support/campaign.js';
import { DECLARED, designWithNames, KEYWORDS, WORDS, wordsIn } from './own-names.js';
import { isSpan } from '../../../src/model/index.js';

/** Appended to each word, it gives a name that means nothing in Arch and sorts in the same place. */
const NEUTRAL = 'zq';

/** The findings and the metrics of a design, as text without the neutral ending. */
async function meaningOf({ main, kinds }: ReturnType<typeof designWithNames>): Promise<unknown> {
  const { architecture, findings } = await read(main, { 'kinds.arch': kinds });
  expect(
    findings
      .filter(({ severity }) => severity === 'error')
      .map(({ message, source }) => `${main.split('\n')[source.start.line] ?? ''}: ${message}`),
  ).toEqual([]);
  const results = solveArchitecture(architecture!);
  const all = [...findings.filter(({ code }) => code !== 'hidden-name'), ...checkArchitecture(architecture!, results)];
  const { components, flows, whole, notes, expectations } = results;
  const meaning = {
    findings: all.map(({ code, severity, message, source }) => `${source.start.line} ${severity} ${code}: ${message}`),
    verdicts: expectations.map(({ text, passed, value }) => [text, passed, value]),
    views: architecture!.views.map(({ properties }) => properties),
    faults: architecture!.scenarios.flatMap(({ events }) => events.map(({ fault, target }) => [fault, target])),
    ...{ components, flows, whole, notes },
  };
  return JSON.parse(JSON.stringify(meaning).replaceAll(NEUTRAL, ''));
}

const neutral = (words: readonly string[]): string[] => words.map((word) => word + NEUTRAL);

/** The words that a text does not use in their standard meaning. */
function unusedIn(text: string, words: readonly string[]): string[] {
  const used = wordsIn(text);
  return words.filter((word) => !used.has(word));
}

test.each(Array.from({ length: runs(6, 1000) }, (_, seed) => seed))(
  'a random design with standard names as its own has the same results as with other names: seed %i',
  async (seed) => {
    const { main, kinds } = designWithNames(seed, []);
    const free = unusedIn(main + kinds, DECLARED);
    const draw = new Drawing(seed + 1);
    const names = Array.from({ length: 7 }, () => free.splice(free.indexOf(draw.one(...free)), 1)[0]!);
    expect(await meaningOf(designWithNames(seed, names))).toEqual(await meaningOf(designWithNames(seed, neutral(names))));
  },
);

/** Two designs without a common word, so that each word is free in one of them. `server` is the kind of `s1`. */
const BASES = [
  { server: 'app_server', text: 'users u1 { rate: 5/s }\napp_server s1 { time: 4ms }\nflow f1 { u1 -> s1 }\nexpect p99(f1) < 1s\n' },
  { server: 'web_server', text: 'schedule u1 { every: 1s }\nweb_server s1\nu1 -> s1\n' },
];

const NAMES_OF_TYPES = [...new Set([...DECLARED, ...KEYWORDS])].filter((word) => !isBuiltin(word));

/** For each sort of name: the words that can clash with it, and the statements that declare and use one name. */
const SORTS: Record<string, readonly [readonly string[], (name: string, id: string, server: string) => string]> = {
  kind: [NAMES_OF_TYPES, (name, id, server) => `kind ${name} extends ${server} { replicas: 2 }\n${name} ${id} { cores: 2 }`],
  type: [NAMES_OF_TYPES, (name, id) => `type ${name} = w1 | w2\nkind k${id} { property p1: ${name} = w2 }\nk${id} ${id}`],
  'word of a choice': [NAMES_OF_TYPES, (name, id) => `kind k${id} { property p1: ${name} | w1 }\nk${id} ${id} { p1: ${name} }`],
  field: [NAMES_OF_TYPES, (name, id) => `kind k${id} { property p1: { ${name}: integer } }\nk${id} ${id} { p1: { ${name}: 2 } }`],
  function: [
    [...NAMES_OF_TYPES, ...FUNCTIONS.keys()],
    (name, id) => `kind k${id} { property p1: ${name}(a1: integer) }\nk${id} ${id} { p1: ${name}(2) }`,
  ],
  constant: [WORDS, (name, id, server) => `let ${name} = 3\nkind k${id} extends ${server} { replicas: ${name} }\nk${id} ${id}`],
  component: [WORDS, (name, id, server) => `box ${name}\nkind k${id} extends ${server} { property p1: box = ${name} }\nk${id} ${id}`],
  system: [WORDS, (name, id) => `system ${name}\nbox ${id} { system: ${name} }`],
  tag: [WORDS, (name, id) => `tag ${name}\nbox ${id} { tagged: [${name}] }`],
  flow: [WORDS, (name) => `flow ${name} { u1 -> s1 }\nexpect mean(${name}) < 1s`],
};

/** The model of a design, without positions and the catalogue. A lineage lacks an own kind with a standard name. */
async function modelOf(text: string): Promise<unknown> {
  const { architecture, findings } = await read(text);
  expect(findings.map(({ message, source }) => `${text.split('\n')[source.start.line] ?? ''}: ${message}`)).toEqual([]);
  const standard = architecture!.catalogue.kinds.flatMap(({ name, builtin }) => (builtin ? name : []));
  const json = JSON.stringify({ ...architecture, catalogue: null }, (key, value: unknown) => {
    if (key === 'lineage') return (value as string[]).filter((kind) => standard.includes(kind));
    return isSpan(value) ? undefined : value;
  });
  return JSON.parse(json.replaceAll(NEUTRAL, ''));
}

describe('each word of the language means the same as another name', () => {
  test.each(Object.entries(SORTS))('as an own %s', async (_, [words, statements]) => {
    // `on` and `off` are the values of a flag.
    let left = words.filter((word) => word !== 'on' && word !== 'off');
    for (const { server, text } of BASES) {
      const names = unusedIn(text + statements('', '', server), left);
      const design = (all: readonly string[]): string => text + all.map((name, index) => statements(name, `c${index}`, server)).join('\n');
      expect(await modelOf(design(names))).toEqual(await modelOf(design(neutral(names))));
      left = left.filter((word) => !names.includes(word));
    }
    // Only the words of the statements themselves remain.
    expect(unusedIn(statements('', '', ''), left)).toEqual([]);
  });
});

test.each([
  ['kind cache { property ttl: duration }', ['hidden-name at cache']],
  ['kind cache extends cache', ['kind-cycle at cache']],
  ['kind k extends placed { property store: sql_database }\nk x { store: sql_database }', ['unknown-name at sql_database']],
  ['let all = 2\nsql_database db { replication_factor: 3  acks: all }', ['hidden-name at all']],
  ['let all = 2s\nsql_database db { replication_factor: 3  acks: all  time: all }', []],
  ['kind k extends app_server { metric p99: duration }', ['hidden-name at p99']],
])('only a probable mistake is reported: %s', async (text, expected) => {
  expect(await problems(text)).toEqual(expected);
});

test.each(['cache c { runs_in: host }', 'app_server c  c -> host'])('the name of a kind is no component in `%s`', async (body) => {
  const text = `kind k extends placed { property host: app_server | worker\n${body} }\nk x { host: worker }`;
  expect((await read(text)).architecture).toBeNull();
  expect(await problems(`${text}\nworker worker`)).toEqual([]);
});

test('an inner component wins over a standard part', async () => {
  const { architecture } = await read('kind k extends placed { cache memory }\nk x\nscenario s { at 1s: fail x.memory }');
  expect(architecture?.scenarios[0]?.events[0]?.target).toMatchObject({ component: 'x.memory', part: null });
});

test('an own metric does not get the value of the standard one', async () => {
  const text = 'kind k extends app_server { metric p99: duration }\nusers u { rate: 1/s }\nk a\nu -> a\nexpect p99(a) < 1s';
  expect(solveArchitecture((await read(text)).architecture!).expectations).toMatchObject([{ passed: null, value: null }]);
});

test('an own property system joins no system, also in a design with systems', async () => {
  const { architecture } = await read(`kind tagged extends app_server { property system: text }
    system billing { app_server a }
    tagged b { system: "billing" }`);
  expect(architecture?.systems?.[0]?.members).toEqual(['a']);
  expect(architecture?.components[1]?.properties.system).toBe('billing');
});

test.each([['assumed', 'the same'] as const, ['assumed', 'an imported'] as const, ['tag', 'an imported'] as const])(
  'an own function %s in %s file means the same as with another name',
  async (word, place) => {
    const meaning = async (name: string): Promise<unknown> => {
      const kinds = `type speed = slow | fast
type choice = ${name}(share: percent)
type wrapped = around(
  defaults: choice
)
kind sampler extends app_server {
  property first: choice = ${name} 5%
  property second: choice
  property byWord: ${name}(how: speed)
  property staged: ${name}(age: duration, how: speed)
  property record: { inner: choice }
  property listed: [choice]
  property nested: wrapped
}
kind derived extends sampler { second: ${name} 7% }
`;
      const design = `derived a {
  first: ${name} 10%
  byWord: ${name} slow
  staged: ${name} 30d: fast
  record: { inner: ${name} 20% }
  listed: [${name} 30%, ${name}(40%)]
  nested: around(defaults: ${name} 50%)
}
`;
      const main = place === 'the same' ? `${design}${kinds}` : `import "kinds.arch"\n${design}`;
      const { architecture, findings } = await read(main, { 'kinds.arch': kinds });
      expect(findings.filter(({ severity }) => severity === 'error').map(({ message }) => message)).toEqual([]);
      const { properties, written } = architecture!.components[0]!;
      return JSON.stringify([properties, written.map((each) => each.assumed)]).replaceAll(NEUTRAL, '');
    };
    expect(await meaning(word)).toEqual(await meaning(`${word}${NEUTRAL}`));
  },
);
