import { expect, test } from 'vitest';
import { startExport, type ExportOptions } from '../../../../src/api/export.js';
import { writeExport } from '../../../../src/api/write-export.js';
import { memoise } from '../../../../src/base/index.js';
import type { ExportFolder } from '../../../../src/features/export/index.js';
import { design } from '../design.js';

type Request = Omit<ExportOptions, 'previous'>;

const architecture = await design(`users buyers { rate: 5/s }  app_server web  sql_database orders
  flow buy { route: "POST /orders"  buyers -> web -> orders: write }`);

/** Most interruptions leave the same manifest. */
const draftOf = memoise(
  (request: Request, previous: string | null) => `${JSON.stringify(request)}${previous}`,
  async (request, previous) => (await startExport({ architecture }, { ...request, previous })).draft,
  10,
);

/** Exports into a folder in memory, which throws after some writes. Returns false if that has ended the export. */
async function exportInto(texts: Map<string, string>, request: Request, writes = Infinity): Promise<boolean> {
  let left = writes;
  const folder: ExportFolder = {
    read: async (path) => texts.get(path) ?? null,
    write: async (path, text) => {
      if (path !== '.spandrel.lock' && left-- <= 0) throw new Error('killed');
      texts.set(path, text);
    },
    create: async (path, text) => !texts.has(path) && texts.set(path, text).has(path),
    remove: async (path) => void texts.delete(path),
  };
  const make = (previous: string | null) => draftOf(request, previous);
  try {
    return (await writeExport(folder, { machine: 'test', process: 1, isRunning: () => true }, make, { source: 'shop.arch' })).isWritten;
  } catch (error) {
    if (left >= 0) throw error;
    return false;
  }
}

test.each<[string, Request]>([
  ['Terraform', { target: 'terraform' }],
  ['the CDK', { target: 'cdk' }],
  ['Compose', { target: 'compose' }],
  ['Kubernetes', { target: 'kubernetes' }],
  ['monitoring', { target: 'monitoring' }],
  ['k6', { target: 'k6' }],
])('A first export to %s that is killed after any write finishes as an uninterrupted one', async (_, request) => {
  const whole = new Map<string, string>();
  expect(await exportInto(whole, request)).toBe(true);
  // The manifest is written twice.
  for (let writes = 1; writes <= whole.size; writes++) {
    const texts = new Map<string, string>();
    expect(await exportInto(texts, request, writes)).toBe(false);
    if (writes === 2) expect(await exportInto(texts, request, 2)).toBe(whole.size <= 2);
    await exportInto(texts, request);
    expect(Object.fromEntries(texts), `after ${writes} writes`).toEqual(Object.fromEntries(whole));
  }
});

test('The variables that a killed export has exposed stay without their setting', async () => {
  const exposing: Request = { target: 'terraform', decisions: { terraform: { expose: ['tags'] } } };
  const [whole, texts] = [new Map<string, string>(), new Map<string, string>()];
  await exportInto(whole, exposing);
  await exportInto(texts, exposing, 3);
  await exportInto(texts, { target: 'terraform' });
  expect(texts).toEqual(whole);
});
