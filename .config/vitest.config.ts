import path from 'node:path';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { testFiles } from './scripts/test/test-files.mjs';
import { TEST_WORKERS } from './scripts/test/test-workers.js';

/** The test files that start many programs. A start copies the page tables of the worker, which has five times the memory after some minutes. */
const SPAWNING = /\/(?:review\/(?:base|ci|diff|editor|jobs)|export\/merge|shards\/shards|cli\/(?:interrupted-writes|completion))\./;

class SpawningFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).toSorted((a, b) => Number(SPAWNING.test(b.moduleId)) - Number(SPAWNING.test(a.moduleId)));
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
    sequence: { sequencer: SpawningFirst },
    ...TEST_WORKERS,
  },
});
