import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, test } from 'vitest';
import { watchExit } from '../../../src/hosts/vscode/connection/server-exit.js';
import { needs, POSIX } from '../../support/platform.js';

test.each([
  ['throw new RangeError("too deep")', 'it exited with code 1 (RangeError: too deep)'],
  ['process.exit(3)', 'it exited with code 3'],
  ['process.kill(process.pid, "SIGKILL")', 'it was killed (SIGKILL), possibly because the machine ran out of memory'],
  ['console.error("FATAL ERROR: JavaScript heap out of memory"); process.exit(134)', 'it ran out of memory'],
])('the cause of the end of a server is named: %s', async (script, cause) => {
  if (script.includes('SIGKILL')) needs(POSIX);
  const server = spawn(process.execPath, ['-e', script]);
  const causeOfExit = watchExit(server);
  await once(server, 'exit');
  expect(await causeOfExit()).toBe(cause);
});
