import { existsSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { standardCatalogue } from '../../../language/index.js';
import { cloudKindOf } from '../../../src/catalogue/kinds/registry.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import type { KindDeclaration } from '../../../src/model/index.js';
import { folderOf } from './folders.js';

let kinds: readonly KindDeclaration[] = [];
beforeAll(async () => {
  ({ kinds } = await standardCatalogue(LIBRARY));
});

const concrete = (): readonly KindDeclaration[] => kinds.filter(({ abstract }) => !abstract);

describe('each kind', () => {
  test('has an icon', () => {
    const icons = concrete().map(({ name }) => `${folderOf(name)}/icon.svg`);
    expect(icons.filter((icon) => !existsSync(icon)).map((icon) => `${icon} is missing`)).toEqual([]);
  });

  test('that stores data says whether it opens connections on AWS', () => {
    const stores = concrete().filter(({ lineage }) => lineage.includes('data_store'));
    const missing = stores.filter((kind) => cloudKindOf(kind)?.opensNoConnections === undefined);
    expect(missing.map(({ name }) => `${folderOf(name)}/aws.ts has no \`opensNoConnections\`, such as 'A managed database'`)).toEqual([]);
  });

  test('has a description, and so do its properties and metrics', () => {
    const silent = kinds.flatMap((kind) => [
      ...(kind.doc === '' ? [kind.name] : []),
      ...[...kind.properties, ...kind.metrics].filter(({ doc }) => doc === '').map(({ name }) => `${kind.name}.${name}`),
    ]);
    expect(silent.map((name) => `${name} has no comment in its .arch file`)).toEqual([]);
  });

  test('has a source for each default value, or calls it an estimate', () => {
    // A source is a name within the sentence, such as PostgreSQL, or a word such as default, guide or measured.
    const named = (text: string): boolean =>
      /estimate|rough|default|measured|guide|benchmark|\betcd\b/i.test(text) || /[^.!?\s] \(?[A-Z][A-Za-z0-9]|[a-z][A-Z]/.test(text);
    const isFigure = (text: string): boolean => /(?:^|[^a-z])\d/.test(text) && !/^(?:[01]|0%|100%|1x|0s)$/.test(text);
    const unsaid = kinds.flatMap((kind) =>
      kind.properties
        .filter(({ default: value, type }) => isFigure(value ?? /= (\d\S*)/.exec(type)?.[1] ?? ''))
        .filter(({ doc, defaultDoc }) => !named(defaultDoc ?? doc))
        .map(({ name, default: value }) => `${kind.name}.${name} = ${value ?? ''}`),
    );
    expect(unsaid.map((each) => `${each}: its comment in the .arch file must name the source, or say “Our estimate”`)).toEqual([]);
  });
});
