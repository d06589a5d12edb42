import { solveArchitecture } from '../../analysis/solve.js';
import type { Severities } from '../../checks/index.js';
import type { Architecture } from '../../model/index.js';
import type { Obstacle } from '../answer.js';
import { isBudget, valueText, type Condition } from './conditions.js';
import { Judge } from './judge.js';
import { Search, type Steps } from './search.js';
import { Space, type Candidate } from './space.js';
import type { Variable } from './variables.js';

/** The result of the first two gates. */
export interface Found {
  /** Null when no design meets the objectives. */
  readonly best: Candidate | null;
  /** The requirements that the design as written misses. */
  readonly obstacles: readonly Obstacle[];
}

export function spaceOf(architecture: Architecture, variables: readonly Variable[], headroom: number, severities: Severities): Space {
  const pools = variables.flatMap(({ isPool, components }) => (isPool ? components : []));
  return new Space(architecture, variables, new Judge(architecture, pools, headroom, severities));
}

/** Runs of the solver after which the search stops improving. A run takes time in proportion to the components. */
export function budgetOf({ components }: Architecture): number {
  return Math.min(3000, Math.ceil(24_000 / Math.max(1, components.length)));
}

/** Finds the cheapest design that passes solver and checks. A design that misses a requirement is first repaired. */
export function* cheapestDesign(space: Space): Steps<Found> {
  const { judge } = space;
  const search = new Search(space, budgetOf(space.architecture));
  const written = space.at(space.written);
  const missed = space.violations(written, 'all');
  // The best values of the conditions that no step meets.
  const unreachable = new Map<string, Condition>();
  let start = yield* search.repair(written);
  while (!space.passes(start)) {
    for (const condition of space.violations(start)) {
      const ratio = missed.find(({ key }) => key === condition.key)?.ratio ?? Infinity;
      // It must get no worse than it is, unless it is far beyond its limit for a reason that can be removed.
      judge.tolerate({
        ...condition,
        ratio: condition.ratio <= 1 ? condition.ratio : Math.max(condition.ratio, Math.min(ratio, 1.5 * condition.ratio)),
      });
      if (condition.ratio > 1) unreachable.set(condition.key, condition);
    }
    if ([...unreachable.values()].some(({ isCapacity, type }) => isCapacity && type === 'objective'))
      return { best: null, obstacles: obstaclesOf(missed, unreachable, false) };
    start = yield* search.repair(written);
  }
  let best = yield* search.cheapest(start);
  const overBudget = (candidate: Candidate): Obstacle[] => {
    const { expectations } = solveArchitecture(space.designOf(candidate.choice));
    return space.architecture.expectations.flatMap((expectation, index): Obstacle[] => {
      const result = expectations[index];
      if (!isBudget(expectation) || result?.passed !== false) return [];
      return [
        {
          type: 'objective',
          text: `${expectation.text} cannot be met: the cheapest design that meets the other objectives costs ${valueText(result)}`,
          isRemoved: false,
        },
      ];
    });
  };
  const lacking = missed.filter(({ type, key }) => type === 'headroom' && !unreachable.has(key));
  const tooExpensive: Obstacle[] = [];
  // A written budget outranks the headroom.
  if (lacking.length > 0 && overBudget(best).length > 0) {
    for (const condition of lacking) {
      judge.tolerate(condition);
      tooExpensive.push({ type: 'headroom', text: `${condition.text}; a design that holds there exceeds the budget`, isRemoved: false });
    }
    const cheaper = yield* search.repair(written);
    if (space.passes(cheaper)) best = yield* search.cheapest(cheaper);
  }
  // A smaller design can meet an objective that no larger one meets, such as one for efficiency.
  for (const key of unreachable.keys()) if (!best.stages.flat().some((each) => each.key === key && each.ratio > 1)) unreachable.delete(key);
  const budgets = overBudget(best);
  const isPossible = budgets.length === 0 && ![...unreachable.values()].some(({ type }) => type === 'objective');
  const others = tooExpensive.length > 0 ? missed.filter((each) => !lacking.includes(each)) : missed;
  return { best: isPossible ? best : null, obstacles: [...obstaclesOf(others, unreachable, isPossible), ...tooExpensive, ...budgets] };
}

function obstaclesOf(missed: readonly Condition[], unreachable: ReadonlyMap<string, Condition>, isRepaired: boolean): Obstacle[] {
  const atLoad = missed.filter(({ type }) => type === 'objective');
  const overloads = atLoad.filter(({ isCapacity }) => isCapacity);
  const isOpen = ({ key }: Condition): boolean => unreachable.has(key);
  // An overload causes the other misses, and a miss at the load as written causes the one with headroom.
  const causes = [overloads, atLoad, missed.filter(({ isCapacity }) => isCapacity)].find(({ length }) => length > 0) ?? missed;
  const consequences = missed.filter((each) => isOpen(each) && !overloads.some(isOpen) && (isRepaired || each.type === 'objective'));
  return [...new Set([...causes, ...consequences])].map((condition) => {
    const nearest = unreachable.get(condition.key)?.text;
    const rest = nearest === condition.text ? '; no size that may change improves that' : `; with the best sizes found, ${nearest ?? ''}`;
    return {
      type: condition.type !== 'objective' ? 'headroom' : condition.isCapacity ? 'overload' : 'objective',
      text: condition.text + (nearest === undefined ? '' : rest),
      isRemoved: isRepaired && nearest === undefined,
    };
  });
}
