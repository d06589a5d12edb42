import { jobDecoder } from './job-transfer.js';
import type { Port, Thread } from './thread.js';

/** Asks the owner of a thread during a job. The owner must be `answering`. */
export type Ask = (question: unknown) => Promise<unknown>;

/** Runs one job in a thread. The result can be a promise. */
export type Runner = (job: never, onProgress: (progress: unknown) => void, ask: Ask) => unknown;

interface Question {
  readonly asked: number;
  readonly question: unknown;
}

interface Answer {
  readonly answered: number;
  readonly answer: unknown;
}

/** Runs the jobs that a `WorkerPool` posts to this thread. */
export function serveJobsOn(port: Port, run: Runner): void {
  const waiting = new Map<number, (answer: unknown) => void>();
  const decode = jobDecoder();
  let asked = 0;
  const ask: Ask = (question) =>
    new Promise((resolve) => {
      waiting.set(++asked, resolve);
      port.post({ asked, question } satisfies Question);
    });
  const onProgress = (progress: unknown): void => {
    port.post({ progress });
  };
  const runJob = async (message: unknown): Promise<void> => {
    try {
      port.post({ result: await run(decode(message) as never, onProgress, ask) });
    } catch (error) {
      port.post({ error: error instanceof Error ? error.message : String(error) });
    }
  };
  port.listen((message: unknown) => {
    if (!has<Answer>(message, 'answered')) return void runJob(message);
    waiting.get(message.answered)?.(message.answer);
    waiting.delete(message.answered);
  });
}

/** The same thread, whose questions are answered. `answer` must not reject. */
export function answering<Job, Reply>(thread: Thread<unknown, unknown>, answer: (question: never) => Promise<unknown>): Thread<Job, Reply> {
  thread.onReply((message) => {
    if (!has<Question>(message, 'asked')) return;
    void answer(message.question as never).then((value) => {
      thread.post({ answered: message.asked, answer: value } satisfies Answer);
    });
  });
  return {
    ...thread,
    onReply: (listener) => {
      thread.onReply((message) => {
        if (!has<Question>(message, 'asked')) listener(message as Reply);
      });
    },
  };
}

function has<Message extends object>(message: unknown, key: keyof Message): message is Message {
  return typeof message === 'object' && message !== null && key in message;
}
