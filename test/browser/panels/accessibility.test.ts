import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { calibrationPage } from '../../../src/features/calibrate/print/page.js';
import { calibrated, production, route, SHOP } from '../../features/calibrate/support.js';
import { randomGraph } from '../../features/diagram/random.js';
import { axeViolations } from '../../support/axe.js';
import { newPage } from '../../support/browser.js';
import { node, panelTests, SHOP_GRAPH, tell } from './panel.js';
import { wear } from './webview.js';
import { THEMES, type ThemeName } from './themes.js';
import { isCampaign } from '../../support/campaign.js';

const { open, draw } = panelTests();

const DETAILS = {
  component: 'api',
  name: 'api',
  title: 'Shop API',
  kind: 'app_server',
  doc: 'Runs code.',
  partOf: 'virginia',
  properties: [{ name: 'replicas', type: 'integer', doc: 'How many.', written: '20', default: '1' }],
  metrics: [{ name: 'utilisation', text: '61%', from: 'M/M/c', isNothing: false }],
};
const COURSE = {
  title: 'shop',
  step: 1,
  points: 3,
  faults: [{ text: 'fail api', component: 'api', at: 1, duration: 1 }],
  components: [{ id: 'api', utilisation: [0.2, 0.9, 0.4], queue: [0, 12, 1] }],
};

