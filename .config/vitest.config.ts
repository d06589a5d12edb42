import path from 'node:path';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { testFiles } from './scripts/test/test-files.mjs';
import { TEST_TAGS } from './scripts/test/test-tags.js';
import { TEST_WORKERS } from './scripts/test/test-workers.js';

/** The test files that start many programs. A start copies the page tables of the worker, which has five times the memory after some minutes. */
const SPAWNING = /\/(?:review\/(?:base|ci|diff|editor|jobs)|export\/merge|shards\/shards|cli\/(?:interrupted-writes|completion))\./;

/** The files that take a minute or more. One that starts last leaves the other worker idle. */
const LONGEST =
  /\/(?:corpus\/gate-\d|benchmarks|every-engine|one-answer|compatibility\/results|counted-work|every-property|fix-all|examples-deployed)\./;

const rankOf = ({ moduleId }: TestSpecification): number => 2 * Number(SPAWNING.test(moduleId)) + Number(LONGEST.test(moduleId));

class CostlyFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).toSorted((a, b) => rankOf(b) - rankOf(a));
  }
}

export default defineConfig({
  root: path.resolve(import.meta.dirname, '..'),
  test: {
    include: testFiles(process.env.SPANDREL_STEP ? [process.env.SPANDREL_STEP] : ['pages', 'unit', 'browser'], process.env.SPANDREL_TIER),
    setupFiles: ['test/support/pages.ts'],
    // These limits only stop hanging tests: a busy machine takes ten times as long as an idle one.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 60_000 } },
    maxWorkers: 2,
    // A missing snapshot fails, also outside of CI. Only `--update` writes one.
    update: 'none',
    sequence: { sequencer: CostlyFirst },
    ...TEST_TAGS,
    ...TEST_WORKERS,
  },
});
