import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { readMeasurementFiles } from '../../../src/platform/files/measurement-files.js';
import { evenly, WRITERS } from '../../features/calibrate/read/samples.js';
import { symlink } from '../../support/platform.js';

const log = (from: number): string => WRITERS.nginx(evenly(from, 20, 10, () => ({ ms: 5 })));

function folderWith(files: Record<string, string | Uint8Array>): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'measurements-'));
  mkdirSync(path.join(folder, 'old'));
  for (const [name, content] of Object.entries(files)) writeFileSync(path.join(folder, name), content);
  return folder;
}

test('the rotated logs of a folder are one source, and no file counts twice', async () => {
  const folder = folderWith({
    'access.log': log(40),
    'old/access.log.1': Buffer.concat([gzipSync(log(0)), gzipSync(log(20))]),
    'notes.txt': 'Monday',
  });
  symlink(folder, path.join(folder, 'old/loop'), 'junction');
  const shares: number[] = [];
  const result = await readMeasurementFiles([folder, path.join(folder, 'access.log')], { onProgress: (share) => shares.push(share) });
  expect(result).toMatchObject([{ source: 'access.log, access.log.1', load: 'production', notes: [{ code: 'skipped-files' }] }]);
  expect('error' in result ? result : result[0]?.series[0]?.periods).toMatchObject([{ requests: 600, rate: { value: 10 } }]);
  expect(shares.at(-1)).toBe(1);
});

test('standard input can be compressed', async () => {
  expect(await readMeasurementFiles(['-'], { stdin: Readable.from([gzipSync(log(0))]) })).toMatchObject([
    { source: 'standard input', format: 'nginx log' },
  ]);
});

test.each([
  ['missing.log', 'does not exist'],
  ['cut.gz', 'is a damaged or incomplete gzip file'],
  ['book.xlsx', 'is a workbook or a ZIP archive; save the sheet as CSV, or unpack the archive'],
  ['old', 'has no files'],
])('%s gets an error', async (name, message) => {
  const file = path.join(folderWith({ 'cut.gz': gzipSync(log(0)).subarray(0, 100), 'book.xlsx': 'PK\x03\x04' }), name);
  expect(await readMeasurementFiles([file])).toEqual({ error: `${file} ${message}` });
});

test('reading can be cancelled', async () => {
  await expect(readMeasurementFiles([folderWith({ 'a.log': log(0) })], { signal: AbortSignal.abort() })).rejects.toThrow('aborted');
});
