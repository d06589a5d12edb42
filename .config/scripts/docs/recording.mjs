// Records a page as an animated PNG. A frame lasts as long as the scene says, so the speed of the machine does not matter.
import fs from 'node:fs';
import path from 'node:path';
import { run, Stop } from '../say.mjs';

export class Recording {
  /** @type {string[]} */
  frames = [];

  /**
   * @param {import('playwright-core').Page} page
   * @param {string} folder An existing folder for the frames.
   */
  constructor(page, folder) {
    this.page = page;
    this.folder = folder;
  }

  /**
   * Adds the current state of the page.
   * @param {number} seconds
   */
  async show(seconds) {
    const name = path.join(this.folder, `frame${String(this.frames.length + 1).padStart(3, '0')}`);
    await this.page.screenshot({ path: `${name}.png` });
    fs.writeFileSync(`${name}.txt`, `delay=${String(Math.round(100 * seconds))}/100\n`);
    this.frames.push(`${name}.png`);
  }

  /**
   * Highlights an element, and clicks it. A screenshot has no mouse pointer.
   * @param {import('playwright-core').Locator} target
   */
  async click(target) {
    await target.evaluate(({ style }) => style.setProperty('box-shadow', 'inset 0 0 0 100px #f5a62366, 0 0 0 3px #f5a623'));
    await this.show(1);
    await target.evaluate(({ style }) => style.removeProperty('box-shadow'));
    await target.click();
  }

  /** @param {string} file */
  async write(file) {
    const whole = path.join(this.folder, 'recording.png');
    const { code, output } = await run('apngasm', [whole, this.frames[0], '-z0']);
    if (code !== 0) throw new Stop(`A recording needs the program apngasm:\n${output}`);
    fs.copyFileSync(whole, file);
  }
}
