import { expect, test } from 'vitest';
import { codesOf, errorOf, namesOf, periodsOf, read } from './support.js';

test.each([
  ['units in headings', 'rate,mean_ms,p99_ms\n1200,12.5,1500'],
  ['units in cells', 'Load,Average,P99\n1.2k/s,12.5 ms,1.5s'],
  ['decimal commas', 'Requests/s;Mean latency (ms);99th percentile [s]\r\n1.200;12,5;1,5\r\n'],
  ['quoted thousands', 'RPS,avg (ms),99% (ms)\n"1,200",12.5,"1,500"'],
  ['spaces before quotes', '"rate", "mean_ms", "p99_ms"\n"1200", "12.5", "1500"'],
  ['tabs below a title', 'Test of Monday\n\nrpm\tlatency in ms\tp(99) ms\n72 000\t12.5\t1500\nTotal\t1\t2'],
  ['Markdown', '| req/s | mean | p99 |\n|---|---|---|\n| 1200 | 12500µs | 1500ms |'],
  ['aligned columns', 'rate    mean ms   p99 ms\n1200    12.5      1500'],
  ['a row of units', 'rate,mean,p99\n1/s,ms,s\n1200,12.5,1.5'],
])('reads a table with %s', async (_, text) => {
  const [period, ...others] = periodsOf(await read(text));
  expect(others).toEqual([]);
  expect(period?.rate).toEqual({ value: 1200, noise: null });
  expect(period?.latency?.mean?.value).toBeCloseTo(0.0125, 9);
  expect(period?.latency?.p99?.value).toBeCloseTo(1.5, 9);
});

test('further columns are settings', async () => {
  const table = await read('mode,users,backend_delay_ms,size,error_percent,throughput_per_s,sd_ms\njwt,50,30,2 KiB,1.5,900,4');
  expect(periodsOf(table)).toEqual([
    {
      users: 50,
      rate: { value: 900, noise: null },
      errors: { value: 0.015, noise: null },
      latency: { deviation: { value: 0.004, noise: null } },
      settings: { mode: 'jwt', backend_delay: '30ms', size: '2KiB' },
    },
  ]);
});

test('rows can belong to routes, and columns to components', async () => {
  const table = await read('flow,rate,mean ms,p99,db utilisation\nbuy,1,5,9,20%\nbrowse,9,2,4,\nbuy,2,6,9,40%\nbrowse,18,3,5,');
  expect(namesOf(table)).toEqual(['buy', 'browse', 'db']);
  expect(periodsOf(table, 'browse').map(({ rate }) => rate?.value)).toEqual([9, 18]);
  expect(periodsOf(table, 'db').map(({ utilisation }) => utilisation?.value)).toEqual([0.2, 0.4]);
  expect(codesOf(table)).toEqual(['assumed-unit']);
});

test.each([
  ['rate,mean\n10,5', 'line 2, column `mean`, a time without a unit'],
  ['rate;mean ms\n1,200;5', 'the number 1,200, whose separator'],
  ['rate,mean ms\n10,5,5', 'more cells in line 2 than headings'],
  ['rate,mean ms\n10,-5', 'not a number of 0 or more'],
  ['rate,mean ms,errors\n10,5,7', 'not a share'],
  ['rate,mean ms,avg ms\n10,5,7', '2 columns for mean'],
  ['rate,mean ms\n', 'no row with numbers'],
  ['a,b\n1,2', 'file1 has no known format'],
  ['', 'file1 is empty'],
])('refuses %j', async (text, message) => {
  expect(await errorOf(text)).toContain(message);
});

test.each([
  ['a heading', 'latency_ms', (ms: number) => `${ms}`],
  ['units in cells', '', (ms: number) => `${ms}ms`],
  ['seconds', '', (ms: number) => `${ms / 1000}`],
  ['decimal commas', 'id;Duration (s)', (ms: number) => `7;0,0${ms}`],
])('a list of latencies with %s is one period without a rate', async (_, heading, cell) => {
  const [period, ...others] = periodsOf(
    await read([heading, ...Array.from({ length: 200 }, (_, index) => cell(10 + (index % 2) * 20))].join('\n')),
  );
  expect([period?.requests, period?.rate, period?.start, others]).toEqual([200, undefined, undefined, []]);
  expect(period?.latency?.mean?.value).toBeCloseTo(0.02, 9);
});

test('a list of latencies with timestamps has a rate', async () => {
  const rows = Array.from({ length: 200 }, (_, index) => `${1_772_409_600_000 + index * 100},20`);
  expect(periodsOf(await read(['timestamp,latency_ms', ...rows].join('\n')))[0]?.rate?.value).toBeCloseTo(10, 3);
});

test('reads UTF-16 with a byte-order mark', async () => {
  const text = 'users\tmean (µs)\n5\t250';
  const bytes = Buffer.from(`\ufeff${text}`, 'utf16le');
  for (const each of [bytes, Buffer.from(bytes).swap16()])
    expect(periodsOf(await read(each))[0]?.latency?.mean?.value).toBeCloseTo(250e-6, 9);
});

test.each([
  ['the unit of a table', 'users;mean (µs)\n5;250'],
  ['the unit of a list', 'latency (µs)\n250\n260'],
  ['a value of a list', 'latency\n1ms\n250µs'],
  ['a label of JMeter', 'timeStamp,elapsed,label,success\n1734700000123,12,Übersicht,true'],
])('Windows-1252 in %s is refused with the step', async (_, text) => {
  expect(await errorOf(Buffer.from(text, 'latin1'))).toContain('is not a text file in UTF-8; save it as UTF-8');
});

test('Windows-1252 in a column that nothing reads does no harm', async () => {
  const periods = periodsOf(await read(Buffer.from('latency_ms;Größe\n20;groß\n20;mäßig', 'latin1')));
  expect(periods[0]?.latency?.mean?.value).toBeCloseTo(0.02, 9);
});

test('a log that starts with zero bytes is refused with the step', async () => {
  expect(await errorOf(`${'\0'.repeat(100)}latency_ms\n20`)).toContain('starts with zero bytes');
});
