import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { hasMarkers, merge } from '../../../../src/features/export/folder/merge/merge.js';
import { GIT, needs } from '../../../support/platform.js';

const text = (letters: string): string => letters.replace(/./g, '$&\n');

test.each([
  ['separate lines', 'abcde', 'Abcde', 'abcdE', 'AbcdE'],
  ['the same change', 'abc', 'aXc', 'aXcd', 'aXcd'],
  ['a deletion and an insertion', 'abcd', 'acd', 'abcXd', 'acXd'],
])('merges %s', (_, base, edited, exported, expected) => {
  expect(merge(text(base), text(edited), text(exported))).toEqual({ text: text(expected), overlaps: [] });
});

test('an overlap has its line in the edited file', () => {
  expect(merge(text('abcd'), text('12abXd'), text('abYd')).overlaps).toEqual([
    { line: 5, text: '<<<<<<< your edit\nX\n||||||| last export\nc\n=======\nY\n>>>>>>> new export\n' },
  ]);
});

test('keeps the line ends of the edited file, and ends its last line', () => {
  expect(merge(text('abc'), 'A\r\nb\r\nc', text('abcd')).text).toBe('A\r\nb\r\nc\r\nd\r\n');
});

test('a rewritten file is one overlap', () => {
  const lines = (prefix: string): string => Array.from({ length: 2100 }, (_, index) => `${prefix}${index}\n`).join('');
  expect(merge(lines('a'), lines('b'), `${lines('a')}c\n`).overlaps).toHaveLength(1);
});

test('a long file with its blocks in another order is one overlap, with all lines of both sides', { tags: 'release' }, () => {
  const blocks = Array.from({ length: 9000 }, (_, index) => `block${index} {\n}\n\n`);
  const [base, edited] = [blocks.join(''), blocks.toReversed().join('')];
  const { text: merged, overlaps } = merge(base, edited, `# New\n${base}`);
  expect([overlaps.length, merged.includes(edited), merged.includes(`# New\n${base}`)]).toEqual([1, true, true]);
  expect(merge(base, `${base}# Mine\n`, `# New\n${base}`).overlaps).toEqual([]);
});

test('without a base, the sides of the markers are the two texts', async () => {
  const texts = fc.stringMatching(/^[abc]{0,12}$/).map(text);
  const side = (merged: string, group: string): string =>
    merged.replace(/<{7} your edit\n([a-c\n]*)={7}\n([a-c\n]*)>{7} new export\n/g, group);
  await fc.assert(
    fc.property(texts, texts, (edited, exported) => {
      const merged = merge(null, edited, exported).text;
      expect([side(merged, '$1'), side(merged, '$2'), hasMarkers(merged)]).toEqual([edited, exported, edited !== exported]);
    }),
    { seed: 1 },
  );
});

test('gives the text of `git merge-file` for random edits of distinct lines', async () => {
  needs(GIT);
  const folder = mkdtempSync(path.join(os.tmpdir(), 'merge-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const base = [...'abcdefghijkl'];
  const changes = fc.dictionary(fc.constantFrom(...base), fc.constantFrom('', 'X', '$&X', 'YZ'), { maxKeys: 3 });
  const versions = changes.map((byLine) =>
    base.map((line) => (byLine[line] ?? line).replace('$&', `${line}\n`).replace(/[XYZ]/g, `$&${line}\n`)),
  );
  const texts = versions.map((lines) => lines.map((line) => (line.length === 1 ? `${line}\n` : line)).join(''));
  const labels = ['your edit', 'last export', 'new export'].flatMap((label) => ['-L', label]);
  await fc.assert(
    fc.property(texts, texts, (edited, exported) => {
      const original = text(base.join(''));
      [edited, original, exported].forEach((each, index) => writeFileSync(path.join(folder, String(index)), each));
      const { stdout, status } = spawnSync('git', ['merge-file', '-p', '--diff3', ...labels, '0', '1', '2'], {
        cwd: folder,
        encoding: 'utf8',
      });
      const merged = merge(original, edited, exported);
      expect([merged.text, merged.overlaps.length]).toEqual([stdout, status]);
    }),
    { seed: 1, numRuns: 60 },
  );
});
