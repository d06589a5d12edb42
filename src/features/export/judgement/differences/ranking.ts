// The order in which every host shows the differences of an export.
import { noteLine, type Harm, type PlanNote } from '../../../../catalogue/plan-parts/note.js';
import type { DataLoss } from '../../edits/data-loss.js';
import type { Consequence } from './consequence.js';

const HARMS: readonly Harm[] = ['exposure', 'data', 'outage', 'cost'];

/** Entries with the same harm keep their order. */
export function byHarm<T extends { readonly harm?: Harm }>(all: readonly T[]): T[] {
  const rank = ({ harm = 'outage' }: T): number => HARMS.indexOf(harm);
  return all.toSorted((a, b) => rank(a) - rank(b));
}

export type Difference =
  | (DataLoss & { readonly is: 'loss'; readonly harm: Harm })
  | (Consequence & { readonly is: 'consequence' })
  | (PlanNote & { readonly is: 'warning' });

interface Differences {
  readonly consequences?: readonly Consequence[];
  readonly losses: readonly DataLoss[];
  readonly warnings: readonly PlanNote[];
  readonly notes: readonly string[];
}

/** The losses, consequences and warnings in one list. A warning that is also a consequence appears once. */
export function rankedDifferences({ consequences = [], losses, warnings }: Differences): Difference[] {
  const restated = new Set(restatedBy(consequences).map(noteLine));
  const others = warnings.filter((each) => !restated.has(noteLine(each)));
  return byHarm<Difference>([
    ...losses.map((each) => ({ ...each, is: 'loss', harm: 'data' }) as const),
    ...consequences.map((each) => ({ ...each, is: 'consequence' }) as const),
    ...others.map((each) => ({ ...each, is: 'warning' }) as const),
  ]);
}

/** The differences that no refusal repeats. */
export function withoutRefusals<T extends Differences & { readonly refusals: readonly PlanNote[] }>(exported: T): T {
  const refused = new Set(exported.refusals.map(noteLine));
  const isRefused = (note: PlanNote): boolean => refused.has(noteLine(note));
  const { consequences = [], warnings } = exported;
  return {
    ...exported,
    consequences: consequences.filter(({ restates }) => !restates?.every(isRefused)),
    warnings: warnings.filter((each) => !isRefused(each)),
  };
}

/** The notes that `rankedDifferences` lacks. */
export function furtherNotes({ consequences = [], warnings, notes }: Differences): string[] {
  const shown = new Set([...warnings, ...restatedBy(consequences)].map(noteLine));
  return notes.filter((note) => !shown.has(note));
}

function restatedBy(consequences: readonly Consequence[]): PlanNote[] {
  return consequences.flatMap(({ restates = [] }) => restates);
}
