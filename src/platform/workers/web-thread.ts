import { jobEncoder } from './job-transfer.js';
import type { Limits } from './thread-budget.js';
import type { Port, Thread } from './thread.js';

/** The parts of a browser that are used here. The project is compiled with the declarations of Node. */
interface Endpoint {
  postMessage(message: unknown): void;
  addEventListener(
    type: string,
    listener: (event: { readonly data: unknown; readonly message?: string; preventDefault(): void }) => void,
  ): void;
}
declare const Worker: new (url: string, options: { readonly name: string }) => Endpoint & { terminate(): void };
declare const self: Endpoint & {
  readonly name: string;
  /** Set by `withOwnSource`. */
  readonly spandrelSource?: () => void;
  readonly location: { readonly href: string };
  readonly navigator: { readonly hardwareConcurrency?: number; readonly deviceMemory?: number };
};

const NAME_PREFIX = 'spandrel:';

/** The first message of a thread. */
const STARTED = 'started';

/** In GiB. Only Chromium tells the memory of the device. */
const ASSUMED_MEMORY = 4;

/**
 * Wraps the script of a worker, so that the worker has its text. In a page from `file:`, a worker has another origin than the blob that it
 * was started from, and cannot start that blob again.
 */
export function withOwnSource(script: string): string {
  return `(function spandrelSource(){self.spandrelSource=spandrelSource;${script}\n})()`;
}

let address: string | undefined;

function ownAddress(): string {
  const source = self.spandrelSource;
  return (address ??= source ? URL.createObjectURL(new Blob([`(${String(source)})()`], { type: 'text/javascript' })) : self.location.href);
}

/** Starts a thread with a role. By default it runs the script of this worker once more. */
export function webThread<Job, Reply>(role: string, script = ownAddress()): Thread<Job, Reply> {
  const worker = new Worker(script, { name: NAME_PREFIX + role });
  const encode = jobEncoder();
  let isEnded = false;
  const listeners: ((reason: string) => void)[] = [];
  let onStarted: () => void;
  const started = new Promise<void>((resolve) => {
    onStarted = resolve;
    worker.addEventListener('message', () => {
      resolve();
    });
  });
  const kill = (): void => {
    isEnded = true;
    onStarted();
    worker.terminate();
  };
  for (const type of ['error', 'messageerror']) {
    worker.addEventListener(type, (event) => {
      // Otherwise the error counts as one of the owner as well.
      event.preventDefault();
      if (isEnded) return;
      kill();
      for (const listener of listeners) listener(event.message ?? 'the browser could not run its thread');
    });
  }
  return {
    started,
    post: (job) => {
      worker.postMessage(encode(job));
    },
    onReply: (listener) => {
      worker.addEventListener('message', ({ data }) => {
        if (!isEnded && data !== STARTED) listener(data as Reply);
      });
    },
    onLost: (listener) => {
      listeners.push(listener);
    },
    kill,
  };
}

/** The role that `webThread` gave to this worker. Null for any other worker. */
export function webRole(): string | null {
  return self.name.startsWith(NAME_PREFIX) ? self.name.slice(NAME_PREFIX.length) : null;
}

export const webPort: Port = {
  post: (message) => {
    self.postMessage(message);
  },
  listen: (listener) => {
    self.addEventListener('message', ({ data }) => {
      listener(data as never);
    });
    self.postMessage(STARTED);
  },
};

export function webLimits(): Limits {
  const { hardwareConcurrency = 2, deviceMemory = ASSUMED_MEMORY } = self.navigator;
  return { processors: hardwareConcurrency, memory: deviceMemory * 2 ** 30 };
}
