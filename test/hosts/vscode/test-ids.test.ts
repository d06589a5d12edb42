import { expect, test } from 'vitest';
import { idsFor, type TestEntry } from '../../../src/hosts/vscode/testing/test-ids.js';

const read = (texts: readonly string[], before: readonly TestEntry[] = []): TestEntry[] => {
  const ids = idsFor('file#', texts, before);
  expect(new Set(ids).size).toBe(texts.length);
  return texts.map((label, at) => ({ id: ids[at] ?? '', label }));
};
const idOf = (items: readonly TestEntry[], text: string): string | undefined => items.find(({ label }) => label === text)?.id;

test('an expectation keeps its id when others are inserted, removed or moved', () => {
  const first = read(['p99 < 1s', 'errors < 1%']);
  const second = read(['cost < $9', 'p99 < 1s', 'errors < 1%'], first);
  expect(idOf(second, 'p99 < 1s')).toBe(idOf(first, 'p99 < 1s'));
  expect(idOf(second, 'errors < 1%')).toBe(idOf(first, 'errors < 1%'));
  const third = read(['errors < 1%', 'cost < $9'], second);
  expect(third.map(({ id }) => id)).toEqual([idOf(second, 'errors < 1%'), idOf(second, 'cost < $9')]);
});

test('an edited expectation keeps its id, so that it continues to run after changes', () => {
  const first = read(['p99 < 1s', 'errors < 1%']);
  const second = read(['p99 < 2s', 'errors < 1%'], first);
  expect(second.map(({ id }) => id)).toEqual(first.map(({ id }) => id));
});

test('two expectations with the same text have different ids', () => {
  const first = read(['p99 < 1s', 'p99 < 1s']);
  expect(read(['p99 < 1s', 'p99 < 1s', 'p99 < 1s'], first).slice(0, 2)).toEqual(first);
});
