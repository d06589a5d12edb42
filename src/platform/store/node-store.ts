import { createHash } from 'node:crypto';
import path from 'node:path';
import { Deserializer, Serializer } from 'node:v8';
import { Recent } from '../../base/recent.js';
import { setStore, type Store } from '../../base/store.js';
import { CacheFolder, userCache, type Variables } from './cache-folder.js';
import { MEMORY_LIMIT } from './memory-store.js';

/** A hash of the sources, which the build inserts. */
declare const SPANDREL_BUILD: string | undefined;

/** Limits of each of the 16 subfolders. A write lists only its own. */
const SUBFOLDER = { files: 512, bytes: 32 * 2 ** 20 };

/** Gives this thread the user's store, unless `SPANDREL_STORE` switches it off. Sources that were not built store in memory only. */
export function openStore(env: Variables = process.env): void {
  const build = typeof SPANDREL_BUILD === 'string' ? SPANDREL_BUILD : '';
  const cache = build === '' ? null : userCache(env);
  const isOff = /^(?:off|0|false|no)$/i.test(env.SPANDREL_STORE?.trim() ?? '');
  setStore(isOff ? null : nodeStore(cache && path.join(cache, 'runs'), build));
}

/** A store in a folder, which all threads and processes share. The memory of the thread keeps the entries that the folder does not take. */
export function nodeStore(folder: string | null, build: string): Store {
  const memory = new Recent<Buffer>(MEMORY_LIMIT);
  const folderOf = (key: string): CacheFolder | null =>
    folder === null ? null : new CacheFolder(path.join(folder, key.charAt(0)), '.run', SUBFOLDER);
  // The last digit of `Math.pow` depends on the engine and the processor.
  const program = `${build} ${process.versions.v8} ${process.arch}\n`;
  return {
    digest: (text) => createHash('sha256').update(program).update(text).digest('hex'),
    read: (key) => {
      const data = memory.get(key) ?? folderOf(key)?.read(key);
      return data ? decoded(data) : undefined;
    },
    write: (key, value) => {
      const data = encoded(value);
      if (folderOf(key)?.write(key, data) !== true || memory.get(key)) memory.set(key, data, data.length);
    },
  };
}

// Unlike `serialize` and `deserialize`, these classes give each typed array its own memory.
function encoded(value: unknown): Buffer {
  const writer = new Serializer();
  writer.writeHeader();
  writer.writeValue(value);
  return writer.releaseBuffer();
}

function decoded(data: Buffer): unknown {
  const reader = new Deserializer(data);
  reader.readHeader();
  return reader.readValue();
}
