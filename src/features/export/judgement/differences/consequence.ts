import type { Harm, PlanNote } from '../../../../catalogue/plan-parts/note.js';
import type { ConsequenceCause } from './consequence-cause.js';

/** A difference between the design and its deployment that the user must see first. */
export interface Consequence {
  /** `protection` is one that the design states and the export lacks. `unknown` is an expectation without a verdict as deployed. */
  readonly about: 'protection' | 'flow' | 'verdict' | 'unknown' | 'cost';
  readonly harm: Harm;
  /** Absent for one that no edit of the design removes. */
  readonly cause?: ConsequenceCause;
  /** Whole sentences. */
  readonly message: string;
  /** The notes that the message contains. A host does not show them again. */
  readonly restates?: readonly PlanNote[];
  /** False for an accepted exposure, for a manual step, for an inherited default, for an alarm that fires without a fault, and for a cost that is small, or that an expectation allows. */
  readonly isBlocking: boolean;
}

interface WithConsequences {
  readonly consequences?: readonly Consequence[];
}

/** The consequences that the judgement has added to those of the draft. */
export function addedTo({ consequences: shown = [] }: WithConsequences, { consequences = [] }: WithConsequences): Consequence[] {
  return consequences.filter(({ message }) => !shown.some((each) => each.message === message));
}

export function blockingOf({ consequences = [] }: WithConsequences): Consequence[] {
  return consequences.filter(({ isBlocking }) => isBlocking);
}
