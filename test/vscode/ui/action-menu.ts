import type { Locator } from 'playwright-core';
import { expect } from 'vitest';

/**
 * Clicks a row in the menu of quick fixes, until the menu closes. A new menu ignores the pointer until it moves, and a late answer to an
 * earlier request makes the menu new again.
 */
export async function chooseAction(row: Locator): Promise<void> {
  const isClosed = async (): Promise<boolean> => {
    try {
      await row.hover({ force: true, timeout: 3000 });
      await row.click({ force: true, timeout: 3000 });
      await row.waitFor({ state: 'hidden', timeout: 3000 });
      return true;
    } catch {
      return row.isHidden();
    }
  };
  await expect.poll(isClosed).toBe(true);
}
