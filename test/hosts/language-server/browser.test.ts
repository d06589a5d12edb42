// The shipped server as a worker of Chromium. Its page has an opaque origin, no shared memory, no network and no `eval`.
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import type { Frame } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { linkScript } from '../../../src/base/link-script.js';
import { NO_CHANGES, type WhatIfAnswer } from '../../../src/features/what-if/values.js';
import type { ObjectivesResult } from '../../../src/protocol/confirmation.js';
import type { CompareResult, DiagramResult, SimulateResult } from '../../../src/protocol/designs.js';
import { newPage } from '../../support/browser.js';
import { build, DIST } from '../../support/built.js';

const URI = 'memory:/design/shop.arch';
const TEXT = `import "parts/api.arch"
users customers { rate: 40/s }
flow buy { customers -> api }
scenario quiet { duration: 20s  expect availability(buy) > 99% }
`;
const FILES = {
  'memory:/design/parts/api.arch': 'app_server api { workers: 8  time: 100ms }',
  'memory:/design/old.arch': TEXT.replace('40/s', '20/s'),
  'memory:/secret.arch': 'app_server hidden',
};
const POLICY = "default-src 'none'; worker-src blob:; script-src 'wasm-unsafe-eval'";

interface Client {
  send(message: object): void;
  answer(id: number): Promise<unknown>;
}

let frame: Frame;
let lastId = 0;

function notify(method: string, params: object): Promise<void> {
  return frame.evaluate((message) => (window as unknown as Client).send(message), { method, params });
}

function request<Result>(method: string, params: object): Promise<Result> {
  return frame.evaluate(
    (message) => {
      const client = window as unknown as Client;
      client.send(message);
      return client.answer(message.id);
    },
    { id: ++lastId, method, params: { uri: URI, ...params } },
  ) as Promise<Result>;
}

function open(uri: string, text: string): Promise<void> {
  return notify('textDocument/didOpen', { textDocument: { uri, languageId: 'arch', version: 1, text } });
}

beforeAll(async () => {
  await build();
  const script = await linkScript('browser-server.cjs', (file) => readFile(path.join(DIST, file), 'utf8'));
  const page = await newPage();
  await page.setContent(
    `<meta http-equiv="Content-Security-Policy" content="${POLICY}"><iframe sandbox="allow-scripts" srcdoc=""></iframe>`,
  );
  frame = page.frames()[1] ?? page.mainFrame();
  await frame.evaluate((text) => {
    const worker = new window.Worker(URL.createObjectURL(new Blob([text], { type: 'text/javascript' })));
    const client: Client = {
      send: (message) => worker.postMessage({ jsonrpc: '2.0', ...message }),
      answer: (id) =>
        new Promise((resolve, reject) => {
          worker.addEventListener('error', ({ message }) => reject(new Error(message)));
          worker.addEventListener(
            'message',
            ({ data }: MessageEvent<{ id?: number; method?: string; result?: unknown; error?: unknown }>) => {
              if (data.id === id && data.method === undefined) resolve(data.error ?? data.result);
            },
          );
        }),
    };
    Object.assign(window, client);
  }, script);
  await request('initialize', { processId: null, rootUri: null, capabilities: {}, initializationOptions: { files: FILES } });
  await notify('initialized', {});
  await open(URI, TEXT);
});

test('reads imports from the files of the client, below the folder of the design only', async () => {
  expect(await frame.evaluate(() => [window.origin, typeof SharedArrayBuffer])).toEqual(['null', 'undefined']);
  const { graph, errors } = await request<DiagramResult>('arch/diagram', { view: null });
  expect(errors).toEqual([]);
  expect(graph?.nodes.map(({ id }) => id).sort()).toEqual(['api', 'customers']);

  const uri = 'memory:/design/outside.arch';
  await open(uri, 'import "../secret.arch"');
  expect((await request<DiagramResult>('arch/diagram', { uri, view: null })).errors[0]?.message).toContain('is outside the open folders');
});

test('simulates a scenario in the background', { tags: 'release' }, async () => {
  const verdicts = async () => (await request<ObjectivesResult>('arch/objectives', {})).scenarios[0]?.objectives;
  await expect.poll(verdicts).toMatchObject([{ engine: 'simulator', verdict: 'holds' }]);
});

test('simulates in a thread, and ends a cancelled run', { tags: 'release' }, async () => {
  const run = { scenario: null, seed: 1, replications: 2, run: 'a' };
  const done = await request<SimulateResult>('arch/simulate', { ...run, duration: 100 });
  // 40/s × 100 ms over eight workers.
  expect(done.ok && done.results.components.api?.metrics.utilisation?.value).toBeCloseTo(0.5, 1);

  const long = request<SimulateResult>('arch/simulate', { ...run, duration: 1e6 });
  await notify('$/cancelRequest', { id: lastId });
  expect(await long).not.toMatchObject({ ok: true });
});

test('solves and simulates a what-if', { tags: 'release' }, async () => {
  const whatIf = (values: object) =>
    request<WhatIfAnswer>('arch/whatIf', { values: { ...NO_CHANGES, ...values }, revision: null, refines: true });
  const api = ({ outcome }: WhatIfAnswer) => outcome?.graph?.nodes.find(({ id }) => id === 'api');
  expect(api(await whatIf({ load: 1.5 }))?.measured?.utilisation).toBe(0.75);
  const slow = await whatIf({ faults: [{ component: 'api', zone: null, slowdown: 1.5 }] });
  expect(api(slow)?.measured?.utilisation).toBeCloseTo(0.75, 1);
});

test('compares with a file that a thread reads from the client', { tags: 'release' }, async () => {
  const result = await request<CompareResult>('arch/compare', { view: null, base: { file: 'memory:/design/old.arch' } });
  expect(JSON.stringify('review' in result ? result.review.tables : result)).toContain('20/s');
});
