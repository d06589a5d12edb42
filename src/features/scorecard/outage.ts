/** The outages of the flows of a trial, from its timeline. */
import { averageOfKnown } from '../../base/index.js';
import type { Architecture } from '../../model/index.js';
import type { Results } from '../../catalogue/contracts/metrics/results.js';
import { ODDS, surpriseOf } from '../../catalogue/contracts/scenarios/chance.js';
import { BEFORE, courseFrom } from './trials.js';

/** Additional error ratio that a flow without expectations may have during a fault (our estimate). */
const LOST = 0.01;
/** Share of the usual responses that can be missing by chance. */
const MOST_MISSING = 0.5;

/** True when a flow fails about as rarely as without a fault, from `from` seconds on. Null when nothing was recorded, or when chance can explain the excess. */
export function isServed(flow: string, run: Results, solved: Results, from: number): boolean | null {
  const unserved = unservedIn(flow, run, solved, from);
  if (unserved === null) return null;
  return unserved <= usual(flow, solved) + LOST || (isUsualLoss(flow, run, solved, from) ? null : false);
}

/** True when the errors that a flow has without a fault can explain its unserved requests from `from` seconds on. */
export function isUsualLoss(flow: string, run: Results, solved: Results, from: number): boolean {
  if ((unservedIn(flow, run, solved, from) ?? 1) > MOST_MISSING) return false;
  const step = run.timeline?.step ?? 1;
  const errors = courseFrom(run, `flows.${flow}.errors`, from);
  // A step without answers does not show its number of failures, so it counts with the fewest likely requests (Poisson).
  const expected = (solved.flows[flow]?.throughput?.value ?? 0) * step;
  const fewest = Math.max(1, expected - Math.sqrt(2 * ODDS * expected));
  let [failures, requests] = [0, 0];
  // The mean of the ratios would overrate a failure in a step with few requests.
  for (const [at, rate] of courseFrom(run, `flows.${flow}.throughput`, from).entries()) {
    const [answers, ratio] = [(rate ?? 0) * step, errors[at] ?? 0];
    const failed = ratio < 1 ? (answers * ratio) / (1 - ratio) : fewest;
    failures += failed;
    requests += answers + failed;
  }
  return surpriseOf(failures, requests, usual(flow, solved)) < ODDS;
}

/**
 * Share of a flow's requests without a response in a part of the run. Hanging requests cause no error, but are missing among the responses.
 */
export function unservedIn(flow: string, run: Results, solved: Results, from: number, until = Infinity): number | null {
  const errors = averageOfKnown(courseFrom(run, `flows.${flow}.errors`, from, until));
  const answered = averageOfKnown(courseFrom(run, `flows.${flow}.throughput`, from, until));
  if (errors === null || answered === null) return null;
  const usually = solved.flows[flow]?.throughput?.value ?? null;
  const missing = usually === null || usually === 0 ? 0 : 1 - answered / usually;
  // A small difference in throughput is random.
  return Math.max(errors, missing > MOST_MISSING ? missing : 0);
}

function usual(flow: string, solved: Results): number {
  return solved.flows[flow]?.errors?.value ?? 0;
}

/**
 * The error ratio above which a flow counts as not served: five times the tolerated increase above the usual ratio, and three standard
 * deviations of the binomial distribution for that number of requests.
 */
function unusual(usually: number, requests: number): number {
  const most = Math.min(1, usually + 5 * LOST);
  return most + 3 * Math.sqrt((most * (1 - most)) / Math.max(1, requests));
}

/**
 * Minimum number of requests in a part of the run. With 60, a random loss of half of them is practically impossible in some thousand parts
 * (Poisson).
 */
const ENOUGH = 60;

/** Seconds after the fault until every flow is served as before. Null when one is not until the end. */
export function servedAfter(architecture: Architecture, run: Results, solved: Results): number | null {
  const end = run.run?.simulatedSeconds ?? 0;
  const step = run.timeline?.step ?? 1;
  if (end <= BEFORE) return null;
  let longest = 0;
  for (const { name } of architecture.flows) {
    const rate = solved.flows[name]?.throughput?.value ?? 0;
    const stretch = Math.min(end - BEFORE, Math.max(1, step, rate > 0 ? ENOUGH / rate : 1));
    let last: number | null = null;
    for (let from = BEFORE; from + stretch <= end; from += stretch) {
      const unserved = unservedIn(name, run, solved, from, from + stretch);
      if (unserved !== null && unserved > unusual(usual(name, solved), rate * stretch)) last = from;
    }
    if (last === null) continue;
    // A flow that fails in the last complete part has not recovered.
    if (last + 2 * stretch > end) return null;
    // The outage ends with the last errors of its last part. Hanging requests cause none, so the whole part counts for them.
    const errors = courseFrom(run, `flows.${name}.errors`, last, last + stretch);
    const failing = errors.findLastIndex((ratio) => (ratio ?? 0) > unusual(usual(name, solved), Infinity));
    longest = Math.max(longest, (failing < 0 ? last + stretch : (Math.ceil(last / step) + failing + 1) * step) - BEFORE);
  }
  return longest;
}
