import { readFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { usedColumns } from '../../../language/workspace/used-columns.js';
import { fileNameOf } from '../../../src/ui/controllers/names.js';
import { uriOfPath } from '../../../src/platform/files/uri.js';
import { DESIGN_FILES, DESIGN_INPUTS, type DesignFilesResult } from '../../../src/protocol/designs.js';
import { workspace } from '../../hosts/cli/run.js';
import { serverInProcess } from '../../hosts/language-server/in-process.js';
import { build } from '../../support/built.js';
import { designIn } from './design-in.js';

beforeAll(build);

const ICON = '<svg xmlns="http://www.w3.org/2000/svg"></svg>';
const DESIGN = `let source = "times.csv#latency_ms"
users u { rate: 1/s }
app_server api { icon: "logo.png"  time: empirical(source)  description: "people.csv" }
cache c { icon: "good.svg" }
u -> api -> c
environment staging { api { time: empirical("times.csv#staging_ms") } }
`;
const FILES = {
  'a.arch': DESIGN,
  'logo.png': 'TOKEN=secret',
  'good.svg': ICON,
  'people.csv': 'name,value\nsecret,1.5\n',
  'times.csv': '# secret\nlatency_ms,URL,staging_ms,old_ms\n4,/a?token=secret,8,1\n5,/b,9,2\n',
};
const SHARED = {
  'a.arch': DESIGN,
  'good.svg': `data:image/svg+xml;base64,${btoa(ICON)}`,
  'times.csv': 'latency_ms,staging_ms\n4,8\n5,9\n',
};

async function page(...options: string[]) {
  const { cwd, spandrel } = workspace(FILES);
  const { err, exit } = await spandrel(['diagram', 'a.arch', '-o', 'a.html', '--interactive', ...options]);
  expect([exit, err]).toEqual([0, expect.stringContaining('✓ a.html')]);
  const { files } = designIn(readFileSync(path.join(cwd, 'a.html'), 'utf8'));
  return { err, files: Object.fromEntries(Object.entries(files).map(([uri, text]) => [fileNameOf(uri), text])) };
}

test('a page has only accepted icons and used columns, and the command lists them', async () => {
  const { err, files } = await page();
  expect(files).toEqual({ ...SHARED, '.archrc.json': '{"checks":{"severity":{}}}' });
  expect(err).toContain('the columns latency_ms and staging_ms of times.csv; the icon good.svg. It leaves out logo.png and people.csv.');
});

test('a page has the column that --set chooses', async () => {
  expect((await page('--set', 'source="times.csv#old_ms"')).files['times.csv']).toBe('staging_ms,old_ms\n8,1\n9,2\n');
});

test('the editor shares the same files, and knows all inputs', async () => {
  const { cwd } = workspace({ ...FILES, '.archrc.json': '{}' });
  const { connection } = await serverInProcess({ workspaceFolders: [{ uri: uriOfPath(cwd), name: 'work' }] });
  const uri = uriOfPath(path.join(cwd, 'a.arch'));
  await connection.sendNotification('textDocument/didOpen', { textDocument: { uri, languageId: 'arch', version: 1, text: DESIGN } });
  const { files }: DesignFilesResult = await connection.sendRequest(DESIGN_FILES, { uri });
  expect(Object.fromEntries(files.map((file) => [fileNameOf(file.uri), file.text]))).toEqual(SHARED);
  const inputs: string[] = await connection.sendRequest(DESIGN_INPUTS, { uri });
  expect(new Set(inputs.map(fileNameOf))).toEqual(new Set(['times.csv', 'logo.png', 'people.csv', 'good.svg', '.archrc.json']));
  await connection.sendRequest('shutdown');
});

test.each([
  ['JMeter', 'timeStamp,elapsed,URL\n1700000000000,4,/a\n1700000000100,5,/b\n', 'timeStamp,elapsed\n1700000000000,4\n1700000000100,5\n'],
  ['JMeter with unreadable times', 'timeStamp,elapsed,URL\n10:00,4,/a\n10:01,5,/b\n', 'timeStamp,elapsed,URL\n,4,\n,5,\n'],
  ['a spreadsheet', 'sep=;\r\nTitle\r\nwho;time, ms\r\n"a\r\nb";1.234,5\r\nc;\r\nd;2,5\r\n', '"time, ms"\n1234.5\n2.5\n'],
  ['no headings', 'ann\t4ms\nbob\t5 ms\n', '4ms\n5 ms\n'],
  ['a file without values', 'TOKEN=secret\n', undefined],
])('the used columns of %s', (_, text, reduced) => {
  expect(usedColumns(text, [{ dimension: 'duration', column: undefined }])?.text).toBe(reduced);
});
