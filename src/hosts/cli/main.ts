import { setFlagsFromString } from 'node:v8';
import { isMainThread } from 'node:worker_threads';

/** Verbs in which most functions run too briefly for optimised machine code to save the time that V8 takes to make it. */
const SHORT: readonly (string | undefined)[] = ['check', 'ci', 'diff', 'export', 'format', 'report', 'solve'];

/** The modules of Node that these verbs load. */
const BUILTINS = ['fs/promises', 'module', 'os', 'process', 'tty', 'vm', 'zlib'];

function tuneForShortRun(): void {
  // After a change of flags, V8 rejects the compiled code that Node ships for its own modules. Node has this function since 20.16.
  for (const name of BUILTINS) (process as Partial<typeof process>).getBuiltinModule?.(name);
  // V8 optimises a function later.
  setFlagsFromString('--interrupt-budget=1000000');
}

async function start(verb: string | undefined): Promise<void> {
  // The program starts itself once more as a thread when it simulates. A thread has no arguments, so with one, `node:worker_threads` is not loaded.
  if (verb === undefined && !isMainThread) {
    const { serveSimulations } = await import('./simulation-thread.js');
    serveSimulations();
    return;
  }
  // Cached code is valid for one set of flags, so they are set before it is read. Only Node 20 has them; later versions print an error.
  if (process.version.startsWith('v20.') && SHORT.includes(verb)) tuneForShortRun();
  const { command } = await import('./command.js');
  // The manual is packed beside the bundles' folder.
  await command(new URL('../docs/', import.meta.url).href);
}

void start(process.argv[2]);
