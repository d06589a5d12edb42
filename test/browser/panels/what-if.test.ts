import type { Page } from 'playwright-core';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { withWhatIf } from '../../../src/features/diagram/graph/what-if.js';
import type { DiagramGraph } from '../../../src/features/diagram/index.js';
import { NO_CHANGES, type Controls, type Summary, type WhatIf, type WhatIfAnswer } from '../../../src/features/what-if/values.js';
import type { FromPanel } from '../../../src/protocol/designs.js';
import { REST, WhatIfState } from '../../../src/ui/panels/what-if/state.js';
import { axeViolations } from '../../support/axe.js';
import { heard, node, panelTests, SHOP_GRAPH, tell } from './panel.js';
import { wear } from './webview.js';

type Request = FromPanel & { readonly type: 'whatIf' };

const CONTROLS: Controls = {
  hasLoad: true,
  constants: [{ name: 'peak', written: '2x', stops: ['1x', '2x', '3x'] }],
  sizes: [{ id: 'api.replicas', name: 'replicas', title: 'Shop API', components: ['api'], written: '20', stops: ['19', '20', '21'] }],
  zones: [['virginia', 3]],
};

function summary(load: number): Summary {
  const cost = { text: `$${100 * load}/mo`, value: 100 * load };
  const objective = {
    text: 'utilisation(api) < 70%',
    flow: null,
    component: 'api',
    file: '',
    line: 1,
    accuracy: 'solved, exact formula',
    remark: null,
  };
  return {
    objectives: [{ ...objective, verdict: load > 1 ? 'fails' : 'holds', value: `${61 * load}%` }],
    rate: 100 * load,
    constants: [],
    cost,
    bill: [{ component: 'api', title: 'Shop API', cost, lines: [{ what: 'vCPUs', calculation: '10 hour × $10', amount: cost.text }] }],
  };
}

/** The shop with a busier API on many more machines, which would need a wider card. */
const BUSIER: DiagramGraph = {
  ...SHOP_GRAPH,
  nodes: SHOP_GRAPH.nodes.map((each) => (each.id === 'api' ? { ...each, heat: 0.95, machines: 2000 } : each)),
};

function answer(values: WhatIf, revision = 'first'): WhatIfAnswer {
  const limit = { load: 1.2, text: 'From 1.2x, utilisation(api) < 70% fails (solved).' };
  const outcome = { file: summary(1), changed: summary(values.load), graph: BUSIER, origin: 'Solved.', limit, pending: null };
  return { revision, controls: CONTROLS, values, dropped: [], error: null, outcome };
}

describe('the state of a what-if', () => {
  afterEach(() => vi.useRealTimers());
  const started = () => {
    const sent: Request[] = [];
    const state = new WhatIfState(
      (message) => message.type === 'whatIf' && sent.push(message),
      () => undefined,
    );
    const reply = ({ id, request }: Request, more: Partial<WhatIfAnswer> = {}): void =>
      state.receive({ type: 'whatIf', id, answer: { ...answer(request.values), ...more } });
    return { state, sent, reply, loads: () => sent.map(({ request }) => request.values.load) };
  };

  test('a drag requests only the latest position, and an answer after Reset is dropped', () => {
    const { state, sent, reply, loads } = started();
    for (const load of [2, 3, 4]) state.setLoad(load);
    reply(sent[0]);
    expect([loads(), state.values.value.load]).toEqual([[2, 4], 4]);
    state.reset();
    reply(sent[1]);
    expect([state.overlay.value, state.shown.value?.values.load, loads()]).toEqual([null, 2, [2, 4, 1]]);
  });

  test('slow work starts after a rest, and its answer is dropped after the next change', () => {
    vi.useFakeTimers();
    const { state, sent, reply } = started();
    state.setLoad(2);
    const { outcome } = answer(state.values.value);
    reply(sent[0], { outcome: outcome && { ...outcome, pending: 'verdicts' } });
    vi.advanceTimersByTime(REST);
    state.setLoad(3);
    reply(sent[2]);
    reply(sent[1]);
    expect(sent.map(({ request }) => request.refines)).toEqual([false, true, false]);
    expect(state.shown.value?.values.load).toBe(3);
  });

  test('an edit of the file is named, and the edit of Apply does not count the load twice', () => {
    const { state, sent, reply, loads } = started();
    const edited = (): void => state.receive({ type: 'status', errors: [], objectives: [] });
    state.setLoad(2);
    reply(sent[0]);
    edited();
    reply(sent[1], { revision: 'second', dropped: ['The file has no constant peak any more.'] });
    expect(state.note.value).toBe(
      'The file has changed. The what-if now starts from the new text. The file has no constant peak any more.',
    );
    state.write('design');
    edited();
    state.receive({ type: 'whatIfWritten', failed: false, text: 'Applied to the file.' });
    reply(sent[2], { revision: 'third' });
    expect([loads(), state.note.value]).toEqual([[2, 2, 1], 'Applied to the file.']);
  });
});

