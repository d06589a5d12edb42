import { errorText } from '../../platform/files/error-text.js';
import { setWriteGuard } from '../../platform/files/uninterrupted.js';
import { openStore } from '../../platform/store/node-store.js';
import { EXIT, type Host } from './host.js';
import { Interrupts } from './interrupts.js';
import { run } from './program.js';
import { standardStream } from './standard-stream.js';

const interrupts = new Interrupts();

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
  // Ctrl-C also ends the programs that a verb has started, so a later result would be incomplete.
  out: (text) => {
    if (!interrupts.isInterrupted) out(text);
  },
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
  onInterrupt: interrupts.onInterrupt,
  onProgress: interrupts.onProgress,
};

/** Runs the command line of this process and sets its exit code. `manual` is the URL of the manual's folder. */
export async function command(manual: string): Promise<void> {
  openStore();
  setWriteGuard(interrupts);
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
  interrupts.finish();
}
