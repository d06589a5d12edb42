// The order in which every host shows the differences of an export.
import { noteLine, type Harm, type PlanNote } from '../../../../catalogue/plan-parts/note.js';
import type { DataLoss } from '../../edits/data-loss.js';
import { joinNoteLines, joinNotes, type Joined } from '../../output/joined-notes.js';
import { joinConsequences, type Consequence } from './consequence.js';

const HARMS: readonly Harm[] = ['exposure', 'data', 'outage', 'cost'];

/** Entries with the same harm keep their order. */
export function byHarm<T extends { readonly harm?: Harm }>(all: readonly T[]): T[] {
  const rank = ({ harm = 'outage' }: T): number => HARMS.indexOf(harm);
  return all.toSorted((a, b) => rank(a) - rank(b));
}

export type Difference =
  | (Joined<DataLoss> & { readonly is: 'loss'; readonly harm: Harm })
  | (Consequence & { readonly is: 'consequence' })
  | (Joined<PlanNote> & { readonly is: 'warning' });

interface Differences {
  readonly consequences?: readonly Consequence[];
  readonly losses: readonly DataLoss[];
  readonly warnings: readonly PlanNote[];
  readonly notes: readonly string[];
}

/**
 * The losses, consequences and warnings in one list, with equal messages joined. A warning that is also a consequence appears once. Within one harm,
 * what blocks a deployment comes first, and then the steps of a migration.
 */
export function rankedDifferences({ consequences = [], losses, warnings }: Differences): Difference[] {
  const restated = new Set(restatedBy(consequences).map(noteLine));
  // A group has the harm of its first note.
  const others = byHarm(warnings.filter((each) => !restated.has(noteLine(each))));
  const joinedWarnings = joinNotes(others).map((each) => ({ ...each, is: 'warning' }) as const);
  const joinedConsequences = joinConsequences(consequences).map((each) => ({ ...each, is: 'consequence' }) as const);
  return byHarm<Difference>([
    ...joinLosses(losses).map((each) => ({ ...each, is: 'loss', harm: 'data' }) as const),
    ...joinedConsequences.filter(({ isBlocking }) => isBlocking),
    ...joinedWarnings.filter(({ isMigration }) => isMigration),
    ...joinedConsequences.filter(({ isBlocking }) => !isBlocking),
    ...joinedWarnings.filter(({ isMigration }) => !isMigration),
  ]);
}

export function joinLosses(losses: readonly DataLoss[]): Joined<DataLoss>[] {
  return joinNotes(losses, ({ message, protection, migration }) => [message, protection, migration].join());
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

/** The notes that `rankedDifferences` lacks, with equal messages joined. */
export function furtherNotes({ consequences = [], warnings, notes }: Differences): string[] {
  const shown = new Set([...warnings, ...restatedBy(consequences)].map(noteLine));
  return joinNoteLines(notes.filter((note) => !shown.has(note)));
}

function restatedBy(consequences: readonly Consequence[]): PlanNote[] {
  return consequences.flatMap(({ restates = [] }) => restates);
}
