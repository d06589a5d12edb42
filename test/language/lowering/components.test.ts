import { describe, expect, test } from 'vitest';
import { architecture, component, problems, read } from '../reading.js';

describe('properties', () => {
  const KINDS = `abstract kind machine extends component {
  property speed: number = 1
  property memory: size = 1GiB
  property label: text
  property schedule: { every: duration = 1h, at: time_of_day } = { at: 03:00 }
}
kind fast extends machine { speed: 10 }
kind fastest extends fast { speed: 100  memory: 4GiB }
`;
  test('have the written value, or else the default of the nearest kind, or else that of the declaration', async () => {
    const a = await architecture(`${KINDS}fast a\nfastest b { memory: 8GiB }`);
    expect({ ...component(a, 'a').properties }).toEqual({ speed: 10, memory: 2 ** 30, schedule: { every: 3600, at: 10_800 } });
    expect({ ...component(a, 'b').properties }).toMatchObject({ speed: 100, memory: 8 * 2 ** 30 });
  });
  test('are absent without a value and a default', async () => {
    expect('label' in component(await architecture(`${KINDS}fast a`), 'a').properties).toBe(false);
  });
  test('are in an object without a prototype', async () => {
    const { properties } = component(await architecture('cache c { tags: { toString: "x" } }'), 'c');
    expect(Object.getPrototypeOf(properties)).toBeNull();
    expect(Object.getPrototypeOf(properties.tags)).toBeNull();
    expect(properties.constructor).toBeUndefined();
  });
  test('contain their position in the text', async () => {
    const { written } = component(await architecture('cache c {\n  ttl: 5m\n}'), 'c');
    expect(written).toEqual([
      {
        name: 'ttl',
        text: '5m',
        source: { file: 'file:///project/main.arch', start: { line: 1, character: 2 }, end: { line: 1, character: 9 } },
        valueSource: { file: 'file:///project/main.arch', start: { line: 1, character: 7 }, end: { line: 1, character: 9 } },
      },
    ]);
  });
  test('can be set only once', async () => {
    expect(await problems('cache c { ttl: 5m  ttl: 6m }')).toEqual(['duplicate-property at ttl']);
  });
  test('keep their value after the word `deprecated` of a stored design', async () => {
    const text = 'kind k extends component {\n  deprecated "lifetime" property ttl: duration\n}\nk a { ttl: 5m }';
    expect(await problems(text)).toEqual([]);
    expect(component(await architecture(text), 'a').properties.ttl).toBe(300);
  });
});

describe('components', () => {
  test('have a kind with its ancestors, a title and a position', async () => {
    const a = await architecture('cache c "The cache" { ttl: 5m }');
    expect(component(a, 'c')).toMatchObject({
      id: 'c',
      name: 'c',
      title: 'The cache',
      kind: 'cache',
      lineage: ['cache', 'placed', 'component'],
      parent: null,
      container: null,
      source: { start: { line: 0, character: 0 }, end: { line: 0, character: 31 } },
      nameSource: { start: { line: 0, character: 6 }, end: { line: 0, character: 7 } },
    });
  });
  test('are placed by `in` or by nesting, and nesting does not change their name', async () => {
    const a = await architecture('region r {\n  cache inner { ttl: 5m }\n}\ncache outer { in: r }\nusers u\nu -> inner');
    expect(a.components.map(({ id, container }) => [id, container])).toEqual([
      ['r', null],
      ['inner', 'r'],
      ['outer', 'r'],
      ['u', null],
    ]);
  });
  test('have one place, and cannot be placed in themselves', async () => {
    expect(await problems('region r\nregion q {\n  cache c { in: r }\n}')).toEqual(['two-places at c']);
    expect(await problems('cache a { in: b }\ncache b { in: a }')).toEqual(['placement-cycle at in: b']);
    expect(await problems('cache a { in: a }')).toEqual(['placement-cycle at in: a']);
  });
  test('can be placed in a zone that their region has', async () => {
    const a = await architecture('region r { zones: 3 }\ncache c { in: r.zone(2)  ttl: 5m }');
    expect(component(a, 'c')).toMatchObject({ container: 'r', properties: { in: 'r', zone: 2 } });
    expect(await problems('region r { zones: 3 }\ncache c { in: r.zone(4) }')).toEqual(['unknown-part at 4']);
    expect(await problems('region r { zones: 3 }\ncache c { in: r  zone: 4 }')).toEqual(['unknown-part at 4']);
    expect(await problems('region r\ncache c { in: r.zone }')).toEqual(['unknown-part at zone']);
    expect(await problems('app_server a\ncache c { in: a.replica(1) }')).toEqual(['wrong-type at a.replica(1)']);
  });
  test('are rejected when they are nested too deeply', async () => {
    const chain = Array.from({ length: 150 }, (_, index) => `region r${index + 1} {}\n`).join('');
    const places = Array.from({ length: 150 }, (_, index) => `cache c${index} { in: ${index === 0 ? 'r1' : `c${index - 1}`} }\n`).join('');
    expect((await problems(chain + places)).every((each) => each.startsWith('too-deep'))).toBe(true);
  });
  test('cannot have an abstract kind', async () => {
    expect(await problems('placed x')).toEqual(['abstract-kind at placed']);
  });
  test('need unique names, also among flows', async () => {
    expect(await problems('cache a\ndataset a')).toEqual(['duplicate-name at a']);
    expect(await problems('users u\ncache f\nflow f { u -> f }')).toEqual(['duplicate-name at f']);
  });
});

