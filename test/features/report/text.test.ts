import { styleText } from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { NO_STYLE, paragraphLines, tableLines } from '../../../src/features/report/text.js';

describe('a table that is wider than the terminal', () => {
  const rows = [
    ['', 'Problem', 'Cost'],
    ['web', 'one of two replicas has no health check', '$12'],
    ['db', 'no backup', '$7'],
  ];

  test('breaks texts at spaces', () => {
    expect(tableLines(rows, { align: ['left', 'left', 'right'], width: 30 })).toEqual([
      '     Problem              Cost',
      'web  one of two replicas   $12',
      '     has no health check',
      'db   no backup              $7',
    ]);
  });

  test('continues below when its numbers do not fit, and repeats the names', () => {
    const numbers = [
      ['', 'throughput', 'p99', 'errors'],
      ['web', '80/s ± 2/s', '12ms', '0%'],
    ];
    expect(tableLines(numbers, { align: ['left', 'right', 'right', 'right'], width: 22 })).toEqual([
      '     throughput   p99',
      'web  80/s ± 2/s  12ms',
      '',
      '     errors',
      'web      0%',
    ]);
  });

  test('keeps every word, and fits when the longest words fit', async () => {
    const cell = fc.array(fc.stringMatching(/^[a-z]{1,8}$/), { maxLength: 6 }).map((words) => words.join(' '));
    const table = fc.array(fc.tuple(cell, cell, cell), { minLength: 1, maxLength: 5 });
    await fc.assert(
      fc.property(table, fc.integer({ min: 18, max: 60 }), (cells, width) => {
        const lines = tableLines(cells, { width });
        expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(width);
        const words = (texts: readonly string[]): Set<string> =>
          new Set(texts.flatMap((text) => text.split(/\s+/)).filter((word) => word !== ''));
        expect(words(lines)).toEqual(words(cells.flat()));
      }),
      { seed: 7 },
    );
  });
});

describe('a table with styles', () => {
  const red = (text: string) => styleText('red', text, { validateStream: false });
  const dim = (text: string) => styleText('dim', text, { validateStream: false });
  const style = { ...NO_STYLE, bad: red, detail: dim };

  test('is aligned by its text, without the style codes', () => {
    const rows = [[{ text: 'ab', tone: 'bad' as const }, '1'], ['c', '100'], [], ['dddd', '']];
    expect(tableLines(rows, { align: ['left', 'right'], style })).toEqual([`${red('ab')}      1`, 'c     100', '', 'dddd']);
  });

  test('keeps the style of each part of a cell when the text is wrapped', () => {
    const cell = [{ text: 'one two ' }, { text: 'three four', tone: 'detail' as const }];
    expect(tableLines([[cell]], { width: 13, style })).toEqual([`one two ${dim('three')}`, dim('four')]);
  });

  test('keeps the indentation of a wrapped cell', () => {
    expect(tableLines([[{ text: '  one two', tone: 'detail' }]], { width: 6, style })).toEqual([`  ${dim('one')}`, `  ${dim('two')}`]);
  });

  test('gives a wide character two columns', () => {
    expect(
      tableLines([
        ['Ω–✓', '1'],
        ['🙂注文', '2'],
      ]),
    ).toEqual(['Ω–✓     1', '🙂注文  2']);
  });
});

test('paragraphs are wrapped at spaces', () => {
  expect(paragraphLines('one two  three\n\nfour', 9, '  ')).toEqual(['  one two', '  three', '', '  four']);
});
