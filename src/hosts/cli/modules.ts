// `module.enableCompileCache()` is slower than this cache: `check` of a small design took at least 700 ms of processor time with it, and 540 ms here.
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { Script } from 'node:vm';
import { cacheFolder, CodeCache } from './code-cache.js';
import { EXIT } from './host.js';

type Exports = Record<string, unknown>;
type Run = (exports: Exports, require: (id: string) => unknown, module: { exports: Exports }, moduleUrl: string) => void;

/**
 * Loads the CommonJS files that the build makes of the command line: Node compiles a module anew in each process, and for these V8 reuses what it compiled
 * before. Each verb has a cache with the functions that it needs.
 */
export function loadCached(url: URL): unknown {
  const entry = fileURLToPath(url);
  const [verb = ''] = /^[a-z]+$/.exec(process.argv[2] ?? '') ?? [];
  const folder = cacheFolder();
  const cache = folder === null ? null : new CodeCache(folder, `${path.basename(entry, '.cjs')}-${verb}`);
  const code = cache?.read();
  const scripts = new Map<string, Script>();
  const modules = new Map<string, { exports: Exports }>();
  const outside = createRequire(entry);
  let isComplete = true;
  /** All modules are in the folder of the entry. */
  const load = (name: string): Exports => {
    const known = modules.get(name);
    if (known) return known.exports;
    const module = { exports: {} };
    modules.set(name, module);
    const file = path.join(path.dirname(entry), name);
    const cachedData = code?.get(name);
    // The build writes ASCII, which V8 stores in one byte for each character.
    const source = `(function(exports,require,module,__moduleUrl){${fs.readFileSync(file, 'latin1')}\n})`;
    const script = new Script(source, { filename: file, ...(cachedData && { cachedData }) });
    isComplete &&= cachedData !== undefined && script.cachedDataRejected !== true;
    scripts.set(name, script);
    (script.runInThisContext() as Run)(module.exports, require, module, new URL(name, url).href);
    return module.exports;
  };
  const require = (id: string): unknown => {
    if (id.startsWith('./')) return load(id.slice('./'.length));
    return outside(id.startsWith('file:') ? fileURLToPath(id) : id);
  };
  // At the end V8 has compiled the functions that the verb needs. After wrong usage it may be no verb at all.
  process.once('exit', (status) => {
    if (cache && !isComplete && status !== EXIT.usage && status !== EXIT.interrupted) {
      cache.write(new Map([...(code ?? []), ...[...scripts].map(([name, script]) => [name, script.createCachedData()] as const)]));
    }
  });
  return load(path.basename(entry));
}
