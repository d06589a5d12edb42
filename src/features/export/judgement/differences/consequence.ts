import { listed } from '../../../../base/index.js';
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

/** The message of a consequence that restates a note of some components. */
export function restateNote(components: readonly string[], message: string, isAccepted: boolean): string {
  const names = listed([...new Set(components)].map((id) => `\`${id}\``));
  return `${names}: ${message}${isAccepted ? ' This is accepted.' : ''}`;
}

/** Joins the consequences that restate equal warnings of several components. */
export function joinConsequences(all: readonly Consequence[]): Consequence[] {
  const groups = Map.groupBy(all, (each) =>
    each.cause?.type === 'warning' ? [each.harm, each.isBlocking, each.cause.note.message].join() : each,
  );
  return [...groups.values()].flatMap((group) => {
    const [first] = group;
    if (first?.cause?.type !== 'warning') return group;
    const restates = group.flatMap((each) => each.restates ?? []);
    const components = restates.map(({ component }) => component);
    return { ...first, restates, message: restateNote(components, first.cause.note.message, !first.isBlocking) };
  });
}

export function blockingOf({ consequences = [] }: WithConsequences): Consequence[] {
  return consequences.filter(({ isBlocking }) => isBlocking);
}
