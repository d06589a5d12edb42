import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import * as library from '../../../src/hosts/library/index.js';
import { ROOT } from '../../support/bundle.js';

const { check, draw, load, simulate, solve } = library;

const SHOP = `architecture shop
users visitors { rate: 100/s }
app_server web { replicas: 2 }
flow visit { visitors -> web }
expect p99(web) < 100ms
`;

describe('the examples of the manual', () => {
  const page = readFileSync(`${ROOT}/docs/reference/agents.md`, 'utf8');
  const examples = [...page.matchAll(/^```js\n([\s\S]*?)^```(?:\n\n```text\n([\s\S]*?)^```)?/gm)];

  test('are found', () => {
    expect(examples.length).toBeGreaterThanOrEqual(3);
  });

  test.each(examples.map(([, code = '', output], index) => [index + 1, code, output] as const))(
    'example %i runs and prints what the page shows',
    async (_, code, output) => {
      const [, names = ''] = /^import \{(.*?)\} from 'spandrel';$/m.exec(code) ?? [];
      expect(names).not.toBe('');
      const printed: string[] = [];
      const log = (...values: unknown[]): void => {
        printed.push(values.join(' '));
      };
      const body = code.replace(/^import .*$/m, `const {${names}} = library;`);
      const AsyncFunction = (async () => Promise.resolve()).constructor as new (...args: string[]) => (...args: unknown[]) => Promise<void>;
      await new AsyncFunction('library', 'console', body)(library, { log });
      if (output === undefined) expect(printed.join('\n')).not.toBe('');
      else expect(`${printed.join('\n')}\n`).toBe(output);
    },
  );
});

test('a design summarises its text', async () => {
  expect(await load(SHOP)).toEqual({
    name: 'shop',
    components: [
      { id: 'visitors', name: 'visitors', kind: 'users' },
      { id: 'web', name: 'web', kind: 'app_server' },
    ],
    flows: ['visit'],
    scenarios: [],
    environments: [],
    constants: [],
    errors: [],
  });
});

test('a design with errors can be checked, and says in one sentence why it cannot be solved', async () => {
  const design = await load('app_server web { replicas: many }\n', { name: 'my shop.arch' });
  expect(design.errors).toMatchObject([{ severity: 'error', file: 'my shop.arch', range: { start: { line: 0 } } }]);
  expect(check(design)).toEqual(design.errors);
  expect(() => solve(design)).toThrow(/^my shop\.arch:1: /);
  await expect(draw(design)).rejects.toThrow(/^my shop\.arch:1: /);
});

test('imports are read from the given files, also from a folder', async () => {
  const files = { 'parts/web.arch': 'app_server web { replicas: 2 }\n', 'parts/users.arch': 'users visitors { rate: 5/s }\n' };
  const design = await load('import "parts"\nflow visit { visitors -> web }\n', { files });
  expect(design.errors).toEqual([]);
  expect(solve(design).flows.visit?.throughput?.value).toBeCloseTo(5);
  const missing = await load('import "parts/web.arch"\n');
  expect(missing.errors[0]?.message).toContain('does not exist');
});

test('designs that are loaded at the same time do not see each other', async () => {
  const rates = [10, 20, 30];
  const designs = await Promise.all(rates.map((rate) => load(SHOP.replace('100/s', `${rate}/s`))));
  expect(designs.map((design) => Math.round(solve(design).flows.visit?.throughput?.value ?? 0))).toEqual(rates);
});

test('the same seed gives the same simulation', async () => {
  const design = await load(SHOP);
  const run = (seed: number): unknown => simulate(design, { seed, duration: 20, replications: 2 }).flows;
  expect(run(3)).toEqual(run(3));
  expect(run(3)).not.toEqual(run(4));
});

test('an unknown format, view or design is refused by name', async () => {
  const design = await load(SHOP);
  await expect(draw(design, { format: 'gif' as 'svg' })).rejects.toThrow('gif');
  await expect(draw(design, { view: 'inside' })).rejects.toThrow('inside');
  await expect(draw(design, { flow: 'nowhere' })).rejects.toThrow('has no flow nowhere');
  await expect(draw(design, { sequence: true })).rejects.toThrow('needs `flow`');
  const oneCall = await load('users u { rate: 1/s }\napp_server a\nflow f { u -> a }');
  expect(await draw(oneCall, { flow: 'f', sequence: true, format: 'mmd' })).toMatch(/^sequenceDiagram/);
  expect(await draw(oneCall, { flow: 'f', format: 'mmd' })).toContain('|"1."|');
  expect(() => solve({ ...design })).toThrow('`load`');
});

