import { expect, test } from 'vitest';
import { shiftDiagnostics } from '../../../language/services/shifted-diagnostics.js';

const on = (line: number) => ({ range: { start: { line, character: 0 }, end: { line, character: 1 } }, message: `on ${line}` });
const lines = (before: string, after: string): unknown[][] =>
  shiftDiagnostics(
    before.split('\n').map((_, line) => on(line)),
    before,
    after,
    'file:///a.arch',
  ).map(({ message, range }) => [message, range.start.line]);

test('diagnostics before a change stay, and those after it move with their lines', () => {
  expect(lines('a\nb\nc', 'a\nb\nc')).toEqual([
    ['on 0', 0],
    ['on 1', 1],
    ['on 2', 2],
  ]);
  expect(lines('a\nb\nc', 'a\nx\ny\nc')).toEqual([
    ['on 0', 0],
    ['on 2', 3],
  ]);
  expect(lines('a\nb\nc\nd', 'a\nd')).toEqual([
    ['on 0', 0],
    ['on 3', 1],
  ]);
});

test('an empty text has no diagnostics', () => {
  expect(lines('a\nb', '')).toEqual([]);
  expect(lines('a\na\na', 'a')).toEqual([['on 0', 0]]);
});

test('diagnostics between two changes move with their lines', () => {
  expect(lines('a\nb\nc', 'x\ny\nb\nz')).toEqual([['on 1', 2]]);
});

test('the text that a fix replaces moves as well, and the fix is dropped when that text has changed', () => {
  const replacing = (line: number) => ({
    title: 'Replace',
    changes: [{ change: 'replace', source: { file: 'file:///a.arch', ...on(line).range }, text: 'x' }],
  });
  const diagnostic = { ...on(0), code: 'a/b', data: { code: 'a/b', fixes: [replacing(1), replacing(2)] } };
  const [shifted] = shiftDiagnostics([diagnostic], 'a\nb\nc', 'new\na\nb\nchanged', 'file:///a.arch');
  expect(shifted?.data).toEqual({ code: 'a/b', fixes: [replacing(2)] });
});
