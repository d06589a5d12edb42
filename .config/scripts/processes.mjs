// Starts and ends programs in the same way on Linux, macOS and Windows. It imports no package, because it also installs them.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';

const isWindows = process.platform === 'win32';

/** The script behind `npm.cmd`: of the npm that started this process, or of the one beside Node. */
function npmScript() {
  const folders = [path.dirname(process.env.npm_execpath ?? ''), path.join(path.dirname(process.execPath), 'node_modules/npm/bin')];
  return folders.map((folder) => path.join(folder, 'npm-cli.js')).find((file) => fs.existsSync(file));
}

/** The batch file that Windows runs for a command; undefined for a real program. */
function batchFile(command) {
  const found = (process.env.PATH ?? '')
    .split(path.delimiter)
    .flatMap((folder) => ['.exe', '.cmd'].map((extension) => path.resolve(folder, `${command}${extension}`)))
    .find((file) => fs.existsSync(file));
  return found?.endsWith('.cmd') ? found : undefined;
}

/**
 * The three arguments of `spawn` for a command. On Windows, `npm` and `code` are batch files, which Node starts only through a shell. Node
 * quotes nothing for that shell, so npm runs without one.
 */
export function invocation(command, args, options = {}) {
  if (!isWindows) return [command, args, options];
  const script = command === 'npm' && npmScript();
  if (script) return [process.execPath, [script, ...args], options];
  const batch = batchFile(command);
  return batch ? [[batch, ...args].map((word) => `"${word}"`).join(' '), [], { ...options, shell: true }] : [command, args, options];
}

/** The option of `spawn` that `endTree` needs. */
export const OWN_GROUP = { detached: !isWindows };

/** Ends a child process with the processes that it started. */
export function endTree(child, signal) {
  if (child.pid === undefined) return;
  if (isWindows) {
    // The id of an ended process may belong to another one.
    if (child.exitCode === null && child.signalCode === null) spawnSync('taskkill', ['/pid', String(child.pid), '/t', '/f']);
    child.kill();
    return;
  }
  try {
    process.kill(-child.pid, signal);
  } catch {
    // The processes have already exited.
  }
}
