import path from 'node:path';
import { afterAll, afterEach, expect } from 'vitest';
import { DERIVATIONS, WITHOUT_FIGURES } from '../catalogue/kinds/derivations.js';
import { measuredKinds } from '../catalogue/kinds/measured-kinds.js';

// A test that is listed as the derivation of a kind must read a metric of a component of that kind. This check fails in the file that lists
// the test.
const KINDS = path.resolve(import.meta.dirname, '../catalogue/kinds');
const claims = Object.entries(DERIVATIONS)
  .filter(([kind]) => !WITHOUT_FIGURES.includes(kind))
  .flatMap(([kind, derivations]) =>
    derivations.map(({ file, title }) => ({ kind, file: path.join(KINDS, file), title, name: titled(title) })),
  );
/** True when a case of the test has read such a metric, by kind and title. */
const read = new Map<string, boolean>();

afterEach(({ task }) => {
  for (const { kind, file, title, name } of claims) {
    if (file !== task.file.filepath || !name.test(task.name)) continue;
    const claim = `${kind}: ${title}`;
    read.set(claim, read.get(claim) === true || measuredKinds.has(kind));
  }
  measuredKinds.clear();
});

afterAll(() => {
  expect(
    [...read].flatMap(([claim, was]) => (was ? [] : [claim])),
    'listed as derivations, but read no metric of the kind',
  ).toEqual([]);
});

/** Matches a test title in its source form and with the placeholders filled in by `test.each`. */
function titled(title: string): RegExp {
  const literal = title.replace(/[\\^$.*+?()[\]{}|/]/g, String.raw`\$&`);
  return new RegExp(`^${literal.replace(/%[sif]/g, '.+')}$`);
}
