// One page holds the examples, because the start of a page costs more than solving them.
import { readdirSync, readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { escapeHtml } from '../../../src/base/index.js';
import { uriOfPath } from '../../../src/platform/files/uri.js';
import type { RunResults } from '../../../src/catalogue/contracts/metrics/results.js';
import { interactivePage } from '../../../src/ui/shared-page/write.js';
import { metricList } from '../../../src/features/report/index.js';
import { workspace } from '../../hosts/cli/run.js';
import { build, DIST } from '../../support/built.js';
import { ROOT } from '../../support/bundle.js';
import { designIn } from './design-in.js';
import { panelOf, watchedPage } from './open-page.js';
import { sampled } from '../../support/sample.js';

const FOLDER = path.join(ROOT, 'examples');
const NAMES = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.arch'));
/** The other files of the marketplace are parts of it. */
const DESIGNS = NAMES.filter((name) => [path.basename(name, '.arch'), '.'].includes(path.dirname(name)));
const SAMPLE = sampled('examples in a shared page', DESIGNS, 3, (name) => path.basename(name));
/** The files of the page: its first design, the parts of designs, and the sample. */
const SHARED = NAMES.filter((name) => name === 'first.arch' || !DESIGNS.includes(name) || SAMPLE.includes(name));

declare global {
  interface Window {
    server?: Worker;
  }
}

test('a page in the sandbox of a wiki has the metrics of the command for the examples, and makes no request', async () => {
  await build();
  const uriOf = (name: string): string => uriOfPath(path.join(FOLDER, name));
  const files = SHARED.map((name) => ({ uri: uriOf(name), text: readFileSync(path.join(FOLDER, name), 'utf8') }));
  const design = { title: 'Examples', uri: uriOf('first.arch'), files, environment: null, severities: {}, runs: [], start: {} };
  const html = await interactivePage({ design: { ...design, edges: 'orthogonal' }, picture: null, version: '1' }, (file) =>
    readFile(path.join(DIST, file), 'utf8'),
  );
  const { page, incidents } = await watchedPage();
  await page.addInitScript(() => {
    window.Worker = new Proxy(window.Worker, {
      construct: (Original, [address]: [string]) => {
        const worker = new Original(address);
        window.server ??= worker;
        return worker;
      },
    });
  });
  const wiki = workspace({
    'wiki.html': `<iframe sandbox="allow-scripts" width="900" height="600" srcdoc="${escapeHtml(html)}"></iframe>`,
  });
  await page.goto(pathToFileURL(path.join(wiki.cwd, 'wiki.html')).href);
  const frame = page.frames()[1] ?? page.mainFrame();
  const diagram = await panelOf(frame, 'Architecture diagram', '.node');
  // Without the layout engine the diagram has a notice.
  expect(await diagram.locator('.note.notice').count()).toBe(0);

  const ask = (method: string, all: readonly object[]): Promise<unknown[]> =>
    frame.evaluate(
      (requests) =>
        Promise.all(
          requests.map(
            (request) =>
              new Promise((resolve) => {
                const listen = ({ data }: MessageEvent<{ id?: string; result?: unknown }>): void => {
                  if (data.id !== request.id) return;
                  window.server?.removeEventListener('message', listen);
                  resolve(data.result);
                };
                window.server?.addEventListener('message', listen);
                window.server?.postMessage(request);
              }),
          ),
        ),
      all.map((params, index) => ({ jsonrpc: '2.0', id: `test ${index}`, method, params })),
    );
  const uris = Object.keys(designIn(html).files);
  expect(DESIGNS.length).toBeGreaterThan(20);
  for (const name of SAMPLE) {
    const results = (await wiki.spandrel(['solve', path.join(FOLDER, name), '--no-simulate', '--format', 'json'])).json as RunResults;
    const subjects = [...Object.keys(results.components), ...Object.keys(results.flows)];
    const expected = subjects.map((subject) => metricList(results, subject));
    expect(expected.flat().length, name).toBeGreaterThan(10);
    const uri = uris[SHARED.indexOf(name)];
    await ask('arch/designHash', [{ uri }]);
    const requests = subjects.map((subject) => ({ uri, subject }));
    expect(await ask('arch/metrics', requests), name).toEqual(expected);
  }
  expect(incidents).toEqual([]);
});
