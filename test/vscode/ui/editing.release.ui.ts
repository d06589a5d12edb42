import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { repository, SHOP, SMALLER_SHOP } from '../../features/review/repository.js';
import { axeViolations } from '../../support/axe.js';
import { choose, filter } from '../../support/diagram-controls.js';
import { drawingIn } from './drawing.js';
import { middle, Workbench } from './workbench.js';
import { REDO } from '../../support/keys.js';

let code: Workbench;

beforeAll(async () => {
  code = await Workbench.start('shop.arch', 'first.arch');
});
afterAll(() => code.stop());

const { node, lit, named, press } = drawingIn(() => code);

const lines = (): Promise<string> => code.visibleText();
const says = (text: string | RegExp) => expect.poll(lines).toMatch(text);
const stale = () => code.panel.locator('.note.stale', { hasText: 'last valid diagram' });

test('dragging a kind from the palette into a place adds it there in the source', async () => {
  await code.open('shop.arch');
  await code.command('Spandrel: Show Diagram to the Side');
  await node('us-east-1').focus();
  await press('a');
  const kind = code.panel.getByRole('listbox', { name: 'Kinds' }).getByRole('option', { name: 'cache', exact: true });
  // The free space at the bottom of the place. The marks of a card hang on its left.
  const ground = code.panel.locator('.ground').first();
  const { width = 0, height = 0 } = (await ground.boundingBox()) ?? {};
  await kind.dragTo(ground, { targetPosition: { x: width - 20, y: height - 6 } });
  await node('new_cache').click();
  await code.text.locator('.view-line', { hasText: /cache.new_cache.*in:.virginia/ }).waitFor();
  await press('ControlOrMeta+z');
  await node('new_cache').waitFor({ state: 'detached' });
});

test('while the file has errors, the last valid diagram is shown with a notice', async () => {
  await code.toText('shop.arch');
  await code.openBeside('first.arch');
  await code.command('Spandrel: Show Diagram to the Side');
  await node('web').waitFor();
  await code.clickText('sql_database');
  await code.page.keyboard.press('End');
  await code.page.keyboard.type(' {{{');
  await stale().waitFor();
  await expect.poll(() => code.panel.locator('g.node').count()).toBeGreaterThan(3);
  for (let undone = 0; undone < 5; undone++) await code.page.keyboard.press('ControlOrMeta+z');
  await stale().waitFor({ state: 'hidden' });
});

test('adding, titling and connecting a component in the diagram changes the source, with one undo step each', async () => {
  await node('web').focus();
  await code.page.keyboard.press('a');
  await code.panel.getByRole('option', { name: 'cache', exact: true }).waitFor();
  await code.page.keyboard.type('cache');
  await code.page.keyboard.press('Enter');
  await says(/cache new_cache/);
  await code.panel.locator('g.node[aria-current="true"][aria-label^="new_cache,"]').waitFor();

  await code.page.keyboard.press('F2');
  await code.page.keyboard.type('Pages');
  await code.page.keyboard.press('Enter');
  await says(/cache new_cache.* "Pages"/);
  // The diagram follows the text later, and then selects the edited component.
  await code.panel.locator('g.node[aria-current="true"][aria-label^="Pages,"]').waitFor();

  await node('web').focus();
  await code.page.keyboard.press('l');
  await code.panel.getByText('Connect web to…').waitFor();
  await node('Pages').focus();
  await code.page.keyboard.press('Enter');
  await says(/web -> new_cache/);
  // The three initial calls and the new one, from the text alternative of the caller.
  await expect.poll(() => code.panel.locator('.edge').count()).toBe(4);
  await expect.poll(() => node('web').getAttribute('aria-label')).toMatch(/ calls .*\bPages\b/);

  await node('Pages').focus();
  await code.page.keyboard.press('Delete');
  await expect.poll(lines).not.toMatch(/new_cache/);
  await node('web').focus();
  await code.page.keyboard.press('ControlOrMeta+z');
  await says(/web -> new_cache/);
  await node('Pages').waitFor();
});

