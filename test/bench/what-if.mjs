#!/usr/bin/env node
// Measures the load slider of the diagram on examples/shop.arch, after `npm run build`: from the input event to the painted frame, with the
// real language server behind a headless Chromium without a GPU.
//   node test/bench/what-if.mjs
// The slider moves over all its positions. The limit applies to the processor time of the server's main thread, of the solver's
// thread and of the page's main thread. They work one after the other, so their sum is the wall time on an idle machine. The extension only passes messages on.
import fs from 'node:fs';
import path from 'node:path';
import { launchBrowser } from '../../.config/scripts/vscode/browser.mjs';
import { root } from './bundle.mjs';
import { median, start } from './server-client.mjs';
import { sized } from './size.mjs';
import { openWhatIf } from './what-if-page.mjs';

const LIMIT = 50;

const server = await start([process.execPath, path.join(root, 'dist/server.cjs'), '--stdio'], path.join(root, 'examples'), {
  'arch.simulation': { background: false },
});
const browser = await launchBrowser();
const rows = {};
try {
  await server.open('shop.arch', 'arch');
  const page = await openWhatIf(browser, server, 'shop.arch');
  await page.keyboard.press('w');
  await page.waitForFunction(() => window.isSettled, null, { timeout: 120_000 });
  // A drag has no rests, however long a busy machine takes for one move.
  await page.evaluate(() => (window.skipsRefinements = true));
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const pageTime = async () =>
    1000 * (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration').value;
  const serverTime = () => {
    const tasks = `/proc/${server.pid}/task`;
    return fs.readdirSync(tasks).map((task) => Number(fs.readFileSync(`${tasks}/${task}/schedstat`, 'utf8').split(' ')[0]) / 1e6);
  };

  const positions = Number(await page.getByRole('slider', { name: 'Load' }).getAttribute('max')) + 1;
  const drag = async (name) => {
    const moves = [];
    for (let position = 0; position < sized(positions, 3); position++) {
      const [serverBefore, pageBefore] = [serverTime(), await pageTime()];
      const clock = await page.evaluate(move, position);
      const inPage = (await pageTime()) - pageBefore;
      const [main, ...others] = serverTime().map((time, thread) => time - (serverBefore[thread] ?? 0));
      // The solver's thread is the last one that the server has started. Those of V8's compiler and collector work in parallel.
      const inServer = main + others.at(-1);
      moves.push({ clock, inPage, inServer, total: inPage + inServer });
    }
    const middle = (field) => median(moves.map((each) => each[field]));
    rows[name] = {
      median: `${middle('total').toFixed(0)} ms`,
      slowest: `${Math.max(...moves.map(({ total }) => total)).toFixed(0)} ms`,
      server: `${middle('inServer').toFixed(0)} ms`,
      page: `${middle('inPage').toFixed(0)} ms`,
      'wall time': `${middle('clock').toFixed(0)} ms`,
      limit: `≤ ${LIMIT} ms`,
      'ratio to the limit': Number((middle('total') / LIMIT).toFixed(2)),
    };
  };
  await drag('shop: positions that were solved in advance');
  await page.getByRole('button', { name: 'Increase replicas of Storefront' }).click();
  await page.locator('.change').waitFor();
  await drag('shop: each position solved during the drag');
} finally {
  await browser.close();
  await server.stop();
}
console.table(rows);

/** Moves the slider. Returns the milliseconds until the frame with the new rate of the users is painted. */
async function move(position) {
  const slider = document.querySelector('.load input');
  const drawing = document.querySelector('.drawing > .labels');
  const started = performance.now();
  const changed = new Promise((resolve) => {
    const observer = new window.MutationObserver(() => resolve(observer.disconnect()));
    observer.observe(drawing, { subtree: true, characterData: true, childList: true });
  });
  slider.value = position;
  slider.dispatchEvent(new Event('input', { bubbles: true }));
  await changed;
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  return performance.now() - started;
}
