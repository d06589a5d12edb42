import { afterEach, expect, test, vi } from 'vitest';
import { BUSY_SECONDS, START_SECONDS } from '../../../src/hosts/playground/limits.js';
import { Server } from '../../../src/hosts/playground/server.js';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** Starts a server whose worker answers only on demand. */
function start() {
  const worker = new EventTarget();
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  vi.stubGlobal(
    'Worker',
    class {
      addEventListener = worker.addEventListener.bind(worker);
      postMessage = vi.fn();
      terminate = vi.fn();
    },
  );
  const reasons: string[] = [];
  new Server({ refreshHints: vi.fn(), stopped: (reason) => reasons.push(reason) }).start('server.js');
  return {
    answer: () => worker.dispatchEvent(new MessageEvent('message', { data: { id: 'ping' } })),
    reasonsAfter: (seconds: number) => {
      vi.advanceTimersByTime(seconds * 1000);
      return reasons;
    },
  };
}

test('the time in which the server loads does not count as a silent analysis', () => {
  const { answer, reasonsAfter } = start();
  expect(reasonsAfter(2 * BUSY_SECONDS)).toEqual([]);
  answer();
  expect(reasonsAfter(BUSY_SECONDS)).toEqual([]);
  expect(reasonsAfter(1)).toEqual(['The analysis of this design did not answer for 20 seconds, and was stopped.']);
});

test('a server that never answers is stopped at the limit of its start', () => {
  const { reasonsAfter } = start();
  expect(reasonsAfter(START_SECONDS)).toEqual([]);
  expect(reasonsAfter(1)).toEqual(['The analysis did not start within 120 seconds, and was stopped.']);
});
