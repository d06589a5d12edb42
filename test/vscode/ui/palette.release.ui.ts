import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Workbench } from './workbench.js';
import { needs, POSIX } from '../../support/platform.js';
import { END_OF_TEXT } from '../../support/keys.js';
import { independentRuns } from '../../support/independent-runs.js';

independentRuns();

let code: Workbench;

beforeAll(async () => {
  code = await Workbench.start('README.md', 'failover.arch', 'first.arch');
});
afterAll(() => code.stop());

test('without an architecture, the command palette offers only commands that create one', async () => {
  await code.open('README.md');
  await code.palette('Spandrel: ');
  // The palette also lists similar commands, after those that match.
  const titles = await code
    .entry('Spandrel: ')
    .locator('.label-name', { hasText: /^Spandrel: / })
    .allTextContents();
  expect(titles.sort()).toEqual(['Spandrel: Import Existing System…', expect.stringMatching(/^Spandrel: New Architecture/)]);
  await code.page.keyboard.press('Escape');
});

test('the command palette runs a scenario, and the results link to the source', async () => {
  await code.open('failover.arch');
  await code.command('Spandrel: Simulate…');
  await code.entry('both_lost').click();
  await code.row('both_lost').waitFor();
  // A click on an expectation opens its line.
  await code.list.getByRole('region', { name: 'Answer' }).getByRole('heading').getByRole('button').click();
  await code.text.locator('.view-line', { hasText: 'expect' }).first().waitFor();
  await expect.poll(() => code.cursor.textContent()).not.toMatch(/^Ln 1, Col 1$/);
  // A second run, compared with the first.
  await code.list.getByRole('button', { name: 'Simulate Again' }).click();
  const compare = code.list.getByRole('combobox', { name: 'Compare with' });
  await expect.poll(() => compare.locator('option').count()).toBe(2);
  await compare.selectOption({ index: 1 });
  await code.list.getByRole('columnheader', { name: 'before' }).waitFor();
  // The diagram has the slider of the run.
  const diagram = await code.pageWith('#panel');
  const [slider, outdated] = [diagram.getByRole('slider', { name: 'Time of the run' }), diagram.getByText('Outdated')];
  await slider.waitFor();
  // The run is outdated after an edit, and current again when the new line is deleted.
  expect(await outdated.count()).toBe(0);
  await code.toText('failover.arch');
  await code.page.keyboard.press(END_OF_TEXT);
  await code.page.keyboard.insertText('cache added');
  await outdated.waitFor();
  await code.page.keyboard.press('ControlOrMeta+Shift+K');
  await outdated.waitFor({ state: 'detached' });
  await slider.focus();
  await code.page.keyboard.press('F1');
  await code.page.locator('.quick-input-widget').waitFor();
  await code.page.keyboard.press('Escape');
  expect(code.complaints).toEqual([]);
});

test('every expectation is a test in the Testing view, with its result at its line', async () => {
  const text =
    'users u { rate: 50/s }\napp_server a { time: 1ms }\nu -> a\nexpect mean(default) < 5s\nexpect p99(default) < 1us\nscenario dead {\n  duration: 30s\n  at 10s: fail a for 5s\n  expect availability(default) < 95%\n}\n';
  writeFileSync(path.join(code.folder, 'judged.arch'), text);
  await code.open('judged.arch');
  const glyphs = code.page.locator('.testing-run-glyph');
  await expect.poll(() => glyphs.count()).toBe(4);
  await code.command('Test: Run Tests in Current File');
  const verdicts = (): Promise<(string | undefined)[]> =>
    glyphs.evaluateAll((all) => all.map((glyph) => /codicon-testing-(\w+)-icon/.exec(glyph.getAttribute('class') ?? '')?.[1]));
  // Two expectations of the steady state, the scenario, and its expectation.
  await expect.poll(verdicts).toEqual(['passed', 'failed', 'passed', 'passed']);
  // A text with an error has no verdicts.
  const design = path.join(code.folder, 'judged.arch');
  writeFileSync(design, `${text}\nexpect p99(nothing) < 1s\n`);
  await expect.poll(verdicts).toEqual(['skipped', 'skipped', 'skipped', 'skipped']);
  writeFileSync(design, text);
  await expect.poll(async () => (await verdicts()).slice(0, 2)).toEqual(['passed', 'failed']);
});

test('a simulation can be stopped in the list', async () => {
  const text = 'users u { rate: 10k/s }\nweb_server web { replicas: 200 }\nu -> web\nscenario day { duration: 24h }\n';
  writeFileSync(path.join(code.folder, 'long.arch'), text);
  await code.open('long.arch');
  await code.command('Spandrel: Simulate…');
  await code.entry('day').click();
  await code.list.getByRole('button', { name: 'Simulate in Full' }).click();
  await code.list.getByText('Preliminary results of one run').waitFor();
  await code.page.locator('.statusbar', { hasText: 'Simulating' }).waitFor();
  await code.list.getByRole('button', { name: 'Stop' }).click();
  await code.page.locator('.statusbar', { hasText: 'Simulating' }).waitFor({ state: 'hidden' });
  await code.list.getByRole('button', { name: 'Simulate in Full' }).waitFor();
});

