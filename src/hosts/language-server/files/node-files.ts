import { promises as fs, type Dirent } from 'node:fs';
import path from 'node:path';
import { ReadError } from '../../../../language/index.js';
import type { Files } from '../../../../language/services/host.js';
import { realPathInside } from '../../../platform/files/real-path.js';
import { readReferencedFile, type Unreadable } from '../../../platform/files/read.js';
import { errorText } from '../../../platform/files/error-text.js';
import { readableRootOf } from '../../../platform/files/repository.js';
import { pathOfUri, uriOfPath } from '../../../platform/files/uri.js';
import { OUTSIDE } from './client-files.js';

type Uri = Parameters<Files['readFile']>[0];

/** The files that a design can read. They are in one of the given folders, also after links are resolved. */
export function nodeFiles(folders: () => readonly string[]): Files {
  const none = (): never => {
    throw new Error('Files are read asynchronously.');
  };
  return {
    stat: async (uri) => {
      const stat = await fs.stat(await inside(uri, folders()));
      return { isFile: stat.isFile(), isDirectory: stat.isDirectory(), uri };
    },
    exists: async (uri) => {
      try {
        await fs.stat(await inside(uri, folders()));
        return true;
      } catch {
        return false;
      }
    },
    readFile: async (uri) => {
      const read = await readReferencedFile(await inside(uri, folders()));
      if ('text' in read) return read.text;
      throw failure(read);
    },
    readBinary: async (uri) => fs.readFile(await inside(uri, folders())),
    readDirectory: async (uri) => {
      const entries = await entriesOf(await inside(uri, folders()));
      // Links are skipped. Their targets are listed on their own if they are in the workspace.
      return entries
        .filter((entry) => entry.isFile() || entry.isDirectory())
        .map((entry: Dirent) => ({
          isFile: entry.isFile(),
          isDirectory: entry.isDirectory(),
          uri: uri.with({ path: path.posix.join(uri.path, entry.name) }),
        }));
    },
    statSync: none,
    existsSync: none,
    readFileSync: none,
    readBinarySync: none,
    readDirectorySync: none,
  };
}

/** The URI of the folder below which the designs of a folder can read files. */
export function readableRoot(folder: string): string {
  const own = pathOfUri(folder);
  return own === null ? folder : uriOfPath(readableRootOf(own));
}

/** The real path behind a URI, if one of the folders contains it. */
async function inside(uri: Uri, folders: readonly string[]): Promise<string> {
  const file = pathOfUri(uri.toString());
  const real =
    file === null
      ? null
      : await realPathInside(
          file,
          folders.flatMap((folder) => pathOfUri(folder) ?? []),
        );
  if (real === null) throw new ReadError(OUTSIDE.error, true);
  if (typeof real !== 'string') throw failure(real);
  return real;
}

async function entriesOf(folder: string): Promise<Dirent[]> {
  try {
    return await fs.readdir(folder, { withFileTypes: true });
  } catch (error) {
    // A path that is not a directory has no files.
    if (error instanceof Error && 'code' in error && error.code === 'ENOTDIR') return [];
    throw new ReadError(errorText(error));
  }
}

function failure({ error, missing }: Unreadable): Error {
  return missing ? new Error(error) : new ReadError(error);
}
