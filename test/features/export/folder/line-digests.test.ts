import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { exportArchitecture, reconcile } from '../../../../src/features/export/index.js';
import { example } from '../design.js';

const PATH = 'modules/a/main.tf';

function exportedAgain(base: string, edited: string, next: string, isLibrary: boolean, damage = (manifest: string) => manifest) {
  const files = (text: string) => [{ path: PATH, text, ...(isLibrary && { isLibrary }) }];
  const { manifest } = reconcile(files(base), null, new Map());
  const { write, conflicts } = reconcile(files(next), damage(manifest.text), new Map([[PATH, edited]]));
  return { write, conflicts: conflicts.map(({ cause, overlaps }) => [cause, overlaps.map(({ line }) => line)]) };
}

test('a file merges with its line digests as with its text', async () => {
  const line = fc.oneof(
    fc.constantFrom('\n', '}\n'),
    fc.nat(50).map((number) => `a = ${number}\n`),
  );
  const change = fc.oneof(
    { weight: 6, arbitrary: fc.constant(null) },
    fc.array(line, { maxLength: 2 }).map((lines) => lines.join('')),
  );
  const outcomes = new Set();
  await fc.assert(
    fc.property(fc.array(fc.tuple(line, change, change), { minLength: 8, maxLength: 30 }), fc.boolean(), (rows, isWindows) => {
      const [base, mine, next] = [0, 1, 2].map((side) => rows.map((row) => row[side] ?? row[0]).join('')) as [string, string, string];
      const edited = isWindows ? mine.replaceAll('\n', '\r\n') : mine;
      const expected = exportedAgain(base, edited, next, false);
      outcomes.add(expected.conflicts.length);
      expect(exportedAgain(base, edited, next, true)).toEqual(expected);
    }),
    { seed: 1, numRuns: 500 },
  );
  expect(outcomes.size).toBe(2);
});

test.each([
  [/(?<="sha256": ")\w{8}/, '00000000'],
  [/(?<="lineDigests": ")\w+/, ''],
  [/(?<="lineDigests": ")\w/, ''],
])('a manifest with a damaged %s gives a conflict', (pattern, value) => {
  const texts = ['a\nb\nc\n', 'mine\nb\nc\n', 'a\nb\nnew\n'] as const;
  expect(exportedAgain(...texts, true).write).toEqual([{ path: PATH, text: 'mine\nb\nnew\n' }]);
  expect(exportedAgain(...texts, true, (text) => text.replace(pattern, value))).toEqual({ write: [], conflicts: [['overlap', [1]]] });
});

test.each([
  ['terraform', /^modules\/|^database-users\.yaml$/],
  ['cdk', /^lib\/constructs\/|^database-users\.yaml$/],
  ['compose', /\.m?js$/],
] as const)('the manifest of %s has no copy of %s', async (target, library) => {
  const { files } = exportArchitecture(await example('first.arch'), target);
  const entries: { path: string; lines?: string[] }[] = JSON.parse(reconcile(files, null, new Map()).manifest.text).files;
  const uncopied = entries.filter(({ lines }) => !lines);
  expect(uncopied.length).toBeGreaterThan(10);
  expect(uncopied).toEqual(entries.filter(({ path }) => library.test(path)));
});
