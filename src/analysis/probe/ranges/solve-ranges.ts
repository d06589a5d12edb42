// Computes the likely range of each metric that rests on default service times and sizes, such as "p99 is 20 to 80 ms". Each such default
// is a guess with a typical value (its centre) and a realistic range.
//
// The design is solved with the guesses of one group of components at each end of their ranges, and all others at their centres. The
// changes are taken as independent, so they add in squares. So does the uncertainty of a fit, a value that calibration has derived from
// measurements. A narrow range is dropped.
import { lazy, sum } from '../../../base/index.js';
import type { Architecture, Component, Flow } from '../../../model/index.js';
import { resultsWithRanges, type LikelyRanges, type MetricRanges } from './likely-ranges.js';
import type { FitRange, MetricValues, MetricValue, RunResults } from '../../../catalogue/contracts/metrics/results.js';
import { guessesIn } from '../../../catalogue/kinds/default-values.js';
import { dailyPeak } from '../../../queueing/network/index.js';
import { solveCandidate } from '../../judge/solve.js';
import type { FigureGuess } from '../guesses/guess.js';
import { measuredDefaultGuesses } from '../guesses/measured-defaults.js';
import { designWithGuessSettings, type GuessSetting } from '../guesses/evaluator.js';
import { factorRange } from '../../measure/origins/fit-ranges.js';
import { metricsByPlace } from '../../measure/results/metric-places.js';

/** A larger design has no likely ranges, because solving its variants would cause a noticeable delay. */
export const MAX_RANGED_COMPONENTS = 100;
/**
 * The budget: the number of groups of guesses times the components of the design. Guesses in one group move together, which widens a range.
 */
const COMPONENT_GROUP_BUDGET = 200;
const MAX_GROUPS = 6;
/** A range is shown only when its upper end exceeds its lower end by this factor. */
export const MIN_LIKELY_RANGE_FACTOR = 1.4;
/** A saturation that stays below this has no range. */
export const MIN_RANGED_SATURATION = 0.05;

const RANGED_METRICS = /^(?:saturation|utilisation|mean|p\d+|makespan|capacity|replicas_needed|instances|busy_instances|cost)$/;

type MetricReading = Pick<MetricValue, 'value' | 'unit' | 'unbounded' | 'overloaded' | 'withTimeouts' | 'fitRange'>;
type Signal = { readonly aborted: boolean } | undefined;

export function hasLikelyRanges(design: Architecture): boolean {
  return design.components.length <= MAX_RANGED_COMPONENTS && guessesIn(design).length > 0;
}

/** Solved or simulated results with their likely ranges. Those of a scenario stay as they are. */
export function withLikelyRanges(design: Architecture, results: RunResults, signal?: Signal): RunResults {
  return resultsWithRanges(results, likelyRangesOf(design, results, signal));
}

/** Null without any guess, and after an abort. */
export function likelyRangesOf(design: Architecture, results: RunResults, signal?: Signal): LikelyRanges | null {
  if (results.scenario !== null || results.error !== undefined || !hasLikelyRanges(design)) return null;
  const guesses = measuredDefaultGuesses(design);
  // The results already have the uncertainty of fits as `fitRange`, so the variants are solved without it.
  const unfitted = { ...design, components: design.components.map(withoutFit) };
  const solve = (settings: readonly GuessSetting[]): RunResults =>
    solveCandidate(designWithGuessSettings(unfitted, settings), results.run?.atDailyPeak && dailyPeak);
  const alternatives = groupsOf(guesses, Math.min(MAX_GROUPS, Math.floor(COMPONENT_GROUP_BUDGET / design.components.length))).flatMap(
    (group) =>
      (['unfavourable', 'favourable'] as const).map((end) =>
        guesses.map((guess) => ({ guess, value: guess[group.includes(guess) ? end : 'typical'] })),
      ),
  );
  const solved: RunResults['expectations'][] = [];
  const tables: Map<string, MetricValues>[] = [];
  const isSolved = [results, ...results.expectations].every(({ engine }) => engine === 'solver');
  const centres = guesses.filter(({ typical, assumed }) => typical !== assumed).map((guess) => ({ guess, value: guess.typical }));
  const written = lazy(() => (isSolved ? results : solve([])));
  for (const changes of [[], centres, ...alternatives]) {
    if (signal?.aborted === true) return null;
    const variant = changes.length === 0 ? written() : solve(changes);
    // The metrics are collected at once, by place (a flow, a component and so on). A variant can reuse those of the previous one only until
    // the next is compiled.
    tables.push(metricsByPlace(variant));
    solved.push(variant.expectations);
  }
  const deadlines = new Map(design.flows.map((flow) => [`flow ${flow.name}`, deadlineOf(flow)]));
  const rangesOf = (metrics: MetricValues, place: string): MetricRanges =>
    Object.entries(metrics).flatMap(([name, metric]) => {
      // The name is tested first, because reading a metric of a variant can compute it.
      if (!RANGED_METRICS.test(name)) return [];
      const range = rangeOf(
        name,
        metric,
        tables.map((other) => other.get(place)?.[name]),
        deadlines.get(place),
      );
      return range ? [[name, range] as const] : [];
    });
  return {
    metrics: new Map([...metricsByPlace(results)].map(([place, metrics]) => [place, rangesOf(metrics, place)])),
    expectations: results.expectations.map((each, at) =>
      rangeOf(
        each.metric ?? '',
        each,
        solved.map((expectations) => expectations[at]),
        deadlines.get(`flow ${each.subject ?? ''}`),
      ),
    ),
  };
}

