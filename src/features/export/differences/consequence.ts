import type { Harm } from '../../../catalogue/aws-resources/plan.js';

/** A difference between the design and its deployment that the user must see first. */
export interface Consequence {
  /** `protection` is one that the design states and the export lacks. `unknown` is an expectation without a verdict as deployed. */
  readonly about: 'protection' | 'flow' | 'verdict' | 'unknown' | 'cost';
  readonly harm: Harm;
  /** Whole sentences. */
  readonly message: string;
  /** False for a cost that is small, or that an expectation allows. */
  readonly isBlocking: boolean;
}

export function blockingOf({ consequences = [] }: { readonly consequences?: readonly Consequence[] }): Consequence[] {
  return consequences.filter(({ isBlocking }) => isBlocking);
}
