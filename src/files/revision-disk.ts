import { stat } from 'node:fs/promises';
import path from 'node:path';
import type { Disk } from '../../language/index.js';
import type { Revision } from './git.js';
import { isWithin } from './real-path.js';
import { pathOfUri, uriOfPath } from './uri.js';

/** Gives a design the files of a commit, as far as they are in the folders. `outside` answers for all other files. */
export function revisionDisk(revision: Revision, folders: readonly string[], outside: Disk): Disk {
  const fileOf = (uri: string): string | null => {
    const file = pathOfUri(uri);
    // A URI has its drive letter in lower case.
    const roots = folders.map((folder) => pathOfUri(uriOfPath(folder)) ?? folder);
    return file !== null && isWithin(file, roots) && revision.covers(file) ? file : null;
  };
  return {
    read: async (uri) => {
      const file = fileOf(uri);
      if (file === null) return outside.read(uri);
      const read = await revision.read(file);
      return 'text' in read ? read.text : read.missing ? undefined : read;
    },
    list: async (uri) => {
      const folder = fileOf(uri);
      return folder === null ? outside.list(uri) : (await revision.list(folder)).map((file) => uriOfPath(file));
    },
  };
}

/** The designs of a commit that the working tree does not have. */
export async function deletedDesigns(revision: Revision): Promise<string[]> {
  const files = await revision.find('.arch');
  const present = await Promise.all(files.map((file) => stat(file).catch(() => null)));
  return files.filter((_, index) => present[index] === null);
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
    if (!('text' in read)) continue;
    const old = linesOf(read.text);
    const shared = [...old].filter((line) => lines.has(line)).length / Math.max(1, old.size, lines.size);
    const score = shared > 0 && path.basename(candidate) === path.basename(file) ? Math.max(shared, SIMILAR) : shared;
    if (score >= SIMILAR && score > (best?.score ?? 0)) best = { file: candidate, score };
  }
  return best?.file ?? null;
}