test('`draw` draws a level or a system', async () => {
  const design = await load(`users u { rate: 1/s }
    system front { app_server web }
    system pay { app_server charge }
    flow f { u -> web -> charge }`);
  expect(design.errors).toEqual([]);
  const names = async (options: Parameters<typeof draw>[1]) =>
    new Set((await draw(design, options)).match(/(?<=>)(?:web|charge)(?=<\/text>)/g));
  expect(await names({})).toEqual(new Set(['web', 'charge']));
  expect(await names({ system: 'pay' })).toEqual(new Set(['charge']));
  expect(await draw(design, { level: 'overview' })).toContain('1 component');
  await expect(draw(design, { system: 'pays' })).rejects.toThrow('has no system pays; did you mean `pay`?');
  await expect(draw(design, { level: 'deployment' })).rejects.toThrow('no components in a region');
  await expect(draw(design, { level: 'overview', system: 'pay' })).rejects.toThrow('only one of');
});

describe('the paths of files', () => {
  const idsOf = async (text: string, name: string, files: Record<string, string>): Promise<string[]> => {
    const { components, errors } = await load(text, { name, files });
    return [...components.map(({ id }) => id), ...errors.map(({ file, code }) => `${file}: ${code}`)];
  };

  test.each<[string, string, Record<string, string>, string]>([
    ['sub/a.arch', './b.arch', { 'b.arch': 'users u' }, 'u'],
    ['sub/a.arch', './b.arch', { './b.arch': 'users u', 'sub/b.arch': 'users deeper' }, 'u'],
    ['sub/a.arch', '../b.arch', { '../b.arch': 'users u', 'b.arch': 'users beside' }, 'u'],
    ['/home/a.arch', 'parts', { 'parts/b.arch': 'users u' }, 'u'],
    ['a.arch', '../parts (1)', { '../parts (1)/b.arch': 'users u' }, 'u'],
    ['a.arch', '../../b.arch', { '../../b.arch': 'users u', '../b.arch': 'users nearer' }, 'u'],
    ['sub/a.arch', './b.arch', { 'b.arch': 'users u { rate: many }' }, 'sub/b.arch: not-an-option'],
    ['../a.arch', './b.arch', { 'c.arch': '' }, '../a.arch: missing-import'],
  ])('are relative to the design %s, which imports %s from %j', async (name, file, files, found) => {
    expect(await idsOf(`import "${file}"`, name, files)).toEqual([found]);
  });

  test.each<[string, string, Record<string, string>]>([
    ['sub/a.arch', './b.arch', { 'sub/b.arch': 'users u' }],
    ['sub/a.arch', '../b.arch', { 'b.arch': 'users u' }],
    ['../a.arch', './b.arch', { '../b.arch': 'users u' }],
    ['sub/a.arch', './b.arch', { 'sub/a.arch': '', 'sub/b.arch': 'users u', 'b.arch': 'users above' }],
  ])('may be written like the name %s, which imports %s from %j', async (name, file, files) => {
    expect(await idsOf(`import "${file}"`, name, files)).toEqual(['u']);
  });

  test('include measured values', async () => {
    expect(await idsOf('app_server a { time: empirical("t.csv") }', 'sub/a.arch', { 't.csv': '4ms\n5ms\n' })).toEqual(['a']);
  });
});