describe('the architecture', () => {
  test('has the name in the file, or else the name of the file', async () => {
    expect(await architecture('architecture shop "Online shop"')).toMatchObject({ name: 'shop', title: 'Online shop' });
    expect(await architecture('architecture shop')).toMatchObject({ name: 'shop', title: 'shop' });
    expect(await architecture('cache c')).toMatchObject({ name: 'main', title: 'main', file: 'file:///project/main.arch' });
  });
  test('is plain data', async () => {
    const a = await architecture(
      'users u { rate: 1/s }\ncache c\nflow f { u -> c }\nscenario s { load: u * 2  at 5s: fail c }\nexpect p99(f) < 1s\nview v { include: * }',
    );
    expect(JSON.parse(JSON.stringify(a))).toEqual(a);
    expect(structuredClone(a)).toEqual(a);
  });
  test('is empty for an empty file', async () => {
    const a = await architecture('');
    expect([a.components, a.connections, a.flows, a.scenarios, a.expectations, a.views, a.suppressions]).toEqual([
      [],
      [],
      [],
      [],
      [],
      [],
      [],
    ]);
  });
  test('keeps special characters in titles and texts', async () => {
    const a = await architecture('cache c "<img onerror=alert(1)> ${process.exit()} \\"quoted\\"" { owner: "`${x}`" }');
    expect(component(a, 'c')).toMatchObject({ title: '<img onerror=alert(1)> ${process.exit()} "quoted"' });
    expect(component(a, 'c').properties.owner).toBe('`${x}`');
  });
});

describe('connections outside of flows', () => {
  test('are pairs in source order, including those nested in components', async () => {
    const a = await architecture('users u { rate: 1/s }\nregion r {\n  cache a\n  cache b\n  a ~> b\n}\nu -> a -> b');
    expect(a.connections.map(({ from, to, mode }) => `${from} ${mode} ${to}`)).toEqual(['a async b', 'u sync a', 'a sync b']);
  });
});

