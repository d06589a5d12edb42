import { expect, test } from 'vitest';
import { relocated } from '../../../src/ui/shared-page/relocate.js';
import { hashOf } from '../../../src/features/report/share-page.js';
import { FRAME_SCRIPT, WORKBENCH_POLICY } from '../../../src/ui/workbench/policy.js';

/** The paths in the page, for a design with a text and its other files. */
function pathsOf(uri: string, text: string, ...others: readonly string[]): string[] {
  const files = [{ uri, text }, ...others.map((other) => ({ uri: other, text: '' }))];
  const design = relocated({ title: '', uri, files, environment: null, severities: {}, runs: [], start: {}, edges: 'splines' });
  return Object.keys(design.files)
    .slice(0, -1)
    .map((file) => file.replace('file:///design/', ''));
}

test('the folders that all files share are dropped', () => {
  expect(pathsOf('file:///home/ann/a.arch', 'import "lib/b"', 'file:///home/ann/lib/b.arch')).toEqual(['a.arch', 'lib/b.arch']);
  expect(pathsOf('file:///C:/Users/ann/a.arch', 'import "b"', 'file:///c%3A/Users/ann/b.arch')).toEqual(['a.arch', 'b.arch']);
  expect(pathsOf('vscode-vfs://github/ann/shop/a.arch', '')).toEqual(['a.arch']);
  expect(pathsOf('untitled:Untitled-1', '')).toEqual(['Untitled-1']);
});

test('the folders of a design lose their names when an import leaves them', () => {
  expect(pathsOf('file:///home/ann/a.arch', 'import "../../lib/b"', 'file:///lib/b.arch')).toEqual(['_1/_2/a.arch', 'lib/b.arch']);
});

test('a folder keeps its name when an import returns to it', () => {
  expect(pathsOf('file:///home/shop/a.arch', 'import "../shop/b"', 'file:///home/shop/b.arch')).toEqual(['shop/a.arch', 'shop/b.arch']);
});

test('the policy has the hash of the script of a frame', async () => {
  expect(WORKBENCH_POLICY['script-src']).toContain(`'${await hashOf(FRAME_SCRIPT)}'`);
});
