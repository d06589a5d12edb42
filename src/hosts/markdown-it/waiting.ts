import { MessageChannel, receiveMessageOnPort, Worker, type MessagePort } from 'node:worker_threads';
import { failedDrawing, type BlockJob, type Drawing } from '../../ui/markdown/block.js';

export interface Answer {
  readonly drawing: Drawing;
  /** The paths of the files that were read. */
  readonly paths: readonly string[];
}

/** The thread answers each job on the port, and then sets the signal to 1. */
export interface Channel {
  readonly port: MessagePort;
  readonly signal: Int32Array;
}

const TIME_LIMIT = 300;

let thread: (Channel & { readonly worker: Worker }) | undefined;

/** Draws a block in a worker thread and blocks until it is done, because markdown-it cannot wait for a promise. */
export function drawAndWait(job: BlockJob): Answer {
  const { port, signal, worker } = (thread ??= start());
  Atomics.store(signal, 0, 0);
  port.postMessage(job);
  Atomics.wait(signal, 0, 0, TIME_LIMIT * 1000);
  const answer = receiveMessageOnPort(port)?.message as Answer | undefined;
  if (answer) return answer;
  thread = undefined;
  void worker.terminate();
  return { drawing: failedDrawing(`The drawing did not end within ${TIME_LIMIT} seconds`), paths: [] };
}

function start(): Channel & { readonly worker: Worker } {
  const { port1, port2 } = new MessageChannel();
  const signal = new Int32Array(new SharedArrayBuffer(4));
  const workerData: Channel = { port: port2, signal };
  // Options of the process, such as `--input-type`, can be invalid for a thread.
  const worker = new Worker(new URL('thread.cjs', import.meta.url), { workerData, transferList: [port2], execArgv: [] });
  worker.unref();
  return { port: port1, signal, worker };
}
