import type { Frame } from 'playwright-core';
import { axeViolations } from '../../support/axe.js';
import type { Workbench } from './workbench.js';

/** VS Code themes of each type, and the class that VS Code sets in a webview with that theme. */
const THEMES: Readonly<Record<string, string>> = {
  'Light Modern': '.vscode-light',
  'Dark High Contrast': '.vscode-high-contrast:not(.vscode-high-contrast-light)',
  'Light High Contrast': '.vscode-high-contrast-light',
  'Dark Modern': '.vscode-dark',
};

/** Violations that axe reports for a panel in each theme, in the same window. */
export async function wrongInThemes(code: Workbench, page: Frame): Promise<string[]> {
  const wrong: string[] = [];
  for (const [index, [theme, sign]] of Object.entries(THEMES).entries()) {
    await code.palette('Preferences: Color Theme');
    await code.entry(/^Preferences: Color Theme/).click();
    await code.entry('Dark Modern').first().waitFor();
    await code.page.locator('.quick-input-widget input').first().fill(theme);
    await code.entry(theme).first().click();
    await page.locator(`body${sign}`).waitFor();
    wrong.push(...(await axeViolations(page, index === 0 ? undefined : 'colours')).map((each) => `${theme}: ${each}`));
  }
  return wrong;
}
