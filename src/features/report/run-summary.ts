import type { Fault, Results } from '../../catalogue/contracts/metrics/results.js';
import { whyText } from '../../catalogue/contracts/scenarios/expectation-text.js';
import { averageOfKnown, groupBy, wholePercent } from '../../base/index.js';
import { formatQuantity, type Period } from '../../model/index.js';
import { metricText, expectationSentence, overallOutcome } from './metric-text.js';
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

/** Utilisation above which waiting dominates: at 80 % an M/M/1 queue quintuples the service time. */
const BUSY = 0.8;
/** Utilisation above which servers count as always busy. */
const SATURATED = 0.98;
/** Minimum increase of the error ratio that is reported, compared with the time before the faults. */
const NOTABLE_LOSS = 0.005;
/** Standard deviations by which the error ratio of one point must rise. Chance does that far less often than once in a run. */
const BEYOND_NOISE = 5;
/** Seconds for which a peak of utilisation lasts, and its least distance from the mean. */
const SUSTAINED = 10;
const NOTABLE_PEAK = 0.05;
const REMARKS = 12;

/**
 * Summarises a run in sentences with numbers, the worst first: failed expectations, the effect of the faults on each flow and its recovery,
 * and the bottleneck.
 */
export function summaryOf(results: Results): readonly Remark[] {
  const busiest = bottleneck(results).map((remark): Remark => ({
    ...remark,
    subject: { group: 'components', id: remark.component ?? '' },
  }));
  return [...failed(results), ...undecided(results), ...merged(losses(results)), ...busiest].slice(0, REMARKS);
}

function failed({ expectations }: Results): Remark[] {
  const broken = expectations.filter(({ passed }) => passed === false);
  if (expectations.length > 0 && overallOutcome(expectations) === true) {
    const text = expectations.length === 1 ? 'The expectation holds.' : `All ${expectations.length} expectations hold.`;
    return [{ tone: 'good', text, component: null }];
  }
  return broken.map((each) => ({
    tone: 'bad',
    text: `${expectationSentence(each)}${whyText(each)}.`,
    component: null,
  }));
}

/** The increase of the error ratio of each flow during the faults, and the time of its recovery. */
function losses(results: Results): Remark[] {
  const { timeline, flows, faults, run, expectations, outages } = results;
  if (!timeline) return [];
  const allHold = expectations.length > 0 && expectations.every(({ passed }) => passed === true);
  const first = faults.length > 0 ? Math.min(...faults.map(({ at }) => at)) : 0;
  return Object.keys(flows).flatMap((flow): Remark[] => {
    const errors = timeline.series[`flows.${flow}.errors`] ?? [];
    const start = Math.floor(first / timeline.step);
    const throughput = meanOf(timeline.series[`flows.${flow}.throughput`]?.slice(0, start) ?? []);
    const limit = usualErrorLimit(errors.slice(0, start), throughput * timeline.step * (run?.replications ?? 1));
    const degraded = errors.map((each, point) => point >= start && (each ?? 0) > limit);
    const from = degraded.indexOf(true);
    const outage = outages?.[flow]?.at(-1);
    if (from < 0) return outage ? [stall(flow, outage, results, allHold)] : [];
    const last = degraded.lastIndexOf(true);
    const worst = Math.max(...errors.slice(from).map((each) => each ?? 0));
    const cause = causeOf(faults, from * timeline.step);
    // A fault can begin in the middle of a point.
    const startedAt = formatQuantity(Math.max(from * timeline.step, cause?.at ?? 0), 'duration');
    // A small loss is no outage, and runs of the first release have none.
    const end = outage ?? { until: last + 1 < errors.length ? (last + 1) * timeline.step : null };
    const hasRecovered = end.until !== null;
    const hasLimit = expectations.some(({ metric, subject }) => subject === flow && (metric === 'availability' || metric === 'errors'));
    const causedAt = formatQuantity(cause?.at ?? 0, 'duration');
    const after = cause === null ? '' : `, after \`${cause.text}\`${causedAt === startedAt ? '' : ` at ${causedAt}`}`;
    return [
      {
        // A loss that the expectations allow is no failure.
        tone: allHold && (hasRecovered || hasLimit) ? 'neutral' : 'bad',
        subject: { group: 'flows', id: flow },
        text: `${flow} lost up to ${formatQuantity(worst, 'percent')} of its requests from ${startedAt} on${after}; ${recoveryText(end)}.`,
        component: cause?.component ?? null,
      },
    ];
  });
}

/** Joins the remarks that say the same about several flows. */
function merged(remarks: readonly Remark[]): Remark[] {
  const predicate = ({ text, subject }: Remark): string => text.slice(subject?.id.length);
  return [...groupBy(remarks, (each) => `${each.tone}${predicate(each)}`).values()].flatMap((same): readonly Remark[] => {
    const [first] = same;
    if (!first || same.length === 1) return same;
    const flows = same.map(({ subject }) => subject?.id).join(', ');
    return [{ tone: first.tone, text: `Each of the flows ${flows}${predicate(first)}`, component: first.component }];
  });
}

