import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import type { DiagramGraph, RunPlayback } from '../../../src/features/diagram/index.js';
import { edgeOf, nodeOf } from '../../features/diagram/random.js';
import { choose, filter } from '../../support/diagram-controls.js';
import { node, panelTests, tell } from './panel.js';

const { open, draw } = panelTests();

const web = nodeOf('web', {
  heat: 0.5,
  badges: [{ text: '12ms', title: 'p99', level: 'plain' }],
  measured: { utilisation: 0.5, latency: 0.012, ownTime: 0.004, errors: 0.01, cost: 120 },
});
const db = nodeOf('db', {
  heat: 0.2,
  badges: [{ text: '3ms', title: 'p99', level: 'plain' }],
  measured: { utilisation: 0.2, latency: 0.003, ownTime: 0.001, errors: 0, cost: 480 },
});
const GRAPH: DiagramGraph = {
  title: 'Traffic',
  direction: 'right',
  nodes: [web, db],
  edges: [edgeOf('web', 'db', { rate: 1200, errors: 0.05, label: 'read', flows: ['browse'] })],
};

/** Painted pixels of the animation. */
const painted = (page: Page): Promise<string> =>
  page.evaluate(() => {
    const canvas = document.querySelector<HTMLCanvasElement>('canvas.traffic');
    return canvas?.toDataURL() ?? '';
  });
const dots = (page: Page): Promise<number> =>
  page.evaluate(() => {
    const canvas = document.querySelector<HTMLCanvasElement>('canvas.traffic');
    const data = canvas?.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height).data ?? [];
    let count = 0;
    for (let i = 3; i < data.length; i += 4) if ((data[i] ?? 0) > 0) count++;
    return count;
  });

describe('moving requests', () => {
  test('follow the edges at a selectable speed, and can be stopped', { tags: 'release' }, async () => {
    const page = await open({ still: false });
    await draw(page, GRAPH);
    await choose(page, 'View…', 'Moving Requests');
    await page.waitForFunction(() => document.querySelector('canvas.traffic') !== null);
    const first = await painted(page);
    await expect.poll(() => painted(page)).not.toBe(first);
    const pace = page.getByRole('button', { name: /^Speed of the requests/ });
    expect(await page.locator('.chip').textContent()).toBe('● 200/s1×');
    await pace.click();
    expect(await pace.textContent()).toBe('2×');
    await page.getByRole('button', { name: 'Hide requests' }).click();
    expect(await page.locator('canvas.traffic').count()).toBe(0);
  });

  test('stand still with reduced motion', { tags: 'release' }, async () => {
    const page = await open({ still: true });
    await draw(page, GRAPH);
    await choose(page, 'View…', 'Moving Requests');
    await page.waitForFunction(() => document.querySelector('canvas.traffic') !== null);
    expect(await dots(page)).toBeGreaterThan(0);
    const first = await painted(page);
    await page.evaluate(async () => {
      for (let frame = 0; frame < 10; frame++) await new Promise(requestAnimationFrame);
    });
    expect(await painted(page)).toBe(first);
  });

  test('are not available without known rates', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, { ...GRAPH, edges: [edgeOf('web', 'db')] });
    await choose(page, 'View…');
    await page.getByRole('menuitemcheckbox', { name: 'Curved Lines' }).waitFor();
    expect(await page.getByRole('menuitemcheckbox', { name: 'Moving Requests' }).count()).toBe(0);
  });
});

