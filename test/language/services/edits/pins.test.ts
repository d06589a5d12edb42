import { describe, expect, test } from 'vitest';
import { format } from '../../../../language/format/format.js';
import { editDesign } from '../../../../language/services/edits/design-edits.js';
import type { DesignEdit, Pin } from '../../../../src/model/index.js';
import { architecture, problems } from '../../reading.js';
import { editor } from '../editor.js';

async function textAfter(text: string, ...changes: DesignEdit[]): Promise<string> {
  for (const change of changes) {
    const { services, document, applyEdit } = await editor(text);
    const loaded = services.arch.architectures.of(document).architecture;
    if (!loaded) throw new Error(`the text has errors:\n${text}`);
    const answer = editDesign(change, loaded, services);
    if (!answer.ok) return answer.error;
    text = applyEdit(answer.edit)['main.arch'] ?? '';
  }
  return text;
}

const HERE = { view: null, level: 'components' };
const pin = (pins: Pin[], more = {}): DesignEdit => ({ edit: 'pin', ...HERE, direction: 'down', pins, ...more });
const unpin = (card: string | null, more = {}): DesignEdit => ({ edit: 'unpin', ...HERE, card, ...more });

const BASE = 'kind tier extends app_server {\n  app_server web\n}\ntier us\ncache hot\nsystem shop {\n  app_server api\n}\n';
const [HOT, WEB] = [
  { card: 'hot', x: 320, y: 80 },
  { card: 'us.web', x: -40, y: -8 },
];
const PINNED = `${BASE}
view layout {
  arranges: components
  direction: down
  pins: [
    pin(hot, right: 320, down: 80),
    pin(us.web, left: 40, up: 8)
  ]
}
`;

describe('pins without a view', () => {
  test('go to a formatted view that arranges the level, and that is not a picture', async () => {
    expect(await textAfter(BASE, pin([HOT, WEB]))).toBe(PINNED);
    expect(await textAfter(BASE, pin([{ ...HOT, x: 1 }]), pin([WEB]), pin([HOT]))).toBe(PINNED);
    expect(format(PINNED)).toBe(PINNED);
    expect(await architecture(PINNED)).toMatchObject({
      views: [],
      layouts: [{ level: 'components', direction: 'down', pins: [HOT, WEB] }],
    });
  });

  test('have a view for each level, with a free name', async () => {
    const levels = ['components', 'overview', 'inside(shop)'];
    const text = await textAfter(`${BASE}view layout {}\n`, ...levels.map((level) => pin([HOT], { level, direction: null })));
    const { layouts = [] } = await architecture(text);
    expect(layouts.map(({ name, level, direction }) => [name, level, direction])).toEqual([
      ['layout_2', 'components', null],
      ['overview_layout', 'overview', null],
      ['shop_layout', 'inside(shop)', null],
    ]);
    expect(await textAfter(text, { edit: 'delete', component: 'shop' })).not.toContain('shop_layout');
  });

  test('take their view with them when they are reset', async () => {
    expect(await textAfter(PINNED, unpin('hot'))).toBe(PINNED.replace(/ +pin\(hot.*\n/, ''));
    expect(await textAfter(PINNED, unpin('us.web'), unpin('hot'))).toBe(BASE);
    expect(await textAfter(PINNED, unpin(null))).toBe(BASE);
  });

  test('keep the line ends of the file', async () => {
    expect(await textAfter(BASE.replaceAll('\n', '\r\n'), pin([HOT]), pin([WEB]))).toBe(PINNED.replaceAll('\n', '\r\n'));
  });
});

test.each([
  ['view v {}', 'view v {\n  pins: [\n    pin(hot, right: 320, down: 80)\n  ]\n}'],
  ['view v "{" { include: * }', 'view v "{" {\n  include: *\n  pins: [\n    pin(hot, right: 320, down: 80)\n  ]\n}'],
  ['view v {\n  include: * // all\n}', 'view v {\n  include: * // all\n  pins: [\n    pin(hot, right: 320, down: 80)\n  ]\n}'],
  ['view v { pins: [pin(api)] }', 'view v { pins: [pin(api), pin(hot, right: 320, down: 80)] }'],
  [
    'view v {\n  pins: [\n    pin(api) // top\n  ]\n}',
    'view v {\n  pins: [\n    pin(api), // top\n    pin(hot, right: 320, down: 80)\n  ]\n}',
  ],
])('a pin is added to %j', async (before, after) => {
  expect(await textAfter(`${BASE}${before}\n`, pin([HOT], { view: 'v' }))).toBe(`${BASE}${after}\n`);
});

test('a view of the author stays when its pins are reset', async () => {
  const text = `${BASE}view v {\n  include: *\n}\n`;
  expect(await textAfter(text, pin([HOT, WEB], { view: 'v' }), unpin(null, { view: 'v' }))).toBe(text);
});

test('an edit for something that the text lacks is refused', async () => {
  expect(await textAfter(BASE, pin([{ ...HOT, card: 'gone' }]))).toBe('gone is no longer in the text.');
  expect(await textAfter(BASE, pin([HOT], { view: 'gone' }))).toBe('The view is no longer in the text.');
  expect(await textAfter(BASE, pin([HOT], { level: 'other' }))).toBe('There is no level other.');
  expect(await textAfter(PINNED, unpin('api'))).toBe('api is not pinned.');
});

test('a pin follows a rename, and goes with its component', async () => {
  for (const [name, expected] of [
    ['cache hot', 'pin(other, right'],
    ['app_server web', 'pin(us.other, left'],
  ] as const) {
    const { rename, applyEdit } = await editor(PINNED.replace(name, name.replace(' ', ' <|>')));
    expect(applyEdit((await rename('other')) ?? undefined)['main.arch']).toContain(expected);
  }
  expect(await textAfter(PINNED, { edit: 'delete', component: 'hot' })).not.toContain('hot');
  const { layouts } = await architecture(`${PINNED}environment dev { without hot }`, {}, { environment: 'dev' });
  expect(layouts?.[0]?.pins).toEqual([WEB]);
});

test('completion offers pins, their cards and the levels', async () => {
  const labels = async (view: string): Promise<string> =>
    (await (await editor(BASE + view)).completion()).map(({ label }) => label).join(' ');
  expect(await labels('view v {\n  <|>\n}')).toMatch(/\bpins\b/);
  expect(await labels('view v { pins: [<|>] }')).toMatch(/\bpin\b/);
  expect(await labels('view v { pins: [pin(<|>)] }')).toMatch(/\bhot\b/);
  expect(await labels('view v { arranges: <|> }')).toMatch(/\boverview\b/);
});

test('pins and properties without an effect are reported', async () => {
  const views = 'view a { arranges: overview  exclude: [hot]  pins: [pin(hot), pin(hot, up: 1)] }\nview b { arranges: overview }';
  expect(await problems(BASE + views)).toEqual([
    'no-effect at exclude: [hot]',
    'no-effect at pin(hot, up: 1)',
    'no-effect at arranges: overview',
  ]);
  expect(await problems(`${BASE}view v { pins: [pin(cold), pin(hot, right: 200000)] }`)).toEqual([
    'unknown-name at cold',
    'out-of-range at 200000',
  ]);
});
