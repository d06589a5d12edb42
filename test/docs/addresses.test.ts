import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { RULES } from '../../src/features/checks/index.js';
import { anchorsOf } from './anchors.js';

function exists(address: string): boolean {
  const [page, heading] = address.split('#');
  const file = new URL(`../../docs/${page}`, import.meta.url);
  return existsSync(file) && (heading === undefined || anchorsOf(readFileSync(file, 'utf8')).includes(heading));
}

test('the addresses in the sources of rules lead to their sections', () => {
  const addresses = RULES.flatMap(({ sources }) => sources.flatMap(({ url }) => (url === undefined || url.includes('://') ? [] : [url])));
  expect(addresses).not.toEqual([]);
  expect(addresses.filter((address) => !exists(address))).toEqual([]);
});
