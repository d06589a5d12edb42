import path from 'node:path';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { testFiles } from './scripts/test/test-files.mjs';
import { TEST_WORKERS } from './scripts/test/test-workers.js';

/** The test files that take longest. */
const LONG =
  /(?:^|\/)(?:panels\/|playground\/|diagram\/layout\/|cli\/(?:process|outage)\.|language-server\/(?:server|simulation)\.|package\/|kinds\/examples\.)/;

/** The test files that start many programs. A start copies the page tables of the worker, which has five times the memory after some minutes. */
const SPAWNING = /\/(?:review\/(?:base|ci|diff|editor|jobs)|export\/merge|shards\/shards|cli\/(?:interrupted-writes|completion))\./;

/** Starts with the files that profit from a new worker. The long files follow, so that no worker is left with one of them at the end. */
class CheapestOrder extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => {
      const name = path.relative(path.resolve(import.meta.dirname, '../test'), moduleId).replaceAll('\\', '/');
      return SPAWNING.test(name) ? 0 : LONG.test(name) ? 1 : 2;
    };
    return (await super.sort(files)).toSorted((a, b) => rank(a) - rank(b));
  }
}

export default defineConfig({
  root: path.resolve(import.meta.dirname, '..'),
  test: {
    include: testFiles(process.env.SPANDREL_STEP ? [process.env.SPANDREL_STEP] : ['unit', 'browser'], process.env.SPANDREL_TIER),
    setupFiles: ['test/support/derived.ts', 'test/support/pages.ts'],
    // These limits only stop hanging tests: a busy machine takes ten times as long as an idle one.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 60_000 } },
    maxWorkers: 2,
    sequence: { sequencer: CheapestOrder },
    ...TEST_WORKERS,
  },
});
