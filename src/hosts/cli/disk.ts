import path from 'node:path';
import type { ReadFailure } from '../../../language/index.js';
import { diskWithin, type DesignDisk } from '../../platform/files/design-disk.js';
import type { Host } from './host.js';

const OUTSIDE: ReadFailure = {
  error: 'is outside the directory of the design and the working directory; run spandrel in a directory that contains it',
};

/** Gives access to files below the directory of a design and below the working directory, after links are resolved. */
export function diskFor(design: string, { cwd, onRead }: Pick<Host, 'cwd' | 'onRead'>): DesignDisk {
  return diskWithin([path.dirname(design), cwd], OUTSIDE, onRead);
}
