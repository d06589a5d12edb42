import path from 'node:path';
import type { ReadFailure } from '../../../language/index.js';
import { diskWithin, type DesignDisk } from '../../platform/files/design-disk.js';
import type { Host } from './host.js';

const OUTSIDE: ReadFailure = {
  error: 'is outside the directory of the design and the working directory; run spandrel in a directory that contains it',
};

/** Gives access to files below the directories of designs and below the working directory, after links are resolved. */
export function diskFor(designs: string | readonly string[], { cwd, onRead }: Pick<Host, 'cwd' | 'onRead'>): DesignDisk {
  return diskWithin([...[designs].flat().map((design) => path.dirname(design)), cwd], OUTSIDE, onRead);
}