describe('accessibility of the panel', () => {
  const ALL = Object.keys(THEMES) as ThemeName[];
  /** Violations that axe reports for the current page, in each of the themes. */
  const violations = async (page: Page, themes = ALL): Promise<string[]> => {
    const found: string[] = [];
    for (const [index, theme] of themes.entries()) {
      await wear(page, theme);
      found.push(...(await axeViolations(page, index === 0 ? undefined : 'colours')).map((wrong) => `${theme}: ${wrong}`));
    }
    return found;
  };

  test('axe reports no violations in any theme for a drawn, selected, outdated or empty panel', { tags: 'release' }, async () => {
    const page = await open();
    expect(await violations(page)).toEqual([]);
    await draw(page, SHOP_GRAPH);
    expect(await violations(page)).toEqual([]);
    await tell(page, { type: 'select', component: 'api' });
    await draw(page, SHOP_GRAPH, { stale: true });
    await page.locator('.note.stale').waitFor();
    expect(await violations(page)).toEqual([]);
    await tell(page, { type: 'empty', message: 'Nothing here.' });
    await page.locator('.empty', { hasText: 'Nothing here.' }).waitFor();
    expect(await violations(page)).toEqual([]);
  });

  test('axe reports no violations during search, editing, playback, comparison and at every zoom', { tags: 'release' }, async () => {
    const page = await open({ width: 1200 });
    await draw(page, SHOP_GRAPH);
    const found: Record<string, readonly string[]> = {};
    let turn = 0;
    const look = async (state: string): Promise<void> => {
      // Outside of campaigns, the states take the themes in turn.
      const wrong = await violations(page, isCampaign ? ALL : [ALL[turn++ % ALL.length]]);
      if (wrong.length > 0) found[state] = wrong;
    };
    await page.keyboard.press('/');
    await page.keyboard.type('serv');
    await look('finding');
    await page.keyboard.press('Escape');

    await node(page, 'Shop API').focus();
    await page.keyboard.press('F2');
    await page.locator('.title-input').waitFor();
    await look('editing a title');
    await page.keyboard.press('Escape');
    await node(page, 'Shop API').focus();
    await page.keyboard.press('l');
    await page.locator('.note.working', { hasText: 'Connect' }).waitFor();
    await look('connecting');
    await page.keyboard.press('Escape');

    await page.keyboard.press('i');
    await tell(page, { type: 'details', details: DETAILS });
    await page.keyboard.press('a');
    await tell(page, { type: 'palette', kinds: [{ name: 'cache', family: 'data', icon: 'cache', doc: 'Keeps answers.' }] });
    await page.locator('.palette [role=option]').first().waitFor();
    await look('adding, with details');
    await page.keyboard.press('Escape');

    await node(page, 'Shop API').click({ button: 'right' });
    await page.getByRole('menu').waitFor();
    await look('menu');
    await page.keyboard.press('Escape');

    await node(page, 'Shop API').hover();
    await page.locator('.hover-card').waitFor();
    await look('hover card');

    await tell(page, { type: 'course', course: COURSE });
    await page.locator('.scrubber').waitFor();
    await look('playback');
    const differences = [{ component: 'api', title: 'p99', text: '+9ms', change: 0.6 }];
    await tell(page, { type: 'differences', against: 'shop 12:00', differences });
    await page.getByText('Compared with shop 12:00').waitFor();
    await look('comparing');

    await node(page, 'us-east-1').focus();
    await page.keyboard.press('d');
    await page.getByRole('navigation', { name: 'Shown part' }).waitFor();
    await look('inside a place');
    await page.keyboard.press('u');
    /**
     * Zooms one step towards a level of detail, and returns the current level. The diagram follows one frame later, so two quick steps
     * could be one too many.
     */
    const towards = async (wanted: string): Promise<string | null> => {
      const detail = await page.locator('[data-detail]').getAttribute('data-detail');
      if (detail !== wanted) await page.keyboard.press(detail === 'map' ? '+' : '-');
      return detail;
    };
    for (const detail of ['afar', 'map']) {
      await expect.poll(() => towards(detail), { interval: 300 }).toBe(detail);
      await look(detail);
    }
    expect(found).toEqual({});
  });

  test('nodes have text alternatives, and the diagram is announced', async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    expect(await node(page, 'Product cache').getAttribute('aria-label')).toBe(
      'Product cache, cache, 2 machines, 1 as a standby, in us-east-1, saturation 6%, hits 92%, p99 50us, warning: A cached value never expires',
    );
    await page.locator('[role=status]', { hasText: 'Online shop: 11 components, 9 connections, 1 with problems' }).waitFor();
  });

  test('forced colours mode uses only system colours', { tags: 'release' }, async () => {
    const page = await open();
    await page.emulateMedia({ forcedColors: 'active' });
    await draw(page, randomGraph(10, 1));
    const colours = await page.evaluate(() => {
      const system = ['Canvas', 'CanvasText', 'Highlight'].map((name) => {
        const probe = document.createElement('i');
        probe.style.color = name;
        document.body.append(probe);
        const { color } = getComputedStyle(probe);
        probe.remove();
        return color;
      });
      const used = [...document.querySelectorAll('.stage rect, .stage path, .stage text, .stage polygon')].flatMap((each) => {
        const { fill, stroke } = getComputedStyle(each);
        return [fill, stroke];
      });
      return [...new Set(used)].filter((colour) => colour !== 'none' && !system.includes(colour));
    });
    expect(colours).toEqual([]);
  });
});

test('the page of a calibration has no violations, keeps measured names as text, and its button works by keyboard', async () => {
  const timed = route('browse', 70, { latency: { mean: { value: 0.09, noise: 0.005 } } });
  const { calibration } = await calibrated(SHOP, production(timed, route('order', 10), route('/<img src=x>', 1)));
  const page = await newPage();
  try {
    await page.addInitScript('window.said = []; window.acquireVsCodeApi = () => ({ postMessage: (message) => said.push(message) });');
    await page.goto(`data:text/html,${encodeURIComponent(calibrationPage(calibration, 'nonce'))}`);
    expect(await page.locator('img').count()).toBe(0);
    expect(await page.locator('main').innerText()).toMatch(/^Calibration of .+\n+Proposed edits\s+Value\s+Written\s+New/);
    await page.getByRole('button', { name: 'Preview Edits…' }).press('Enter');
    expect(await page.evaluate('said')).toEqual(['preview']);
    for (const theme of Object.keys(THEMES) as ThemeName[]) {
      await wear(page, theme);
      expect(await axeViolations(page), theme).toEqual([]);
    }
  } finally {
    await page.close();
  }
});
