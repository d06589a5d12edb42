import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { findPageBrowser, NO_BROWSER, TEST_BROWSER_ARGUMENTS } from '../../.config/scripts/vscode/browser.mjs';

let browser: Browser | undefined;

/**
 * Opens a page in its own browser context. All test files of a process share one browser. Pages that a test file leaves open are closed
 * after it.
 */
export async function newPage(options: BrowserContextOptions = {}): Promise<Page> {
  if (!browser?.isConnected()) {
    const executablePath = findPageBrowser();
    if (!executablePath) throw new Error(NO_BROWSER);
    // Imported here, so that tests without a page do not load Playwright.
    const { chromium } = await import('playwright-core');
    browser = await chromium.launch({ executablePath, args: TEST_BROWSER_ARGUMENTS });
  }
  const context = await browser.newContext(options);
  const page = await context.newPage();
  page.once('close', () => void context.close());
  return page;
}

export async function closePages(): Promise<void> {
  await Promise.all((browser?.contexts() ?? []).map((context) => context.close()));
}
