import { readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Frame, Page } from 'playwright-core';
import { afterEach, beforeAll, describe, expect, test } from 'vitest';
import { workspace } from '../../hosts/cli/run.js';
import { withoutThreads } from '../../features/optimize/threads.js';
import { axeViolations } from '../../support/axe.js';
import { newPage } from '../../support/browser.js';
import { build } from '../../support/built.js';
import { chooseFlow } from '../../support/diagram-controls.js';
import { rowHead } from '../../support/list-rows.js';
import { designIn } from './design-in.js';
import { panelOf, watchedPage } from './open-page.js';

const HOSTILE = '</title></script><!--<script><img src=x onerror=alert(1)> & %23 # $&';
const { cwd, spandrel } = workspace({
  'private-folder/my shop (é).arch': `import "../parts"
architecture shop "${HOSTILE}"
let peak = 1x
let work = 10ms
users customers { rate: 20/s * peak }
flow buy "Buy" { customers -> api -> store }
scenario outage "${HOSTILE}" { duration: 20s  at 5s: fail store for 5s  expect availability(buy) > 99% }
scenario quiet "Quiet" { duration: 10s }
environment production { peak = 3x }
`,
  'parts/servers.arch': `app_server api "Shop API" {
  workers: 8
  time: 100ms
  description: "${HOSTILE}"
  icon: "logo.svg"
}
app_server store "${HOSTILE}" { workers: 8  time: empirical("times.csv") }
`,
  'parts/times.csv': 'time\n10ms\n30ms\n',
  'parts/logo.svg': '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 8 8"><circle cx="4" cy="4" r="3" fill="teal"/></svg>',
  'parts/unused.csv': 'time\n1ms\n',
  '.archrc.json': '{ "checks": { "severity": { "cache/no-ttl": "off" } } }',
});
const DESIGN = 'private-folder/my shop (é).arch';
const FILE = path.join(cwd, 'shop.html');
let html: string;

beforeAll(async () => {
  await build();
  const options = '-o shop.html --interactive --environment production --set peak=2x --set work=20ms --run outage,quiet';
  const { exit, err } = await withoutThreads(() => spandrel(['diagram', DESIGN, ...options.split(' ')]));
  expect(exit, err).toBe(0);
  html = readFileSync(FILE, 'utf8');
});

describe('the file', () => {
  test('has the files that the design reads, and none of their folders', () => {
    const design = designIn(html);
    const names = ['_1/my%20shop%20%28%C3%A9%29.arch', 'parts/servers.arch', 'parts/times.csv', 'parts/logo.svg', '_1/.archrc.json'];
    expect(
      Object.keys(design.files)
        .map((uri) => uri.split('/').slice(-2).join('/').replace(/^_\d/, '_1'))
        .sort(),
    ).toEqual(names.sort());
    expect(Object.values(design.files).at(-1)).toContain('"cache/no-ttl":"off"');
    expect(design.files[design.uri]).toMatch(/environment production \{\s+peak = 2x\s+work = 20ms\s+\}/);
    for (const folder of [path.basename(cwd), 'private-folder'])
      expect((html + JSON.stringify(design)).includes(folder), folder).toBe(false);
  });

  test('has the licences of its packages', () => {
    for (const notice of [/^elkjs .*EPL-2\.0/m, /^langium .*MIT/m, /^preact .*MIT/m, /Apache License\s+Version 2\.0/])
      expect(html).toMatch(notice);
  });

  test('shows the picture without JavaScript', async () => {
    const page = await newPage({ javaScriptEnabled: false });
    await page.goto(pathToFileURL(FILE).href);
    const picture = page.getByRole('img', { name: `Architecture diagram of ${HOSTILE}` });
    expect(await picture.evaluate((image: HTMLImageElement) => image.naturalWidth)).toBeGreaterThan(200);
    expect(await page.locator('figcaption').innerText()).toBe('The interactive diagram needs JavaScript.');
    await page.close();
  });

  test.each([
    ['-o shop.svg --interactive', '--interactive writes a web page, and shop.svg does not end in .html'],
    ['-o x.html --run outage', '--run needs --interactive'],
    ['-o x.html --interactive --run outgae', 'has no scenario outgae'],
    ['-o x.html --interactive --no-source', "cannot be used with option '--no-source'"],
    ['-o x.html --interactive --flow buy', "cannot be used with option '--flow <name>'"],
  ])('is refused with %s', async (options, message) => {
    const { exit, err } = await spandrel(['diagram', DESIGN, ...options.split(' ')]);
    expect([exit, err]).toEqual([64, expect.stringContaining(message)]);
  });
});

