import { expect, test } from 'vitest';
import type { ProgressParams } from '../../../src/protocol/designs.js';
import type { Connection } from '../../../src/ui/controllers/connection.js';
import { OptionsClient } from '../../../src/ui/controllers/options-client.js';

test('a new comparison cancels the earlier one, and the end of the server withdraws its table', async () => {
  const listeners = new Set<(progress: ProgressParams) => void>();
  const requests: { run: string; signal: AbortSignal; reject: (error: Error) => void }[] = [];
  const connection = {
    request: (_: string, { run }: { run: string }, signal: AbortSignal) =>
      new Promise((__, reject) => requests.push({ run, signal, reject })),
    onProgress: (listener: (progress: ProgressParams) => void) => {
      listeners.add(listener);
      return { dispose: () => listeners.delete(listener) };
    },
  };
  const client = new OptionsClient(connection as unknown as Connection, () => undefined);
  const shown = { isComplete: true } as never;
  const report = (index: number): void => {
    for (const listener of listeners) listener({ run: requests[index]?.run ?? '', ratio: 1, options: { shown, error: null } });
  };
  for (const size of [false, true]) {
    client.start({ files: ['a', 'b'], size, seed: 1 });
    report(0);
  }
  await Promise.resolve(requests[0]?.reject(new Error('cancelled')));
  expect(requests.map(({ signal }) => signal.aborted)).toEqual([true, false]);
  expect(client.state).toMatchObject({ size: true, shown: null, error: null });
  report(1);
  expect(client.state.shown).toBe(shown);
  await Promise.resolve(requests[1]?.reject(new Error('no server')));
  expect(client.state).toMatchObject({ shown: null, error: 'The comparison has stopped: no server' });
});
