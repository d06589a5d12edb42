import { solveCandidate } from '../../../analysis/judge/index.js';
import type { Severities } from '../../checks/index.js';
import type { Architecture } from '../../../model/index.js';
import type { Obstacle } from '../answer.js';
import { isBudget } from '../../../catalogue/aws-plan/budget.js';
import { valueText, type Condition } from './conditions.js';
import { Judge } from './judge.js';
import { Search } from './search.js';
import { Space, type Candidate, type Steps } from './space.js';
import { designMaker, type Choice, type Variable } from '../../edits/variables.js';
import type { SkippedCandidates } from '../../../base/skipped-candidates.js';

/** The result of the first two gates. */
export interface Found {
  /** Null when no design meets the objectives. */
  readonly best: Candidate | null;
  /** The requirements that the design as written misses. */
  readonly obstacles: readonly Obstacle[];
}

export function spaceOf(
  architecture: Architecture,
  variables: readonly Variable[],
  headroom: number,
  severities: Severities,
  start?: Choice,
  skipped?: SkippedCandidates,
): Space {
  const pools = variables.flatMap(({ isPool, components }) => (isPool ? components : []));
  const sized = variables.flatMap(({ written, components }, index) => (start && start[index] !== written ? components : []));
  const first = start ? designMaker(architecture, variables)(start) : architecture;
  return new Space(architecture, variables, new Judge(first, pools, headroom, severities, sized), start, skipped);
}

/** Runs of the solver after which the search stops improving. A run takes time in proportion to the components. */
export function budgetOf({ components }: Architecture): number {
  return Math.min(3000, Math.ceil(24_000 / Math.max(1, components.length)));
}

/** Finds the cheapest design that passes solver and checks. A design that misses a requirement is first repaired. */
export function* cheapestDesign(space: Space): Steps<Found> {
  const search = new Search(space, budgetOf(space.architecture));
  const first = space.at(space.start);
  const missed = space.violations(first, 'all');
  const asWritten = space.violations(space.at(space.written), 'all');
  const unreachable: Unreachable = new Map();
  let start = yield* search.repair(first);
  while (!space.passes(start)) {
    giveUp(space, start, missed, unreachable);
    if ([...unreachable.values()].some(({ condition }) => condition.isCapacity && condition.type === 'objective'))
      return { best: null, obstacles: obstaclesOf(asWritten, unreachable, false) };
    start = yield* search.repair(first);
  }
  let best = yield* search.cheapest(start);
  const lacking = asWritten.filter((condition) => condition.type === 'headroom' && space.judge.isViolated(condition));
  // A written budget outranks the headroom.
  if (lacking.length > 0 && overBudget(space, best).length > 0) {
    for (const condition of lacking) {
      space.judge.tolerate(condition);
      unreachable.set(condition.key, { condition, reason: 'a design that holds there exceeds the budget' });
    }
    const cheaper = yield* search.repair(first);
    if (space.passes(cheaper)) best = yield* search.cheapest(cheaper);
  }
  // A smaller design can meet an objective that no larger one meets, such as one for efficiency.
  for (const key of unreachable.keys())
    if (!best.stages.flat().some((each) => each.key === key && each.ratio >= 1)) unreachable.delete(key);
  const budgets = overBudget(space, best);
  const isPossible = budgets.length === 0 && ![...unreachable.values()].some(({ condition }) => condition.type === 'objective');
  return { best: isPossible ? best : null, obstacles: [...obstaclesOf(asWritten, unreachable, isPossible), ...budgets] };
}

/** The requirements that no repair meets, by their keys, each with the reason. */
type Unreachable = Map<string, { readonly condition: Condition; readonly reason: string }>;

/** Gives up the requirements at which a repair is stuck, and never one that the design as written meets. */
function giveUp(space: Space, stuck: Candidate, missed: readonly Condition[], unreachable: Unreachable): void {
  const { judge } = space;
  const violations = space.violations(stuck);
  const unmet = space.at(space.start).stages.flat();
  const old = violations.filter(({ key, type }) => type !== 'guard' && unmet.some((each) => each.key === key));
  for (const condition of old) {
    const before = missed.find(({ key }) => key === condition.key);
    // It must get no worse than it is, unless it is far beyond its limit for a reason that can be removed.
    const allowed = Math.max(condition.ratio, Math.min(before?.ratio ?? Infinity, 1.5 * condition.ratio));
    // An expectation that is only too near to its limit for the solver is left to the simulation.
    const isNear = condition.ratio < 1;
    judge.tolerate({ ...condition, ratio: isNear ? condition.ratio : allowed });
    const isSame = !before || before.text === condition.text;
    const reason = isSame ? 'no size that may change improves that' : `with the best sizes found, ${condition.text}`;
    if (!isNear) unreachable.set(condition.key, { condition: before ?? condition, reason });
  }
  if (old.length > 0) return;
  // The repair has broken something else. The headroom is given up first.
  const open = missed.filter((condition) => judge.isViolated(condition));
  for (const condition of open.some(({ type }) => type === 'headroom') ? open.filter(({ type }) => type === 'headroom') : open) {
    judge.tolerate(condition);
    unreachable.set(condition.key, { condition, reason: `with larger sizes, ${violations[0]?.text ?? ''}` });
  }
}

export function overBudget(space: Space, { choice }: Candidate): Obstacle[] {
  const { expectations } = solveCandidate(space.designOf(choice));
  return space.architecture.expectations.flatMap((expectation, index): Obstacle[] => {
    const result = expectations[index];
    if (!isBudget(expectation) || result?.passed !== false) return [];
    const text = `${expectation.text} cannot be met: the cheapest design that meets the other expectations costs ${valueText(result)}`;
    return [{ type: 'objective', text, isRemoved: false }];
  });
}

function obstaclesOf(missed: readonly Condition[], unreachable: Unreachable, isRepaired: boolean): Obstacle[] {
  // An overload causes the other misses, and a miss at the load as written causes the one with headroom.
  const causesOf = (conditions: readonly Condition[]): readonly Condition[] => {
    const atLoad = conditions.filter(({ type }) => type === 'objective');
    const rest = atLoad.length > 0 ? atLoad : conditions;
    return rest.some(({ isCapacity }) => isCapacity) ? rest.filter(({ isCapacity }) => isCapacity) : rest;
  };
  const causes = causesOf(missed);
  const remaining = causesOf([...unreachable.values()].map(({ condition }) => condition));
  return [...causes, ...remaining.filter(({ key }) => !causes.some((each) => each.key === key))].map(({ key, type, isCapacity, text }) => {
    const reason = unreachable.get(key)?.reason;
    return {
      type: type !== 'objective' ? 'headroom' : isCapacity ? 'overload' : 'objective',
      text: reason === undefined ? text : `${text}; ${reason}`,
      isRemoved: isRepaired && reason === undefined,
    };
  });
}
