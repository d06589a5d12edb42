// Runs the built command line, and measures its process.
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { root } from '../../.config/scripts/say.mjs';

const REPORT = `data:text/javascript,
import { writeSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
if (isMainThread) process.on('exit', () => writeSync(3, JSON.stringify(process.resourceUsage())));`;

/** Returns the peak memory in MiB, the processor time in seconds, and the messages. Throws when the command fails. */
export function measureCommand(args, { node = [] } = {}) {
  const { status, output } = spawnSync(process.execPath, ['--import', REPORT, ...node, path.join(root, 'dist/cli.js'), ...args], {
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
  });
  const [, , messages, usage] = output;
  if (status !== 0) throw new Error(`spandrel ${args.join(' ')} ended with code ${status}:\n${messages}`);
  const { maxRSS, userCPUTime, systemCPUTime } = JSON.parse(usage);
  return { peak: maxRSS / 1024, seconds: (userCPUTime + systemCPUTime) / 1e6, messages };
}
