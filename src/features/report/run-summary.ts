import {
  bottleneckOf,
  MAX_SHOWN_SATURATION,
  shownSaturationOf,
  shownSaturationSeries,
  shownSaturationText,
  isFallingBehind,
  resourceWord,
  type ShownSaturation,
} from '../../analysis/measure/index.js';
import { isFull, isOverloaded } from '../../catalogue/contracts/metrics/resource.js';
import type { Fault, RunResults } from '../../catalogue/contracts/metrics/results.js';
import { expectationCountText, failsOnGuess, isQualifiedPass, verdictStatement, withFullStop } from '../../analysis/judge/index.js';
import { averageOfKnown, roughlyCounted, wholePercent } from '../../base/index.js';
import { formatQuantity, type Period } from '../../model/index.js';
import { metricText, overallOutcome } from './metric-text.js';
import { unprocessedMessages } from './messages.js';
import { causeOfOutage, recoveryText } from './outages.js';

/** One sentence about a run, and the component that it concerns. */
export interface Remark {
  readonly tone: 'good' | 'bad' | 'neutral';
  readonly text: string;
  /** The component to highlight. Null when the sentence is about a flow or the whole architecture. */
  readonly component: string | null;
  /** The flow or component whose id starts the sentence. */
  readonly subject?: { readonly group: 'flows' | 'components'; readonly id: string };
}

/** Saturation above which waiting dominates: at 80 % an M/M/1 queue quintuples the service time. */
const BUSY = 0.8;
/** Minimum increase of the error ratio that is reported, compared with the time before the faults. */
const NOTABLE_LOSS = 0.005;
/** Standard deviations by which the error ratio of one point must rise. Chance does that far less often than once in a run. */
const BEYOND_NOISE = 5;
/** Seconds for which a peak of saturation lasts, and its least distance from the mean. */
const SUSTAINED = 10;
const NOTABLE_PEAK = 0.05;
/** A lag below this share of its peak is shrinking. */
const PAST_PEAK = 0.99;
const REMARKS = 12;
const RATE_LIMIT = 'rate limit';

/**
 * Summarises a run in sentences with numbers, the worst first: failed expectations, the effect of the faults on each flow and its recovery,
 * and the bottleneck.
 */
export function summaryOf(results: RunResults): readonly Remark[] {
  const unprocessed = unprocessedMessages(results).map((each): Remark => ({ ...each, tone: 'neutral' }));
  const busiest = [...loadRemarks(results), ...growingLag(results), ...unprocessed].map((remark): Remark => ({
    ...remark,
    subject: { group: 'components', id: remark.component ?? '' },
  }));
  return [...failed(results), ...undecided(results), ...merged(losses(results)), ...busiest].slice(0, REMARKS);
}

function failed({ expectations }: RunResults): Remark[] {
  const broken = expectations.filter(({ passed }) => passed === false);
  if (expectations.length > 0 && overallOutcome(expectations) === true) {
    if (expectations.some(isQualifiedPass)) return [{ tone: 'neutral', text: `${expectationCountText(expectations)}.`, component: null }];
    const text = expectations.length === 1 ? 'The expectation holds.' : `All ${expectations.length} expectations hold.`;
    return [{ tone: 'good', text, component: null }];
  }
  return broken.map((each) => ({
    tone: failsOnGuess(each) ? 'neutral' : 'bad',
    text: withFullStop(verdictStatement(each)),
    component: null,
  }));
}

