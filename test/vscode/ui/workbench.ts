import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { Browser, Frame, FrameLocator, Locator, Page } from 'playwright-core';
import { expect, inject } from 'vitest';
import { launchTestBrowser } from '../../../.config/scripts/vscode/browser.mjs';
import { remoteUri, startServer, workbenchUrl, type VsCodeServer } from '../../../.config/scripts/vscode/server.mjs';
import { TEST_NODE_ARGS, TEST_SETTINGS, testServerArguments, WINDOW_SCRIPT } from '../../../.config/scripts/vscode/test-profile.mjs';
import { rowHead } from '../../support/list-rows.js';

const root = path.resolve(import.meta.dirname, '../../..');

/** Time limit in milliseconds that only stops hanging tests, as in the configuration of these tests. */
const PATIENCE = 90_000;
/**
 * The same for each stage of a window's start: the workbench, the extension host and the first analysis. Together they take up to 40 s of
 * processor time, which is several times that of any later step.
 */
export const STARTING = { timeout: 300_000 };
/** Time limit in milliseconds for a single attempt of a repeated action. */
const SOON = { timeout: 10_000 };
/** The same for a step without effects, which is cheap to repeat. */
const BRIEFLY = { timeout: 4000 };
/** The wait for a webview, which can include the start of the window. Each query visits every frame. */
const RARELY = { interval: 400, ...STARTING };

