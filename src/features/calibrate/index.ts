// Compares a design with measurements, and proposes the values that explain them.
import { memoiseByObject, shortList } from '../../base/index.js';
import { variantOf, type Architecture } from '../../model/index.js';
import type { DesignText } from '../edits/design-text.js';
import { accountOf } from './account.js';
import type { Calibration } from './calibration.js';
import { callOptions } from './compare/call-options.js';
import { asMeasured, isDistant, levelCases } from './compare/cases.js';
import { curvesOf, type FittedDesign } from './compare/curves.js';
import { directValues } from './compare/direct.js';
import { judge, overallVerdict, type DriftSettings } from './compare/drift.js';
import { metricPairs, type MetricPair } from './compare/metrics.js';
import { errorBudget, objectiveGaps, objectivesOf, type Objective } from './compare/objectives.js';
import type { Direct } from './compare/production-load.js';
import { sourceGaps } from './compare/source-gaps.js';
import { changesFor, idOf, type NewValue } from './edits/apply.js';
import { propertyIds } from '../edits/property-names.js';
import { fitWithEndpoints, withEndpointsAndValues } from './edits/endpoints.js';
import { isKept } from './edits/kept.js';
import { fittedValues, neededValues, withoutKept } from './edits/values.js';
import { fit, fitSentences, predict, type Fit } from './fit/index.js';
import { headlinesOf } from './headlines.js';
import { incidentPairs, silenceGaps } from './incidents/index.js';
import type { Observation } from './levels.js';
import { callsIn } from './match/calls.js';
import { withMeasuredShares } from './match/designed-load.js';
import { unmatchedIgnores } from './match/ignored.js';
import { matchSource, type MatchedSource } from './match/index.js';
import { anchorOf, levelsOf, type MeasuredLevel } from './match/loads.js';
import type { Measurements } from './measurements.js';
import { shrinkOf, shrunkText, unmeasuredValues } from './shrunk-run.js';
import { originText, summaryOf } from './sources.js';
import { unansweredFlows, withoutUnanswered } from './unanswered.js';
import { Budget } from '../../base/budget.js';

export interface CalibrationSettings extends Partial<DriftSettings> {
  /** False only compares. */
  readonly fits?: boolean;
  /** True when all sources are from a load test, also the logs of servers. */
  readonly isLoadTest?: boolean | undefined;
  /** The factor by which the measured system was shrunk. The results of an exported k6 test state it themselves. */
  readonly shrink?: number | undefined;
  /** Routes, measured names and objectives to leave out. */
  readonly ignore?: readonly string[] | undefined;
  /** Components, flows and properties that stay as written: `api`, `api.time` or `*.rate`. */
  readonly keep?: readonly string[] | undefined;
  /** Dates the values of a source without times. */
  readonly today?: Date | undefined;
}

/** Called before each long step. It can end the calibration by throwing. */
export type OnStep = (step: 'comparing' | 'fitting', ratio: number) => Promise<void>;

export interface Calibrated {
  readonly calibration: Calibration;
  /** The text of the design with the edits. It is unchanged when no values explain the measurements. */
  readonly text: string;
}

const DEFAULT_TOLERANCE = 0.05;

/** The most periods of all sources together. */
const MAX_LEVELS = 500;

export async function calibrate(
  design: DesignText,
  measurements: readonly Measurements[],
  settings: CalibrationSettings = {},
  onStep: OnStep = () => Promise.resolve(),
  budget = new Budget(Infinity),
): Promise<Calibrated | { readonly error: string }> {
  const shrink = shrinkOf(measurements, settings.shrink);
  if (typeof shrink === 'object') return shrink;
  if (shrink === undefined) return compareAndFit(design, measurements, settings, onStep, budget);
  const keep = [...(settings.keep ?? []), ...unmeasuredValues(design.architecture)];
  return compareAndFit(shrunkText(design, shrink), measurements, { ...settings, shrink, keep, isLoadTest: true }, onStep, budget);
}