test('a card shows changed errors in place of its latency', () => {
  const withErrors = (errors: number): DiagramGraph => ({
    ...SHOP_GRAPH,
    nodes: SHOP_GRAPH.nodes.map((each) => ({ ...each, measured: { ...each.measured, errors } })),
  });
  const api = withWhatIf(withErrors(0.01), withErrors(0.4), new Map()).nodes.find(({ id }) => id === 'api');
  expect(api?.badges[0]).toEqual({ title: 'errors', text: '1→40%', level: 'bad' });
});

describe('the what-if in the panel', () => {
  const { open, draw } = panelTests();
  /** Answers the latest request, and returns its values. */
  const reply = async (page: Page): Promise<WhatIf> => {
    await page.waitForFunction(() => window.said.some(({ type }) => type === 'whatIf'));
    const { id, request } = (await heard(page)).findLast((each) => each.type === 'whatIf')!;
    await tell(page, { type: 'whatIf', id, answer: answer(request.values) });
    return request.values;
  };

  test('fails a card with two taps on a phone, which has whole labels', { tags: 'release' }, async () => {
    const page = await open({ width: 360, touch: true });
    await draw(page, SHOP_GRAPH);
    const widths = await page.locator('.toolbar .level, #search').evaluateAll((all) => all.map((each) => each.clientWidth));
    expect(widths.map((width) => width > 80)).toEqual([true, true]);
    await page.keyboard.press('w');
    await reply(page);
    await page.getByText('Tap a card').waitFor();
    await node(page, 'Shop API').focus();
    await node(page, 'Shop API').tap();
    await page.getByRole('menuitem', { name: 'Fail This' }).tap();
    expect((await reply(page)).faults).toEqual([{ component: 'api', zone: null, slowdown: null }]);
  });

  test('works by keyboard, keeps the layout, and opens the bill', async () => {
    const page = await open({ width: 1200 });
    await draw(page, SHOP_GRAPH);
    const boxes = (): Promise<unknown> =>
      page
        .locator('.node')
        .evaluateAll((all) => all.map((each) => [each.getAttribute('transform'), each.querySelector('.frame')?.getAttribute('width')]));
    const before = await boxes();
    await page.keyboard.press('w');
    await reply(page);
    await page.getByRole('slider', { name: 'Load' }).press('ArrowRight');
    expect(await reply(page)).toEqual({ ...NO_CHANGES, load: 1.05 });
    await node(page, 'Shop API').locator('.heat', { hasText: '→95%' }).waitFor();
    await page.getByRole('img', { name: 'fails; in the file: holds' }).waitFor();
    await page.getByRole('spinbutton', { name: 'replicas of Shop API' }).press('ArrowUp');
    await reply(page);
    await page.locator('.change', { hasText: 'replicas 20 → 21' }).waitFor();
    await page.getByRole('slider', { name: 'peak' }).press('End');
    await reply(page);
    await node(page, 'us-east-1').focus();
    await node(page, 'us-east-1').dispatchEvent('contextmenu');
    await page.getByRole('menuitem', { name: 'Fail One Zone' }).press('Enter');
    await reply(page);
    await page.getByRole('combobox', { name: 'Zone of virginia' }).selectOption('zone 2');
    const values = await reply(page);
    expect(values).toEqual({
      load: 1.05,
      constants: [['peak', '3x']],
      sizes: [['api.replicas', '21']],
      faults: [{ component: 'virginia', zone: 2, slowdown: null }],
    });
    expect(await boxes()).toEqual(before);
    expect(await axeViolations(page)).toEqual([]);

    await page.getByRole('button', { name: 'Save as Scenario' }).press('Enter');
    expect(await heard(page)).toEqual([{ type: 'writeWhatIf', target: 'scenario', values }]);
    await page.getByRole('button', { name: '$105/mo +$5.00/mo' }).press('Enter');
    await page.getByText('10 hour × $10').waitFor();
    await wear(page, 'light');
    expect(await axeViolations(page)).toEqual([]);
    await page.setViewportSize({ width: 360, height: 700 });
    const overflows = await page.locator('.toolbar, .cost').evaluateAll((all) => all.map((each) => each.scrollWidth - each.clientWidth));
    expect(overflows).toEqual([0, 0]);
  });
});
