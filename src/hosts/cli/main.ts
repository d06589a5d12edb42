import { setFlagsFromString } from 'node:v8';
import { isMainThread } from 'node:worker_threads';

/** Verbs that usually end before optimised machine code has saved the time that V8 takes to make it. */
const SHORT: readonly (string | undefined)[] = ['check', 'diff', 'format', 'solve'];

async function start(verb: string | undefined): Promise<void> {
  // The program starts itself once more as a thread when it simulates. A thread has no arguments, so with one, `node:worker_threads` is not loaded.
  if (verb === undefined && !isMainThread) {
    const { serveSimulations } = await import('./simulation-thread.js');
    serveSimulations();
    return;
  }
  // V8 then optimises a function later. Only Node 20 has this flag; later versions print an error. It comes before the cache of compiled code is read,
  // because that code is valid for one set of flags.
  if (process.version.startsWith('v20.') && SHORT.includes(verb)) setFlagsFromString('--interrupt-budget=1000000');
  const { command } = await import('./command.js');
  // The manual is packed beside the bundles' folder.
  await command(new URL('../docs/', import.meta.url).href);
}

void start(process.argv[2]);
