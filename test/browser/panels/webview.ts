// Runs a panel as in VS Code, with a test extension that records its messages.
import type { Page } from 'playwright-core';
import { afterEach, expect } from 'vitest';
import type { FromPanel } from '../../../src/protocol/designs.js';
import { lastingPage, newPage } from '../../support/browser.js';
import { panelServer } from './panel-server.js';
import { THEMES, type ThemeName } from './themes.js';

declare global {
  interface Window {
    said: FromPanel[];
    kept: unknown;
    violations: string[];
    acquireVsCodeApi: () => unknown;
  }
}

export interface WebviewOptions {
  readonly touch?: boolean;
  readonly theme?: ThemeName;
  readonly width?: number;
  readonly height?: number;
  readonly state?: unknown;
  readonly still?: boolean;
  /** The test installs a clock. It cannot be removed, so no later test gets this browser tab. */
  readonly clock?: boolean;
}

/** Tabs of earlier tests, also of other files. A new document in one of them takes less time than a new renderer process. */
const spare: Page[] = [];

/**
 * Opens pages of `panelServer` for the tests of a file, and closes them after each test. A test fails when a page violated its content
 * security policy, threw an exception, opened a dialog, or requested another host.
 */
export function webviewTests(): (path: string, options?: WebviewOptions) => Promise<Page> {
  const opened: { readonly page: Page; readonly isSingleUse: boolean }[] = [];
  const incidents: string[] = [];
  afterEach(async () => {
    for (const { page, isSingleUse } of opened.splice(0)) {
      incidents.push(...(await page.evaluate(() => window.violations)));
      if (isSingleUse) await page.close();
      else spare.push(await emptied(page));
    }
    expect(incidents.splice(0)).toEqual([]);
  });
  return async (path, options = {}) => {
    const origin = await panelServer();
    const isSingleUse = options.touch === true || options.clock === true;
    const page = isSingleUse ? await newPage({ hasTouch: options.touch === true }) : (spare.pop() ?? (await lastingPage()));
    opened.push({ page, isSingleUse });
    page.on('request', (request) => {
      const address = request.url();
      if (new URL(address).origin !== origin && !address.startsWith('data:')) incidents.push(`request: ${address}`);
    });
    page.on('pageerror', (error) => incidents.push(error.stack ?? error.message));
    page.on('dialog', (dialog) => {
      incidents.push(`dialog: ${dialog.message()}`);
      void dialog.dismiss();
    });
    await load(page, origin + path, options);
    return page;
  };
}

async function load(page: Page, address: string, options: WebviewOptions): Promise<void> {
  const { theme = 'dark', width = 900, height = 760, state, still = true } = options;
  await page.setViewportSize({ width, height });
  await page.emulateMedia({ reducedMotion: still ? 'reduce' : 'no-preference', forcedColors: 'none' });
  const script = await page.addInitScript(
    ({ variables, name, state }) => {
      window.said = [];
      window.violations = [];
      window.kept = state;
      document.addEventListener('securitypolicyviolation', (event) =>
        window.violations.push(`${event.violatedDirective} ${event.blockedURI}`),
      );
      window.acquireVsCodeApi = () => ({
        postMessage: (message: FromPanel) => window.said.push(message),
        getState: () => window.kept,
        setState: (kept: unknown) => (window.kept = kept),
      });
      document.addEventListener('DOMContentLoaded', () => {
        for (const [key, value] of Object.entries(variables)) document.documentElement.style.setProperty(key, value);
        document.body.classList.add(...name.split(' '));
      });
    },
    { variables: THEMES[theme].variables, name: THEMES[theme].class, state },
  );
  await page.goto(address);
  await script.dispose();
}

/** Removes the document, the listeners and the mouse of a test from its tab. */
async function emptied(page: Page): Promise<Page> {
  for (const event of ['request', 'pageerror', 'dialog']) page.removeAllListeners(event);
  await page.goto(`${await panelServer()}/empty.html`);
  await page.mouse.move(0, 0);
  await page.mouse.up();
  return page;
}

/** Changes the theme of a page, as VS Code does while its panels are open. */
export async function wear(page: Page, theme: ThemeName): Promise<void> {
  await page.evaluate(
    ({ variables, name }) => {
      document.documentElement.removeAttribute('style');
      for (const [key, value] of Object.entries(variables)) document.documentElement.style.setProperty(key, value);
      document.body.className = name;
    },
    { variables: THEMES[theme].variables, name: THEMES[theme].class },
  );
}

/** Sends messages of the extension at once, and waits until the page has read them. */
export async function send(page: Page, messages: readonly unknown[]): Promise<void> {
  // The messages of VS Code are JSON, in which no two objects are identical. A text is also much faster to send than objects.
  await page.evaluate((json) => {
    const all = JSON.parse(json) as unknown[];
    const { promise, resolve } = Promise.withResolvers();
    let unread = all.length;
    window.addEventListener('message', function count() {
      if (--unread > 0) return;
      window.removeEventListener('message', count);
      resolve(null);
    });
    for (const message of all) window.postMessage(message, '*');
    return promise;
  }, JSON.stringify(messages));
}
