// The built playground in Chromium, and in Firefox in the step `firefox`. The tests of each group share one page, because each design starts a language server.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { buildSite } from '../../../.config/scripts/build/site.mjs';
import type { RunResults } from '../../../src/catalogue/contracts/metrics/results.js';
import { readLink, writeLink, type LinkedDesign } from '../../../src/features/report/design-link.js';
import { metricList } from '../../../src/features/report/index.js';
import type { DiagramResult, MetricsResult } from '../../../src/protocol/designs.js';
import { START_DIAGRAM, uriOf } from '../../../src/hosts/playground/data.js';
import { BUSY_SECONDS } from '../../../src/hosts/playground/limits.js';
import { workspace } from '../../hosts/cli/run.js';
import { rowHead } from '../../support/list-rows.js';
import { axeViolations } from '../../support/axe.js';
import { IS_FIREFOX, newPage } from '../../support/browser.js';
import { build } from '../../support/built.js';
import { ROOT } from '../../support/bundle.js';
import { serveSite } from './serve.mjs';
import { END_OF_TEXT, START_OF_TEXT } from '../../support/keys.js';
import { sampled } from '../../support/sample.js';

const { cwd: folder, spandrel } = workspace();
const EXAMPLES = readdirSync(path.join(ROOT, 'examples'), { recursive: true, encoding: 'utf8' })
  .map((file) => file.replaceAll(path.sep, '/'))
  .filter((file) => file.endsWith('.arch'));
/** The other files of a folder are parts of its design. */
const DESIGNS = EXAMPLES.filter((file) => /^(?:(\w+)\/\1|\w+)\.arch$/.test(file));
const COMPOSE = `services:
  api: { image: example/api, ports: ['80:80'], environment: { DATABASE_URL: 'postgres://app:hunter2@db/app' } }
  db: { image: postgres:16 }
`;

let page: Page;
let problems: string[];
let requests: string[];

