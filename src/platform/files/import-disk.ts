import fs from 'node:fs';
import path from 'node:path';
import { encodingOf } from '../../base/byte-order-mark.js';
import type { Disk } from '../../features/import/input/disk.js';
import { ImportError } from '../../features/import/system.js';
import { errorText } from './error-text.js';
import { STDIN } from './standard-input.js';

const CHUNK_SIZE = 2 ** 18;

/** The file system for an import. Relative paths start at `folder`. */
export function importDisk(folder: string, stdin: Uint8Array = new Uint8Array()): Disk {
  const buffer = new Uint8Array(CHUNK_SIZE);
  // An import reads a file more than once, which a pipe does not allow.
  const pipes = new Map([[STDIN, stdin]]);
  function* bytesOf(name: string): Generator<Uint8Array> {
    const file = path.resolve(folder, name);
    if (!pipes.has(name) && fs.statSync(file).isFIFO()) pipes.set(name, fs.readFileSync(file));
    const piped = pipes.get(name);
    if (piped) {
      for (let start = 0; start < piped.length; start += CHUNK_SIZE) yield piped.subarray(start, start + CHUNK_SIZE);
      return;
    }
    const handle = fs.openSync(file, 'r');
    try {
      for (let size = fs.readSync(handle, buffer); size > 0; size = fs.readSync(handle, buffer)) yield buffer.subarray(0, size);
    } finally {
      fs.closeSync(handle);
    }
  }
  const kind: Disk['kind'] = (name) => {
    if (pipes.has(name)) return 'file';
    try {
      const stats = fs.statSync(path.resolve(folder, name));
      if (stats.isDirectory()) return 'folder';
      return stats.isFile() ? 'file' : null;
    } catch {
      return null;
    }
  };
  return {
    kind,
    list: (name) => {
      try {
        return fs
          .readdirSync(path.resolve(folder, name), { withFileTypes: true })
          .filter((entry) => entry.isFile() || entry.isDirectory() || kind(`${name}/${entry.name}`) === 'file')
          .map((entry) => ({ name: entry.name, isFolder: entry.isDirectory(), ...(entry.isSymbolicLink() && { isLink: true }) }))
          .sort((a, b) => (a.name < b.name ? -1 : 1));
      } catch (error) {
        throw new ImportError(`${name} ${errorText(error)}`);
      }
    },
    *chunks(name) {
      let decoder: InstanceType<typeof TextDecoder> | undefined;
      try {
        for (const bytes of bytesOf(name)) {
          // The file is never written, so a comment in a legacy encoding does no harm.
          decoder ??= new TextDecoder(encodingOf(bytes));
          const text = decoder.decode(bytes, { stream: true });
          if (text.includes('\0'))
            throw new ImportError(
              `${name} is not text in UTF-8 or UTF-16; unpack an archive, remove the zero bytes of a truncated log, or convert a plan with \`terraform show -json\``,
            );
          yield text;
        }
      } catch (error) {
        throw error instanceof ImportError ? error : new ImportError(`${name} ${errorText(error)}`);
      }
    },
  };
}