/** Position of an element for the mouse, in the window. */
export async function middle(of: Locator): Promise<{ readonly x: number; readonly y: number }> {
  const box = await of.boundingBox();
  if (!box) throw new Error('what the mouse goes to is not in sight');
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** A served VS Code with the packaged extension, on a workspace of its own. */
export class Workbench {
  /** Relevant console messages of the page: errors and blocked content. */
  readonly complaints: string[] = [];
  /** Requests to other machines. */
  readonly strangers: string[] = [];

  private constructor(
    private readonly server: VsCodeServer,
    private readonly browser: Browser,
    readonly page: Page,
    readonly folder: string,
    private readonly temporary: string,
  ) {
    page.setDefaultTimeout(PATIENCE);
    page.setDefaultNavigationTimeout(STARTING.timeout);
    page.on('console', (message) => {
      if (/Content Security Policy|Refused to/i.test(message.text())) this.complaints.push(message.text());
    });
    page.on('request', (request) => {
      const { protocol, hostname } = new URL(request.url());
      // The window itself answers requests to this address.
      if (hostname.endsWith('.vscode-resource.vscode-cdn.net')) return;
      if (protocol.startsWith('http') && hostname !== '127.0.0.1') this.strangers.push(request.url());
    });
    page.on('dialog', (dialog) => {
      // A window that is still saving its state asks for confirmation before it closes. The test confirms, as a user would.
      if (dialog.type() === 'beforeunload') {
        void dialog.accept();
        return;
      }
      this.complaints.push(`dialog: ${dialog.message()}`);
      void dialog.dismiss();
    });
  }

  /** Starts a server whose workspace has copies of the given examples. */
  static async start(...examples: readonly string[]): Promise<Workbench> {
    const temporary = mkdtempSync(path.join(os.tmpdir(), 'spandrel ui-'));
    const folder = path.join(temporary, 'workspace');
    mkdirSync(folder);
    for (const name of examples) cpSync(path.join(root, 'examples', name), path.join(folder, name));
    const server = await startServer({
      userDataDir: path.join(temporary, 'user-data'),
      extensionsDir: inject('extensionsDir'),
      // The last message of a closing page can get lost. Its extension host then waits for a reconnection, by default for three hours.
      args: ['--reconnection-grace-time', '20', ...testServerArguments(path.join(temporary, 'built-in'))],
      settings: TEST_SETTINGS,
      nodeArgs: TEST_NODE_ARGS,
    });
    return Workbench.on(server, folder, temporary);
  }

  /** Starts a browser for a running server. `stop` ends both, and removes the folder `temporary`. */
  static async on(server: VsCodeServer, folder: string, temporary: string): Promise<Workbench> {
    const browser = await launchTestBrowser();
    const page = await browser.newPage({ viewport: { width: 1400, height: 900 } });
    await page.addInitScript(WINDOW_SCRIPT);
    return new Workbench(server, browser, page, folder, temporary);
  }

  async stop(): Promise<void> {
    await this.browser.close();
    await this.server.stop();
    rmSync(this.temporary, { recursive: true, force: true, maxRetries: 5 });
  }

  /** Opens a file of the workspace as the only editor. */
  async open(file: string): Promise<void> {
    if (this.page.url() === 'about:blank') await this.#load(file);
    else {
      await this.command('View: Close All Editor Groups');
      await expect.poll(() => this.page.locator('.tab').count()).toBe(0);
      await this.openBeside(file);
    }
    await this.text.locator('.view-line').first().waitFor();
  }

  async #load(file: string): Promise<void> {
    const openFile: readonly [string, string] = ['openFile', remoteUri(this.server.port, path.join(this.folder, file))];
    await this.page.goto(workbenchUrl(this.server, { folder: this.folder, payload: [openFile] }));
    await this.page.locator('.tab', { hasText: file }).first().waitFor(STARTING);
  }

  /** Reloads the window with its editors, after the window has stored the given texts in its state. */
  async restore(...wanted: readonly string[]): Promise<void> {
    await expect.poll(() => this.#isWritten(wanted), { interval: 500 }).toBe(true);
    await this.page.goto(workbenchUrl(this.server, { folder: this.folder }));
  }

  /** True when the stored state of the window contains the given texts. The window stores it some time after it lost the focus. */
  async #isWritten(wanted: readonly string[]): Promise<boolean> {
    return this.page.evaluate(async (words) => {
      document.hasFocus = () => false;
      window.dispatchEvent(new Event('blur'));
      const done = <T>(request: IDBRequest<T>): Promise<T> =>
        new Promise((resolve, reject) => {
          request.onsuccess = () => {
            resolve(request.result);
          };
          request.onerror = () => {
            reject(new Error('the memory of the window cannot be read'));
          };
        });
      for (const { name } of await indexedDB.databases()) {
        if (!name?.startsWith('vscode-web-state-db-')) continue;
        const database = await done(indexedDB.open(name));
        const store = database.transaction('ItemTable').objectStore('ItemTable');
        const editors = String(await done(store.get('memento/workbench.parts.editor'))).replaceAll('\\', '');
        database.close();
        // No test reloads a maximised group, so such a state is older than the window's.
        if (words.every((word) => editors.includes(word)) && !editors.includes('"maximized":true')) return true;
      }
      return false;
    }, wanted);
  }

  /** Opens a page outside VS Code, and records its requests and console messages. */
  async elsewhere(address: string): Promise<{ readonly page: Page; readonly said: readonly string[] }> {
    const said: string[] = [];
    const page = await this.browser.newPage();
    page.on('request', (request) => {
      if (request.url() !== address) said.push(`request: ${request.url()}`);
    });
    page.on('console', (message) => {
      if (message.type() === 'error' || message.type() === 'warning') said.push(message.text());
    });
    page.on('pageerror', (error) => {
      said.push(error.message);
    });
    await page.goto(address);
    return { page, said };
  }

  /** Opens a file through Quick Open by its full path. A new file cannot be found by its name yet. */
  async openBeside(file: string): Promise<void> {
    // Quick Open closes when another element takes the focus, which happens while a window is starting.
    const chosen = async (): Promise<boolean> => {
      await this.page.keyboard.press('ControlOrMeta+p');
      await this.page.locator('.quick-input-widget input').first().fill(path.join(this.folder, file), SOON);
      await this.entry(path.basename(file)).first().click(SOON);
      return true;
    };
    await expect.poll(() => chosen().catch(() => false), { interval: 500 }).toBe(true);
    await this.page
      .locator('.tab', { hasText: path.basename(file) })
      .first()
      .waitFor();
  }

  get text(): Locator {
    return this.page.locator('.editor-instance .monaco-editor').first();
  }

  /** The visible text without its inlay hints, whose classes VS Code generates. */
  visibleText(): Promise<string> {
    return this.text.locator('.view-line').evaluateAll((all) =>
      all
        .map((line) => [...line.querySelectorAll('span > span:not([class*="dyn-rule"])')].map((part) => part.textContent).join(''))
        .join('\n')
        .replaceAll('\u00a0', ' ')
        .replaceAll('\u200a', ''),
    );
  }

  /** Moves the focus to the editor of an open file, and keeps its cursor. */
  async toText(file: string): Promise<void> {
    await this.page.locator('.tab', { hasText: file }).first().click();
    await this.page.locator('.editor-instance .monaco-editor.focused').waitFor();
  }

  /** Puts the cursor on the first visible occurrence of a text. */
  async clickText(text: string): Promise<void> {
    // Clicks at the start of the line, because its centre may be outside the view, and scrolling would then show the end of the longest
    // line.
    await this.text
      .locator('.view-line', { hasText: text })
      .first()
      .click({ position: { x: 30, y: 8 } });
  }

  /** Replaces the complete text by typing. */
  async type(text: string): Promise<void> {
    await this.clickText('');
    await this.page.keyboard.press('ControlOrMeta+a');
    await this.page.keyboard.insertText(text);
  }

  /** Cursor position in the status bar: `Ln 5, Col 7 (3 selected)`. */
  get cursor(): Locator {
    return this.page.locator('[id="status.editor.selection"]');
  }

  entry(text: string | RegExp): Locator {
    return this.page.locator('.quick-input-list .monaco-list-row', { hasText: text });
  }

  /**
   * Opens the command palette, types into it, and acts on the entry with this text. Repeats this when the palette was opened before the
   * extension was active, or when it closed because a loading panel took the focus.
   */
  async palette(text: string, act?: (entry: Locator) => Promise<void>): Promise<void> {
    const attempt = async (): Promise<boolean> => {
      await this.page.keyboard.press('F1');
      await this.page.locator('.quick-input-widget input').first().fill(`>${text}`, BRIEFLY);
      // A highlight shows that the list is filtered, so that its rows no longer move.
      const entry = this.entry(text)
        .filter({ has: this.page.locator('.highlight') })
        .first();
      await entry.waitFor(BRIEFLY);
      await act?.(entry);
      return true;
    };
    const close = (): Promise<boolean> => this.page.keyboard.press('Escape').then(() => false);
    await expect.poll(() => attempt().catch(close), { timeout: PATIENCE }).toBe(true);
  }

  /** Selects an entry of the open list by keyboard, because the tooltip of a row under the mouse covers the next one. */
  async pick(text: string): Promise<void> {
    await this.entry(text).first().waitFor();
    await this.page.locator('.quick-input-widget input').first().fill(text);
    await this.entry(text).and(this.page.locator('.focused')).waitFor();
    await this.page.keyboard.press('Enter');
  }

  async command(title: string): Promise<void> {
    await this.palette(title, (entry) => entry.click(SOON));
  }

  /**
   * Selects an entry of an element's context menu. A new menu ignores the mouse at first, and closes when its element is redrawn, so this
   * repeats.
   */
  async fromMenu(of: Locator, entry: Locator): Promise<void> {
    let isPressed = false;
    const isTaken = async (): Promise<boolean> => {
      if (await entry.isVisible()) {
        await entry.click(SOON);
        isPressed = true;
      } else if (isPressed) return true;
      else await of.click({ button: 'right', timeout: 3000 });
      return false;
    };
    /** Closes a menu without the entry, because it covers the window. */
    const close = async (): Promise<boolean> => {
      const first = this.page.locator('.monaco-menu-container li[tabindex="0"]').first();
      if (await first.isVisible()) await first.press('Escape', { timeout: 1000 }).catch(() => undefined);
      return false;
    };
    await expect.poll(() => isTaken().catch(close), { interval: 300 }).toBe(true);
  }

  /** Enters a path into a file dialog. */
  async answer(title: string, file: string): Promise<void> {
    const box = this.page.locator('.quick-input-widget', { hasText: title });
    await box.waitFor();
    const input = box.locator('input').first();
    // The dialog first fills in a default path, which would overwrite earlier input. The text of a whole row does not identify
    // it: VS Code reuses the rows of earlier lists, and they keep a hidden heading such as "other commands".
    await box.getByText('..', { exact: true }).waitFor();
    await input.fill(file);
    // The dialog first reads the folder, and ignores input until then.
    if (existsSync(file)) await this.entry(path.basename(file)).first().waitFor();
    await input.press('Enter');
    await box.waitFor({ state: 'hidden' });
  }

  /** Pages of the visible webviews that contain an element: `#panel` for a diagram, `#results` for a list. */
  async pagesWith(element: string): Promise<Frame[]> {
    const found: Frame[] = [];
    for (const frame of this.page.frames()) {
      // A page that closes during the query is ignored.
      const isOne = async (): Promise<boolean> => {
        if ((await frame.locator(element).count()) === 0) return false;
        for (let each: Frame | null = frame; each?.parentFrame(); each = each.parentFrame())
          if (!(await (await each.frameElement()).isVisible())) return false;
        return frame !== this.page.mainFrame();
      };
      if (await isOne().catch(() => false)) found.push(frame);
    }
    return found;
  }

  /** Waits for the only page of this type. */
  async pageWith(element: string): Promise<Frame> {
    let found: Frame[] = [];
    await expect.poll(async () => (found = await this.pagesWith(element)).length, RARELY).toBe(1);
    const [frame] = found;
    if (!frame) throw new Error(`no webview holds ${element}`);
    return frame;
  }

  /** Runs an action that shows another diagram, and waits for that diagram. */
  async another(act: () => Promise<void>): Promise<void> {
    const before = await this.pageWith('#panel');
    await act();
    const isAnother = async (): Promise<boolean> => {
      const pages = await this.pagesWith('#panel');
      return pages.length === 1 && pages[0] !== before;
    };
    await expect.poll(isAnother, RARELY).toBe(true);
  }

  /** Runs a command in the `…` menu of the last editor group. */
  async fromTitle(title: string): Promise<void> {
    await this.page.locator('.editor-actions').last().getByRole('button', { name: 'More Actions' }).click();
    const entry = this.page.getByRole('menuitem', { name: title });
    await entry.hover();
    await this.page.keyboard.press('Enter');
  }

  /** The diagram of the visible panel. */
  get panel(): FrameLocator {
    return this.webview.frameLocator('iframe[title="Architecture diagram"]');
  }

  /** The list below the diagram. */
  get list(): FrameLocator {
    return this.webview.frameLocator('iframe[title="Results"]');
  }

  /** The head of a row of the list. A plain name never means a note or the capacity table, which can name a scenario too. */
  row(name: string | RegExp): Locator {
    const head = rowHead(this.list, name);
    return typeof name === 'string' ? head.and(rowHead(this.list, /^(?!note )/)).filter({ hasNotText: /Capacity.* · / }) : head;
  }

  /** Content of the visible webview. */
  get webview(): FrameLocator {
    return this.page.frameLocator('iframe.webview.ready:visible').frameLocator('iframe#active-frame');
  }
}
