import type { Browser, BrowserContext, BrowserContextOptions, Page } from 'playwright-core';
import { launchFirefox } from '../../.config/scripts/test/firefox.mjs';
import { findPageBrowser, NO_BROWSER, TEST_BROWSER_ARGUMENTS } from '../../.config/scripts/vscode/browser.mjs';

export const IS_FIREFOX = process.env.SPANDREL_STEP === 'firefox';

let browser: Browser | undefined;
const lasting = new WeakSet<BrowserContext>();

async function launchChromium(): Promise<Browser> {
  const executablePath = findPageBrowser();
  if (!executablePath) throw new Error(NO_BROWSER);
  // Imported here, so that tests without a page do not load Playwright.
  const { chromium } = await import('playwright-core');
  return chromium.launch({ executablePath, args: TEST_BROWSER_ARGUMENTS });
}

/**
 * Opens a page in its own browser context. All test files of a process share one browser. Pages that a test file leaves open are closed
 * after it.
 */
export async function newPage(options: BrowserContextOptions = {}): Promise<Page> {
  if (!browser?.isConnected()) browser = await (IS_FIREFOX ? launchFirefox() : launchChromium());
  const context = await browser.newContext(options);
  const page = await context.newPage();
  // In Firefox, this could still be under way when `closePages` ends the browser, and would then be rejected.
  if (!IS_FIREFOX) page.once('close', () => void context.close());
  return page;
}

/** Opens a page that stays open for later test files. */
export async function lastingPage(): Promise<Page> {
  const page = await newPage();
  lasting.add(page.context());
  return page;
}

export async function closePages(): Promise<void> {
  // Chromium ends with its pipe. Firefox has none, and would still write to its profile while the run removes that.
  if (IS_FIREFOX) await browser?.close();
  else await Promise.all((browser?.contexts() ?? []).filter((context) => !lasting.has(context)).map((context) => context.close()));
}
