import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { standardCatalogue } from '../../../language/index.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import { DERIVATIONS, WITHOUT_FIGURES } from './derivations.js';

test('every kind has two tests in test/catalogue/kinds/derivations.ts that compare a metric with an independent result', async () => {
  const { kinds } = await standardCatalogue(LIBRARY);
  const concrete = kinds.filter(({ abstract, lineage }) => !abstract && lineage.includes('component'));
  const names = concrete.map(({ name }) => name);
  expect(Object.keys(DERIVATIONS).sort()).toEqual(names.sort());
  const few = names.filter((name) => new Set(DERIVATIONS[name]?.map(({ file, title }) => `${file} ${title}`)).size < 2);
  expect(few).toEqual([]);
  // test/support/derived.ts requires a metric of the kind in each of them.
  expect(WITHOUT_FIGURES).toEqual(concrete.filter(({ metrics }) => metrics.length === 0).map(({ name }) => name));
});

test('every title in test/catalogue/kinds/derivations.ts is a test in the given file', () => {
  const missing = Object.values(DERIVATIONS)
    .flat()
    .filter(
      ({ file, title }) =>
        !readFileSync(path.join(import.meta.dirname, file), 'utf8')
          .replaceAll(/\(\s+'/g, "('")
          .includes(`('${title}',`),
    );
  expect(missing).toEqual([]);
});
