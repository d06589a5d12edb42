import { FAR, type Condition } from './conditions.js';
import { CENT, isSkipped, moved, type Candidate, type Move, type Space, type Steps } from './space.js';
import { StepPrices } from './step-prices.js';
import type { Choice, Variable } from '../../edits/variables.js';

/** An exchange must save this share of the cost of the components that have sizes. Less is not worth two edits. */
const WORTH = 0.002;
/** A step that lowers the violation by less than this leads nowhere. */
const PROGRESS = 1e-3;

/**
 * Local search for the cheapest design that passes solver and checks. Costs are nearly separable by component, and most conditions are about one
 * component, so one run of the solver tests a move for every component.
 */
export class Search {
  private readonly prices: StepPrices;

  constructor(
    private readonly space: Space,
    /** Runs of the solver after which no further exchange is tried. */
    private readonly budget: number,
  ) {
    this.prices = new StepPrices(space);
  }

  /** Lowers the sizes, then exchanges one size for others while that saves money. `start` must pass. */
  *cheapest(start: Candidate): Steps<Candidate> {
    let best = yield* this.descend(start, [...start.choice.keys()], false);
    for (let isImproved = true; isImproved;) {
      isImproved = false;
      if (this.space.solves >= this.budget) break;
      const exchanges = this.exchanges(best);
      const { choice } = best;
      const raises = exchanges.flatMap(({ variable, by }) => (by > 0 ? (this.moveBy(choice, variable, by) ?? []) : []));
      yield* this.prices.measure(best, raises);
      this.space.dearer.length = 0;
      for (const { variable, by } of exchanges) {
        if (this.space.solves >= this.budget) break;
        const found = yield* this.exchange(best, variable, by);
        if (!found || !this.isBetter(found, best)) continue;
        best = found;
        isImproved = true;
      }
    }
    return yield* this.restore(best);
  }

  /** A design is better when it is cheaper, or as cheap and nearer to the written design. */
  private isBetter(one: Candidate, other: Candidate): boolean {
    const distance = ({ choice }: Candidate): number =>
      choice.reduce((sum, index, variable) => sum + Math.abs(index - (this.space.written[variable] ?? 0)), 0);
    return (
      one.cost < other.cost - Math.max(CENT, WORTH * other.sizedCost) || (one.cost < other.cost + CENT && distance(one) < distance(other))
    );
  }

  /** Raises sizes until the design passes or no step helps. Each step removes the most violation for its price. */
  *repair(start: Candidate, fixed = -1, limit = Infinity): Steps<Candidate> {
    const { space } = this;
    let current = start;
    let last = { variable: -1, stride: 1 };
    // An exchange tries no move again that has done nothing against the same violations.
    const useless = new Set<string>();
    while (!space.passes(current) && current.cost < limit) {
      const violations = space.violations(current);
      const stage = current.stages.findIndex((conditions) => conditions.some((each) => violations.includes(each)));
      const problem = violations.map(({ key, ratio }) => `${key} ${ratio >= FAR}`).join();
      let step: { readonly next: Candidate; readonly move: Move; readonly worth: number } | null = null;
      for (const moves of this.repairs(current, violations, fixed, last)) {
        for (const move of moves) {
          const attempt = `${move.variable} ${move.to} ${problem}`;
          if (useless.has(attempt) || current.cost + this.prices.leastOf(current.choice, move) >= limit) continue;
          const next = space.at(moved(current.choice, [move]));
          const gain = next.cost < limit ? this.gain(current, next, stage) : 0;
          if (gain <= PROGRESS && gain > -PROGRESS && fixed >= 0) useless.add(attempt);
          const worth = gain / Math.max(CENT, next.cost - current.cost);
          if (gain > PROGRESS && worth > (step?.worth ?? 0)) step = { next, move, worth };
          yield;
        }
        if (step) break;
      }
      if (!step) {
        if (last.stride === 1) break;
        // A long step can skip all sizes that pass.
        last = { variable: -1, stride: 1 };
        continue;
      }
      const { variable } = step.move;
      // A size that is far too small grows in ever longer steps.
      last = { variable, stride: variable === last.variable && limit === Infinity ? 2 * last.stride : 1 };
      current = step.next;
    }
    return current;
  }