test('one command has the other exports, and one the comparisons', async () => {
  await code.open('failover.arch');
  await code.command('Spandrel: Export to Another Format…');
  await code.entry('a load test').click();
  await code.entry('a separate folder').filter({ hasText: 'k6' }).waitFor();
  await code.page.keyboard.press('Escape');
  await code.command('Spandrel: Compare…');
  await code.entry('Other recovery strategies').click();
  await code.row('Recovery strategies').waitFor();
  await code.list.getByRole('button', { name: 'Measure Again' }).waitFor();
});

test('Compare Designs follows an unsaved edit, leaves the focus in the text, and saves its pictures', async () => {
  const text = (time: string): string =>
    `users u { rate: 5/s }\napp_server a { workers: 1  time: ${time} }\nu -> a\nexpect utilisation(a) < 50%\n`;
  writeFileSync(path.join(code.folder, 'brisk.arch'), text('20ms'));
  writeFileSync(path.join(code.folder, 'calm.arch'), text('40ms'));
  await code.open('brisk.arch');
  await code.command('Spandrel: Compare…');
  await code.entry('Other designs or environments').click();
  await code.entry('calm.arch').click();
  await code.page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
  const panel = await code.pageWith('#options');
  await panel.getByRole('row', { name: /^utilisation.* 10%.* 20%/ }).waitFor();
  await code.type(text('60ms'));
  await panel.getByRole('row', { name: /^utilisation.* 30%.* 20%/ }).waitFor();
  await code.page.locator('.editor-instance .monaco-editor.focused').waitFor();
  await code.page.keyboard.press('ControlOrMeta+s');
  await panel.getByRole('button', { name: 'Save Markdown…', disabled: false }).click();
  await code.answer('Save the Comparison', path.join(code.folder, 'choice.md'));
  await expect.poll(() => readdirSync(code.folder)).toEqual(expect.arrayContaining(['choice.md', 'choice.brisk.svg', 'choice.calm.svg']));
});

test('an import opens its diagram, and leads to the values to fill in', async () => {
  const compose = path.join(code.folder, 'compose.yaml');
  writeFileSync(compose, 'services:\n  api: { image: api, ports: ["80:80"], environment: [DB_HOST=db] }\n  db: { image: postgres }\n');
  await code.open('compose.yaml');
  await code.command('Spandrel: Import Existing System…');
  await code.entry('Select Files…').click();
  await code.answer('Import', compose);
  await code.page.locator('.notification-toast', { hasText: 'Fill in first: rate of' }).getByRole('button', { name: 'Fill In…' }).click();
  await code.entry('has no backup').waitFor();
  await code.entry('time of api').click();
  await code.panel.locator('g.node[aria-label^="api,"]').waitFor();
  await code.panel.getByRole('list', { name: 'Findings from stated facts' }).getByText('has no backup').waitFor();
  const lines = readFileSync(path.join(code.folder, 'design.arch'), 'utf8').split('\n');
  await expect.poll(() => code.cursor.textContent()).toContain(`Ln ${lines.findIndex((line) => /^\w+ api\b/.test(line)) + 1},`);
});

/** Number of running MCP servers for the folder of this window. */
function mcpServers(): number {
  const processes = execFileSync('ps', ['-A', '-ww', '-o', 'args'], { encoding: 'utf8' }).split('\n');
  return processes.filter((line) => line.includes('mcp.cjs') && line.includes(code.folder)).length;
}

// This test closes the window, so it comes last.
test('the MCP server is listed, starts on demand and stops with the window', async () => {
  needs(POSIX);
  await code.open('first.arch');
  // The chat features of VS Code must not reach their services.
  await code.page.route(
    ({ hostname }) => hostname !== '127.0.0.1',
    (route) => route.abort(),
  );
  const file = path.join(code.folder, '../user-data/User/settings.json');
  writeFileSync(file, JSON.stringify({ ...(JSON.parse(readFileSync(file, 'utf8')) as object), 'chat.disableAIFeatures': false }));
  // An open window does not notice a change of this file.
  await code.restore();
  await code.open('first.arch');
  const list = async (state: string): Promise<void> => {
    await code.command('MCP: List Servers');
    await code.entry('Spandrel').filter({ hasText: state }).waitFor();
  };
  await list('Stopped');
  expect(mcpServers()).toBe(0);
  await code.pick('Spandrel');
  await code.pick('Start Server');
  await expect.poll(mcpServers).toBe(1);
  // The output panel can show the log of the window instead, so the test asks for that of the server.
  const showsTools = async (): Promise<boolean> => {
    await list('Spandrel');
    await code.pick('Spandrel');
    await code.pick('Show Output');
    await code.page.locator('.panel .view-line', { hasText: /Discovered\s8\stools/ }).waitFor({ timeout: 5_000 });
    return true;
  };
  await expect.poll(() => showsTools().catch(() => false), { timeout: 90_000 }).toBe(true);
  await list('Running');
  await code.page.goto('about:blank');
  await expect.poll(mcpServers).toBe(0);
});
