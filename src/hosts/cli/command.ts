import { errorText } from '../../platform/files/error-text.js';
import { openStore } from '../../platform/store/node-store.js';
import { EXIT, type Host } from './host.js';
import { run } from './program.js';
import { standardStream } from './standard-stream.js';

/** Listeners for Ctrl-C. Without one, Ctrl-C ends the program. */
const listeners = new Set<() => void>();

/** Messages that cannot be written change no exit code, because the results are complete. */
const err = standardStream(process.stderr, () => undefined);

let hasOutputFailed = false;
/** The verb still runs to its end, so that it leaves no work on files half done. */
const out = standardStream(process.stdout, (error) => {
  hasOutputFailed = true;
  err(`spandrel: the output ${errorText(error)}\n`);
  process.once('exit', (code) => {
    if (code !== EXIT.bug && code !== EXIT.interrupted) process.exitCode = EXIT.usage;
  });
});

const host: Omit<Host, 'manual' | 'columns'> = {
  cwd: process.cwd(),
  env: process.env,
  terminal: { out: process.stdout.isTTY, err: process.stderr.isTTY },
  out,
  err,
  hasOutputFailed: () => hasOutputFailed,
  stdin: async (limit) => {
    const chunks: Uint8Array[] = [];
    let size = 0;
    for await (const chunk of process.stdin as AsyncIterable<Uint8Array>) {
      chunks.push(chunk);
      size += chunk.byteLength;
      if (size > limit) break;
    }
    return Buffer.concat(chunks);
  },
  stdinStream: () => process.stdin,
  onInterrupt: (listener) => {
    listeners.add(listener);
    return () => {
      listeners.delete(listener);
    };
  },
};

/** Runs the command line of this process and sets its exit code. `manual` is the URL of the manual's folder. */
export async function command(manual: string): Promise<void> {
  openStore();
  process.on('SIGINT', () => {
    if (listeners.size === 0) process.exit(EXIT.interrupted);
    for (const listener of listeners) listener();
  });
  try {
    process.exitCode = await run(process.argv.slice(2), {
      ...host,
      manual,
      today: new Date(),
      // The width of the terminal can change while `--watch` waits.
      get columns() {
        return process.stdout.columns || 100;
      },
    });
  } catch (error) {
    // A bug: one line, and the stack trace on request.
    const { message, stack } = error instanceof Error ? error : { message: String(error), stack: undefined };
    const trace = (process.env.SPANDREL_TRACE ?? '') !== '' && stack !== undefined;
    err(`spandrel: internal error: ${message}\n${trace ? stack : 'Set SPANDREL_TRACE=1 to see where it comes from.'}\n`);
    process.exitCode = EXIT.bug;
  }
}
