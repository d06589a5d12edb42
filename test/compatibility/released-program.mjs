// Runs the built command of a release. `cli` is the path of its `cli.js`.
import { spawnSync } from 'node:child_process';

/** Returns the standard output. An exit code of 1, 2 or 4 is a result of the design, and no error. */
export function runRelease(cli, cwd, command) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [cli, ...command.split(' ')], {
    cwd,
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  });
  if (![0, 1, 2, 4].includes(status)) throw new Error(`spandrel ${command}: ${stderr}`);
  return stdout;
}

/** Exports a design, also to a target that lacks one of its protections. */
export function exportWithRelease(cli, cwd, target, design, folder) {
  const command = `export ${target} ${design} -o ${folder} --format json`;
  const { refusals = [] } = JSON.parse(runRelease(cli, cwd, command));
  if (refusals.length > 0) runRelease(cli, cwd, `${command} --accept-missing ${refusals.map(({ component }) => component).join()}`);
}
