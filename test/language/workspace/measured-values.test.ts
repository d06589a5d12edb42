import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { valuesIn } from '../../../language/workspace/measured-values.js';
import { runs } from '../../support/campaign.js';

const read = (csv: string, column?: string): readonly number[] | string => {
  const result = valuesIn(csv, 'duration', column);
  return 'error' in result ? result.error : result.values.map((value) => Number(value.toPrecision(12)));
};

describe('the column with the durations', () => {
  test.each([
    ['has a unit in its heading', 'id,latency_ms\n17,12\n18,9\n', [0.012, 0.009]],
    ['has a unit in its heading, in camel case', 'id,latencyMs\n17,12\n', [0.012]],
    ['has the heading latency, with units in the values', 'id;latency\n17;12 ms\n', [0.012]],
    ['has the heading time taken', 'id,Time Taken\n17,0.012\n', [0.012]],
    ['has units only in its values', 'id,a\n17,12ms\n', [0.012]],
    ['is `elapsed` in a result file of JMeter', 'timeStamp,elapsed,label,Latency\n1734700000123,12,home,9\n', [0.012]],
    ['is not a timestamp, although that has a unit', 'timestamp_ms,took_ms\n1734700000123,12\n', [0.012]],
    ['is the only one with values when there are no headings', 'home,12ms\ncart,9ms\n', [0.012, 0.009]],
    ['has the heading time, beside texts', 'time,path\n0.012,/\n', [0.012]],
    ['is the first of several with a unit, as in version 0.1', 'dns_ms,connect_ms\n1,2\n', [0.001]],
    ['is the first one without headings, if it has a unit', '12ms,200\n14ms,404\n', [0.012, 0.014]],
    ['is the first one without headings, if it has decimals', '0.012,0.5\n', [0.012]],
    ['has both a unit and a heading for durations', 'cpu_ms,latency_ms\n3,12\n', [0.012]],
  ])('%s', (_, csv, values) => {
    expect(read(csv)).toEqual(values);
  });

  test('can be selected by name', () => {
    const csv = 'dns_ms,connect_ms,total\n1,2,0.5\n';
    expect([read(csv, 'dns_ms'), read(csv, 'Connect_ms'), read(csv, 'total')]).toEqual([[0.001], [0.002], [0.5]]);
    expect(read(csv, 'wait')).toBe(' has no column `wait`; it has `dns_ms`, `connect_ms`, `total`');
    expect(read('4ms', 'wait')).toBe(' has no headings and therefore no column `wait`');
  });

  test.each([
    [
      'id,dns_ms,connect_ms\n7,1,2\n',
      ' has several columns that may contain the duration: `dns_ms`, `connect_ms`; name one after the file, as in `"….csv#dns_ms"`',
    ],
    ['id,size\n1,2\n', ' has several columns that may contain the duration: `id`, `size`; name one after the file, as in `"….csv#id"`'],
    ['id,latency\n1,12\n2,9\n', ' has no unit for `latency`; add it to the heading, as in `latency_ms`'],
    [
      '8,5\n9,25\n',
      ' has no headings and several columns that may contain a duration; separate columns by `;` if the decimal separator is a comma',
    ],
    [
      '5,51 ms\n',
      ' has no headings and several columns that may contain a duration; separate columns by `;` if the decimal separator is a comma',
    ],
    ['1734700000123\n', ', line 1: `1734700000123` is a timestamp, not a duration'],
    ['time_ms\n1734700000123\n', ', line 2: `1734700000123` is a timestamp, not a duration'],
    ['time\nthree\n4ms\n', ', line 2: expected a duration, found `three`'],
  ])('is reported as ambiguous or invalid in %j', (csv, wrong) => {
    expect(read(csv)).toBe(wrong);
  });
});

test('a line with the total is reported, but a request can have the name total', () => {
  expect(read('path,time_ms\n/a,1.5\n/b,2.5\n/c,10\nTotal,14\n')).toBe(
    ', line 5: this is the total of the lines above and not a measured value; remove the line',
  );
  expect(read('path,time_ms\n/a,1.5\n/b,2.5\ntotal,9\n')).toEqual([0.0015, 0.0025, 0.009]);
});

