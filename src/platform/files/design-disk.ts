import { readdir } from 'node:fs/promises';
import path from 'node:path';
import type { Disk, ReadFailure } from '../../../language/index.js';
import { errorText } from './error-text.js';
import { readReferencedFile, type Unreadable } from './read.js';
import { realPathInside } from './real-path.js';
import { pathOfUri, uriOfPath } from './uri.js';

/** The files that a design can read. */
export interface DesignDisk extends Disk {
  /** Reads a configuration file. Undefined when there is none, or when its directory is not readable for designs. */
  readonly configuration: (uri: string) => Promise<string | ReadFailure | undefined>;
}

/** Gives access to files below some folders, after links are resolved. Any other file is answered with `outside`. */
export function diskWithin(folders: readonly string[], outside: ReadFailure, onRead?: (path: string) => void): DesignDisk {
  const find = async (uri: string): Promise<string | Unreadable | null> => {
    const file = pathOfUri(uri);
    if (file === null) return null;
    onRead?.(file);
    return realPathInside(file, folders);
  };
  const read = async (uri: string): Promise<string | ReadFailure | undefined | null> => {
    const real = await find(uri);
    const text = typeof real === 'string' ? await readReferencedFile(real) : real;
    if (text === null) return null;
    if ('text' in text) return text.text;
    return text.missing ? undefined : text;
  };
  return {
    read: async (uri) => {
      const text = await read(uri);
      return text === null ? outside : text;
    },
    configuration: async (uri) => (await read(uri)) ?? undefined,
    list: async (uri) => {
      const real = await find(uri);
      if (real === null) return outside;
      if (typeof real !== 'string') return real.missing ? [] : real;
      try {
        const entries = await readdir(real, { withFileTypes: true });
        const folder = pathOfUri(uri) ?? real;
        return entries.filter((entry) => !entry.isDirectory()).map(({ name }) => uriOfPath(path.join(folder, name)));
      } catch (error) {
        // A path that is not a directory has no files.
        return error instanceof Error && 'code' in error && error.code === 'ENOTDIR' ? [] : { error: errorText(error) };
      }
    },
  };
}