/** Seconds after which the timeouts of its origin end a request. Infinity when a retry or another step can follow them. */
function deadlineOf({ steps }: Flow): number {
  return sum(
    steps.map((step) =>
      step.step === 'call' && !step.options.retries && !step.onFailure && !step.onMiss ? (step.options.timeout ?? Infinity) : Infinity,
    ),
  );
}

function withoutFit(component: Component): Component {
  const { fitted, ...rest } = component;
  return fitted ? rest : component;
}

/**
 * Divides the guesses into at most `most` groups. The operations of a component share its code and its data, so they are in one group.
 * Consecutive components go to different groups.
 */
function groupsOf(guesses: readonly FigureGuess[], most: number): FigureGuess[][] {
  const ids = [...new Set(guesses.map(({ component }) => component))];
  return [...Map.groupBy(guesses, ({ component }) => ids.indexOf(component) % most).values()];
}

function numberOf(reading: MetricReading | undefined): number | null {
  return reading?.value ?? ((reading?.unbounded ?? reading?.overloaded) ? Infinity : null);
}

/** `solved` has the metric with the defaults, at the centre of the guesses, and in each alternative. */
function rangeOf(name: string, shown: MetricReading, solved: readonly (MetricReading | undefined)[], deadline = Infinity): FitRange | null {
  const value = numberOf(shown);
  const usual = numberOf(solved[0]);
  if (!RANGED_METRICS.test(name) || value === null || usual === null) return null;
  // A latency of answered requests alone would hide an overload, so `withTimeouts` is preferred. An unknown value counts as Infinity, which
  // leaves the range without an upper end.
  const [centre = usual, ...values] = solved.slice(1).map((each) => each?.withTimeouts?.value ?? each?.value ?? Infinity);
  const isScalable = (each: number): boolean => each > 0 && each < Infinity;
  const endsWith = (all: readonly number[]): [number, number] => {
    const [least, most] = centre === Infinity ? [Math.min(...all), null] : (factorRange(centre, centre, all) ?? [centre, centre]);
    return [Math.min(least, usual), Math.max(most ?? Infinity, usual)];
  };
  if (!isNotable(...endsWith(values))) return null;
  const fitted = isScalable(value) && centre < Infinity ? (shown.fitRange ?? []).map((end) => (centre * (end ?? Infinity)) / value) : [];
  const [least, most] = endsWith([...values, ...fitted]);
  // The range is solved, so it is scaled by the ratio of the reported value, which may be simulated, to the solved one.
  const scale = isScalable(value) && isScalable(usual) ? value / usual : 1;
  const low = Math.min(value, scale * least);
  const longest = shown.unit === 's' && most < Infinity ? deadline : Infinity;
  const high = Math.max(value, Math.min(name === 'utilisation' ? 1 : longest, scale * most));
  if (shown.unit === 'ratio' && high < MIN_RANGED_SATURATION) return null;
  const whole = name === 'replicas_needed' ? Math.round : Number;
  return [whole(low), high < Infinity ? whole(high) : null];
}

function isNotable(low: number, high: number): boolean {
  return high > MIN_LIKELY_RANGE_FACTOR * low && high - low > 1e-9;
}
