import { Readable } from 'node:stream';
import { text as textOf } from 'node:stream/consumers';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { fitted, maxCharacters, rows } from '../../../src/cli/mcp/answer/budget.js';
import { lineEdits } from '../../../src/cli/mcp/answer/edits.js';
import { limitMessages } from '../../../src/cli/mcp/message-limit.js';
import { runs } from '../../support/campaign.js';
import { applied } from './client.js';

test('edits turn one text into the other', () => {
  const text = fc
    .array(fc.constantFrom('a', 'ab', '1', ' ', '\n', '\r\n', '{ ', ' }', ': ', 'é😀'), { maxLength: 30 })
    .map((all) => all.join(''));
  fc.assert(
    fc.property(text, text, (before, after) => {
      expect(applied(before, lineEdits(before, after))).toBe(after);
    }),
    { seed: 1, numRuns: runs(500) },
  );
});

test('an edit has just enough text to find its place', () => {
  expect(lineEdits('a\nx { n: 2  m: 2 }\n', 'a\nx { n: 2  m: 3 }\n')).toEqual([{ line: 2, old: 'm: 2', new: 'm: 3' }]);
});

test('an answer keeps its size limit, and loses only the ends of its lists', () => {
  const list = fc.array(fc.string({ maxLength: 300, size: 'max' }), { maxLength: 40, size: 'max' });
  fc.assert(
    fc.property(list, list, (a, b) => {
      const answer = fitted({ summary: 'x' }, { a: rows(1, a), b: rows(3, b) }, 500);
      expect(JSON.stringify(answer).length).toBeLessThanOrEqual(maxCharacters(500));
      expect(answer.a).toEqual(a.slice(0, a.length - (answer.omitted?.a ?? 0)));
      expect(answer.b).toEqual(b.slice(0, b.length - (answer.omitted?.b ?? 0)));
    }),
    { seed: 1, numRuns: runs(50) },
  );
});

test.each([1, 7, 700, 5000])('a message above the limit is dropped and identified, in chunks of %i bytes', async (size) => {
  const params = { id: 99, text: 'é'.repeat(600), last: { id: 98 } };
  const large = [
    { jsonrpc: '2.0', id: 'first', params },
    { method: 'm', params, id: 7, jsonrpc: '2.0' },
    { method: 'm', params },
  ];
  const bytes = Buffer.from(`{"é":1}\n${large.map((each) => `${JSON.stringify(each)}\r\n`).join('')}{"b":2}\n`);
  const chunks = Array.from({ length: Math.ceil(bytes.length / size) }, (_, at) => bytes.subarray(at * size, (at + 1) * size));
  const dropped: unknown[] = [];
  expect(await textOf(Readable.from(chunks).pipe(limitMessages(1000, (id) => dropped.push(id))))).toBe('{"é":1}\n{"b":2}\n');
  expect(dropped).toEqual(['first', 7, null]);
});
