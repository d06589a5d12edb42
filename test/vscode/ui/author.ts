import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Locator } from 'playwright-core';
import { expect } from 'vitest';
import { chooseAction } from './action-menu.js';
import type { Workbench } from './workbench.js';

/** Edits one design with the keyboard, its quick fixes and its completion. */
export class Author {
  private constructor(
    private readonly code: Workbench,
    private readonly file: string,
  ) {}

  static async open(code: Workbench, file: string, text: string): Promise<Author> {
    writeFileSync(path.join(code.folder, file), text);
    await code.open(file);
    return new Author(code, file);
  }

  /** Saves the design until its text passes a test, and returns that text. A file is empty while it is written. */
  async saved(isExpected: (text: string) => boolean = () => true): Promise<string> {
    let text = '';
    const isSaved = async (): Promise<boolean> => {
      await this.code.page.keyboard.press('ControlOrMeta+s');
      text = readFileSync(path.join(this.code.folder, this.file), 'utf8');
      return text !== '' && isExpected(text);
    };
    await expect.poll(isSaved, { interval: 500 }).toBe(true);
    return text;
  }

  /** Puts the cursor after the first occurrence of a text. */
  async after(text: string): Promise<void> {
    const { page, cursor } = this.code;
    await this.code.toText(this.file);
    const all = await this.saved((each) => each.includes(text));
    const lines = all.slice(0, all.indexOf(text) + text.length).split('\n');
    const [line, column] = [lines.length, (lines.at(-1) ?? '').length + 1];
    await page.keyboard.press('Control+g');
    await page.locator('.quick-input-widget input').first().fill(`:${line}:${column}`);
    await this.code.entry(`line ${line}`).first().waitFor();
    await page.keyboard.press('Enter');
    await cursor.getByText(`Ln ${line}, Col ${column}`).waitFor();
  }

  /** Pastes lines at the end. Typed lines would get further indentation and closing braces. */
  async append(text: string): Promise<void> {
    const { page } = this.code;
    await this.code.toText(this.file);
    await page.keyboard.press('ControlOrMeta+End');
    await page.evaluate((lines) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', lines);
      document.activeElement?.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    }, text);
    await this.saved((all) => all.endsWith(text));
  }

  /** Types over the first occurrence of a text in one line. */
  async replace(old: string, text: string): Promise<void> {
    const { keyboard } = this.code.page;
    await this.after(old);
    for (let left = old.length; left > 0; left--) await keyboard.press('Shift+ArrowLeft');
    await keyboard.insertText(text);
  }

  /** Applies the first quick fix with this title at a text, and returns the titles of the menu. */
  async fix(at: string, title: string | RegExp): Promise<string[]> {
    await this.after(at);
    const before = await this.saved();
    const rows = this.code.page.locator('.action-widget .monaco-list-row.action');
    const row = await this.#listed(rows.filter({ hasText: title }), 'ControlOrMeta+.');
    const titles = await rows.allInnerTexts();
    await chooseAction(row);
    await this.saved((text) => text !== before);
    return titles;
  }

  /** Types the start of a word, and accepts the proposal with this label. */
  async complete(typed: string, label: string): Promise<void> {
    const { page } = this.code;
    await page.keyboard.type(typed);
    const labels = page.locator('.suggest-widget.visible .monaco-list-row .label-name');
    await (await this.#listed(labels.filter({ hasText: new RegExp(`^${label}$`) }), 'Control+Space')).click();
  }

  /** Types over the places of a snippet in turn. */
  async fill(...values: readonly string[]): Promise<void> {
    const { keyboard } = this.code.page;
    for (const value of values) {
      await keyboard.insertText(value);
      await keyboard.press('Tab');
    }
  }

  /** Opens a list until it has the entry. VS Code shows no list when the findings change during its request. */
  async #listed(entries: Locator, key: string): Promise<Locator> {
    const entry = entries.first();
    const isListed = async (): Promise<boolean> => {
      if (await entry.isVisible()) return true;
      await this.code.page.keyboard.press(key);
      return entry.waitFor({ timeout: 3000 }).then(
        () => true,
        () => false,
      );
    };
    await expect.poll(isListed).toBe(true);
    return entry;
  }
}
