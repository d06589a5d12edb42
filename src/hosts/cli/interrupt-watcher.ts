// Node calls a signal handler only while the main thread waits. `breakOnSigint` of `node:vm` receives Ctrl-C in any thread.
import { Worker } from 'node:worker_threads';

/** Positions of the flags that the main thread and the watcher share. `bar` is the width of the progress bar. */
export const STATE = { watching: 0, interrupted: 1, writing: 2, written: 3, answered: 4, bar: 5 } as const;

/** Milliseconds in which the main thread can end the command itself. */
const GRACE = 400;

// The script is text, so that the thread loads none of the program. npm repeats the signal: the outer `until` receives one that arrives
// while the inner one starts again. A signal can end any statement, so these loops use nothing that Node loads on demand.
const SCRIPT = `
const { parentPort, receiveMessageOnPort, workerData: state } = require('node:worker_threads');
const { rmSync, writeSync } = require('node:fs');
const { runInThisContext } = require('node:vm');
const read = (index) => Atomics.load(state, index);
const sleep = (time) => Atomics.wait(state, ${STATE.watching}, 1, time);
const attempt = (action) => { try { action(); } catch {} };
let deadline = Infinity;
const until = (isDone, step) => {
  while (!isDone()) {
    try {
      globalThis.step = step;
      runInThisContext('step()', { breakOnSigint: true });
    } catch (error) {
      if (error.code !== 'ERR_SCRIPT_EXECUTION_INTERRUPTED') throw error;
      deadline = Math.min(deadline, Date.now() + ${GRACE});
      Atomics.store(state, ${STATE.interrupted}, 1);
      parentPort.postMessage(null);
    }
  }
};
const mayEnd = () => deadline < Infinity && Date.now() > deadline && !read(${STATE.writing});
until(mayEnd, () => until(mayEnd, () => {
  Atomics.store(state, ${STATE.watching}, 1);
  Atomics.notify(state, ${STATE.watching});
  while (!mayEnd()) sleep(deadline < Infinity ? 10 : Infinity);
}));
for (let next; (next = receiveMessageOnPort(parentPort)); ) attempt(() => rmSync(next.message, { recursive: true, force: true }));
const clear = read(${STATE.bar}) ? '\\r' + ' '.repeat(read(${STATE.bar})) + '\\r' : '';
const message = 'spandrel: interrupted' + (read(${STATE.written}) ? '' : '; nothing was written');
if (!Atomics.exchange(state, ${STATE.answered}, 1)) attempt(() => writeSync(2, clear + message + '\\n'));
process.kill(process.pid, 'SIGINT');
`;

/**
 * Starts the thread that receives Ctrl-C. It sends a message, and ends the process if that is still running after a moment. Before that it
 * waits for the end of a write, and removes the progress bar and the folders that were posted to it.
 */
export function startWatcher(state: Int32Array): Worker {
  return new Worker(SCRIPT, { eval: true, workerData: state, execArgv: [] });
}