/** An outage in which requests waited, and did not fail. */
function stall(flow: string, outage: Period, results: Results, allHold: boolean): Remark {
  const cause = causeOfOutage(outage, results);
  return {
    tone: allHold && outage.until !== null ? 'neutral' : 'bad',
    subject: { group: 'flows', id: flow },
    text: `${flow} was disrupted after \`${cause?.text ?? 'a fault'}\` at ${formatQuantity(outage.from, 'duration')}; ${recoveryText(outage)}.`,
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

/** The component with the highest utilisation, and the consequence. */
function bottleneck(results: Results): Remark[] {
  const busiest = Object.entries(results.components)
    .map(([id, { metrics }]) => ({ id, mean: metrics.utilisation?.value ?? 0, peak: peakOf(results, id) }))
    .sort((a, b) => Math.max(b.mean, b.peak?.value ?? 0) - Math.max(a.mean, a.peak?.value ?? 0))[0];
  if (!busiest || Math.max(busiest.mean, busiest.peak?.value ?? 0) <= 0) return [];
  const { id, mean, peak } = busiest;
  const shown = mean < 0.005 ? '<1%' : wholePercent(mean);
  if (mean >= SATURATED) {
    const queue = results.components[id]?.metrics.queue_length;
    const waiting = queue && queue.value !== null ? ` ${metricText(queue.value, queue.unit)} requests wait on average.` : '';
    return [{ tone: 'bad', text: `${id} is the bottleneck: its servers are always busy (${shown}).${waiting}`, component: id }];
  }
  if (peak && peak.value >= SATURATED && mean < BUSY) {
    const text = `${id} ran out of servers at ${formatQuantity(peak.at, 'duration')}, though it is ${shown} busy on average.`;
    return [{ tone: 'bad', text, component: id }];
  }
  const lagging = results.faults.length === 0 ? growingLag(results) : [];
  if (lagging.length > 0) return lagging;
  // The mean says nothing about the capacity when a fault or a limit keeps requests away.
  const room =
    mean > 0 && results.faults.length === 0 && Object.values(results.flows).every(({ errors }) => (errors?.value ?? 0) < NOTABLE_LOSS)
      ? ` The design reaches its capacity at about ${formatQuantity(1 / mean, 'factor', 2)} this load.`
      : '';
  if (mean >= BUSY) {
    return [{ tone: 'bad', text: `${id} is the bottleneck, ${shown} busy: waiting times grow quickly from here.${room}`, component: id }];
  }
  // The peaks of a steady state are noise.
  const high = results.scenario === null ? null : peakOf(results, id, SUSTAINED);
  if (high && high.value >= mean + NOTABLE_PEAK) {
    const text = `${id} has the highest utilisation, ${wholePercent(high.value)} at ${formatQuantity(high.at, 'duration')} and ${shown} on average.`;
    return [{ tone: high.value >= BUSY ? 'bad' : 'neutral', text, component: id }];
  }
  return [{ tone: 'neutral', text: `${id} has the highest utilisation, ${shown}.${room}`, component: id }];
}

/** The highest mean utilisation over some seconds, or over one point, and its start. */
function peakOf({ timeline }: Results, id: string, seconds = 0): { readonly value: number; readonly at: number } | null {
  const points = timeline?.series[`components.${id}.utilisation`];
  if (!timeline || !points) return null;
  const length = Math.max(1, Math.round(seconds / timeline.step));
  const course = length === 1 ? points : points.slice(length - 1).map((_, point) => meanOf(points.slice(point, point + length)));
  let best = -1;
  for (const [point, value] of course.entries()) if (value !== null && value > (course[best] ?? -1)) best = point;
  const value = course[best];
  return value == null ? null : { value, at: best * timeline.step };
}

function undecided({ expectations }: Results): Remark[] {
  return expectations
    .filter(({ passed }) => passed === null)
    .map(({ text, reason }) => ({
      tone: 'neutral',
      text: `${text} is not known${reason === null ? '' : `: ${reason}`}.`,
      component: null,
    }));
}

/** The queues whose consumers fall behind. Their utilisation can be low, because a consumer without a partition is idle. */
function growingLag(results: Results): Remark[] {
  return Object.entries(results.components).flatMap(([id, { metrics }]): Remark[] => {
    const slope = metrics.lag_slope?.value ?? 0;
    if (slope <= NOTABLE_LOSS * (metrics.throughput?.value ?? 0)) return [];
    return [{ tone: 'bad', text: `${id} is the bottleneck: its lag grows by ${metricText(slope, '1/s')}.`, component: id }];
  });
}
