import type { Expectation } from '../model/index.js';
import type { ExpectationResult, Results } from '../modelling/metrics/results.js';
import { outcomeText } from '../report/metric-text.js';
import { boundOf, canonical, SAME_NAMES, subjectOf, type Bound, type Names } from './canonical.js';
import type { ObjectiveChange, Outcome } from './comparison.js';
import type { Label } from './design.js';
import { placeOf } from './edits.js';

/** Expectations with the run that evaluated them. Those of a scenario have no run until it is simulated. */
export interface Expected {
  readonly expectations: readonly Expectation[];
  readonly results: Results | null;
}

interface Objective {
  readonly expectation: Expectation;
  readonly subject: string | null;
  readonly bound: Bound;
  readonly result: ExpectationResult | null;
}

/** Compares the expectations of the steady state, or those of one scenario. */
export function objectiveChanges(
  before: Expected,
  after: Expected,
  scenario: string | null,
  names: Names,
  label: Label,
): ObjectiveChange[] {
  const old = new Set(objectivesOf(before, names));
  const current = objectivesOf(after, SAME_NAMES);
  const formers = new Map<Objective, Objective>();
  const identities: readonly ((bound: Bound) => string)[] = [canonical, ({ key, side }) => key + side, ({ key }) => key];
  for (const identity of identities) {
    for (const objective of current.filter((each) => !formers.has(each))) {
      const former = [...old].find(({ bound }) => identity(bound) === identity(objective.bound));
      if (!former) continue;
      formers.set(objective, former);
      old.delete(former);
    }
  }
  const entry = (change: ObjectiveChange['change'], was: Objective | null, is: Objective | null, own: Objective): ObjectiveChange => ({
    subject: own.subject,
    metric: own.expectation.metric,
    scenario,
    change,
    before: was && outcomeOf(was),
    after: is && outcomeOf(is),
    ...placeOf(own.expectation.source, label),
  });
  // The removal of a duplicate changes nothing.
  const kept = new Set(current.map(({ bound }) => canonical(bound)));
  return [
    ...current.flatMap((objective) => {
      const former = formers.get(objective) ?? null;
      const change = changeOf(former, objective);
      return change === null ? [] : [entry(change, former, objective, objective)];
    }),
    ...[...old].flatMap((objective) => (kept.has(canonical(objective.bound)) ? [] : [entry('removed', objective, null, objective)])),
  ];
}

function objectivesOf({ expectations, results }: Expected, names: Names): Objective[] {
  return expectations.map((expectation) => ({
    expectation,
    subject: subjectOf(expectation, names),
    bound: boundOf(expectation, names),
    result: results?.expectations.find(({ text }) => text === expectation.text) ?? null,
  }));
}

function outcomeOf({ expectation: { text, limit }, result }: Objective): Outcome {
  return { text, limit, value: result?.value ?? null, measured: result ? outcomeText(result) : '–', passed: result?.passed ?? null };
}

function changeOf(before: Objective | null, after: Objective): ObjectiveChange['change'] | null {
  const [was, is] = [before?.result?.passed ?? null, after.result?.passed ?? null];
  if (is === false && was !== false) return 'fails';
  if (!before) return 'added';
  if (canonical({ ...before.bound, isStrict: true }) !== canonical({ ...after.bound, isStrict: true }))
    return isLooser(before.bound, after.bound) ? 'loosened' : 'tightened';
  if (is === true && was === false) return 'holds';
  return was === true && is === null ? 'uncertain' : null;
}

/** True when the new bound allows a value that the old one forbids. */
export function isLooser(before: Bound, after: Bound): boolean {
  if (after.side === 'exact') return before.side === 'exact';
  if (after.side !== before.side) return true;
  return after.side === 'upper' ? after.limit > before.limit : after.limit < before.limit;
}
