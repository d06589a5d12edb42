import { expect, test } from 'vitest';
import { removePrototypes, table } from '../../../src/model/index.js';
import { contentHash } from '../../../src/base/content-hash.js';

test('a copied value has no prototypes at any depth', () => {
  const hostile = '__proto__';
  const properties = table<unknown>();
  properties[hostile] = { constructor: 1 };
  const copy = removePrototypes(structuredClone({ components: [{ properties }] }));
  const received: unknown = copy.components[0]?.properties;
  expect(Object.getPrototypeOf(received)).toBeNull();
  expect(Object.entries(received as object)).toEqual([[hostile, { constructor: 1 }]]);
  expect(Object.getPrototypeOf((received as Record<string, unknown>)[hostile])).toBeNull();
});

test('removePrototypes accepts a value that contains itself', () => {
  const node: { self?: unknown } = {};
  node.self = node;
  expect(removePrototypes(node).self).toBe(node);
});

test('equal values have equal hashes, and different values do not', () => {
  expect(contentHash({ a: [1, 2] })).toBe(contentHash({ a: [1, 2] }));
  const hashes = Array.from({ length: 5000 }, (_, index) => contentHash({ nodes: [`n${index}`], width: index * 10 }));
  expect(new Set(hashes).size).toBe(5000);
  expect(contentHash('ab')).not.toBe(contentHash('ba'));
});
