import path from 'node:path';
import { defineConfig } from 'vitest/config';
import { includedFiles } from './scripts/test/test-files.mjs';
import { TEST_TAGS } from './scripts/test/test-tags.js';

// Tests of a served VS Code in a browser. The release tier runs two files in parallel, each with its own server.
export default defineConfig({
  root: path.resolve(import.meta.dirname, '..'),
  test: {
    include: includedFiles(['ui']),
    globalSetup: ['test/vscode/ui/packaged.ts'],
    // These limits only stop hanging tests: a busy machine takes ten times as long as an idle one.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 60_000 } },
    maxWorkers: 2,
    ...TEST_TAGS,
  },
});