/** The increase of the error ratio of each flow during the faults, and the time of its recovery. */
function losses(results: RunResults): Remark[] {
  const { timeline, flows, faults, run, expectations, outages } = results;
  if (!timeline) return [];
  const allHold = expectations.length > 0 && expectations.every(({ passed }) => passed === true);
  const first = faults.length > 0 ? Math.min(...faults.map(({ at }) => at)) : 0;
  return Object.keys(flows).flatMap((flow): Remark[] => {
    const errors = timeline.series[`flows.${flow}.errors`] ?? [];
    const hasLimit = expectations.some(({ metric, subject }) => subject === flow && (metric === 'availability' || metric === 'errors'));
    const answers = meanOf(timeline.series[`flows.${flow}.throughput`] ?? []) * timeline.step * (run?.replications ?? 1);
    // Steady errors have no start and no recovery.
    const steadyLoss = (): Remark[] => {
      const ratio = flows[flow]?.errors?.value ?? 0;
      const text = `${flow} lost ${formatQuantity(ratio, 'percent')} of its requests throughout the run.`;
      return ratio > NOTABLE_LOSS
        ? [{ tone: allHold && hasLimit ? 'neutral' : 'bad', subject: { group: 'flows', id: flow }, text, component: null }]
        : [];
    };
    if (faults.length === 0 && Math.max(...errors.map((each) => each ?? 0)) <= usualErrorLimit(errors, answers)) return steadyLoss();
    const start = Math.floor(first / timeline.step);
    const throughput = meanOf(timeline.series[`flows.${flow}.throughput`]?.slice(0, start) ?? []);
    const limit = usualErrorLimit(errors.slice(0, start), throughput * timeline.step * (run?.replications ?? 1));
    const degraded = errors.map((each, point) => point >= start && (each ?? 0) > limit);
    const from = degraded.indexOf(true);
    const outage = outages?.[flow]?.at(-1);
    if (from < 0) return outage ? [stall(flow, outage, results, allHold)] : [];
    // A rare flow has no usual errors to compare with, so only an outage blames the fault.
    if (start > 0 && outages?.[flow]?.length === 0 && throughput === 0) return steadyLoss();
    const last = degraded.lastIndexOf(true);
    const worst = Math.max(...errors.slice(from).map((each) => each ?? 0));
    const cause = causeOf(faults, from * timeline.step);
    // A fault can begin in the middle of a point.
    const startedAt = formatQuantity(Math.max(from * timeline.step, cause?.at ?? 0), 'duration');
    // A small loss is no outage.
    const end = outage ?? { until: last + 1 < errors.length ? (last + 1) * timeline.step : null };
    const hasRecovered = end.until !== null;
    const causedAt = formatQuantity(cause?.at ?? 0, 'duration');
    const after = cause === null ? '' : `, after \`${cause.text}\`${causedAt === startedAt ? '' : ` at ${causedAt}`}`;
    return [
      {
        // A loss that the expectations allow is no failure.
        tone: allHold && (hasRecovered || hasLimit) ? 'neutral' : 'bad',
        subject: { group: 'flows', id: flow },
        text: `${flow} lost up to ${formatQuantity(worst, 'percent')} of its requests from ${startedAt} on${after}; ${recoveryText(flow, end, results)}.`,
        component: cause?.component ?? null,
      },
    ];
  });
}

/** Joins the remarks that say the same about several flows. */
function merged(remarks: readonly Remark[]): Remark[] {
  const predicate = ({ text, subject }: Remark): string => text.slice(subject?.id.length);
  return [...Map.groupBy(remarks, (each) => `${each.tone}${predicate(each)}`).values()].flatMap((same): readonly Remark[] => {
    const [first] = same;
    if (!first || same.length === 1) return same;
    const flows = same.map(({ subject }) => subject?.id).join(', ');
    return [{ tone: first.tone, text: `Each of the flows ${flows}${predicate(first)}`, component: first.component }];
  });
}

/** An outage in which requests waited, and did not fail. */
function stall(flow: string, outage: Period, results: RunResults, allHold: boolean): Remark {
  const { fault: cause, prefix } = causeOfOutage(outage, results);
  return {
    tone: allHold && outage.until !== null ? 'neutral' : 'bad',
    subject: { group: 'flows', id: flow },
    text: `${flow} was disrupted after ${prefix}\`${cause?.text ?? 'a fault'}\` at ${formatQuantity(outage.from, 'duration')}; ${recoveryText(flow, outage, results)}.`,
    component: cause?.component ?? null,
  };
}

