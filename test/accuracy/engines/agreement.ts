import { expect, test } from 'vitest';
import { compareSolver, describeComparison } from './compare.js';
import type { Fact } from './facts.js';

/** Adds a test for each fact: the solver's results match the expected numbers within its own accuracy class. */
export function solverAgrees(facts: readonly Fact[]): void {
  test.each(facts.map((fact) => [fact.id, fact] as const))('%s', (_, fact) => {
    expect(
      compareSolver(fact)
        .filter(({ agree }) => !agree)
        .map(describeComparison),
    ).toEqual([]);
  });
}