describe('arguments', () => {
  const untyped = library as unknown as Record<keyof typeof library, (...args: unknown[]) => any>;
  const TEXT = 'users u { rate: 5/s }  app_server a  u -> a  scenario crash { at 1s: fail a for 1s }';
  let design: Awaited<ReturnType<typeof load>>;
  beforeAll(async () => {
    design = await load(TEXT);
  });
  const failure = async (name: keyof typeof library, ...args: unknown[]): Promise<string> => {
    try {
      await untyped[name](...args);
      return 'no error';
    } catch (error) {
      return String(error);
    }
  };

  test.each<[keyof typeof library, unknown, string]>([
    ['load', undefined, 'The text of `load` must be a string, not undefined'],
    ['load', 42, 'The text of `load` must be a string, not 42'],
    ['load', Buffer.from('users u'), 'The text of `load` must be a string, not a Uint8Array; decode the bytes as UTF-8'],
    ['check', Promise.resolve(), 'The design of `check` must be a result of `load` itself, not a Promise; await it'],
    ['solve', 'users u', 'The design of `solve` must be a result of `load` itself, not "users u"'],
    ['simulate', null, 'The design of `simulate` must be a result of `load` itself, not null'],
    ['draw', {}, 'The design of `draw` must be a result of `load` itself, not an Object'],
  ])('%s refuses %o as its first one', async (name, value, message) => {
    expect(await failure(name, value)).toBe(`TypeError: ${message}`);
  });

  test.each<[keyof typeof library, unknown, RegExp]>([
    [
      'load',
      'a.arch',
      /^TypeError: The options of `load` must be an object with any of `name`, `files`, `environment`, `set`, not "a.arch"$/,
    ],
    ['load', { name: 1 }, /^TypeError: The option `name` of `load` must be a string, not 1$/],
    ['load', { file: {} }, /^TypeError: .* did you mean `files`\?$/],
    ['load', { files: new Map() }, /^TypeError: The option `files` .* not a Map$/],
    ['load', { files: { 'b.arch': Buffer.from('') } }, /^TypeError: The option `files` of `load` at "b.arch" must be a string/],
    ['simulate', 'crash', /^TypeError: The options of `simulate`/],
    ['simulate', 7, /^TypeError: The options of `simulate`/],
    ['simulate', { senario: 'crash' }, /^TypeError: .* did you mean `scenario`\?$/],
    ['simulate', { scenario: ['crash'] }, /^TypeError: The option `scenario` .* not an Array$/],
    ['simulate', { seed: 'x' }, /^TypeError: The option `seed`/],
    ['simulate', { seed: NaN }, /^RangeError: The option `seed`/],
    ['simulate', { duration: '10s' }, /^TypeError: The option `duration` .* a number of seconds above 0, not "10s"$/],
    ['simulate', { duration: -1 }, /^RangeError: The option `duration`/],
    ['simulate', { duration: Infinity }, /^RangeError: The option `duration`/],
    ['simulate', { warmup: -1 }, /^RangeError: The option `warmup`/],
    ...[0, -1, 1.5, 1e9].map((replications): ['simulate', unknown, RegExp] => [
      'simulate',
      { replications },
      /^RangeError: .* from 1 to 1000/,
    ]),
    ['draw', { fromat: 'mmd' }, /^TypeError: .* did you mean `format`\?$/],
    ['draw', { format: 'SVG' }, /^RangeError: The option `format` .* did you mean `svg`\?$/],
    ['draw', { theme: 'drak' }, /^RangeError: The option `theme` .* did you mean `dark`\?$/],
    ['draw', { view: 1 }, /^TypeError: The option `view`/],
  ])('%s refuses the options %o', async (name, options, message) => {
    expect(await failure(name, name === 'load' ? TEXT : design, options)).toMatch(message);
  });

  test('may be null, numbers in strings, any finite seed, and those of `map`', async () => {
    const short = { duration: 5, replications: 2 };
    expect(untyped.simulate(design, { duration: 5, replications: '2', seed: '7', scenario: null })).toEqual(
      simulate(design, { ...short, seed: 7 }),
    );
    expect(simulate(design, { ...short, seed: -3.5 }).flows).toEqual(simulate(design, { ...short, seed: -3 }).flows);
    expect(untyped.simulate(design, { ...short, warmup: 3 }).run.warmupSeconds).toBe(3);
    expect(await Promise.all([TEXT, TEXT].map(untyped.load))).toEqual([design, design]);
  });

  test('an unknown option that resembles none is ignored with a note', () => {
    const { notes, flows } = untyped.simulate(design, { duration: 5, runs: 2 });
    expect(notes[0]).toMatch(/^The unknown option `runs` was ignored\./);
    expect(flows).toEqual(simulate(design, { duration: 5 }).flows);
  });

  test('an unknown scenario is the error of the results', () => {
    expect(simulate(design, { scenario: 'crsh' }).error).toBe('design has no scenario crsh; it has crash');
  });
});