test('a property can be edited in the details panel, opened from the context menu', async () => {
  await node('web').click({ button: 'right' });
  await code.panel.getByRole('menuitem', { name: 'Details' }).click();
  const replicas = code.panel.getByRole('textbox', { name: 'replicas' });
  await replicas.fill('7');
  await replicas.press('Enter');
  await says(/replicas: 7/);
  await code.panel.locator('g.node', { hasText: '×7' }).waitFor();
  // Each press undoes one edit, without a click in between.
  for (const count of ['8', '9']) {
    await replicas.fill(count);
    await replicas.press('Enter');
    await code.panel.locator('g.node', { hasText: `×${count}` }).waitFor();
  }
  await node('web').click();
  for (const [key, count] of [
    ['ControlOrMeta+z', 8],
    ['ControlOrMeta+z', 7],
    [REDO, 8],
    ['ControlOrMeta+z', 7],
  ] as const) {
    await press(key);
    await says(`replicas: ${count}`);
    await expect.poll(() => node('web').evaluate((card) => document.hasFocus() && card === document.activeElement)).toBe(true);
  }
  await replicas.press('Escape');
  await expect.poll(() => code.panel.getByRole('complementary').count()).toBe(0);
});

test('Apply writes a what-if as one undo step', async () => {
  const before = await lines();
  await code.panel.getByRole('button', { name: 'What If…' }).click();
  await code.panel.getByRole('slider', { name: 'Load' }).press('End');
  await code.panel.getByRole('button', { name: 'Increase replicas of web' }).click();
  await code.panel.locator('g.node', { hasText: '×8' }).waitFor();
  expect(await lines()).toBe(before);
  await code.panel.getByRole('button', { name: 'Apply' }).click();
  await says(/rate: 800\/s[\s\S]*replicas: 8/);
  await code.panel.getByText('What-if: no changes').waitFor();
  await press('ControlOrMeta+z');
  await expect.poll(lines).toBe(before);
  await code.panel.getByRole('button', { name: 'Close What If' }).click();
});

test('dragging a card pins it in the source, and one undo removes the pin', async () => {
  const [position, { x, y }] = [await node('db').getAttribute('transform'), await middle(node('db'))];
  await code.page.mouse.move(x, y);
  await code.page.mouse.down();
  await code.page.mouse.move(x + 40, y + 40, { steps: 3 });
  await code.page.mouse.up();
  await says(/arranges: components[\s\S]*pin\(db, right: \d+, down: \d+\)/);
  await expect.poll(() => node('db').getAttribute('transform')).not.toBe(position);
  await node('db').focus();
  await press('ControlOrMeta+z');
  await expect.poll(lines).not.toMatch(/arranges/);
  await expect.poll(() => node('db').getAttribute('transform')).toBe(position);
});

test('the tag filter highlights components', async () => {
  await code.clickText('sql_database');
  await press('End');
  await code.page.keyboard.insertText(' { tags: { team: "money" } }');
  // An open menu keeps its items, and the edit takes some time to reach the diagram.
  const offersTags = async (): Promise<boolean> => {
    await choose(code.panel, 'Filter…');
    await code.panel.locator('[role^=menuitem]', { hasText: 'Kind' }).waitFor();
    const isOffered = await code.panel.locator('[role^=menuitem]', { hasText: 'Tag' }).isVisible();
    await press('Escape');
    return isOffered;
  };
  await expect.poll(offersTags).toBe(true);
  await filter(code.panel, 'Tag', 'team: money');
  await expect.poll(named).toEqual(['db']);
  await filter(code.panel, 'Tag', 'All tags');
  await expect.poll(() => lit().count()).toBeGreaterThan(1);
});

test('dragging from one component to another connects them', async () => {
  await node('web').focus();
  await press('0');
  // The handle disappears while the diagram is still moving. A line shows that the mouse has gripped it.
  const isGripped = async (): Promise<boolean> => {
    await code.page.mouse.up();
    await node('web').hover();
    await node('visitors').hover();
    const handle = await middle(code.panel.locator('.handle'));
    await code.page.mouse.move(handle.x, handle.y);
    await code.page.mouse.down();
    await code.page.mouse.move(handle.x + 10, handle.y, { steps: 2 });
    return code.panel.locator('.rubber path[d^=M]').evaluateAll((lines) => lines.length > 0);
  };
  await expect.poll(isGripped).toBe(true);
  const web = await middle(node('web'));
  await code.page.mouse.move(web.x, web.y, { steps: 5 });
  await code.page.mouse.up();
  await says(/visitors -> web/);
  await node('web').focus();
  await code.page.keyboard.press('ControlOrMeta+z');
  await expect.poll(lines).not.toMatch(/visitors -> web/);
});

