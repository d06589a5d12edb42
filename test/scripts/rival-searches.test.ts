import { expect, test } from 'vitest';
import { rivalSearches } from '../../.config/scripts/test/rival-searches.js';

test.each([
  ['remedies/index.ts', 'for (const lever of repairsFor(causes))', 1],
  ['suggest/risk-goal.ts', 'for (const lever of leversAgainst(cause, site))', 1],
  ['suggest/risk-goal.ts', 'regressionsInSteps(before, after, events)', 1],
  ['suggest/sizing.ts', 'machinesFor(load, target)', 1],
  ['suggest/risk-goal.ts', 'searchFixes(goal, leversOf(problem, []))', 0],
])('%s with `%s` has %i steps of a second search', (file, text, count) => {
  expect(rivalSearches({ file: `src/features/${file}`, text })).toHaveLength(count);
});
