// The temporary directory and the cache folder of a run. Workers and the programs that they start inherit both, and both are removed at
// its end, even after a failed test.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';

function folderUntilExit(prefix) {
  // The temporary directory is behind a link on macOS, and can have a short name such as RUNNER~1 on Windows.
  const folder = fs.mkdtempSync(path.join(fs.realpathSync.native(os.tmpdir()), prefix));
  // Vitest runs the teardown while its workers and their browsers still exist, and not at all after Ctrl-C.
  process.once('exit', () => fs.rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  return folder;
}

/** Replaces the user's cache folder by an empty one. The steps of a tier keep that of the tier. */
export function useFreshCache() {
  process.env.SPANDREL_TEST_CACHE ??= folderUntilExit('spandrel-cache-');
  process.env.XDG_CACHE_HOME = process.env.SPANDREL_TEST_CACHE;
}

/** The global set-up of Vitest. */
export function setup() {
  useFreshCache();
  const folder = folderUntilExit('spandrel-');
  for (const name of ['TMPDIR', 'TMP', 'TEMP']) process.env[name] = folder;
}
