import path from 'node:path';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { TEST_WORKERS } from './test-workers.js';

/** The test files that take longest. */
const LONG = /^(?:webview\/|diagram\/layout\/|cli\/(?:process|outage)\.|server\/(?:server|simulation)\.|package\/|kinds\/examples\.)/;

/** Starts the long files first, so that no worker is left with one of them at the end. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const isLong = ({ moduleId }: TestSpecification): boolean =>
      LONG.test(path.relative(path.resolve(import.meta.dirname, '../test'), moduleId).replaceAll('\\', '/'));
    return [...sorted.filter(isLong), ...sorted.filter((file) => !isLong(file))];
  }
}

export default defineConfig({
  root: new URL('..', import.meta.url).pathname,
  test: {
    include: ['test/**/*.test.ts'],
    setupFiles: ['test/support/derived.ts', 'test/support/pages.ts'],
    exclude: ['test/host/**', 'test/oracle/**', 'test/bench/**', 'node_modules/**'],
    // These limits only stop hanging tests: a busy machine takes ten times as long as an idle one.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 60_000 } },
    maxWorkers: 2,
    sequence: { sequencer: LongestFirst },
    ...TEST_WORKERS,
  },
});
