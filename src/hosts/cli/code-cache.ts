import fs from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { cachedDataVersionTag, deserialize, serialize } from 'node:v8';
import * as zlib from 'node:zlib';

/** Machine code that V8 compiled for scripts, by the name of the script. */
export type Code = ReadonlyMap<string, Uint8Array>;

type Variables = Readonly<Record<string, string | undefined>>;

/** The oldest files of the folder are removed. A file has 1 to 4 MB. */
const MAX_FILES = 16;

/** Length of the checksum in front of the code: V8 runs whatever it is given. */
const CHECKSUM = 4;

/** Node has it since 20.15. Without it there is no cache. */
const { crc32 } = zlib as { crc32?: (data: Uint8Array) => number };

/** The folder in which this user's programs cache; null when there is none, or when the user wants no cache. */
export function cacheFolder(env: Variables = process.env, platform: string = process.platform, home: string = homedir()): string | null {
  // Node's own cache has the same switch. With cached code, coverage misses functions.
  if (env.NODE_DISABLE_COMPILE_CACHE !== undefined || env.NODE_V8_COVERAGE !== undefined) return null;
  const inHome = (...names: string[]): string => (home === '' ? '' : path.join(home, ...names));
  const place =
    platform === 'win32'
      ? (env.LOCALAPPDATA ?? '')
      : platform === 'darwin'
        ? inHome('Library', 'Caches')
        : path.isAbsolute(env.XDG_CACHE_HOME ?? '')
          ? (env.XDG_CACHE_HOME ?? '')
          : inHome('.cache');
  return path.isAbsolute(place) ? path.join(place, 'spandrel') : null;
}

/**
 * A file of compiled code. V8 accepts only code of its own version, flags and processor, so these are part of the name. Reading and writing never fail: a
 * file that is missing, damaged or owned by another user counts as empty, and one that cannot be written is left out.
 */
export class CodeCache {
  private readonly file: string;

  constructor(
    private readonly folder: string,
    name: string,
  ) {
    this.file = path.join(folder, `${name}-${cachedDataVersionTag().toString(36)}.code`);
  }

  read(): Code {
    try {
      const data = readOwn(this.file);
      if (data && crc32?.(data.subarray(CHECKSUM)) === data.readUInt32LE(0)) return deserialize(data.subarray(CHECKSUM)) as Code;
    } catch {
      // The code is compiled again.
    }
    return new Map();
  }

  /** Replaces the file at once, so that other processes read the old code or the new one. */
  write(code: Code): void {
    if (!crc32) return;
    const draft = `${this.file}.${String(process.pid)}`;
    try {
      fs.mkdirSync(this.folder, { recursive: true, mode: 0o700 });
      const data = serialize(code);
      const checksum = Buffer.alloc(CHECKSUM);
      checksum.writeUInt32LE(crc32(data));
      fs.writeFileSync(draft, Buffer.concat([checksum, data]), { mode: 0o600 });
      fs.renameSync(draft, this.file);
      removeOldest(this.folder);
    } catch {
      // A full disk or a folder without permission: the next run compiles again.
      remove(draft);
    }
  }
}

function remove(file: string): void {
  try {
    fs.rmSync(file, { force: true });
  } catch {
    // It stays, and `removeOldest` finds it later.
  }
}

/** The content of a file of this user; null when another user owns it. */
function readOwn(file: string): Buffer | null {
  const handle = fs.openSync(file, 'r');
  try {
    const owner = process.getuid?.();
    return owner === undefined || fs.fstatSync(handle).uid === owner ? fs.readFileSync(handle) : null;
  } finally {
    fs.closeSync(handle);
  }
}

function removeOldest(folder: string): void {
  const files = fs.readdirSync(folder).map((name) => path.join(folder, name));
  const dated = files.map((file) => ({ file, time: fs.statSync(file).mtimeMs })).sort((a, b) => b.time - a.time);
  for (const { file } of dated.slice(MAX_FILES)) remove(file);
}
