import path from 'node:path';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { includedFiles, startsPrograms } from './scripts/test/test-files.mjs';
import { TEST_TAGS } from './scripts/test/test-tags.js';
import { TEST_WORKERS } from './scripts/test/test-workers.js';

/** The files of these folders take longest. One that starts last leaves the other worker idle. */
const OF_ALL_DESIGNS = /\/test\/(?:corpus|recorded)\//;

/** A start of a program copies the page tables of the worker, which has five times the memory after some minutes. So those files run first. */
const rankOf = ({ moduleId }: TestSpecification): number => 2 * Number(startsPrograms(moduleId)) + Number(OF_ALL_DESIGNS.test(moduleId));

class CostlyFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const ranked = (await super.sort(files)).map((file) => ({ file, rank: rankOf(file) }));
    return ranked.toSorted((a, b) => b.rank - a.rank).map(({ file }) => file);
  }
}

export default defineConfig({
  root: path.resolve(import.meta.dirname, '..'),
  test: {
    include: includedFiles(['unit', 'browser']),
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