describe('the page, from a file and at the width of a phone', () => {
  let page: Page;
  let incidents: string[];
  let diagram: Frame;
  let list: Frame;
  const api = () => diagram.locator('.node', { hasText: 'Shop API' });

  beforeAll(async () => {
    ({ page, incidents } = await watchedPage({ viewport: { width: 375, height: 740 } }));
    await page.goto(pathToFileURL(FILE).href);
    diagram = await panelOf(page.mainFrame(), 'Architecture diagram', '.node');
    list = await panelOf(page.mainFrame(), 'Results', '.item');
  });

  afterEach(() => {
    expect(incidents).toEqual([]);
  });

  test('solves the environment with the values of --set, and shows texts as text', async () => {
    // 20/s × 2 hold one of eight workers for 100 ms, and for the 20 ms of the store.
    expect(await api().getAttribute('aria-label')).toContain('saturation 60% (threads)');
    expect(await api().locator('image:visible').getAttribute('href')).toMatch(/^data:image\/svg/);
    expect(await page.title()).toBe(`${HOSTILE} (environment production, peak = 2x, work = 20ms)`);
    await api().press('Enter');
    expect(await diagram.locator('.details .about').innerText()).toBe(HOSTILE);
    for (const frame of page.frames()) expect(await frame.locator('img').count()).toBe(0);
  });

  test('offers no edit', async () => {
    expect(await diagram.locator('.details :is(input, select)').count()).toBe(0);
    for (const key of ['a', 'F2', 'r', 'l', 'k', 'Delete']) await api().press(key);
    expect(await diagram.locator('.palette, .note, input[type=text]').count()).toBe(0);
    await diagram.getByRole('button', { name: 'More Actions…' }).press('Enter');
    const menu = await diagram.getByRole('menu').innerText();
    expect(menu).toContain('Save As…');
    expect(menu).not.toMatch(/Add Component|Pins|Share/);
    await page.keyboard.press('Escape');
    await diagram.getByRole('button', { name: 'Close Details' }).press('Enter');
  });

  test('computes a what-if', { tags: 'release' }, async () => {
    await api().press('w');
    await diagram.getByRole('slider', { name: 'Load' }).press('ArrowRight');
    await expect.poll(() => api().getAttribute('aria-label')).toMatch(/saturation 6[1-9](?:\.\d)?%/);
    expect(await diagram.locator('.what-if .buttons').innerText()).toBe('Reset');
    await diagram.getByRole('button', { name: 'Reset', exact: true }).press('Enter');
    await page.keyboard.press('Escape');
  });

  test('plays the saved runs, and shows the sequence of a flow', { tags: 'release' }, async () => {
    const end = async (): Promise<string | null> => {
      await diagram.locator('.scrubber input').press('End');
      return diagram.locator('.scrubber input').getAttribute('aria-valuetext');
    };
    expect(await end()).toMatch(/^(?:19|20)/);
    await rowHead(list, /^scenario Quiet/).press('Enter');
    await expect.poll(end).toMatch(/^(?:9|10)/);
    expect(await list.locator('.actions .occasion').innerText()).not.toContain('Run 1');
    await chooseFlow(diagram, 'Buy');
    await diagram.getByRole('button', { name: 'Sequence' }).press('Enter');
    await diagram.locator('.scroller svg', { hasText: 'Shop API' }).first().waitFor();
  });

  test('simulates a scenario with the results of the command, and explains the latency, by keyboard', { tags: 'release' }, async () => {
    await rowHead(list, '(outage)').press('Enter');
    await list.getByRole('region', { name: 'Answer' }).waitFor();
    await list.getByRole('button', { name: 'Simulate Again' }).press('Enter');
    await list.getByText('Run 1 ·').waitFor();
    const [download] = await Promise.all([page.waitForEvent('download'), list.getByRole('button', { name: 'Save…' }).press('Enter')]);
    expect(JSON.parse(readFileSync(await download.path(), 'utf8'))).toMatchObject({ flows: designIn(html).runs[0]?.results.flows });
    expect(await list.locator('tbody button').count()).toBe(0);
    await list.getByText('Latency', { exact: true }).press('Enter');
    expect(await list.locator('.latency .story').innerText()).toMatch(/Largest part of the mean: .*api/i);
  });

  test('the chart and the diagram have one time cursor', { tags: 'release' }, async () => {
    const [slider, chart] = [diagram.locator('.scrubber input'), list.getByRole('region', { name: 'Answer' }).getByRole('figure')];
    await slider.fill('7');
    await expect.poll(() => chart.locator('.moment').textContent()).toBe(await diagram.locator('.scrubber .time').textContent());
    await chart.getByRole('img').press('ArrowRight');
    await expect.poll(() => slider.inputValue()).toBe('8');
  });

  test('has the capacity table, without links to a text', { tags: 'release' }, async () => {
    await rowHead(list, 'Capacity').press('Enter');
    // 40 requests in a second hold one of eight workers for 120 ms.
    expect(await list.locator('.capacity tbody tr', { hasText: 'normal' }).first().innerText()).toMatch(/api .*40\/s × 120ms.*60%/s);
    expect(await list.locator('.capacity button').count()).toBe(0);
    await rowHead(list, '(outage)').press('Enter');
    await list.getByRole('region', { name: 'Answer' }).waitFor();
  });

  test('finds the risks, and replays a cell without an edit', { tags: 'release' }, async () => {
    await rowHead(list, 'Find risks').press('Enter');
    await list.getByRole('button', { name: /: machine lost, Shop API/ }).press('Enter');
    await list.locator('.risk .fix').waitFor({ timeout: 90_000 });
    await list.locator('.risk').getByRole('figure').waitFor();
    expect(await list.getByRole('button', { name: /^(?:Apply|Keep as Scenario)/ }).count()).toBe(0);
    await rowHead(list, '(outage)').press('Enter');
    await list.getByRole('region', { name: 'Answer' }).waitFor();
  });

  test('passes axe in light and dark, and fits the width', { tags: 'release' }, async () => {
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme });
      const only = colorScheme === 'dark' ? 'colours' : undefined;
      for (const frame of [diagram, list]) {
        await frame.locator(`body.vscode-${colorScheme}`).waitFor();
        expect(await axeViolations(frame, only)).toEqual([]);
      }
      await page.getByRole('button', { name: 'About' }).press('Enter');
      expect(await axeViolations(page, only)).toEqual([]);
      await page.keyboard.press('Escape');
    }
    for (const frame of page.frames()) expect(await frame.evaluate(() => document.documentElement.scrollWidth)).toBe(375);
  });
});
