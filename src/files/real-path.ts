import { realpath } from 'node:fs/promises';
import path from 'node:path';
import type { Unreadable } from './read.js';
import { errorText } from './error-text.js';

/**
 * The path of a file with all links resolved, if one of the folders contains it. Null for a file outside of the folders, whether it exists or not: a design
 * from another person must not explore the disk.
 */
export async function realPathInside(file: string, folders: readonly string[]): Promise<string | Unreadable | null> {
  const roots = await Promise.all(folders.map((folder) => realpath(folder).catch(() => folder)));
  try {
    const real = await realpath(file);
    return isWithin(real, roots) ? real : null;
  } catch (error) {
    if (!isWithin(file, [...folders, ...roots])) return null;
    return { error: errorText(error), missing: error instanceof Error && 'code' in error && error.code === 'ENOENT' };
  }
}

/** True for one of the folders, and for everything below one. */
export function isWithin(file: string, folders: readonly string[]): boolean {
  return folders.some((folder) => file === folder || file.startsWith(folder.endsWith(path.sep) ? folder : folder + path.sep));
}