  /** Groups of moves that may remove violations, the likeliest first. */
  private *repairs(
    { choice }: Candidate,
    violations: readonly Condition[],
    fixed: number,
    last: { readonly variable: number; readonly stride: number },
  ): Generator<Move[]> {
    const { space } = this;
    const raised = (isUseful: (variable: Variable) => boolean, stride: number): Move[] =>
      space.variables.flatMap((each, variable) => {
        const from = choice[variable] ?? 0;
        const to = Math.min(each.sizes.length - 1, from + stride * (variable === last.variable ? last.stride : 1));
        return variable !== fixed && to > from && isUseful(each) ? [{ variable, to }] : [];
      });
    const local = violations.find((condition) => space.variables.some((each) => space.names(condition, each)));
    const isNear = (each: Variable): boolean =>
      local !== undefined && (space.names(local, each) || (each.relievesOthers === true && space.reaches(local, each)));
    // Only its own sizes and caches change the load of a component.
    const others = violations.filter(({ isCapacity }) => !isCapacity);
    const isFar = (each: Variable): boolean =>
      violations.some((condition) => space.names(condition, each)) || others.some((condition) => space.reaches(condition, each));
    yield raised(isNear, 1);
    yield raised(isNear, 4);
    // An exchange does not look further, because that costs many runs of the solver.
    if (local && fixed >= 0 && space.solves > this.budget / 2) return;
    yield raised(isFar, 1);
    if (fixed < 0) yield raised(isFar, 4);
  }

  /** The decrease of the violation in a stage. Negative when an earlier stage fails anew. */
  private gain(before: Candidate, after: Candidate, stage: number): number {
    const { space } = this;
    const excess = (candidate: Candidate, at: number): number =>
      (candidate.stages[at] ?? []).reduce((sum, each) => sum + (space.judge.isViolated(each) ? Math.log1p(each.ratio) : 0), 0);
    if (stage > 0) space.violations(after);
    if (isSkipped(after) || after.stages.slice(0, stage).some((_, at) => excess(after, at) > 0)) return -1;
    return excess(before, stage) - excess(after, stage);
  }

  /** Bisects the `free` variables at once, one for each component at a time. `isTight` tries one step before, for designs that are nearly tight. */
  private *descend(start: Candidate, free: readonly number[], isTight: boolean): Steps<Candidate> {
    const { variables } = this.space;
    // The lowest index of each variable that has not failed.
    const lowest = start.choice.map((index, variable) => (free.includes(variable) ? 0 : index));
    const isProbed = variables.map(() => !isTight);
    let current = start;
    for (;;) {
      const open = variables.flatMap((_, variable): Move[] => {
        const [low = 0, high = 0] = [lowest[variable], current.choice[variable]];
        if (low >= high) return [];
        return [{ variable, to: isProbed[variable] ? Math.floor((low + high) / 2) : high - 1 }];
      });
      const moves = this.space.onePerComponent(open);
      if (moves.length === 0) return current;
      current = yield* this.admit(current, moves);
      for (const { variable, to } of moves) {
        isProbed[variable] = true;
        if (current.choice[variable] !== to) lowest[variable] = to + 1;
      }
    }
  }