const read = (file: string): string => readFileSync(path.join(ROOT, file), 'utf8');
const partOf = (name: string) =>
  JSON.parse(/=(\{".*);$/m.exec(readFileSync(path.join(folder, `${name}.js`), 'utf8'))?.[1] ?? '') as Record<string, string>;
const linkOf = async (text: string): Promise<string> =>
  `#${((await writeLink({ files: [{ path: 'linked.arch', text }], environment: null })) as { fragment: string }).fragment}`;
const diagram = () => page.frameLocator('iframe[title="Architecture diagram"]');
const list = () => page.frameLocator('iframe[title="Results"]');
const follow = (name: string) => page.getByRole('link', { name }).first().click();
const visit = (fragment: string) => page.evaluate((hash) => void (window.location.hash = hash), fragment);
const press = async (...keys: string[]): Promise<void> => {
  for (const key of keys) await page.keyboard.press(key);
};

/** Puts the cursor before the first occurrence of a word. */
async function find(word: string): Promise<void> {
  await page.locator('.cm-content:visible').press(START_OF_TEXT);
  await press('ControlOrMeta+f', 'ControlOrMeta+a');
  await page.keyboard.type(`${word}\n`);
  await press('Escape', 'ArrowLeft');
}

/** Pastes at the cursor. In Firefox, Playwright's `insertText` only changes the DOM, which the editor may redraw. */
async function paste(pasted: string): Promise<void> {
  await page.locator('.cm-content').evaluate((editor, text) => {
    const clipboardData = new window.DataTransfer();
    clipboardData.setData('text/plain', text);
    // Firefox ignores `clipboardData` in the constructor of a ClipboardEvent.
    editor.dispatchEvent(Object.assign(new window.Event('paste', { bubbles: true, cancelable: true }), { clipboardData }));
  }, pasted);
}

/** The findings of axe. Its own requests for the style sheet do not count as those of the page. */
async function violations(): Promise<string[]> {
  const before = [requests.length, problems.length] as const;
  const found = await axeViolations(page);
  [requests.length, problems.length] = before;
  return found;
}

/** The text of the design in the address. */
async function linkedText(): Promise<string> {
  const design = await readLink(await page.evaluate(() => window.location.hash.slice(1)));
  return (design as Partial<LinkedDesign>).files?.[0].text ?? '';
}

/** Opens a page that records its errors, its requests, and its first worker, which is the language server. */
async function createPage(): Promise<void> {
  page = await newPage({ viewport: { width: 1200, height: 760 }, reducedMotion: 'reduce' });
  page.setDefaultTimeout(120_000);
  [problems, requests] = [[], []];
  page.on('pageerror', ({ message }) => problems.push(message));
  page.on('console', (message) => message.type() === 'error' && problems.push(message.text()));
  page.on('dialog', (dialog) => problems.push(dialog.message()));
  page.on('request', (request) => /^(?:blob|data):/.test(request.url()) || requests.push(request.url()));
  await page.addInitScript(() => {
    window.Worker = class extends window.Worker {
      constructor(address: string) {
        super(address);
        if (!('server' in window)) Object.assign(window, { server: this });
      }
    };
  });
}

/** Sends messages to the language server of the page, and returns the results of those with an id. */
function ask<Result>(messages: readonly { id?: string; method: string; params: object }[]): Promise<Result[]> {
  return page.evaluate((all) => {
    const { server } = window as unknown as { server: Worker };
    const answers = new Map<unknown, (result: Result) => void>();
    server.addEventListener('message', ({ data }: MessageEvent<{ id: unknown; result: Result }>) => answers.get(data.id)?.(data.result));
    for (const message of all) server.postMessage({ jsonrpc: '2.0', ...message });
    return Promise.all(all.flatMap(({ id }) => (id === undefined ? [] : new Promise<Result>((resolve) => answers.set(id, resolve)))));
  }, messages);
}

/** Sends the language server into an endless loop. */
async function blockServer(): Promise<{ ended: Promise<unknown> }> {
  const workers = page.workers();
  const names = await Promise.all(workers.map((worker) => worker.evaluate(`'spandrelSource' in self && name === ''`).catch(() => false)));
  const server = workers[names.indexOf(true)];
  const ended = new Promise((resolve) => server?.once('close', resolve));
  await server?.evaluate('void setTimeout(() => { for (;;); })');
  return { ended };
}

/** Drops the messages to the language server. It replaces `blockServer` in Firefox, where Playwright does not control workers. */
async function silenceServer(): Promise<{ ended: Promise<unknown> }> {
  await page.evaluate(() => {
    const { server } = window as unknown as { server: Worker };
    const terminate = server.terminate.bind(server);
    server.postMessage = () => undefined;
    Object.assign(window, { ended: new Promise((resolve) => (server.terminate = () => resolve(terminate()))) });
  });
  return { ended: page.evaluate('ended') };
}

beforeAll(async () => {
  await build();
  await buildSite(folder, { pictures: false });
});

test('the browser of the tests lets a worker start and end threads in quick succession', { tags: 'release' }, async () => {
  const blank = await newPage();
  const script = `(async () => {
    const address = URL.createObjectURL(new Blob(['postMessage(1); () => {' + 'a.b(c);'.repeat(2e5) + '}'], { type: 'text/javascript' }));
    let started = 0;
    while (started < 10) {
      const thread = new Worker(address);
      started += await new Promise((resolve) => (thread.onmessage = ({ data }) => resolve(data)));
      thread.terminate();
    }
    postMessage(started);
  })()`;
  await blank.goto((await serveSite(folder)).address + '#/manual');
  const started = await blank.evaluate((text) => {
    const worker = new window.Worker(window.URL.createObjectURL(new window.Blob([text], { type: 'text/javascript' })));
    return new Promise((resolve) => worker.addEventListener('message', ({ data }) => resolve(data)));
  }, script);
  expect(started).toBe(10);
  await blank.close();
});

describe('the site in a folder of a web server', { tags: 'release' }, () => {
  test('draws the design of the README from at most 1.2 MB, and loads all other files once', async () => {
    const site = await serveSite(folder);
    for (const name of ['server.js', 'tools.js', 'manual.js', 'gallery.js']) site.held.add(name);
    await createPage();
    await page.goto(site.address, { waitUntil: 'commit' });
    await diagram().locator('.node', { hasText: 'stock' }).waitFor();
    expect(site.sent.reduce((all, { bytes }) => all + bytes, 0)).toBeLessThan(1_200_000);
    // The background simulation would take seconds.
    await follow('Examples');
    site.release();
    await page.locator('html[data-loaded]').waitFor({ state: 'attached' });
    const files = readdirSync(folder).filter((name) => !name.endsWith('.txt'));
    expect(site.sent.map(({ name }) => name).sort()).toEqual(files.sort());
    expect(requests).toContainEqual(expect.stringContaining('/server.js'));
    await page.context().setOffline(true);
    requests.length = 0;
  });

  test('has the diagram of the start page that its server computes', async () => {
    await page.locator('.tools button:enabled').first().waitFor({ state: 'attached' });
    const [result] = await ask<DiagramResult>([{ id: 'start', method: 'arch/diagram', params: { uri: uriOf('start.arch'), view: null } }]);
    const built = JSON.parse(partOf('diagram')[START_DIAGRAM] ?? '') as DiagramResult;
    expect(built).toMatchObject({ cost: result?.cost, objectives: result?.objectives });
    expect(built.graph?.nodes.map(({ badges }) => badges)).toEqual(result?.graph?.nodes.map(({ badges }) => badges));
  });

  test('has every example in the gallery, with the metrics of the command', async () => {
    const listed = await page.locator('.gallery a').evaluateAll((links) => links.map((link) => link.getAttribute('href')));
    expect(listed.sort()).toEqual(DESIGNS.map((file) => `#/examples/${path.basename(file, '.arch')}`).sort());
    const texts = await page.locator('.gallery a :is(h2, p)').allTextContents();
    expect(texts.filter((text, index) => texts.indexOf(text) !== index || /^$|\.arch$|\w\/\w+-/.test(text))).toEqual([]);
    expect(await violations()).toEqual([]);
    const textDocument = (file: string) => ({ uri: uriOf(`all/${file}`), languageId: 'arch', version: 1, text: read(`examples/${file}`) });
    // The server would simulate every open example, and only solved metrics are compared.
    await ask([{ method: 'workspace/didChangeConfiguration', params: { settings: { arch: { simulation: { background: false } } } } }]);
    const sample = sampled('examples in the playground', DESIGNS, 3);
    const opened = EXAMPLES.filter((file) => sample.includes(file) || !DESIGNS.includes(file));
    await ask(opened.map((file) => ({ method: 'textDocument/didOpen', params: { textDocument: textDocument(file) } })));
    for (const file of sample) {
      const solved = (await spandrel(['solve', path.join(ROOT, 'examples', file), '--no-simulate', '--format', 'json'])).json as RunResults;
      const [uri, subjects] = [uriOf(`all/${file}`), Object.keys({ ...solved.components, ...solved.flows })];
      const [drawn] = await ask<DiagramResult>([{ id: file, method: 'arch/diagram', params: { uri, view: null } }]);
      expect(drawn?.errors, file).toEqual([]);
      const shown = await ask<MetricsResult>(
        subjects.map((subject) => ({ id: file + subject, method: 'arch/metrics', params: { uri, subject } })),
      );
      expect(shown.flat().length, file).toBeGreaterThan(10);
      expect(shown, file).toEqual(subjects.map((subject) => metricList(solved, subject)));
    }
  });

  test('says that a link is cut or newer', async () => {
    await visit((await linkOf('app_server api')).slice(0, -12));
    await page.getByRole('alert').getByText('The link is cut').waitFor();
    await visit('#design=2.0');
    await page.getByRole('alert').getByText('written by a newer version').waitFor();
  });

  test('has sent no request since it loaded, and has no error', async () => {
    expect([...requests, ...problems]).toEqual([]);
    await page.close();
  });
});

test('the site has the server in ASCII, which takes half the memory', () => {
  expect(partOf('server')['server.js']?.match(/\P{ASCII}/u)).toBeNull();
});

test('the site keeps an edit that a reload follows at once', async () => {
  const before = 'app_server again';
  const site = await serveSite(folder);
  // The editor needs no language server, whose start takes seconds.
  site.held.add('server.js');
  await createPage();
  await page.goto(site.address + (await linkOf(before)), { waitUntil: 'commit' });
  await page.locator('.cm-line').first().click();
  await press(END_OF_TEXT);
  // The timer that stores an edit never ends, however slow the machine is.
  await page.evaluate('window.setTimeout = () => 0');
  await paste(' // last');
  // The editor highlights the comment once it has read the input.
  await page.locator('.cm-line span', { hasText: '// last' }).waitFor();
  await page.reload({ waitUntil: 'commit' });
  await page.locator('.cm-line', { hasText: '// last' }).waitFor();
  await expect.poll(linkedText).toBe(`${before} // last`);
  await page.close();
});

describe('the site from file:, with a hostile link', () => {
  const MARKUP = '<img src=x onerror=alert(1)></script><script>alert(2)</script>';
  const HOSTILE = `/** ${MARKUP} [a](javascript:alert(3)) ![b](x.png) <a href="javascript:alert(4)">c</a> */
app_server api "${MARKUP}" { time: 10ms  concurrency: 1 }
users visitors { rate: 10/s }
sql_database db
flow visit "${MARKUP}" { visitors -> api -> db }
scenario quiet "${MARKUP}" { duration: 10s  expect availability(visit) > 99% }
`;

  test('shows markup as text in the diagram, the hover and the results of a scenario', async () => {
    await createPage();
    // The first timer of a second is the server's watchdog. Its test sends the ticks at once.
    await page.addInitScript(() => {
      const start = window.setInterval;
      const spy = (tick: () => void, delay: number) => (
        delay === 1000 && !('tick' in window) && Object.assign(window, { tick }),
        start(tick, delay)
      );
      Object.assign(window, { setInterval: spy });
    });
    await page.goto(pathToFileURL(path.join(folder, 'index.html')).href + (await linkOf(HOSTILE)));
    await diagram().locator('.node', { hasText: '<img src=x' }).first().waitFor();
    await page.locator('html[data-loaded]').waitFor({ state: 'attached' });
    requests.length = 0;
    // 10/s × 10 ms on one replica.
    await page.locator('.cm-line', { hasText: 'app_server' }).locator('.hint', { hasText: '10%' }).waitFor();
    await find('api');
    await press('ControlOrMeta+k', 'ControlOrMeta+i');
    await page.locator('.cm-tooltip-hover', { hasText: MARKUP }).waitFor();
    await rowHead(list(), MARKUP).first().click();
    await list().getByRole('button', { name: 'Simulate Again' }).waitFor();
    for (const frame of page.frames()) expect(await frame.locator('img[src^=x], [onerror], a[href^=javascript]').count()).toBe(0);
    expect(problems).toEqual([]);
  });

  test('renames, fixes, completes and formats by keyboard, and keeps the text in the address', { tags: 'release' }, async () => {
    await find('visitors');
    await press('F2');
    await page.keyboard.type('guests\n');
    await diagram().locator('.node', { hasText: 'guests' }).waitFor({ state: 'attached' });

    await find('db');
    await press('ControlOrMeta+.');
    await page.getByRole('button', { name: 'Add replication_factor: 2' }).waitFor();
    expect(await violations()).toEqual([]);
    await press('Enter', END_OF_TEXT);
    await page.keyboard.type('cac');
    await page.locator('.cm-completionInfo', { hasText: 'Redis' }).waitFor();
    await expect.poll(async () => (await press('Tab'), page.locator('.cm-snippetField').count())).toBeGreaterThan(0);
    await page.keyboard.type('pages   ');
    await press('Escape', 'Escape', 'Shift+Alt+F');
    await expect
      .poll(linkedText)
      .toMatch(/users guests .*sql_database db \{ replication_factor: 2 \}.*guests -> api.*\ncache pages \{ replication_factor/s);

    const reminder = rowHead(list(), 'db has no backup');
    await reminder.press('Enter');
    await list().locator('.fix', { hasText: 'Add backup: on' }).getByRole('button', { name: 'Apply' }).press('Enter');
    await reminder.waitFor({ state: 'detached' });

    await find('users');
    await press('F12');
    await page.getByRole('textbox', { name: 'Text of users.arch (library)' }).getByText('property rate').waitFor();
    await page.getByRole('button', { name: 'linked.arch' }).click();
  });

  test('completes a word whose next letters reach the server before it answers', { tags: 'release' }, async () => {
    await find('users');
    await press(END_OF_TEXT);
    // A busy server waits for the build of the file, and so answers for its latest text.
    await page.evaluate(() => {
      const { prototype } = window.Worker;
      const post = Reflect.get(prototype, 'postMessage') as (message: unknown) => void;
      let held: unknown;
      prototype.postMessage = function (message: { method?: string }) {
        if (!held && message.method === 'textDocument/completion') return void (held = Object.assign(window, { held: message }).held);
        post.call(this, message);
        if (!held || message.method !== 'textDocument/didChange') return;
        prototype.postMessage = post;
        post.call(this, held);
      };
    });
    await page.keyboard.type('c');
    await expect.poll(() => page.evaluate(() => 'held' in window)).toBe(true);
    await page.keyboard.type('ac');
    await page.locator('.cm-completionInfo', { hasText: 'Redis' }).waitFor();
    // The link follows the text after a pause, and the next test reads it.
    await expect.poll(linkedText).toMatch(/\ncac$/);
    await press('Escape', 'Backspace', 'Backspace', 'Backspace');
    await expect.poll(linkedText).not.toMatch(/\n(?:c|ca|cac)$/);
    expect(problems).toEqual([]);
  });

  test('keeps the design when the import of a file that is dropped on the diagram fails', async () => {
    const before = await linkedText();
    await diagram()
      .locator('body')
      .evaluate((body) => {
        const dataTransfer = new window.DataTransfer();
        dataTransfer.items.add(new File(['services: ['], 'compose.yaml'));
        body.dispatchEvent(new window.DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
      });
    await page.getByText(/^Nothing was imported: compose\.yaml/).waitFor();
    expect(await linkedText()).toBe(before);
  });

  test('fits a phone, also in the dark', { tags: 'release' }, async () => {
    await page.setViewportSize({ width: 360, height: 720 });
    await page.emulateMedia({ colorScheme: 'dark' });
    await expect.poll(() => page.evaluate(() => window.matchMedia('(prefers-color-scheme: dark)').matches)).toBe(true);
    await page.getByRole('button', { name: 'Text', exact: true }).press('Enter');
    await page.locator('.hint').first().waitFor();
    expect(await violations()).toEqual([]);
    expect(await page.evaluate(() => document.body.scrollWidth)).toBe(360);
  });

  test('searches the manual, shows its pictures, and returns to the design', { tags: 'release' }, async () => {
    const before = await linkedText();
    await follow('Manual');
    await page.getByRole('searchbox').fill('tutorial terraform');
    expect(await page.locator('.notices').innerText()).toBe('');
    await page
      .locator('.hits a', { hasText: /^Tutorial/ })
      .first()
      .press('Enter');
    await expect
      .poll(() =>
        page
          .locator('article img')
          .first()
          .evaluate((image: HTMLImageElement) => image.naturalWidth),
      )
      .toBeGreaterThan(0);
    expect(await violations()).toEqual([]);
    await page.evaluate(() => window.history.go(-2));
    await expect.poll(linkedText).toBe(before);
  });

  test('opens a page of the manual at the heading in its address', async () => {
    const before = await linkedText();
    await page.evaluate(() => (window.location.hash = '#/manual/reference/language:flows'));
    await page.locator('article h2#flows:focus').waitFor();
    await page.goBack();
    await expect.poll(linkedText).toBe(before);
  });

  test('keeps an edit when Back leads to an earlier entry of the design', async () => {
    const before = await linkedText();
    await follow('Manual');
    await follow('Design');
    await page.locator('.cm-content:visible').press(END_OF_TEXT);
    await paste('// later\n');
    await page.goBack();
    await page.getByRole('searchbox').waitFor();
    await page.goBack();
    await expect.poll(linkedText).toBe(`${before}// later\n`);
    expect(await page.locator('.notices').innerText()).toBe('');
  });

  test('refuses to draw more than its limit', { tags: 'release' }, async () => {
    const kinds = Array.from({ length: 9 }, (_, level) => `kind k${level + 1} { k${level} a  k${level} b }\n`).join('');
    await page.locator('.cm-content:visible').press(END_OF_TEXT);
    await paste(`kind k0 { region r }\n${kinds}k9 all\n`);
    await expect.poll(linkedText).toMatch(/\nkind k0 .*\nk9 all\n$/s);
    await page.getByText("exceeds the playground's limit of 1,000 components").waitFor();
  });

  test('stops a language server that does not answer, and keeps the text', async () => {
    // A server that answers is never stopped.
    for (let second = 0; second <= BUSY_SECONDS; second += 5) {
      await page.evaluate('for (let second = 0; second < 5; second++) tick()');
      await ask([{ id: `alive ${second}`, method: '$/alive', params: {} }]);
    }
    expect(await page.locator('.notices').innerText()).not.toContain('did not answer');
    const { ended } = await (IS_FIREFOX ? silenceServer() : blockServer());
    await page.evaluate(`for (let second = 0; second <= ${BUSY_SECONDS}; second++) tick()`);
    await page.getByText(`did not answer for ${BUSY_SECONDS} seconds`).waitFor();
    await ended;
    await page.locator('.cm-content:visible').press('ControlOrMeta+a');
    await press('Delete');
    await paste('app_server again');
    await expect.poll(linkedText).toBe('app_server again');
    await page.getByRole('button', { name: 'Start Again' }).click();
    await diagram().locator('.node', { hasText: 'again' }).waitFor({ state: 'attached' });
  });

  test('imports a pasted Compose file with its notes and without its secret, and undoes that', async () => {
    const before = await linkedText();
    await paste(COMPOSE);
    await page.getByText('Imported 2 components and 1 call').waitFor();
    expect(await page.getByRole('group', { name: 'Notes' }).innerText()).toContain('Docker Compose: compose.yaml');
    await expect.poll(linkedText).toMatch(/sql_database db.*api -> db/s);
    expect(await linkedText()).not.toContain('hunter2');
    await page.locator('.cm-content:focus').waitFor();
    await press('ControlOrMeta+z');
    await expect.poll(linkedText).toBe(before);
  });

  test('opens an example, and restores the design', async () => {
    const before = await linkedText();
    await follow('Examples');
    await page.getByRole('link', { name: 'A complete architecture' }).press('Enter');
    await page.getByRole('textbox', { name: 'Text of first.arch' }).waitFor();
    await page.getByRole('button', { name: 'Restore Previous Design' }).click();
    await expect.poll(linkedText).toBe(before);
  });

  test('restores the design when Back leads from an example to the gallery', async () => {
    const before = await linkedText();
    await follow('Examples');
    await page.getByRole('link', { name: 'A complete architecture' }).press('Enter');
    await page.getByRole('textbox', { name: 'Text of first.arch' }).waitFor();
    await page.goBack();
    await page.locator('.gallery').waitFor();
    await follow('Design');
    await expect.poll(linkedText).toBe(before);
  });

  test('opens a link when the window loses the focus while the link is read', async () => {
    await page.evaluate(() => window.addEventListener('popstate', () => window.dispatchEvent(new Event('blur')), { once: true }));
    await visit(await linkOf('app_server pasted'));
    await page.locator('.cm-line', { hasText: 'app_server pasted' }).waitFor();
    await expect.poll(linkedText).toBe('app_server pasted');
  });

  test('repairs a failed scenario from its results', { tags: 'release' }, async () => {
    const size = page.viewportSize() ?? expect.fail();
    await page.setViewportSize({ width: 1200, height: 760 });
    await visit(
      await linkOf(`users u { rate: 10/s } app_server desk { replicas: 1  time: 50ms } flow f { u -> desk }
      scenario rush { duration: 30s  at 5s: surge u to 3x  expect p99(f) < 2s }`),
    );
    await diagram().locator('.node', { hasText: 'desk' }).waitFor({ state: 'attached' });
    await rowHead(list(), 'rush p99(f)').click();
    await list().getByRole('button', { name: 'Apply' }).first().press('Enter');
    await list().getByRole('heading', { name: 'p99(f) < 2s holds' }).waitFor();
    await rowHead(list(), 'holds rush').press('Control+z');
    await list().getByRole('heading', { name: 'p99(f) < 2s fails' }).waitFor();
    await page.setViewportSize(size);
  });

  test('finds the risks, replays a cell, and applies the fix of its row', { tags: 'release' }, async () => {
    const size = page.viewportSize() ?? expect.fail();
    await page.setViewportSize({ width: 1200, height: 760 });
    await visit(await linkOf('users u { rate: 10/s } app_server only { replicas: 1  time: 5ms } flow f { u -> only }'));
    await diagram().locator('.node', { hasText: 'only' }).waitFor({ state: 'attached' });
    await rowHead(list(), 'Find risks').click();
    const lasting = list().getByRole('button', { name: /^down: machine lost, only/ });
    await lasting.press('Enter');
    await list().getByRole('button', { name: 'with the fix' }).waitFor();
    await list().getByRole('button', { name: 'Apply' }).press('Enter');
    await expect.poll(linkedText).toMatch(/replicas: [2-9]/);
    await lasting.waitFor({ state: 'detached' });
    await page.setViewportSize(size);
  });

  test('puts only accepted icons and used columns into the link, and lists them', async () => {
    const text = 'app_server api { icon: "logo.png"  time: empirical("times.csv") }';
    const files = { 'own.arch': text, 'logo.png': 'secret', 'times.csv': 'latency_ms,URL\n4,secret\n', 'other.csv': 'secret' };
    await page
      .locator('input[type=file]')
      .setInputFiles(Object.entries(files).map(([name, content]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(content) })));
    await page.getByText('Opened own.arch').waitFor();
    await page.getByRole('button', { name: 'Copy Link' }).click();
    await page.getByText('the column latency_ms of times.csv. It leaves out logo.png and other.csv.').waitFor();
    await expect.poll(linkedText).toBe(text);
    expect(await readLink(new URL(page.url()).hash.slice(1))).toMatchObject({ files: [{ text }, { text: 'latency_ms\n4\n' }] });
  });

  test('has sent no request since it loaded, and has no error', async () => {
    expect([...requests, ...problems]).toEqual([]);
    await page.close();
  });
});

test('every link of the manual leads to a heading, a page, an example or the web', () => {
  const pages = partOf('manual');
  const broken = Object.entries(pages).flatMap(([name, html]) =>
    [...html.matchAll(/<a href="(?!https?:)([^"]*)"/g)].flatMap(([, href = '']) => {
      const [, target = '', heading] = /^#\/manual\/([^:]+)(?::(.+))?$/.exec(href) ?? [];
      const isExample = DESIGNS.some((file) => href === `#/examples/${path.basename(file, '.arch')}`);
      return isExample || pages[target]?.includes(heading === undefined ? '' : ` id="${heading}"`) ? [] : `${name}: ${href}`;
    }),
  );
  expect(Object.keys(pages)).toEqual(expect.arrayContaining(['reference/editor', 'rules/cache/no-ttl']));
  expect(broken).toEqual([]);
});

test('the workflow for GitHub Pages pins its actions, and publishes from a job that runs no script', () => {
  interface Job {
    permissions?: object;
    steps: { uses?: string; run?: string; with?: object }[];
  }
  const { permissions, jobs } = parse(read('examples/ci/pages.yml')) as { permissions: object; jobs: { build: Job; deploy: Job } };
  const { scripts } = JSON.parse(read('package.json')) as { scripts: object };
  for (const { uses } of [...jobs.build.steps, ...jobs.deploy.steps]) if (uses) expect(uses).toMatch(/^actions\/[\w-]+@[\da-f]{40}$/);
  expect([permissions, jobs.build.permissions]).toEqual([{ contents: 'read' }, undefined]);
  expect(jobs.deploy.steps.filter(({ run }) => run)).toEqual([]);
  expect(jobs.build.steps.slice(-2)).toMatchObject([{ run: 'npm run site' }, { with: { path: 'out/site' } }]);
  expect(scripts).toHaveProperty('site');
});
