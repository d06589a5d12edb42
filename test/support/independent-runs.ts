import { beforeAll } from 'vitest';

/**
 * Switches the store of runs off in the programs that a file or a `describe` starts. A stored run equals itself, and can end before its
 * cancellation. Call this before other hooks.
 */
export function independentRuns(): void {
  beforeAll(() => {
    const before = process.env.SPANDREL_STORE ?? '';
    process.env.SPANDREL_STORE = 'off';
    return () => void (process.env.SPANDREL_STORE = before);
  });
}