  /** Applies as many of the moves as pass and save money. */
  private *admit(current: Candidate, moves: readonly Move[]): Steps<Candidate> {
    const { space } = this;
    if (moves.length === 0) return current;
    const next = space.at(moved(current.choice, moves));
    // The moves of a skipped design are tried in parts.
    const saving = moves.filter(({ variable }) => isSkipped(next) || (next.costs[variable] ?? 0) < (current.costs[variable] ?? 0) - CENT);
    const violations = space.violations(next, saving.length < moves.length ? 'known' : 'first');
    yield;
    const isBlamed = (move: Move, by: 'names' | 'reaches'): boolean => {
      const variable = space.variables[move.variable];
      return variable !== undefined && violations.some((condition) => space[by](condition, variable));
    };
    const rest = saving.filter((move) => !isBlamed(move, 'names'));
    if (rest.length < moves.length) return yield* this.admit(current, rest);
    if (violations.length === 0 && next.cost < current.cost) return next;
    if (moves.length === 1) return current;
    // The moves that save most get the first claim on a shared limit.
    const saved = ({ variable }: Move): number => (current.costs[variable] ?? 0) - (next.costs[variable] ?? 0);
    const sorted = moves.toSorted((a, b) => saved(b) - saved(a));
    const apart = sorted.filter((move) => !isBlamed(move, 'reaches'));
    const first = apart.length > 0 && apart.length < moves.length ? apart : sorted.slice(0, Math.ceil(moves.length / 2));
    return yield* this.admit(
      yield* this.admit(current, first),
      sorted.filter((move) => !first.includes(move)),
    );
  }

  /** Steps of single variables, those of expensive components first. */
  private exchanges({ costs }: Candidate): { readonly variable: number; readonly by: number }[] {
    const order = costs.map((_, variable) => variable).sort((a, b) => (costs[b] ?? 0) - (costs[a] ?? 0));
    return [-1, 1, -2, 2].flatMap((by) => order.map((variable) => ({ variable, by })));
  }

  /** Moves one variable, repairs the design with the others, and lowers what is then too large. */
  private *exchange(best: Candidate, variable: number, by: number): Steps<Candidate | null> {
    const move = this.moveBy(best.choice, variable, by);
    if (!move) return null;
    const choice = moved(best.choice, [move]);
    if (this.prices.cannotPay(best, move, this.shrinkable(best.choice, choice, variable))) {
      this.space.dearer.push({ choice, price: this.prices.leastOf(best.choice, move) });
      return null;
    }
    const start = this.space.at(choice);
    yield;
    if (by < 0 && start.cost > best.cost - CENT) return null;
    // A repair may cost more than the step saves, because it can make room for other savings.
    const repaired = yield* this.repair(start, variable, best.cost + Math.abs(best.cost - start.cost));
    return this.space.passes(repaired)
      ? yield* this.descend(repaired, this.shrinkable(best.choice, repaired.choice, variable), true)
      : null;
  }

  /** Null when the variable has no such size. */
  private moveBy(choice: Choice, variable: number, by: number): Move | null {
    const to = (choice[variable] ?? 0) + by;
    return this.space.variables[variable]?.sizes[to] ? { variable, to } : null;
  }

  /** The variables apart from `fixed` that have a smaller size, and share a flow with one that has changed. */
  private shrinkable(before: Choice, after: Choice, fixed: number): number[] {
    const near = new Set(after.flatMap((index, variable) => (index === before[variable] ? [] : this.space.neighboursOf(variable))));
    return [...near].filter((variable) => variable !== fixed && (after[variable] ?? 0) > 0);
  }

  /** Moves each variable towards its written size while that costs nothing, so that no edit is larger than its savings need. */
  private *restore(start: Candidate): Steps<Candidate> {
    const { space } = this;
    let current = start;
    for (const [variable, written] of space.written.entries()) {
      for (let goal = written; goal !== current.choice[variable];) {
        const from = current.choice[variable] ?? written;
        // The first try is one step, because most steps cost money.
        const to =
          current.choice[variable] === start.choice[variable]
            ? from + Math.sign(goal - from)
            : Math.round((from + goal + Math.sign(goal - from) / 2) / 2);
        const next = space.at(moved(current.choice, [{ variable, to }]));
        if (next.cost < current.cost + CENT && space.passes(next)) current = next;
        else goal = to - Math.sign(goal - from);
        yield;
      }
    }
    return current;
  }
}
