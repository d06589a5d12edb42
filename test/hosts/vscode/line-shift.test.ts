import { expect, test } from 'vitest';
import { lineAfter, type TextChange } from '../../../src/hosts/vscode/documents/line-shift.js';

function change([line, character]: readonly [number, number], end: readonly [number, number], text: string): TextChange {
  return { range: { start: { line, character }, end: { line: end[0], character: end[1] } }, text };
}

test.each([
  ['two new lines above', [change([1, 4], [1, 4], '\na\n')], 7],
  ['a new line at its start', [change([5, 0], [5, 0], '// a\n')], 6],
  ['a new line at its end', [change([5, 9], [5, 9], '\n')], 5],
  ['a deletion below', [change([6, 0], [8, 0], '')], 5],
  ['a deletion above', [change([2, 0], [5, 0], '')], 2],
  ['its own deletion', [change([3, 0], [8, 0], '')], 3],
  ['a replacement of the whole text', [change([0, 0], [9, 0], 'a\n'.repeat(9))], 5],
  ['an insertion and its undo', [change([0, 0], [0, 0], 'a\n'), change([0, 0], [1, 0], '')], 5],
])('line 5 is found after %s', (_, changes, line) => {
  expect(lineAfter(5, changes)).toBe(line);
});