describe('the catalogue', () => {
  test('describes each kind with the types and defaults as written, and with comments without stars', async () => {
    const a = await architecture(
      '/** A thing\n * of mine. */\nkind thing extends cache {\n  /** Its colour. */\n  property colour: red | green = red\n  /** One for each day of the week. */\n  ttl: 7m\n}',
    );
    const thing = a.catalogue.kinds.find(({ name }) => name === 'thing');
    expect(thing).toMatchObject({
      abstract: false,
      extends: 'cache',
      lineage: ['thing', 'cache', 'placed', 'component'],
      family: 'data',
      doc: 'A thing\nof mine.',
      builtin: false,
    });
    expect(thing?.properties.find(({ name }) => name === 'colour')).toEqual({
      name: 'colour',
      type: 'red | green',
      default: 'red',
      defaultDoc: null,
      doc: 'Its colour.',
      declaredBy: 'thing',
    });
    expect(thing?.properties.find(({ name }) => name === 'ttl')).toMatchObject({
      type: 'duration',
      default: '7m',
      defaultDoc: 'One for each day of the week.',
      declaredBy: 'cache',
    });
    expect(thing?.metrics.find(({ name }) => name === 'hit_ratio')).toMatchObject({ dimension: 'percent', declaredBy: 'cache' });
    expect(thing?.operations).toEqual(['read', 'write', 'query']);
    const cache = a.catalogue.kinds.find(({ name }) => name === 'cache');
    expect(cache).toMatchObject({ family: 'data', builtin: true });
    expect(cache?.source.file).toBe('arch-library:/data/cache/cache.arch');
  });
});

describe('declarations of kinds', () => {
  test.each([
    ['kind a extends a', ['kind-cycle at a']],
    ['kind a extends b\nkind b extends a', ['kind-cycle at b', 'kind-cycle at a']],
    ['kind cache', ['hidden-name at cache']],
    ['kind a { property p: number\n property p: text }', ['duplicate-name at p']],
    ['kind a { property p: number = 5GiB }', ['wrong-dimension at 5GiB']],
    ['kind a extends cache { ttl: 5GiB }', ['wrong-dimension at 5GiB']],
    ['kind a extends cache { tttl: 5m }', ['unknown-property at tttl']],
    ['kind a { metric m: text }', ['wrong-type at text']],
    ['kind a { property p: duratoin }', ['unknown-type at duratoin']],
    ['type t = t | u', ['type-cycle at t']],
    ['type t = { a: t = {} }\nkind a { property p: t = {} }', ['default-cycle at {}']],
    ['kind a { part p(nothing) }', ['unknown-property at nothing']],
    ['kind a { property p: duration 1s..5GiB }', ['wrong-dimension at 5GiB']],
    ['kind a { property p: number 5..1 }', ['out-of-range at number 5..1']],
    ['kind a { property p: text 1..5 }', ['wrong-type at text 1..5']],
    ['kind a { cache inner { ttl: 5GiB } }', ['wrong-dimension at 5GiB']],
    ['kind a { users u  cache c  cache d\n flow f { u -> c\n d -> c } }', ['unreachable at d']],
  ])('declarations with errors: %s', async (text, expected) => {
    expect(await problems(text)).toEqual(expected);
  });
});

describe('suppressions', () => {
  test('are comments with a code and a reason', async () => {
    const a = await architecture(
      '// arch-ignore cache/no-ttl: never changes\ncache c\n  //arch-ignore   spof :  the billing window  \ncache d "// arch-ignore no: text"\n/* // arch-ignore no: block */',
    );
    expect(a.suppressions.map(({ code, reason, source }) => [code, reason, source.start.line])).toEqual([
      ['cache/no-ttl', 'never changes', 0],
      ['spof', 'the billing window', 2],
    ]);
  });
  test('apply to warnings of the language as well, and are then removed from the architecture', async () => {
    const text = 'kind k extends component {\n  // arch-ignore unknown-type: a word\n  property a: duratoin\n}';
    const { findings, architecture: a } = await read(text);
    expect(findings).toEqual([]);
    expect(a?.suppressions).toEqual([]);
    expect(await problems(text.replace('ignore unknown-type', 'ignore something'))).toEqual(['unknown-type at duratoin']);
  });
  test('are reported and have no effect without a reason', async () => {
    const { findings, architecture: a } = await read('// arch-ignore spof\n// arch-ignore\ncache c');
    expect(findings.map(({ code, severity }) => [code, severity])).toEqual([
      ['suppression', 'warning'],
      ['suppression', 'warning'],
    ]);
    expect(a?.suppressions).toEqual([]);
  });
});
