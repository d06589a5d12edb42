import { expect, test } from 'vitest';
import type { OptionComparison } from '../../src/features/options/comparison.js';
import { compared, row, server } from '../features/options/compared.js';
import { counting, withStore } from '../support/store.js';

const a = server('time: 10ms', 'expect mean(f) < 1s');
const b = server('time: 20ms');
const names = ({ options }: OptionComparison) => options.map(({ name }) => name);

test('a file with errors is a column, and the others are compared', async () => {
  const comparison = await compared({ 'x/main': 'app_server {', 'y/main': a, 'b%20c': b });
  expect(names(comparison)).toEqual(['x/main', 'y/main', 'b c']);
  expect(comparison.options[0]?.errors[0]?.severity).toBe('error');
  expect(row(comparison, 'expectation')).toMatchObject({ cells: [{ state: 'invalid' }, {}, {}], order: { best: [1] } });
});

test('an empty file leads no row', async () => {
  const { rows } = await compared({ a, empty: '' });
  expect(rows.filter(({ order }) => order.type === 'leads')).toEqual([]);
});

test('one file compares its environments', async () => {
  const one = `${b}environment small {}\nenvironment large { api { replicas: 2 } }`;
  expect(names(await compared({ one }))).toEqual(['small', 'large']);
  expect(names(await compared({ one }, { environments: ['large'] }))).toEqual(['one', 'large']);
  await expect(compared({ one }, { environments: ['larg'] })).rejects.toThrow('environment larg');
});

test('the number of options is limited', async () => {
  await expect(compared({ a })).rejects.toThrow('two options');
  await expect(compared(Object.fromEntries(Array.from({ length: 9 }, (_, index) => [index, a])))).rejects.toThrow('at most 8');
});

test('an edit computes only its column, whose solved rows come first', () =>
  withStore(async () => {
    const first = await compared({ a, b });
    expect(await counting(() => compared({ a, b }))).toEqual({ result: first, solves: 0, events: 0 });
    const stages: string[][] = [];
    const onPartial = ({ comparison }: { comparison: OptionComparison }) =>
      stages.push([...row(comparison, 'cost').cells, ...row(comparison, 'error-budget').cells].map(({ state }) => state));
    await compared({ a: `\n${a.replace('10ms', '11ms')}`, b }, { onPartial });
    expect(stages[0]).toEqual(['known', 'known', 'pending', 'known']);
  }));

test('a cancelled comparison stores no unfinished column', () =>
  withStore(async () => {
    let isCancelled = false;
    const runtime = {
      onProgress: (step: string) => void (isCancelled ||= step === 'simulating the options'),
      pause: () => (isCancelled ? Promise.reject(new Error('cancelled')) : Promise.resolve()),
    };
    await expect(compared({ a, b }, {}, runtime)).rejects.toThrow('cancelled');
    expect(row(await compared({ a, b }, {}, {}), 'error-budget').cells).toMatchObject([{ uncounted: 0 }, { uncounted: 0 }]);
  }));
