/** Reads the files that Git tracks and a sparse checkout leaves out. */
import path from 'node:path';
import type { Disk } from '../../../language/index.js';
import { IMAGE_FILE } from '../../model/images.js';
import type { DesignDisk } from './design-disk.js';
import { GitError, gitList } from './git.js';
import { isOnDisk } from './revision-disk.js';
import type { Revision } from './revision.js';
import { pathOfUri, uriOfPath } from './uri.js';

export interface SparseCheckout {
  /** The designs that are left out. */
  readonly designs: readonly string[];
  /** Null for a file that is not left out. */
  readonly read: (file: string) => Promise<string | null>;
  /** Adds the files that are left out to those of the disk. */
  readonly complete: (disk: DesignDisk) => DesignDisk;
}

/** `revision` is any commit of the working tree. */
export async function sparseCheckout(revision: Revision): Promise<SparseCheckout> {
  const skipped = new Set([...(await revision.tracked())].flatMap(([name, state]) => (state === 'skipped' ? name : [])));
  if (skipped.size === 0) return { designs: [], read: () => Promise.resolve(null), complete: (disk) => disk };
  const head = await revision.head();
  const staged = new Set(await gitList(revision.root, ['diff-index', '--cached', '--name-only', '-z', 'HEAD', '--']));
  const designs: string[] = [];
  for (const name of skipped) if (/\.arch$/i.test(name) && !(await isOnDisk(revision.pathOf(name)))) designs.push(revision.pathOf(name));
  const read = async (file: string | null): Promise<string | null> => {
    const name = file === null ? null : revision.nameOf(file);
    if (file === null || name === null || !skipped.has(name) || IMAGE_FILE.test(name)) return null;
    if (staged.has(name))
      throw new GitError(`${name} has staged changes outside of the sparse checkout; commit them, or check the file out`);
    return head.read(file);
  };
  const orSkipped =
    (first: Disk['read']): DesignDisk['configuration'] =>
    async (uri) =>
      (await first(uri)) ?? (await read(pathOfUri(uri))) ?? undefined;
  const complete = (disk: DesignDisk): DesignDisk => ({
    read: orSkipped(disk.read),
    configuration: orSkipped(disk.configuration),
    list: async (uri) => {
      const [present, folder] = [await disk.list(uri), pathOfUri(uri)];
      if ('error' in present || folder === null) return present;
      return [...present, ...designs.filter((file) => path.relative(folder, path.dirname(file)) === '').map((file) => uriOfPath(file))];
    },
  });
  return { designs, read, complete };
}
