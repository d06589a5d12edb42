import { sumBy } from '../../../base/index.js';
import type { Choice } from '../../edits/variables.js';
import { CENT, isSkipped, moved, type Candidate, type Move, type Space, type Steps } from './space.js';

/** Share of a measured price that a step is taken to cost at least in another design. */
const CERTAIN = 0.9;

/**
 * The prices of larger sizes, with which the search rules steps out before it solves them. Costs are nearly separable by component, so one
 * run of the solver prices a step of every component, and the price holds while that component keeps its sizes.
 */
export class StepPrices {
  private readonly prices = new Map<string, number>();
  /** For each variable, those that share a component with it, itself included. */
  private readonly siblings: readonly (readonly number[])[];

  constructor(private readonly space: Space) {
    const { variables } = space;
    this.siblings = variables.map((own) =>
      variables.flatMap(({ components }, other) => (components.some((id) => own.components.includes(id)) ? other : [])),
    );
  }

  /** The least that a move adds to the bill, in dollars a month. -Infinity when that is not known. */
  leastOf(choice: Choice, move: Move): number {
    return this.prices.get(this.keyOf(choice, move)) ?? -Infinity;
  }

  /** True when a move costs more than all the components that it may let shrink. Another size of its own component can undo any price. */
  cannotPay({ choice, costs }: Candidate, move: Move, shrinkable: readonly number[]): boolean {
    if (shrinkable.some((each) => this.siblings[move.variable]?.includes(each))) return false;
    return this.leastOf(choice, move) > sumBy(shrinkable, (each) => costs[each] ?? 0);
  }

  /** Prices the moves that have no price yet. `base` must serve its load, because more capacity would otherwise add charges by request. */
  *measure(base: Candidate, moves: readonly Move[]): Steps<void> {
    const { space } = this;
    let open = moves.filter((move) => !space.variables[move.variable]?.relievesOthers && !this.prices.has(this.keyOf(base.choice, move)));
    while (open.length > 0) {
      const batch = space.onePerComponent(open);
      open = open.filter((move) => !batch.includes(move));
      const next = space.at(moved(base.choice, batch));
      const ownPrice = ({ variable }: Move): number => (next.costs[variable] ?? 0) - (base.costs[variable] ?? 0);
      // Any of the moves can have caused the savings elsewhere: a function that waits less for its database costs less.
      const savings = Math.max(0, sumBy(batch, (move) => Math.max(0, ownPrice(move))) - (next.cost - base.cost));
      for (const move of batch) {
        const price = isSkipped(next) ? 0 : CERTAIN * (ownPrice(move) - savings);
        this.prices.set(this.keyOf(base.choice, move), price > CENT ? price : -Infinity);
      }
      yield;
    }
  }

  private keyOf(choice: Choice, { variable, to }: Move): string {
    return `${variable} ${to} ${this.siblings[variable]?.map((each) => choice[each]).join() ?? ''}`;
  }
}
