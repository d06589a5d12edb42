import path from 'node:path';
import type { ReadFailure } from '../../../language/index.js';
import { diskWithin, type DesignDisk } from '../../platform/files/design-disk.js';
import { readableRootOf } from '../../platform/files/repository.js';
import type { Host } from './host.js';

const OUTSIDE: ReadFailure = {
  error: 'is outside the directory of the design, its repository and the working directory; run spandrel in a directory that contains it',
};

/** The folders below which designs can read files: their directories, their repositories and the working directory. */
export function readableFolders(designs: string | readonly string[], cwd: string): string[] {
  const own = [designs].flat().map((design) => path.dirname(design));
  return [...new Set([...own, ...own.map((folder) => readableRootOf(folder)), cwd])];
}

/** Gives access to files below the readable folders, after links are resolved. */
export function diskFor(designs: string | readonly string[], { cwd, onRead }: Pick<Host, 'cwd' | 'onRead'>): DesignDisk {
  return diskWithin(readableFolders(designs, cwd), OUTSIDE, onRead);
}
