// Finds the repository around a folder, without running Git.
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { isWithin } from './real-path.js';

/** True for the top folder of a working tree. No commit can contain the name `.git`. */
export function isRoot(folder: string): boolean {
  return existsSync(path.join(folder, '.git'));
}

/**
 * The folder below which the designs of a folder can read files: the root of their repository, or else the folder itself. A repository that
 * contains the home folder does not count. Settings are often versioned there, and a downloaded design would read all files of the user.
 */
export function readableRootOf(folder: string, home: string = homedir()): string {
  for (let each = folder; path.dirname(each) !== each && !isWithin(home, [each]); each = path.dirname(each)) if (isRoot(each)) return each;
  return folder;
}
