import type { BrowserContextOptions, Frame, Page } from 'playwright-core';
import { newPage } from '../../support/browser.js';

export interface WatchedPage {
  readonly page: Page;
  /** Requests after that of the page, errors, dialogs and violations of the policy. */
  readonly incidents: string[];
}

export async function watchedPage(options: BrowserContextOptions = {}): Promise<WatchedPage> {
  const page = await newPage({ reducedMotion: 'reduce', ...options });
  const incidents: string[] = [];
  let requests = 0;
  page.on('request', (request) => {
    if (!/^(?:blob|data):/.test(request.url()) && requests++ > 0) incidents.push(request.url());
  });
  page.on('pageerror', ({ message }) => incidents.push(message));
  page.on('dialog', (dialog) => incidents.push(dialog.message()));
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') incidents.push(message.text());
  });
  return { page, incidents };
}

/** The frame of a panel, when it shows an element. */
export async function panelOf(parent: Frame, title: string, selector: string): Promise<Frame> {
  const element = parent.locator(`iframe[title="${title}"]`);
  await element.contentFrame().locator(selector).first().waitFor();
  const frame = await (await element.elementHandle())?.contentFrame();
  if (!frame) throw new Error(`The page has no frame ${title}`);
  return frame;
}