/** The highest error ratio of a point that chance explains, from the points before the faults and the number of answers in each. */
function usualErrorLimit(before: readonly (number | null)[], answers: number): number {
  const baseline = meanOf(before);
  if (answers === 0) return baseline + NOTABLE_LOSS;
  const requests = answers / (1 - baseline);
  // Errors that are rarer than one among all these requests would not have been seen.
  const ratio = Math.max(baseline, 1 / (1 + requests * before.length));
  // A count of rare errors has a longer upper tail than a normal distribution. The second term corrects for that (Cornish-Fisher).
  const noise = BEYOND_NOISE * Math.sqrt((ratio * (1 - ratio)) / requests) + (((BEYOND_NOISE ** 2 - 1) / 6) * (1 - 2 * ratio)) / requests;
  // The loss of half of the answers counts, however few requests there are.
  return baseline + Math.max(NOTABLE_LOSS, Math.min(noise, (1 - baseline) / 2));
}

function meanOf(points: readonly (number | null)[]): number {
  return averageOfKnown(points) ?? 0;
}

/** The last fault that began before the errors. A point of one second can begin before the fault in it. */
function causeOf(faults: readonly Fault[], from: number): Fault | null {
  return faults.filter(({ at }) => at <= from + 1).sort((a, b) => b.at - a.at)[0] ?? null;
}

/** Every component that was overloaded, or else the fullest one. */
function loadRemarks(results: RunResults): Remark[] {
  const loads = Object.entries(results.components)
    .flatMap(([id, { metrics, resources: own = [] }]): Load[] => {
      const mean = shownSaturationOf(metrics);
      // A component that only waits for another one is no bottleneck.
      if (!mean || bottleneckOf(own)?.waitsFor !== undefined) return [];
      const high = highestOf(results, id);
      // The peaks of a steady state are noise.
      const isNotable =
        high && high.value >= mean.ratio + NOTABLE_PEAK && (results.scenario !== null || (isFull(high.value) && mean.ratio < BUSY));
      // A sustained load decides the rank. The peak is the highest point, as in the charts and on the cards.
      return [{ id, mean, peak: isNotable ? peakOf(results, id, 0) : null, highest: isNotable ? high.value : mean.ratio }];
    })
    .filter(({ highest }) => highest > 0)
    .sort((a, b) => b.highest - a.highest);
  const allHold = results.expectations.length > 0 && overallOutcome(results.expectations) === true;
  // A rate limit is there to be reached, and the expectations say whether its refusals are acceptable.
  const isTrouble = ({ highest, mean }: Load): boolean => highest >= BUSY && !(allHold && mean.resource === RATE_LIMIT);
  return loads
    .filter(({ highest }, index) => index === 0 || isFull(highest))
    .map((load) => ({ tone: isTrouble(load) ? 'bad' : 'neutral', text: `${load.id} ${loadText(load, results)}`, component: load.id }));
}

interface Load {
  readonly id: string;
  readonly mean: ShownSaturation;
  readonly peak: Peak | null;
  readonly highest: number;
}

interface Peak {
  readonly value: number;
  readonly at: number;
}

