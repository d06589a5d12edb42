import type { TestUserConfig } from 'vitest/config';
import { isTierOfCi } from './test-files.mjs';

/** Options of Vitest for the tag `release`. The two tiers of CI leave out the tests that have it. */
export const TEST_TAGS = {
  tags: [{ name: 'release', description: 'A long test, which CI leaves out' }],
  ...(isTierOfCi(process.env.SPANDREL_TIER) && { tagsFilter: ['!release'] }),
} satisfies TestUserConfig;
