import type { TestUserConfig } from 'vitest/config';

/** Options of Node for a process that serves many tests. A larger heap is collected less often. */
export const LEAST_PROCESSOR_TIME = ['--max-semi-space-size=64', '--initial-old-space-size=1024', '--no-memory-reducer'];

/** Options of Node that run TypeScript sources. All processes share the compiled modules. */
export const TYPESCRIPT = ['--import', new URL('typescript/register.mjs', import.meta.url).href];

/**
 * Options of Vitest for tests that run the sources in Node. Node loads the modules once for all test files of a worker. That takes half the
 * processor time of loading them for each file. A test file must therefore restore modules, environment variables and the working directory.
 */
export const TEST_WORKERS = {
  isolate: false,
  execArgv: [...TYPESCRIPT, ...LEAST_PROCESSOR_TIME],
  experimental: { viteModuleRunner: false, nodeLoader: false },
  globalSetup: ['.config/scripts/test/temporary-folder.mjs'],
} satisfies TestUserConfig;
