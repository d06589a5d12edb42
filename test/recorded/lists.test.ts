import { globSync, rmSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { standardCatalogue } from '../../language/load.js';
import { LIBRARY } from '../../src/catalogue/contracts/generated/library.js';
import { architectureOf, COVERING } from './designs.js';
import { RECORDS, RENEW } from './records.js';

function obsoleteRecords(): string[] {
  const listed = new Set(RECORDS.map(({ file }) => path.normalize(file)));
  return globSync('*/**/*.txt', { cwd: import.meta.dirname }).filter((file) => !listed.has(file));
}

test('each record has a design', () => {
  // Vitest deletes no file snapshot.
  if (expect.getState().snapshotState.snapshotUpdateState === 'all')
    for (const file of obsoleteRecords()) rmSync(path.join(import.meta.dirname, file));
  expect(obsoleteRecords(), RENEW).toEqual([]);
});

test('the designs with recorded exports and reports have every kind', async () => {
  const used = new Set<string>();
  for (const design of COVERING) {
    const { components, boxes = [], systems = [] } = await architectureOf(design);
    for (const { kind } of components) used.add(kind);
    if (boxes.length > 0) used.add('box');
    if (systems.length > 0) used.add('system');
  }
  const { kinds } = await standardCatalogue(LIBRARY);
  const lacking = kinds.filter(({ name, abstract }) => !abstract && !used.has(name)).map(({ name }) => name);
  expect(lacking, 'Add each kind to a design of COVERING in test/recorded/designs.ts').toEqual([]);
});