async function compareAndFit(
  design: DesignText,
  measurements: readonly Measurements[],
  settings: CalibrationSettings,
  onStep: OnStep,
  budget: Budget,
): Promise<Calibrated | { readonly error: string }> {
  const { architecture } = design;
  const { tolerance = DEFAULT_TOLERANCE, noise, fits = true, isLoadTest = false, ignore = [], today } = settings;
  const keep = (settings.keep ?? []).flatMap((pattern) => [pattern, ...propertyIds(architecture, pattern)]);
  const all = measurements.map((each) => ({
    matched: matchSource(each, architecture, ignore),
    summary: summaryOf(each, measurements, isLoadTest),
  }));
  const sources = all.map(({ matched, summary }) => {
    const others = all.filter((each) => each.summary.load === summary.load).map((each) => each.matched);
    const mixed = matched.flows.size > 0 ? architecture : withMeasuredShares(architecture, others);
    const anchor = anchorOf(matched, mixed);
    return {
      matched,
      summary,
      levels: levelsOf(matched, summary, mixed, anchor),
      direct: directValues(matched, summary, architecture, anchor),
      silences: silenceGaps(matched, summary, architecture, anchor),
    };
  });
  const levels = sources.flatMap((each) => each.levels);
  if (levels.length > MAX_LEVELS) return { error: `The sources have ${levels.length} load levels, and the limit is ${MAX_LEVELS}` };
  const cases = await levelCases(design, levels);
  if ('error' in cases) return cases;
  const objectives = objectivesOf(architecture, ignore);
  const metrics = await metricPairs(cases, objectives, budget.part(budget.left / (fits ? 2 : 1)), (ratio) => onStep('comparing', ratio));
  const direct = sources.flatMap(({ matched, summary, direct: own }) =>
    own.flatMap(({ pair, values }) => (pair ? { pair, values: matched.measurements.flaw === undefined ? values : [], summary } : [])),
  );
  const incidents = sources.flatMap(({ matched, summary, levels: own }) => {
    const compared = metrics.filter(({ of }) => own.some(({ level }) => level === of.level));
    return incidentPairs(matched, summary, compared, tolerance);
  });
  const judged = judge(
    [
      ...direct.map(({ pair, summary }) => ({ source: summary.source, ...pair, load: null })),
      ...metrics.map(({ pair }) => pair),
      ...incidents,
    ],
    { tolerance, noise },
  );

  const measured = fits ? withoutKept(neededValues(direct, judged, architecture, today), keep) : [];
  const canWrite = (value: NewValue): boolean => changesFor(withoutKept([value], keep), design).length > 0;
  const options = fits
    ? sources.map(({ matched, summary }) => callOptions(matched, judged, architecture, originText([summary], today), canWrite))
    : [];
  const given = [
    ...measured.filter(({ property }) => property === 'time'),
    ...withoutKept(
      options.flatMap((each) => each.fitted),
      keep,
    ),
  ];
  const steady = sources
    .flatMap((each, index) => (options[index]?.missing.length ? [] : each.levels.map((level) => withoutUnanswered(level, each.matched))))
    .filter(({ flaw, level }) => flaw === null && level.observations.some(({ metric }) => metric !== 'errors'));
  if (fits) await onStep('fitting', 0);
  const { found, ...split } = await fitWithEndpoints(design, keep, async (text) =>
    fits && steady.length > 0 ? fitFrom(text, given, steady, keep, budget) : null,
  );
  const fitted = found && found.values.length > 0 ? fittedDesign(found) : null;
  const summaries = sources.map(({ summary }) => summary);
  const used = summaries.filter(({ source }) => steady.some((each) => each.source === source));
  const values = [
    ...measured,
    ...withoutKept(
      options.flatMap((each) => each.written),
      keep,
    ),
    ...fittedValues(found, originText(used, today)),
  ];
  const edited = await withEndpointsAndValues(design, split, [...new Map(values.map((value) => [idOf(value), value])).values()]);

  const failing = statedErrors(edited.architecture, fitted ? steady : []);
  const comparisons = judged.map((comparison, index) => {
    const pair = metrics[index - direct.length];
    const value = pair && (failing.get(pair.observation) ?? fitted?.values.get(pair.observation));
    return value === undefined ? comparison : { ...comparison, fitted: value };
  });
  // Values that do not explain the measurements would make the design look calibrated.
  const proposal = found?.outcome === 'unexplained' ? { edits: [], text: design.edited([]) } : edited;
  const isWritten = proposal.edits.some(({ property, obstacle }) => property === 'fitted' && obstacle === null);
  const unwritten = proposal.edits.flatMap(({ subject, property, obstacle }) =>
    isWritten && property === 'fitted' && obstacle !== null ? `Predictions will lack the uncertainty of ${subject}: ${obstacle}.` : [],
  );
  const hasFlows = sources.some(({ matched }) => matched.flows.size > 0);
  const gaps = [
    ...sources.flatMap(({ matched, summary, silences }) => [
      ...sourceGaps(summary, matched.measurements, comparisons, errorBudget(objectives)),
      ...silences,
    ]),
    ...objectiveGaps(objectives, comparisons),
  ];
  const calibration: Calibration = {
    architecture: architecture.name,
    ...variantOf(architecture),
    verdict: overallVerdict(comparisons, gaps),
    headlines: headlinesOf(
      all.map(({ matched }) => matched),
      architecture,
    ),
    tolerance,
    sources: sources.map(({ matched, summary, levels: own, direct: whole }) => ({
      ...summary,
      account: accountOf(matched, (index) => whole.some(({ pair }) => pair) || own.some(({ period }) => period === index)),
    })),
    matches: sources.flatMap(({ matched }) => matched.matches),
    unmatched: sources.flatMap(({ matched }) => matched.unmatched),
    unmeasured: architecture.flows
      .map(({ name }) => name)
      .filter((name) => hasFlows && sources.every(({ matched }) => !matched.flows.has(name))),
    comparisons,
    gaps,
    curves: curvesOf(metrics, fitted),
    fit: found && { outcome: found.outcome, values: found.values, notes: fitSentences(found) },
    edits: proposal.edits.filter(({ property }) => property !== 'fitted'),
    notes: [
      ...new Set([
        ...unmatchedIgnores(
          ignore,
          measurements,
          objectivesOf(architecture, []).map(({ name }) => name),
        ),
        ...(settings.shrink === undefined
          ? []
          : [`The measurements are compared with the design shrunk by ${settings.shrink}. Its load and its sizes stay as written.`]),
        ...sources.flatMap((each) => sourceNotes(each, design, fits)),
        ...designNotes(design, metrics, objectives, fits),
        ...options.flatMap(({ missing }) => missing),
        ...unwritten,
        ...(budget.leftOut.length > 0 ? ['The budget of events has shortened or left out simulations of the fit.'] : []),
      ]),
    ],
  };
  return { calibration, text: proposal.text };
}

