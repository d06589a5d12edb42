// The thread of the comparison of options, in the process of the test.
import { Worker } from 'elkjs/lib/elk-worker.min.js';
import type { CreateOptionsPool } from '../../../src/hosts/language-server/options/options-worker.js';
import { runOptionsJob, type OptionsJob } from '../../../src/hosts/language-server/options/options-job.js';
import { WorkerPool } from '../../../src/platform/workers/worker-pool.js';

/** As in a browser without shared memory, a job learns of its cancellation only by asking. `onStep` can hold it there. */
export function optionsThread() {
  const thread = { jobs: 0, killed: 0, onStep: (): Promise<void> | undefined => undefined };
  const createPool: CreateOptionsPool = (isCancelled) =>
    new WorkerPool(
      () => {
        let reply: (message: never) => void;
        const ask = async (question: unknown): Promise<unknown> => {
          if (typeof question !== 'number') return '';
          await new Promise((resolve) => setImmediate(resolve));
          await thread.onStep();
          return isCancelled(question);
        };
        return {
          post: (job: OptionsJob) => {
            thread.jobs++;
            runOptionsJob(
              { ...job, cancelled: new Int32Array(1) },
              {
                disk: { read: () => undefined, list: () => [] },
                startEngine: () => new Worker(),
                ask,
                onProgress: (progress) => reply({ progress: structuredClone(progress) } as never),
              },
            ).then(
              (result) => reply({ result } as never),
              (error: unknown) => reply({ error: String(error) } as never),
            );
          },
          onReply: (listener) => (reply = listener),
          onLost: () => undefined,
          kill: () => void thread.killed++,
        };
      },
      { limit: 1, idle: 1 },
    );
  return { thread, createPool };
}
