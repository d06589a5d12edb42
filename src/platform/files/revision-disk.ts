/** Gives designs the files of a commit. */
import { stat } from 'node:fs/promises';
import path from 'node:path';
import type { Disk, LoadResult } from '../../../language/index.js';
import { IMAGE_FILE } from '../../model/images.js';
import { GitError, gitLine, gitList } from './git.js';
import { isWithin } from './real-path.js';
import type { Revision } from './revision.js';
import { loadOldVersion, type OldVersion } from './unread-files.js';
import { pathOfUri, uriOfPath } from './uri.js';

/** Gives a design the files of a commit, as far as they are in the folders. `outside` answers for all other files. */
export function revisionDisk(revision: Revision, folders: readonly string[], outside: Disk): Disk {
  const fileOf = (uri: string): string | null => {
    const file = pathOfUri(uri);
    // A URI has its drive letter in lower case.
    const roots = folders.map((folder) => pathOfUri(uriOfPath(folder)) ?? folder);
    return file !== null && isWithin(file, roots) && revision.nameOf(file) !== null ? file : null;
  };
  return {
    read: async (uri) => {
      const file = fileOf(uri);
      // No result depends on an icon, so an old version shows the current one.
      return file === null || IMAGE_FILE.test(file) ? outside.read(uri) : ((await revision.read(file)) ?? undefined);
    },
    list: async (uri) => {
      const folder = fileOf(uri);
      return folder === null ? outside.list(uri) : (await revision.list(folder)).map((file) => uriOfPath(file));
    },
  };
}

/** Loads a design of a commit. Null when the commit does not have it. */
export async function loadCommitted(
  revision: Revision,
  file: string,
  { folders, workingTree }: { readonly folders: readonly string[]; readonly workingTree: Disk },
  load: (text: string, disk: Disk) => Promise<LoadResult>,
): Promise<OldVersion | null> {
  const text = await revision.read(file);
  if (text === null) return null;
  const disk = revisionDisk(revision, folders, workingTree);
  const files = [file];
  const read: Disk['read'] = (uri) => {
    files.push(pathOfUri(uri) ?? file);
    return disk.read(uri);
  };
  const loaded = await loadOldVersion((watched) => load(text, watched), { ...disk, read }, { ...workingTree, isTracked });
  if (!loaded.architecture) await refuseFiltered(revision, files);
  return loaded;
}

/** A filter can store another text than the checkout has, for example an encrypted one. Git LFS is the only one that is understood. */
async function refuseFiltered(revision: Revision, files: readonly string[]): Promise<void> {
  const names = files.flatMap((file) => revision.nameOf(file) ?? []);
  const fields = await gitList(revision.root, ['check-attr', '-z', '--stdin', 'filter'], names.map((name) => `${name}\0`).join(''));
  for (let at = 0; at < fields.length; at += 3) {
    const [name = '', , filter = ''] = fields.slice(at, at + 3);
    if (!['unspecified', 'unset', 'lfs'].includes(filter))
      throw new GitError(`${name} is stored through the filter ${filter}, which is not run`);
  }
}

export async function isOnDisk(file: string): Promise<boolean> {
  return (await stat(file).catch(() => null))?.isFile() === true;
}

/** The designs of a commit that were deleted since. A design that a sparse checkout leaves out is not deleted. */
export async function deletedDesigns(revision: Revision, designs: readonly string[]): Promise<string[]> {
  const tracked = await revision.tracked();
  const present = await Promise.all(designs.map(isOnDisk));
  return designs.filter((file, index) => !present[index] && tracked.get(revision.nameOf(file) ?? '') !== 'skipped');
}

/** The share of equal lines from which a new file counts as a renamed one, as in Git. */
const SIMILAR = 0.5;

/**
 * The deleted file that a new one was renamed from: the most similar one, or else one with the same file name. Null without one. Unlike
 * Git, this also finds a rename that is not staged.
 */
export async function formerFile(revision: Revision, deleted: Iterable<string>, file: string, text: string): Promise<string | null> {
  const linesOf = (all: string): Set<string> => new Set(all.split('\n').flatMap((line) => (/\w/.test(line) ? line.trim() : [])));
  const lines = linesOf(text);
  let best: { readonly file: string; readonly score: number } | null = null;
  for (const candidate of deleted) {
    const read = await revision.read(candidate);
    if (read === null) continue;
    const old = linesOf(read);
    const shared = [...old].filter((line) => lines.has(line)).length / Math.max(1, old.size, lines.size);
    const score = shared > 0 && path.basename(candidate) === path.basename(file) ? Math.max(shared, SIMILAR) : shared;
    if (score >= SIMILAR && score > (best?.score ?? 0)) best = { file: candidate, score };
  }
  return best?.file ?? null;
}

async function isTracked(uri: string): Promise<boolean> {
  const file = pathOfUri(uri);
  return file !== null && ((await gitLine(path.dirname(file), ['ls-files', '--', path.basename(file)])) ?? '') !== '';
}
