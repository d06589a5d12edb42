import { parentPort, Worker } from 'node:worker_threads';
import { openStore } from '../store/node-store.js';
import { jobEncoder } from './job-transfer.js';
import { serveJobsOn, type Runner } from './jobs.js';
import { threadCount } from './thread-count.js';
import type { Helpers, Port, Thread } from './thread.js';

/** Limits of a background thread, in megabytes: a job that exceeds them ends its own thread and not the server. Node's default for new objects is 48. */
const LIMITS = { maxOldGenerationSizeMb: 2048, maxYoungGenerationSizeMb: 8 };

interface ThreadOptions {
  /** A background thread has limited memory, and the process can end while it runs. */
  readonly background: boolean;
  /** Further environment variables. */
  readonly variables?: Readonly<Record<string, string>>;
}

/** Starts a file as a worker thread of Node. */
export function nodeThread<Job, Reply>(file: string | URL, { background, variables }: ThreadOptions): Thread<Job, Reply> {
  const worker = new Worker(file, {
    ...(background && { resourceLimits: LIMITS }),
    ...(variables && { env: { ...process.env, ...variables } }),
  });
  if (background) worker.unref();
  const encode = jobEncoder();
  let isEnded = false;
  const listeners: ((reason: string) => void)[] = [];
  const lose = (reason: string): void => {
    if (isEnded) return;
    isEnded = true;
    for (const listener of listeners) listener(reason);
  };
  worker.on('error', (error: Error) => {
    lose(error.message);
  });
  worker.on('messageerror', (error: Error) => {
    lose(error.message);
  });
  worker.on('exit', (code) => {
    lose(`its thread ended with code ${code}`);
  });
  return {
    post: (job) => {
      worker.postMessage(encode(job));
    },
    onReply: (listener) => {
      worker.on('message', listener);
    },
    onLost: (listener) => {
      listeners.push(listener);
    },
    kill: () => {
      isEnded = true;
      void worker.terminate();
    },
  };
}

export const nodePort: Port = {
  post: (message) => parentPort?.postMessage(message),
  listen: (listener) => parentPort?.on('message', listener as (message: unknown) => void),
};

/** Runs the jobs that a `WorkerPool` posts to this thread, with the user's store of runs. */
export function serveJobs(run: Runner): void {
  openStore();
  serveJobsOn(nodePort, run);
}

/** Background threads that run the file with this URL. */
export function nodeHelpers(url: string): Helpers {
  return { start: () => nodeThread(new URL(url), { background: true }), count: (design) => threadCount(design) };
}
