import { sidesOf } from './compare.js';
import { LARGE_COST } from './consequences.js';
import type { Design } from './design.js';
import { costChange, costRatio } from './cost.js';
import { objectiveChanges } from './objectives.js';
import { costDifference, firstOf, listed } from './wording.js';

type Solved = Pick<Design, 'architecture' | 'results'>;

/** The objectives that a change breaks, and its cost if that moves by more than 10 %, in one line. Null without either. */
export function alertOf(before: Solved, after: Solved): string | null {
  const { matching, label } = sidesOf(before.architecture, after.architecture, (uri) => uri);
  const expected = ({ architecture: { expectations }, results }: Solved): Parameters<typeof objectiveChanges>[0] => ({
    expectations,
    results,
  });
  const broken = objectiveChanges(expected(before), expected(after), null, matching.names, label).flatMap(({ change, after: outcome }) =>
    change === 'fails' && outcome ? outcome.text : [],
  );
  const cost = costChange(before.results, after.results, matching);
  const parts = [
    ...(broken.length > 0 ? [`breaks ${listed(firstOf(broken, 2))}`] : []),
    ...(Math.abs(costRatio(cost) ?? 0) > LARGE_COST ? [`cost ${costDifference(cost)}`] : []),
  ];
  return parts.length > 0 ? parts.join('; ') : null;
}
