/** Tells an old version with errors from one whose files could not be read. */
import type { Disk, LoadResult } from '../../../language/index.js';

export interface OldVersion extends LoadResult {
  /** The URIs of the files and folders that it needs and that could not be read. */
  readonly unread: readonly string[];
}

/** The first line of the text that Git LFS commits in place of a file. */
const LFS_POINTER = 'version https://git-lfs.github.com/spec/';

interface WorkingTree extends Disk {
  readonly isTracked: (uri: string) => Promise<boolean>;
}

type Lack = readonly [uri: string, what: keyof Disk, isMissing: boolean];

/**
 * Loads an old version from `disk`. A file that it lacks is unread, because a copy of a design is often away from its imports.
 *
 * `workingTree` is given when `disk` is a commit. A file is then unread only when the working tree has it, and the commit is not at fault:
 * one that Git tracks now was forgotten in the commit.
 */
export async function loadOldVersion(
  load: (disk: Disk) => Promise<LoadResult>,
  disk: Disk,
  workingTree?: WorkingTree,
): Promise<OldVersion> {
  const lacks: Lack[] = [];
  const loaded = await load({
    read: async (uri) => {
      const text = await disk.read(uri);
      if (!isFound(text)) lacks.push([uri, 'read', text === undefined]);
      return text;
    },
    list: async (uri) => {
      const files = await disk.list(uri);
      if (!isFound(files)) lacks.push([uri, 'list', Array.isArray(files)]);
      return files;
    },
  });
  const unread: string[] = [];
  for (const [uri, what, isMissing] of loaded.architecture ? [] : lacks) {
    // After a failed import, its folder is listed for a suggestion.
    if (unread.some((each) => each === uri || each.startsWith(`${uri}/`))) continue;
    if (!workingTree || (isFound(await workingTree[what](uri)) && !(isMissing && (await workingTree.isTracked(uri))))) unread.push(uri);
  }
  return { ...loaded, unread };
}

function isFound(answer: unknown): boolean {
  return typeof answer === 'string' ? !answer.startsWith(LFS_POINTER) : Array.isArray(answer) && answer.length > 0;
}
