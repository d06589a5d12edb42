import { afterEach, expect, test } from 'vitest';
import { setWriteGuard, uninterrupted } from '../../../src/platform/files/uninterrupted.js';
import { betweenWrites, guardOf } from '../../../src/platform/files/between-writes.js';

afterEach(() => setWriteGuard(undefined));

function job() {
  const cancel = new AbortController();
  const { state, signal } = betweenWrites(cancel.signal);
  setWriteGuard(guardOf(state));
  return { cancel, signal };
}

const write = (): Promise<void> => uninterrupted(() => Promise.resolve());

test('a job that computes is ended at once', async () => {
  const { cancel, signal } = job();
  await write();
  cancel.abort();
  expect(signal.aborted).toBe(true);
});

test('a job completes the writes that belong together, and starts no others', async () => {
  const { cancel, signal } = job();
  await uninterrupted(async () => {
    cancel.abort();
    await write();
    expect(signal.aborted).toBe(false);
  });
  await expect(write()).rejects.toThrow('cancelled');
  await expect.poll(() => signal.aborted).toBe(true);
});
