import type { TestUserConfig } from 'vitest/config';

const isInCi = ['main', 'slow'].includes(process.env.SPANDREL_TIER ?? '');

/** Options of Vitest for the tag `release`. The two tiers of CI leave out the tests that have it. */
export const TEST_TAGS = {
  tags: [{ name: 'release', description: 'A long test, which CI leaves out' }],
  tagsFilter: isInCi ? ['!release'] : undefined,
} satisfies TestUserConfig;