/** Fits the design that has the measured times and options, so that the fit changes them only when the latencies need it. */
async function fitFrom(
  design: DesignText,
  measured: readonly NewValue[],
  levels: readonly MeasuredLevel[],
  keep: readonly string[],
  budget: Budget,
): Promise<Fit | null> {
  const times = changesFor(measured, design);
  const architecture = times.length > 0 ? (await design.load(times)).architecture : design.architecture;
  const cases = architecture && (await levelCases({ ...design, architecture, load: (_, set) => design.load(times, set) }, levels));
  if (!architecture || !Array.isArray(cases)) return null;
  // A value in another file is fitted too, and then named. Otherwise other values would take its part of the difference.
  return fit(architecture, cases, { budget, canEdit: ({ id }, property) => !isKept(keep, id, property) });
}

/** The errors of a design that has the option `errors`. The fit may have left these failures out. */
function statedErrors(architecture: Architecture, levels: readonly MeasuredLevel[]): Map<Observation, number | null> {
  const own = callsIn(architecture.flows).some(({ options }) => options.errors) ? levels.filter(({ level }) => !level.settings) : [];
  const predictions = own.flatMap((each) => predict(asMeasured(architecture, each), each.level));
  return new Map(predictions.flatMap(({ observation, value }) => (observation.metric === 'errors' ? [[observation, value]] : [])));
}

function fittedDesign({ architecture, differences }: Fit): FittedDesign {
  const measured = memoiseByObject((level: MeasuredLevel) => asMeasured(architecture, level));
  return {
    architectureAt: (level) => (level.level.settings ? null : measured(level)),
    values: new Map(differences.map(({ observation, value }) => [observation, value === Infinity ? null : value])),
  };
}

function sourceNotes(
  {
    matched,
    levels,
    direct,
  }: { readonly matched: MatchedSource; readonly levels: readonly MeasuredLevel[]; readonly direct: readonly Direct[] },
  { architecture }: DesignText,
  fits: boolean,
): string[] {
  const { source, series } = matched.measurements;
  const columns = Object.keys(series[0]?.periods[0]?.settings ?? {}).filter(
    (name) => !architecture.constants?.some((each) => each.name === name),
  );
  return [
    ...(fits ? direct.flatMap(({ note }) => note ?? []) : []),
    ...(fits ? unansweredFlows(matched).map((name) => `The fit leaves out ${name}, which never gets an answer in ${source}.`) : []),
    ...(columns.length > 0 ? [`Columns of ${source} that name no constant of the design are not used: ${shortList(columns)}.`] : []),
    ...(levels.some(({ load }) => load === null) ? [`${source} does not show the load of the users, so the designed load is used.`] : []),
  ];
}

function designNotes(
  { architecture }: DesignText,
  metrics: readonly MetricPair[],
  objectives: readonly Objective[],
  fits: boolean,
): string[] {
  const cases = [...new Set(metrics.map(({ of }) => of))];
  const isSimulated = metrics.some((each) => each.isSimulated);
  const distant = cases.length > 0 ? architecture.components.filter(isDistant).map(({ id }) => id) : [];
  const flawed = Map.groupBy(cases, ({ flaw }) => flaw);
  const unchecked = architecture.expectations
    .filter((each) => objectives.every(({ expectation }) => expectation !== each))
    .map(({ text }) => `\`${text}\``);
  return [
    ...(unchecked.length > 0 ? [`The verdict does not cover ${shortList(unchecked)}.`] : []),
    ...(distant.length > 0
      ? [`The designed times are without the network distance of ${shortList(distant)}, which the sources do not contain.`]
      : []),
    ...(isSimulated ? ['Designed values that the solver cannot give reliably are from a simulation.'] : []),
    ...[...flawed].flatMap(([flaw, own]) =>
      flaw === null || !fits ? [] : `The fit leaves out ${own.length} of ${cases.length} load levels: ${flaw}.`,
    ),
  ];
}
