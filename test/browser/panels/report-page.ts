// The list, as a panel of its own.
import type { Page } from 'playwright-core';
import type { ReportContent, ReportState } from '../../../src/protocol/reports.js';
import { panelViewOf } from '../../../src/ui/controllers/risk-rows.js';
import { NO_ROWS } from './design-rows.js';
import { send, webviewTests, type WebviewOptions } from './webview.js';

/** Opens lists for the tests of a file, with the checks of `webviewTests`. */
export function listTests(defaults: WebviewOptions): (options?: WebviewOptions) => Promise<Page> {
  const openPage = webviewTests();
  return (options) => openPage('/results.html', { height: 900, ...defaults, ...options });
}

export function stateOf(content: ReportContent): ReportState {
  const view = panelViewOf(content);
  return { type: 'report', about: content.about, origin: 'shop.arch', content, view, ratio: null, error: null, isOutdated: false };
}

/** Sends messages of the extension, and waits until the page shows them. */
export async function post(page: Page, ...messages: object[]): Promise<void> {
  await send(page, messages);
  await page.evaluate(() => new Promise(requestAnimationFrame));
}

/** Opens the row of a report. */
export async function showReport(page: Page, state: ReportState): Promise<void> {
  const choice = { flow: null, scenario: null };
  await post(page, { type: 'rows', rows: NO_ROWS }, { choice, ...state }, { type: 'open', target: { row: state.about, ...choice } });
  await page.locator('.report').waitFor();
}

/** The messages of the page, without the envelopes of their reports. */
export function heardFrom(page: Page): Promise<Record<string, unknown>[]> {
  return page.evaluate(() => (window.said as { message?: never }[]).map((each) => each.message ?? each));
}
