// Global set-up of Vitest: a run gets a temporary directory of its own, which is removed at its end. Workers and the programs that they start
// inherit it, so `os.tmpdir()` leaves nothing behind, even after a failed test.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';

export function setup() {
  // The temporary directory is behind a link on macOS, and can have a short name such as RUNNER~1 on Windows.
  const folder = fs.mkdtempSync(path.join(fs.realpathSync.native(os.tmpdir()), 'spandrel-'));
  for (const name of ['TMPDIR', 'TMP', 'TEMP']) process.env[name] = folder;
  const remove = () => fs.rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  // Vitest runs the teardown while its workers and their browsers still exist, and not at all after Ctrl-C.
  process.once('exit', remove);
}
