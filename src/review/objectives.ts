import type { Expectation } from '../model/index.js';
import type { ExpectationResult, MetricValue, Results } from '../modelling/metrics/results.js';
import { holds, metricOf } from '../modelling/scenarios/expectations.js';
import { outcomeText } from '../report/metric-text.js';
import { boundOf, canonical, SAME_NAMES, subjectOf, type Bound, type Names } from './canonical.js';
import type { ObjectiveChange, Outcome } from './comparison.js';
import type { Label } from './design.js';
import { placeOf } from './edits.js';
import { gapOf, type Gap } from './gaps.js';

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
  readonly metric: MetricValue | undefined;
  /** True when the run ended before it could decide the objective. The objective then counts as failed. */
  readonly isAborted: boolean;
  readonly passed: boolean | null;
}

/** Compares the expectations of the steady state, or those of one scenario. */
export function objectiveChanges(
  before: Expected,
  after: Expected,
  scenario: string | null,
  names: Names,
  label: Label,
): ObjectiveChange[] {
  const { current, formers, old } = paired(before, after, names);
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

/** The objectives that a complete run of the new design leaves open. */
export function objectiveGaps(before: Expected, after: Expected, scenario: string | null, names: Names): Gap[] {
  const { current, formers } = paired(before, after, names);
  const isSimulated = after.results?.engine === 'simulator';
  return current.flatMap((objective): Gap[] => {
    const { expectation, result, passed } = objective;
    const former = formers.get(objective);
    const about = { scenario, objective: expectation.text };
    if (former && isNoise(former, objective))
      return [gapOf('noise', 'the old design can give the same value with another seed; run more replications', about)];
    if (!result || passed !== null) return [];
    const reason = result.reason ?? 'the value is unknown';
    // A simulated value is uncertain only when the run saw no error at all.
    if (isSimulated && result.uncertain) return [gapOf('noise', reason, about)];
    const hasLostEvidence = former?.passed === true || (former?.result?.uncertain === true && !result.uncertain);
    // Without a simulation, a new objective that needs one is left open like those of scenarios.
    const isBlocked = former ? hasLostEvidence : isSimulated;
    return [gapOf('undecided', reason, { ...about, blocks: isBlocked ? ['objective'] : [] })];
  });
}

/** The objectives of the new design, the former one of each, and the old ones that are left. */
function paired(
  before: Expected,
  after: Expected,
  names: Names,
): { current: Objective[]; formers: Map<Objective, Objective>; old: Set<Objective> } {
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
  return { current, formers, old };
}

function objectivesOf({ expectations, results }: Expected, names: Names): Objective[] {
  return expectations.map((expectation) => {
    const result = results?.expectations.find(({ text }) => text === expectation.text) ?? null;
    const isAborted = results?.run?.abortedAt !== undefined && result?.passed === null;
    return {
      expectation,
      subject: subjectOf(expectation, names),
      bound: boundOf(expectation, names),
      result,
      metric: results ? metricOf(expectation, results) : undefined,
      isAborted,
      passed: isAborted ? false : (result?.passed ?? null),
    };
  });
}

function outcomeOf({ expectation: { text, limit }, result, isAborted, passed }: Objective): Outcome {
  if (isAborted) return { text, limit, value: null, measured: 'aborted', passed };
  return { text, limit, value: result?.value ?? null, measured: result ? outcomeText(result) : '–', passed };
}

function changeOf(before: Objective | null, after: Objective): ObjectiveChange['change'] | null {
  const [was, is] = [before?.passed ?? null, after.passed];
  if (before && isNoise(before, after)) return was === true ? 'uncertain' : null;
  if (is === false && was !== false) return 'fails';
  if (!before) return 'added';
  if (!hasSameLimit(before, after)) return isLooser(before.bound, after.bound) ? 'loosened' : 'tightened';
  if (is === true && was === false) return 'holds';
  return was === true && is === null ? 'uncertain' : null;
}

function hasSameLimit(before: Objective, after: Objective): boolean {
  return canonical({ ...before.bound, isStrict: true }) === canonical({ ...after.bound, isStrict: true });
}

/**
 * True when chance explains why two simulations give an unchanged objective different verdicts: the limit is within the new confidence
 * interval, and the new value is within the 95 % prediction interval of the old design for another seed. That interval is √2 times as wide
 * as the old confidence interval. An overlap of both intervals would not do, because an overload makes the new one very wide.
 */
function isNoise(before: Objective, after: Objective): boolean {
  const isDecided = ({ result, metric }: Objective): boolean => typeof result?.passed === 'boolean' && result.accuracy === metric?.accuracy;
  if (![before, after].every(isDecided) || before.passed === after.passed || !hasSameLimit(before, after)) return false;
  const [was, is] = [before.metric, after.metric];
  if (!was?.ci || !is?.ci || was.value === null || is.value === null) return false;
  const { comparison, limit } = after.expectation;
  const isOpen = holds(is.ci[0], comparison, limit) !== holds(is.ci[1], comparison, limit);
  return isOpen && Math.abs(is.value - was.value) <= (Math.SQRT2 * (was.ci[1] - was.ci[0])) / 2;
}

/** True when the new bound allows a value that the old one forbids. */
export function isLooser(before: Bound, after: Bound): boolean {
  if (after.side === 'exact') return before.side === 'exact';
  if (after.side !== before.side) return true;
  return after.side === 'upper' ? after.limit > before.limit : after.limit < before.limit;
}
