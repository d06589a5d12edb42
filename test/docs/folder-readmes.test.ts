// The READMEs in the folders of the analysis and of the engines name only files and identifiers that exist.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { filesBelow } from '../../.config/scripts/fresh.mjs';
import { root } from '../../.config/scripts/say.mjs';

const nameOf = (file: string): string => path.relative(root, file).replaceAll(path.sep, '/');
const folders = filesBelow(['src/analysis', 'src/queueing']).flatMap((file) =>
  file.endsWith('README.md') ? nameOf(path.dirname(file)) : [],
);

const COMMENT = /\/\*\*[\s\S]*?\*\/|^ *\/\/.*/gm;
const wordsInCode = new Set(
  filesBelow(['src', 'language'])
    .filter((file) => /\.(?:tsx?|as|arch|langium)$/.test(file))
    .flatMap((file) => readFileSync(file, 'utf8').replace(COMMENT, '').match(/\w+/g) ?? []),
);

/** A path starts at the folder of the README, or at one above it. */
function isPathFrom(folder: string, file: string): boolean {
  return existsSync(path.join(root, folder, file)) || (folder !== '.' && isPathFrom(path.dirname(folder), file));
}

function exists(code: string, folder: string): boolean {
  if (/^[\w./-]+(?:\.(?:ts|as|mjs|md)|\/)$/.test(code)) return isPathFrom(folder, code);
  return !/^\w+(?:\.\w+)*$/.test(code) || code.split('.').every((word) => wordsInCode.has(word));
}

test.each(folders)('the names in the README of %s exist', (folder) => {
  const text = readFileSync(path.join(root, folder, 'README.md'), 'utf8');
  const named = [...text.matchAll(/`([^`]+)`/g)].map(([, code]) => code);
  expect(named.filter((code) => !exists(code, folder))).toEqual([]);
});
