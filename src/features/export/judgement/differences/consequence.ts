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

/** Joins the consequences that restate equal notes of several components. */
export function joinConsequences(all: readonly Consequence[]): Consequence[] {
  const parts = all.map((consequence) => {
    const [note] = consequence.restates ?? [];
    const start = `\`${note?.component ?? ''}\`: `;
    const isNamed = note !== undefined && consequence.message.startsWith(start);
    return { consequence, name: isNamed ? start.slice(0, -2) : '', rest: consequence.message.slice(isNamed ? start.length : 0) };
  });
  const groups = Map.groupBy(parts, ({ consequence: { harm, isBlocking }, name, rest }) => [harm, isBlocking, name === '', rest].join());
  return [...groups.values()].flatMap((group) => {
    const [first] = group;
    if (!first || first.name === '') return first?.consequence ?? [];
    const message = `${listed([...new Set(group.map(({ name }) => name))])}: ${first.rest}`;
    return { ...first.consequence, message, restates: group.flatMap(({ consequence }) => consequence.restates ?? []) };
  });
}

export function blockingOf({ consequences = [] }: WithConsequences): Consequence[] {
  return consequences.filter(({ isBlocking }) => isBlocking);
}
