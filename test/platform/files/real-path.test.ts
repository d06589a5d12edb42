import path from 'node:path';
import { expect, it } from 'vitest';
import { isSamePath, isWithin } from '../../../src/platform/files/real-path.js';
import { pathOfUri, uriOfPath } from '../../../src/platform/files/uri.js';

it.each(['C:\\Designs', 'C:\\', 'c:\\Designs', '\\\\SERVER\\Share\\Designs'])(
  'finds the path of a URI in the Windows folder %s',
  (folder) => {
    for (const file of [folder, path.win32.join(folder, 'Parts', 'missing.arch')])
      expect(isWithin(pathOfUri(uriOfPath(file, true), true)!, [folder], path.win32)).toBe(true);
  },
);

it.each(['d:\\Designs\\a.arch', 'c:\\Designs-old\\a.arch', 'c:\\a.arch'])('finds %s outside of a Windows folder', (file) => {
  expect(isWithin(file, ['C:\\Designs'], path.win32)).toBe(false);
});

it('finds a path equal to that with the other case of its drive, and not to its folder', () => {
  expect(['c:\\Designs\\a.arch', 'C:\\Designs'].map((file) => isSamePath(file, 'C:\\Designs\\a.arch', path.win32))).toEqual([true, false]);
});

it('compares exactly on other systems', () => {
  const files = ['/designs', '/designs/a.arch', '/Designs/a.arch', '/designs-old/a.arch'];
  expect(files.map((file) => isWithin(file, ['/designs'], path.posix))).toEqual([true, true, false, false]);
  expect(isWithin('/a.arch', ['/'], path.posix)).toBe(true);
});