function loadText({ id, mean, peak, highest }: Load, { components, faults }: RunResults): string {
  const metrics = components[id]?.metrics;
  const exceeded = mean.resource === RATE_LIMIT ? 'throttles its callers:' : 'is overloaded:';
  const full = isOverloaded(highest) ? exceeded : 'is at its limit:';
  const state = isFull(highest) ? full : `has the highest ${metrics?.saturation ? 'saturation' : 'utilisation'},`;
  if (peak) {
    const at = formatQuantity(peak.at, 'duration');
    // The demand of blocked consumers grows with the time for which they hold a message, so its number says little.
    if (peak.value >= MAX_SHOWN_SATURATION && resourceWord(mean.resource ?? '') === 'consumers') {
      const fault = causeOf(
        faults.filter((each) => peak.at < each.at + (each.duration ?? Infinity)),
        peak.at,
      );
      const during = fault ? ` during \`${fault.text}\`` : '';
      return `falls behind${during}: at ${at}, messages arrive over ${MAX_SHOWN_SATURATION} times as fast as its consumers finish them.`;
    }
    return `${state} ${demandText({ ...mean, ratio: Math.min(MAX_SHOWN_SATURATION, peak.value) })} at ${at}, and ${shownSaturationText({ ratio: mean.ratio })} on average.`;
  }
  const queue = metrics?.queue_length?.value ?? 0;
  if (isFull(highest))
    return `${state} ${demandText(mean)} on average${queue >= 1 ? `, with ${metricText(queue, '1')} waiting requests` : ''}.`;
  return highest >= BUSY
    ? `is the bottleneck, ${shownSaturationText(mean)} busy on average: waiting times grow quickly from here.`
    : `${state} ${shownSaturationText(mean)} on average.`;
}

/** A saturation above 100 % is a demand, and no share of the time. */
function demandText(fullness: ShownSaturation): string {
  const { ratio, resource } = fullness;
  if (ratio <= 1 || resource === undefined) return shownSaturationText(fullness);
  return `requests need ${ratio === MAX_SHOWN_SATURATION ? 'over ' : ''}${wholePercent(ratio)} of its ${resourceWord(resource)}`;
}

/** The sustained peak, or a shorter one in which all servers were busy. */
function highestOf(results: RunResults, id: string): Peak | null {
  const [sustained, moment] = [peakOf(results, id, SUSTAINED), peakOf(results, id, 0)];
  if (!results.timeline || !moment || isFull(sustained?.value ?? 0)) return sustained;
  const { series, step } = results.timeline;
  return isOverloaded(series[`components.${id}.utilisation`]?.[Math.round(moment.at / step)] ?? 0) ? moment : sustained;
}

/** The highest mean saturation over some seconds, and its start. */
function peakOf({ timeline }: RunResults, id: string, seconds: number): Peak | null {
  const points = shownSaturationSeries(timeline, id);
  if (!timeline || !points) return null;
  const length = Math.max(1, Math.round(seconds / timeline.step));
  const course = length === 1 ? points : points.slice(length - 1).map((_, point) => meanOf(points.slice(point, point + length)));
  let best = -1;
  for (const [point, value] of course.entries()) if (value !== null && value > (course[best] ?? -1)) best = point;
  const value = course[best];
  return value == null ? null : { value, at: best * timeline.step };
}

function undecided({ expectations }: RunResults): Remark[] {
  return expectations
    .filter(({ passed }) => passed === null)
    .map((each) => ({
      tone: 'neutral',
      text: withFullStop(verdictStatement(each)),
      component: null,
    }));
}

/** The queues whose consumers fall behind. */
function growingLag(results: RunResults): Remark[] {
  return Object.entries(results.components).flatMap(([id, { metrics }]): Remark[] => {
    if (!isFallingBehind(metrics)) return [];
    const lags = results.timeline?.series[`components.${id}.lag`] ?? [];
    const [last, peak] = [lags.at(-1) ?? 0, Math.max(0, ...lags.map((each) => each ?? 0))];
    // The slope is that of the whole run, so it is also positive for a lag that has not drained yet.
    if (results.faults.length > 0 && last > 0 && last < PAST_PEAK * peak)
      return [{ tone: 'bad', text: `${id} has a lag that is past its peak, and not gone at the end of the run.`, component: id }];
    const end = last ? `, to ${roughlyCounted(last, 'message')}` : '';
    return [
      { tone: 'bad', text: `${id} has a lag that grows by ${metricText(metrics.lag_slope?.value ?? null, '1/s')}${end}.`, component: id },
    ];
  });
}
