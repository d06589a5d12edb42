import { setImmediate } from 'node:timers/promises';
import { CommandError, EXIT, type Host } from './host.js';
import type { Terminal } from './output/terminal.js';

export interface LongRun {
  /** Aborted by Ctrl-C. */
  readonly signal: AbortSignal;
  /** Lets Ctrl-C through, and then ends the command. */
  readonly pause: () => Promise<void>;
}

/** Runs work that Ctrl-C can end, and removes its progress bar afterwards. */
export async function interruptible<T>(host: Host, terminal: Terminal, work: (run: LongRun) => Promise<T>): Promise<T> {
  const interrupt = new AbortController();
  const stopListening = host.onInterrupt(() => {
    interrupt.abort();
  });
  const pause = async (): Promise<void> => {
    await setImmediate();
    if (interrupt.signal.aborted) throw new CommandError('interrupted; nothing was written', EXIT.interrupted);
  };
  try {
    return await work({ signal: interrupt.signal, pause });
  } finally {
    terminal.progress(null);
    stopListening();
  }
}
