import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { splitCsv } from '../../src/base/csv.js';
import { recordSink } from '../../src/features/calibrate/read/csv.js';

function split(text: string, comments?: string) {
  const records: unknown[] = [];
  splitCsv(text, ',', ({ cells, line, isBroken }) => records.push([line, isBroken ? 'broken' : cells]), comments);
  return records;
}

function streamed(pieces: readonly string[]) {
  const records: unknown[] = [];
  const sink = recordSink(',', (cells, line) => records.push([line, cells]));
  for (const piece of pieces) sink.write(piece);
  sink.end();
  return records;
}

test('a record has the number of its first line, also below comments and cells of several lines', () => {
  expect(split('# "a\n"b\nc",1\n# d\ne,2', '#')).toEqual([
    [2, ['b\nc', '1']],
    [5, ['e', '2']],
  ]);
});

test.each(['a\n"b\nc', 'a\n"b\nc\n', 'a\n"b" c\n"d"'])('a quote that swallows later lines is marked in %j', (text) => {
  expect(split(text)).toEqual([
    [1, ['a']],
    [2, 'broken'],
  ]);
});

test('a cell that a space before its quote has split is marked', () => {
  expect(split('a, "1,200", 12\nb, "300", 14')).toEqual([
    [1, 'broken'],
    [2, ['b', ' "300"', ' 14']],
  ]);
});

test('a stream gives the same records wherever it is cut, with each line end', async () => {
  const cell = fc.array(fc.constantFrom('a', ' ', '"', ',', '\n', '\uFEFF'), { maxLength: 4 }).map((signs) => signs.join(''));
  const rows = fc.array(fc.tuple(fc.constantFrom('x', '\uFEFFx'), cell, cell), { minLength: 1, maxLength: 4 });
  const quoted = (text: string) => (/[",\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text);
  const withoutMarks = (records: unknown) => JSON.stringify(records).replaceAll('\uFEFF', '');
  await fc.assert(
    fc.property(rows, fc.constantFrom('\n', '\r\n', '\r', '\r\r\n'), fc.integer({ min: 1, max: 9 }), (cells, lineEnd, size) => {
      const lines = cells.map((row) => `${row.map(quoted).join()}\n`);
      const expected = cells.map((row, index) => [lines.slice(0, index).join('').split('\n').length, row]);
      const text = lines.join('').replaceAll('\n', lineEnd);
      expect(withoutMarks(streamed(text.match(new RegExp(`.{1,${size}}`, 'gs'))!))).toBe(withoutMarks(expected));
    }),
    { seed: 1, numRuns: 300 },
  );
});

test('a stream may end within a quoted cell, as the results of a killed test do', () => {
  expect(streamed(['a,1\n', 'b,"GET /'])).toEqual([
    [1, ['a', '1']],
    [2, ['b', 'GET /']],
  ]);
});

test('a stream with an open quote is refused with its line, before it fills the memory', () => {
  expect(() => streamed(['a,1\n"b,2\n', 'c,3\n'])).toThrow('is not valid CSV in line 2: a cell starts with a quote');
  expect(() => streamed(['a,1\n"b,2\n', 'c,3\n'.repeat(2 ** 18), 'd'])).toThrow('has a row of more than 1 MiB in line 2');
});
