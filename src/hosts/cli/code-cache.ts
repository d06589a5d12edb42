import { cachedDataVersionTag, deserialize, serialize } from 'node:v8';
import { CacheFolder, userCache, type Variables } from '../../platform/store/cache-folder.js';

/** Machine code that V8 compiled for scripts, by the name of the script. */
export type Code = ReadonlyMap<string, Uint8Array>;

/** A file has 1 to 4 MB. */
const LIMITS = { files: 16, bytes: 256 * 2 ** 20 };

/** The folder for compiled code; null when there is none, or when the user wants no cache. */
export function cacheFolder(env: Variables = process.env, platform?: string, home?: string): string | null {
  // Node's own cache has the same switch. With cached code, coverage misses functions.
  return env.NODE_DISABLE_COMPILE_CACHE !== undefined || env.NODE_V8_COVERAGE !== undefined ? null : userCache(env, platform, home);
}

/** A file of compiled code. V8 accepts only code of its own version, flags and processor, so these are part of the name. */
export class CodeCache {
  private readonly folder: CacheFolder;
  private readonly name: string;

  constructor(folder: string, name: string) {
    this.folder = new CacheFolder(folder, '.code', LIMITS);
    this.name = `${name}-${cachedDataVersionTag().toString(36)}`;
  }

  read(): Code {
    const data = this.folder.read(this.name);
    return data ? (deserialize(data) as Code) : new Map();
  }

  write(code: Code): void {
    this.folder.write(this.name, serialize(code));
  }
}
