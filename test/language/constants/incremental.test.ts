import * as fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import type { Architecture } from '../../../src/model/index.js';
import { runs } from '../../support/campaign.js';
import { component } from '../reading.js';
import { Workspace } from '../workspace/workspace.js';

const FILES = {
  'main.arch': `import "base.arch"
let peak = 3x
let rare = 25%
let n = 2
let spare = 4
let load = daily / 1d * peak
let work = uniform(step, 2 * step)
kind pump extends app_server { replicas: n + 1 }
users u { rate: load }
app_server a { replicas: n * 2  time: work }
cache e { ttl: 1h }
pump p
cache c { ttl: 600 * step }
flow f {
  u -> a { timeout: step * 9 }
  rare { a -> c }
  (1 - rare) { a -> e }
  repeat n { a -> p }
}
scenario s { load: u * peak  at step: fail rare of a for n * step  expect p99(f) < step after step }
expect p99(f) < 5 * step
`,
  'base.arch': 'let daily = 864k\nlet unit = 5ms\nlet other = 1\nlet last = 2\nlet step = unit * 2\n',
};
const NAMES = ['main.arch', 'base.arch'] as const;

let edited: Workspace;
let fresh: Workspace;
beforeAll(async () => {
  [edited, fresh] = [await Workspace.create(), await Workspace.create()];
});

async function design(): Promise<Architecture> {
  return ((await edited.state())['file:///workspace/main.arch'] as { architecture: Architecture }).architecture;
}

test('a changed constant reaches its uses through unchanged constants, and all other statements are reused', async () => {
  await edited.reset(FILES);
  const before = await design();
  await edited.edit({ file: 'base.arch', offset: FILES['base.arch'].indexOf('5ms'), length: 1, text: '7' });
  const after = await design();
  expect(component(after, 'c').properties.ttl).toBe(8.4);
  expect(component(after, 'a').properties.time).toEqual({ call: 'uniform', min: 0.014, max: 0.028 });
  expect(component(after, 'e')).toBe(component(before, 'e'));
  expect(component(after, 'u').properties.rate).toBe(30);
});

test('the same value in another unit changes the text of its uses', async () => {
  await edited.reset({ 'main.arch': 'let a = 60s\nlet x = 1\nlet y = 2\nlet b = a\ncache c { ttl: b }\n' });
  await edited.edit({ file: 'main.arch', offset: 8, length: 3, text: '1m' });
  expect(component(await design(), 'c').written[0]?.expression?.result).toBe('1m');
});

const INSERTIONS = [
  '',
  ' * 2',
  ' + ',
  ' / 0',
  ' - n',
  '(',
  ')',
  '\n',
  '{',
  '}',
  'let ',
  '\nlet n = 3\n',
  '\nlet e = 1s\n',
  ' per user',
  '=',
  'x',
];

/** Most edits replace a digit, so that the design stays valid and its statements stay in the cache. */
const draw = fc.record({
  file: fc.constantFrom(...NAMES),
  at: fc.nat(1000),
  change: fc.oneof({ weight: 2, arbitrary: fc.integer({ min: 1, max: 9 }) }, { weight: 1, arbitrary: fc.constantFrom(...INSERTIONS) }),
  length: fc.nat(3),
  undone: fc.boolean(),
});

test('after any edits, a design with constants is the same as after a fresh load', async () => {
  await fc.assert(
    fc.property(fc.array(draw, { minLength: 1, maxLength: 3 }), async (draws) => {
      await edited.reset(FILES);
      for (const { file, at, change, length, undone } of draws) {
        const text = edited.text(file);
        const digits = [...text.matchAll(/(?<== )\d/g)].map(({ index }) => index);
        const offset = typeof change === 'number' ? (digits[at % digits.length] ?? 0) : at % text.length;
        const old = text.slice(offset, offset + (typeof change === 'number' ? 1 : length));
        await edited.edit({ file, offset, length: old.length, text: String(change) });
        if (undone && typeof change === 'string') await edited.edit({ file, offset, length: change.length, text: old });
      }
      await fresh.reset(Object.fromEntries(NAMES.map((file) => [file, edited.text(file)])));
      const [one, other] = [await edited.state(), await fresh.state()];
      if (JSON.stringify(one) !== JSON.stringify(other)) expect(one).toEqual(other);
    }),
    { numRuns: runs(15, 400), seed: 20261226 },
  );
});
