import path from 'node:path';
import { defineConfig } from 'vitest/config';
import { includedFiles } from '../../.config/scripts/test/test-files.mjs';
import { TEST_TAGS } from '../../.config/scripts/test/test-tags.js';
import { TEST_WORKERS } from '../../.config/scripts/test/test-workers.js';

/** The tests of exports with Terraform and the CDK. They have one worker, because its files share their results. */
export default defineConfig({
  root: path.resolve(import.meta.dirname, '../..'),
  test: {
    include: includedFiles(['exports']),
    // The limits only stop a hanging test: a busy machine takes ten times as long as an idle one.
    testTimeout: 900_000,
    hookTimeout: 1_800_000,
    maxWorkers: 1,
    fileParallelism: false,
    maxConcurrency: 2,
    ...TEST_TAGS,
    ...TEST_WORKERS,
    hideSkippedTests: true,
    reporters: ['default', 'json', './.config/scripts/test/test-times.mjs'],
    outputFile: { json: 'out/test/exports.json' },
  },
});
