import { lstatSync, readFileSync, realpathSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import path from 'node:path';
import type { ExportFolder } from '../../features/export/index.js';
import { decodeText } from '../../platform/files/encoding.js';
import { refuseInput, writeOutput } from '../../platform/files/output.js';
import { createFile } from '../../platform/files/write.js';
import { CommandError, EXIT } from './host.js';
import { errorText } from '../../platform/files/error-text.js';

/** A folder on the disk for an export. */
export function exportFolder(folder: string, inputs: Iterable<string> = []): ExportFolder {
  const put = async (name: string, work: (file: string) => Promise<void>): Promise<void> => {
    const file = path.join(folder, name);
    try {
      await mkdir(path.dirname(file), { recursive: true });
      await work(file);
    } catch (error) {
      if (codeOf(error) === 'EEXIST') throw error;
      throw new CommandError(`${file} ${errorText(error)}`);
    }
  };
  return {
    read: (name) => Promise.resolve().then(() => present(folder, name, inputs)),
    write: (name, text) => put(name, (file) => writeOutput(file, text, inputs)),
    create: async (name, text) => {
      try {
        await put(name, (file) => createFile(file, text));
        return true;
      } catch (error) {
        if (codeOf(error) === 'EEXIST') return false;
        throw error;
      }
    },
    remove: (name) => rm(path.join(folder, name), { force: true }),
  };
}

/**
 * The text of a file in the folder, or null when there is none. Rejects a link to a place outside the folder. It is synchronous: an export reads
 * hundreds of files one after the other, and a turn through Node's thread pool takes longer than each call.
 */
function present(folder: string, name: string, inputs: Iterable<string>): string | null {
  const file = path.join(folder, name);
  try {
    const real = realpathSync.native(file);
    const root = realpathSync.native(folder);
    if (!real.startsWith(root + path.sep))
      throw new CommandError(`${name} is a link to a place outside the folder; nothing was written`, EXIT.conflict);
    // An export reads its files before it writes or removes one.
    refuseInput(file, inputs);
    const decoded = decodeText(readFileSync(real));
    if ('error' in decoded) throw new CommandError(`${file} ${decoded.error}; nothing was written`, EXIT.conflict);
    return decoded.text;
  } catch (error) {
    if (error instanceof CommandError) throw error;
    if (codeOf(error) === 'ENOENT') {
      // A write would follow a link to a missing file. A file that exists by now was written by another export at the same time.
      if (lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink() === true)
        throw new CommandError(`${name} is a link to a missing file; nothing was written`, EXIT.conflict);
      return null;
    }
    throw new CommandError(`${file} ${errorText(error)}; nothing was written`, EXIT.conflict);
  }
}

function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}
