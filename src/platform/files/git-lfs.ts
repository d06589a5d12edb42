/** Reads files that Git LFS stores (github.com/git-lfs/git-lfs, docs/spec.md). It does not run `git lfs`, which obeys a file of the checkout. */
import path from 'node:path';
import { git, gitLine } from './git.js';
import { readTextFile, type Unreadable } from './read.js';

/** The id of the object that a pointer file stands for. Null for any other text. */
export function pointedObject(text: string): string | null {
  return text.startsWith('version https://git-lfs.github.com/spec/v1') ? (/^oid sha256:([\da-f]{64})$/m.exec(text)?.[1] ?? null) : null;
}

/** Reads an object that was downloaded into the repository. */
export async function readObject(root: string, id: string): Promise<{ readonly text: string } | Unreadable> {
  const gitFolder = (await git(root, ['rev-parse', '--git-common-dir'])).toString().trimEnd();
  const storage = (await gitLine(root, ['config', 'lfs.storage'])) ?? 'lfs';
  return readTextFile(path.resolve(root, gitFolder, storage, 'objects', id.slice(0, 2), id.slice(2, 4), id));
}