test.each([
  ['thousands separators', 'path,time_ms\n/,"1,234.25"\n', [1.23425]],
  ['thousands separators and a decimal comma', 'path;time_ms\n/;1.234,25\n/;1 234,25\n', [1.23425, 1.23425]],
  ['a space before the unit', '5.51 ms\n250 µs\n1 sec\n', [0.00551, 0.00025, 1]],
  ['the line `sep=;` of Excel', 'sep=;\ntime_ms;path\n8,5;/\n', [0.0085]],
  ['the line `sep=` of Excel, with tabs', 'sep=\t\ntime_ms\tpath\n8,5\t/\n', [0.0085]],
  ['a title', 'Response times, May 2026\n\ntime_ms;path\n8,5;/\n', [0.0085]],
  ['a title above a single column', 'Response times\nlatency_ms\n8.5\n9\n', [0.0085, 0.009]],
  ['empty lines of a spreadsheet', 'time_ms;path\n8,5;/\n;\n;\n', [0.0085]],
  ['a decimal comma and a unit, separated by semicolons', 'path;time\n/;8,5 ms\n', [0.0085]],
  ['a line break in a quoted cell', 'label,time_ms\n"two\r\nlines",4\nb,5\n', [0.004, 0.005]],
  ['numbers, comments and empty lines in a quoted cell', 'time_ms,note\n4,"a\n7,b\n\n# ""c""\n"\n5,d\n', [0.004, 0.005]],
  ['a line break in a heading', 'id,"Latency\n(ms)"\n17,4\n', [0.004]],
  ['a semicolon in a quoted heading', '"a; b",time_ms\nx,4\n', [0.004]],
  ['quotes that enclose no cell', 'time_ms,item\n4,27" monitor\n5,24"\n6,"closed"\n', [0.004, 0.005, 0.006]],
  ['spaces before quotes', '"label", "time_ms"\n"a", "4"\n', [0.004]],
  ['a semicolon in the title of a table with commas', 'Times; May\nlabel,time_ms\na,4\n', [0.004]],
  ['a semicolon in a later line', 'label,time_ms\na,4\nb;7,5\n', [0.004, 0.005]],
  ['quotes in comments', '# a,"b\n4ms\n# c"\n5ms\n', [0.004, 0.005]],
  ['an empty cell', 'label,time_ms\na,4\nb,\nc,""\nd,5\n', [0.004, 0.005]],
  ['an empty cell in the first row', 'label,time_ms\na,\nb,5\n', [0.005]],
])('values are read with %s', (_, csv, values) => {
  expect(read(csv)).toEqual(values);
});

test.each([
  ['label,time_ms\n"a\nb",4\nc,slow\n', ', line 4: expected a duration, found `slow`'],
  [
    'time_ms,item\n6,"open\n7,"closed"\n',
    ', line 2: a cell starts with a quote and does not end with one; close the quote, or remove it or the space before it',
  ],
  ['time_ms\n# May\n4\n#N/A\n', ', line 4: expected a duration, found `#N/A`'],
  ['label,time_ms\na,4\nb\n', ', line 3: the line ends before the column with the duration'],
  ['label,time_ms\na,4\nb,,5\n', ', line 3: expected a duration, found an empty cell'],
  ['label,time_ms\na,\nb,\n', ' contains no values'],
])('a row without its value is reported with its line in %j', (csv, wrong) => {
  expect(read(csv)).toBe(wrong);
});

test('no text in quoted cells changes the values', async () => {
  const cell = fc
    .array(fc.constantFrom('a', '7', ' ', '"', ',', ';', '\t', '\n', '\r\n', '#'), { maxLength: 6 })
    .map((signs) => `"${signs.join('').replaceAll('"', '""')}"`);
  const row = fc.tuple(fc.constant('x'), cell, fc.integer({ min: 1, max: 999 }), cell);
  await fc.assert(
    fc.property(fc.array(row, { minLength: 1, maxLength: 5 }), fc.constantFrom(',', ';', '\t'), (rows, separator) => {
      const csv = [['id', 'label', 'time_ms', 'note'], ...rows].map((cells) => cells.join(separator)).join('\n');
      expect(read(csv)).toEqual(rows.map(([, , value]) => value / 1000));
    }),
    { seed: 1, numRuns: runs(300) },
  );
});

test('columns of sizes can have a unit in their heading', () => {
  expect(valuesIn('id,size_kb\n1,4\n', 'size')).toEqual({ values: [4000] });
});