test('a reloaded window restores the diagram with its edge routing, and the open table of faults', async () => {
  const expectCurved = async (): Promise<void> => {
    await choose(code.panel, 'View…');
    await code.panel.getByRole('menuitemcheckbox', { name: 'Curved Lines', checked: true }).press('Escape');
  };
  await choose(code.panel, 'View…', 'Curved Lines');
  await expectCurved();
  await code.clickText('users');
  await code.page.keyboard.press('ControlOrMeta+s');
  // The title of the tab can appear before or after the panel.
  const saved = (): string => readFileSync(path.join(code.folder, 'first.arch'), 'utf8');
  await expect.poll(saved, { timeout: 30_000 }).toMatch(/replicas: 7[\s\S]*"Pages"/);
  await code.command('Spandrel: Find Risks');
  await code.list.getByRole('button', { name: 'Copy as Markdown' }).waitFor({ timeout: 60_000 });
  // The window stores its state when it loses the focus, so the focus must not be in a panel.
  await code.toText('first.arch');
  await code.restore(
    'Spandrel first.arch',
    '"open":"scorecard"',
    '"extent":"summary"',
    pathToFileURL(path.join(code.folder, 'first.arch')).href,
  );
  const tabs = code.page.locator('.tab', { hasText: 'Spandrel first.arch' });
  await tabs.first().waitFor({ timeout: 60_000 });
  await code.list.getByRole('region', { name: 'Fault against flow' }).waitFor({ timeout: 60_000 });
  await code.toText('first.arch');
  await code.command('Spandrel: Show Diagram to the Side');
  await node('Pages').waitFor({ timeout: 60_000 });
  await expect.poll(() => tabs.count()).toBe(1);
  await code.page.locator('.editor-instance .monaco-editor.focused').waitFor();
  await expectCurved();
});

test('a code lens reports an unsaved change that breaks an expectation, and opens the picture of the change', async () => {
  cpSync(repository({ 'reviewed.arch': SHOP }).cwd, code.folder, { recursive: true });
  await code.open('reviewed.arch');
  await code.type(SMALLER_SHOP);
  await code.page.locator('.codelens-decoration a', { hasText: /Since the last commit: breaks utilisation\(api\)/ }).click();
  await code.panel.getByRole('region', { name: 'Comparison with the last commit' }).getByText('breaks 1 expectation').waitFor();
  await code.panel.locator('.change.changed', { hasText: 'replicas 3 → 2' }).waitFor();
  await code.panel.locator('.review summary').click();
  expect(await axeViolations(await code.pageWith('#panel'))).toEqual([]);
  await code.panel.getByRole('button', { name: 'End Comparison' }).click();
  await code.panel.locator('.change').waitFor({ state: 'detached' });
  await code.panel.getByRole('button', { name: /^1 of \d expectations? fails$/ }).click();
  const line = SMALLER_SHOP.split('\n').findIndex((text) => text.startsWith('expect utilisation(api)')) + 1;
  await expect.poll(() => code.cursor.innerText()).toContain(`Ln ${line},`);
});

test('the file of a team shows its system within the design, and commands act on the design', async () => {
  const mall = 'import "till.arch"\nusers u { rate: 50/s }\napp_server door\nflow buy { u -> door -> till }\nexpect p99(buy) < 1s\n';
  writeFileSync(path.join(code.folder, 'till.arch'), 'system pay {\n  app_server till { concurrency: 1  time: 30ms }\n  cache spare\n}\n');
  writeFileSync(path.join(code.folder, 'mall.arch'), `${mall}scenario calm { duration: 5s }\n`);
  await code.open('till.arch');
  await code.command('Spandrel: Show Diagram to the Side');
  await code.text.getByText('Part of mall.arch').waitFor();
  await code.text.locator('.squiggly-error').first().waitFor();
  await code.page.locator('.tab', { hasText: 'mall.arch' }).waitFor();
  await node('door').waitFor();
  await node('u').waitFor({ state: 'detached' });

  await node('spare').click();
  await press('Delete');
  await node('spare').waitFor({ state: 'detached' });
  await press('ControlOrMeta+z');
  await node('spare').waitFor();

  await code.toText('till.arch');
  await code.command('Spandrel: Simulate…');
  await code.page.locator('.quick-input-title', { hasText: 'mall' }).waitFor();
  await code.page.keyboard.press('Escape');
  await code.text.getByText('✗ p99(buy) < 1s').click();
  await expect.poll(() => code.cursor.innerText()).toContain('Ln 5');
  await node('u').waitFor();
});