describe('metrics in the diagram', () => {
  test('colour the cards by utilisation, latency, errors or cost without changing the layout', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, GRAPH);
    const place = await node(page, 'web').getAttribute('transform');
    const bar = (title: string): Promise<string | null> => node(page, title).locator('.heat .value').textContent();
    expect(await bar('web')).toBe('50%');
    await filter(page, 'Colour by', 'cost');
    expect([await bar('web'), await bar('db')]).toEqual(['$120/mo', '$480/mo']);
    expect(await node(page, 'db').getAttribute('class')).toContain('bad');
    await filter(page, 'Colour by', 'latency');
    expect(await node(page, 'web').getAttribute('class')).toContain('bad');
    expect(await node(page, 'web').getAttribute('transform')).toBe(place);
  });

  test('appear in the hover card, with their timelines in the run', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, GRAPH);
    await tell(page, {
      type: 'course',
      course: {
        title: 'lost',
        step: 1,
        points: 3,
        faults: [],
        components: [{ id: 'web', utilisation: [0.1, 0.9, 0.2], queue: [0, 4, 0] }],
      },
    });
    await page.getByRole('group', { name: 'Run lost' }).waitFor();
    await node(page, 'web').hover();
    const card = page.locator('.hover-card');
    await card.waitFor();
    expect(await card.locator('tr').allTextContents()).toEqual(['utilisation50%', 'p9912ms', 'own time4ms', 'errors1%', 'cost$120/mo']);
    expect(await card.locator('polyline').count()).toBe(2);
    await page.locator('.label text:visible').hover({ force: true });
    await card.getByText('web → db').waitFor();
    expect(await card.locator('tr').allTextContents()).toEqual(['rate1.2k/s', 'fail5%']);
    await page.mouse.move(5, 5);
    await card.waitFor({ state: 'detached' });
    // Typing hides the hover card although the mouse has not moved.
    await node(page, 'web').hover();
    await card.waitFor();
    await page.keyboard.press('/');
    await card.waitFor({ state: 'detached' });
    // The handle for connections disappears with the mouse.
    await page.locator('.handle').waitFor();
    await page.mouse.move(5, 400);
    await page.locator('.handle').waitFor({ state: 'hidden' });
  });

  test('of two runs colour the cards by better and worse until the comparison ends', async () => {
    const page = await open();
    await draw(page, GRAPH);
    const differences = [
      { component: 'web', title: 'p99', text: '+9ms', change: 0.6 },
      { component: 'db', title: 'p99', text: '−1ms', change: -0.2 },
    ];
    await tell(page, { type: 'differences', against: 'shop 12:00', differences });
    await page.getByText('Compared with shop 12:00').waitFor();
    expect(await page.locator('.turn').count()).toBe(2);
    expect(await node(page, 'web').locator('.metric').textContent()).toBe('p99 +9ms');
    expect(await node(page, 'web').getAttribute('aria-label')).toContain('p99 +9ms');
    await tell(page, { type: 'differences', against: '', differences: null });
    await page.locator('.turn').first().waitFor({ state: 'detached' });
    expect(await node(page, 'web').locator('.metric').textContent()).toBe('p99 12ms');
  });

  test('of two runs differ second by second when the slider moves', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, GRAPH);
    const run = (utilisation: readonly number[]): RunPlayback => ({
      title: 'run',
      step: 1,
      points: utilisation.length,
      faults: [],
      components: [{ id: 'web', utilisation, queue: [] }],
      flows: [],
    });
    await tell(page, { type: 'differences', against: 'old', differences: [], runs: [run([0.5, 0.5]), run([0.5, 0.9, 0.1])] });
    const at = async (second: number): Promise<string | null> => {
      await page.getByRole('slider').fill(String(second));
      return node(page, 'web').locator('.metric').textContent();
    };
    expect([await at(1), await at(0)]).toEqual(['utilisation +40%', 'same']);
    await at(2);
    await page.getByText('old had ended at this time.').waitFor();
  });
});

test('the hover card has the likely range of a guess', { tags: 'release' }, async () => {
  const page = await open();
  await draw(page, {
    ...GRAPH,
    nodes: GRAPH.nodes.map((each) => ({ ...each, measured: { ...each.measured, likely: { p99: '4 to 40ms' } } })),
  });
  await node(page, 'web').hover();
  expect(await page.locator('.hover-card tr', { hasText: 'likely' }).textContent()).toBe('p9912mslikely 4 to 40ms');
});
