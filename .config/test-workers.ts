import type { TestUserConfig } from 'vitest/config';

/**
 * V8's defaults buy short pauses and early peak speed with work on other cores. The tests keep all cores busy, so only the sum of processor
 * time counts.
 */
const LEAST_PROCESSOR_TIME = [
  '--min-semi-space-size=64',
  '--initial-old-space-size=500',
  '--single-threaded-gc',
  '--no-flush-bytecode',
  // A function is optimised 15 times later. Most would be deoptimised by the next test, which has objects of other shapes.
  '--interrupt-budget=1000000',
];

/** `--interrupt-budget` exists only in the V8 of Node 20, and Node refuses an unknown option. */
const tuning = LEAST_PROCESSOR_TIME.filter((option) => !option.startsWith('--interrupt-budget') || process.versions.node.startsWith('20.'));

/**
 * Options of Vitest for tests that run the sources in Node. Node loads the modules once for all test files of a worker. That takes half the
 * processor time of loading them for each file. A test file must therefore restore modules, environment variables and the working directory.
 */
export const TEST_WORKERS = {
  isolate: false,
  execArgv: [
    '--import',
    new URL('typescript/register.mjs', import.meta.url).href,
    '--max-semi-space-size=64',
    // The limits on processor time in a campaign apply to V8 as users have it.
    ...(process.env.SPANDREL_CAMPAIGN === '1' ? [] : tuning),
  ],
  experimental: { viteModuleRunner: false, nodeLoader: false },
  globalSetup: ['.config/temporary-folder.mjs'],
} satisfies TestUserConfig;
