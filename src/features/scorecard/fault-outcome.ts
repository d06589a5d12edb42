/** The outcome of one simulated fault: its objectives, its outage and its lost writes. */
import { averageOfKnown } from '../../base/index.js';
import { compiledOf } from '../../analysis/compile.js';
import { deliveriesOf } from '../../analysis/scenarios/consumer-lag.js';
import { faultsOf } from '../../analysis/scenarios/experiment.js';
import { isKind, type Architecture, type Expectation } from '../../model/index.js';
import type { MetricValue, Results, StrategyFigures } from '../../catalogue/contracts/metrics/results.js';
import { holds, metricOf } from '../../catalogue/contracts/scenarios/expectations.js';
import { PERCENTILES } from '../../queueing/network/index.js';
import { laggingFlows } from './backlog.js';
import type { FaultTrial } from './card.js';
import type { Objective } from './objectives.js';
import { isServed, isUsualLoss, servedAfter, unservedIn } from './outage.js';
import { isStoreObjective } from './store-objectives.js';
import { BEFORE, courseFrom, problemOf, type Trial } from './trials.js';
import { lossOf } from './wording.js';

/** A simulated fault. */
export interface FaultRun {
  readonly trial: Trial;
  readonly run: Results;
  /** Seconds that the design has to react. */
  readonly reaction: number;
  /** The strategy in the design, of each plan for this fault. */
  readonly plans: readonly StrategyFigures[];
}

/** The objectives of flows, queues and stores that fail without a fault. */
export function leftOutOf(objectives: readonly Objective[], architecture: Architecture): string[] {
  return objectives.flatMap(({ expectation, result }) =>
    (expectation.subjectKind === 'flow' || isStoreObjective(expectation, architecture)) && result.passed === false ? expectation.text : [],
  );
}

/** The objectives that the run without a fault misses, or meets by chance. */
export function doubtfulOf(objectives: readonly Objective[], run: Results): string[] {
  return objectives.flatMap(({ expectation, solved }) => {
    if (solved.passed === true && !solved.provisional) return [];
    const { value = null, ci = null } = metricOf(expectation, run) ?? {};
    const isMissed = value !== null && [value, ...(ci ?? [])].some((each) => !holds(each, expectation.comparison, expectation.limit));
    return isMissed && value !== (expectation.metric === 'availability' ? 1 : 0) ? expectation.text : [];
  });
}

/** A fault is not blamed for a `doubtful` objective while its flow is served. */
export function outcomeOf(fault: FaultRun, solved: Results, leftOut: readonly string[], doubtful: readonly string[]): FaultTrial {
  const { trial, run, reaction, plans } = fault;
  const { architecture } = trial;
  const from = BEFORE + reaction;
  const problem = problemOf(run);
  const lagging = laggingFlows(run, solved, from);
  const ofFlows = architecture.flows.flatMap(({ name }, index) => {
    const expected = architecture.expectations.filter(
      ({ text, subject, subjectKind, metric }) =>
        subjectKind === 'flow' && subject === name && metric !== 'throughput' && !leftOut.includes(text),
    );
    const keepsUp = !lagging.includes(name);
    if (expected.length === 0) return [{ text: `${name} is served`, flow: name, holds: keepsUp && isServed(name, run, solved, from) }];
    const stated = expected.map((each) => {
      const outcome = holdsAfter(each, name, run, solved, from);
      const isChance = outcome === false && doubtful.includes(each.text) && isServed(name, run, solved, from) !== false;
      return { text: each.text, holds: isChance ? null : outcome };
    });
    const hasConsumers = deliveriesOf(compiledOf(architecture).network.flows[index]?.body).length > 0;
    return hasConsumers ? [...stated, { text: `the consumers of ${name} keep up`, flow: name, holds: keepsUp }] : stated;
  });
  const ofStores = (architecture.scenarios[0]?.expectations ?? []).flatMap((each, index) => {
    if (!isStoreObjective(each, architecture) || leftOut.includes(each.text)) return [];
    const passed = run.expectations[index]?.passed ?? null;
    return { text: each.text, holds: passed === false && doubtful.includes(each.text) ? null : passed };
  });
  const objectives = [...ofFlows, ...ofStores];
  const stores = [...lossesOf(fault)].map(([component, lostWrites]) => ({ component, lostWrites }));
  const counts = stores.flatMap(({ lostWrites }) => lostWrites.value ?? []);
  const [slowest] = plans.toSorted((a, b) => (b.rto.value ?? Number.MAX_VALUE) - (a.rto.value ?? Number.MAX_VALUE));
  return {
    fault: faultsOf(architecture.scenarios[0] ?? null)[0]?.text ?? '',
    component: trial.event.target.component,
    // A run that ended early can break an objective, but cannot show that it holds.
    objectives: objectives.map((each) => (problem !== null && each.holds ? { ...each, holds: null } : each)),
    servedAfter: problem === null && lagging.length === 0 ? servedAfter(architecture, run, solved) : null,
    lostWrites: counts.length > 0 ? counts.reduce((sum, each) => sum + each, 0) : null,
    losses: stores.filter(({ lostWrites }) => lostWrites.value !== 0).sort((a, b) => compareLosses(a.lostWrites, b.lostWrites)),
    ...(slowest && { recovery: { plan: slowest.plan, rto: slowest.rto } }),
    ...(problem === null ? {} : { problem }),
  };
}

/**
 * The lost writes of each store in a fault. A store counts those of its own failover, and a plan those that had not reached the other
 * region. The same writes can be in both numbers, so the larger one counts.
 */
export function lossesOf({ trial, run, plans }: FaultRun): ReadonlyMap<string, MetricValue> {
  const losses = new Map<string, MetricValue>();
  for (const component of trial.architecture.components) {
    const metrics = run.components[component.id]?.metrics;
    const own = metrics?.lost_writes ?? metrics?.lost_messages;
    // A store without calls has no value, and loses nothing.
    if (own && (own.value !== null || own.lacks === 'mechanism') && !isKind(component, 'disaster_recovery')) losses.set(component.id, own);
  }
  for (const { store, lostWrites } of plans.flatMap(({ stores = [] }) => stores)) {
    const own = losses.get(store);
    if (!own || compareLosses(lostWrites, own) < 0) losses.set(store, lostWrites);
  }
  return losses;
}

/** Sorts losses from the largest to the smallest. An unknown loss is larger than none. */
export function compareLosses(a: MetricValue, b: MetricValue): number {
  const [first = 0, second = 0] = [a, b].map((loss) => lossOf(loss) ?? Number.MIN_VALUE);
  return first === second ? 0 : second - first;
}

/**
 * Evaluates an expectation over the time after the reaction. Percentiles that the timeline does not contain are evaluated over the whole
 * run.
 */
function holdsAfter(expectation: Expectation, flow: string, run: Results, solved: Results, from: number): boolean | null {
  const { metric, comparison, limit } = expectation;
  const unserved = unservedIn(flow, run, solved, from);
  if (unserved === null) return null;
  // A short run can miss a limit through the usual errors alone.
  const missed = unserved > 0 && isUsualLoss(flow, run, solved, from) ? null : false;
  if (metric === 'availability') return holds(1 - unserved, comparison, limit) || missed;
  if (metric === 'errors') return holds(unserved, comparison, limit) || missed;
  // An unanswered request has no latency, so the expectation fails.
  if (unserved >= 1) return false;
  // The timeline has the latencies of answered requests only.
  const late = run.flows[flow]?.[metric]?.withTimeouts?.value ?? null;
  const beyond = 1 - (Object.entries(PERCENTILES).find(([name]) => name === metric)?.[1] ?? 1);
  const isLate = late !== null && unserved > beyond && !holds(late, comparison, limit);
  if (isLate && missed === false) return false;
  const value = metric === 'p99' ? averageOfKnown(courseFrom(run, `flows.${flow}.p99`, from)) : (run.flows[flow]?.[metric]?.value ?? null);
  if (value === null) return null;
  if (!holds(value, comparison, limit)) return false;
  const isWithin = metric === 'p99' && value < limit ? isTailWithin(limit, flow, run, from) : true;
  return isLate && isWithin ? null : isWithin;
}

/** Standard deviations by which the slow steps must outnumber the expected ones to break an objective. */
const SIGNIFICANT = 2;

/**
 * Tests the 99th percentile of all steps from `from` on. With few requests, the mean of the steps' own percentiles is far too low: that of
 * ten requests is their maximum. So the steps above the limit are counted, and compared with their number when 1 % of the requests are
 * above it. Null when chance can explain the excess.
 */
function isTailWithin(limit: number, flow: string, run: Results, from: number): boolean | null {
  const rates = courseFrom(run, `flows.${flow}.throughput`, from);
  let [slow, expected, variance] = [0, 0, 0];
  for (const [index, p99] of courseFrom(run, `flows.${flow}.p99`, from).entries()) {
    const chance = chanceOfSlowStep((rates[index] ?? 0) * (run.timeline?.step ?? 1));
    slow += Number((p99 ?? 0) > limit);
    expected += chance;
    variance += chance * (1 - chance);
  }
  return slow <= expected ? true : slow > expected + SIGNIFICANT * Math.sqrt(variance) ? false : null;
}

/** Probability that more than 1 % of some requests are slow, when each is with a probability of 1 % (Poisson). */
function chanceOfSlowStep(requests: number): number {
  const mean = requests / 100;
  if (mean > 100) return 0.5;
  let [term, atMost] = [Math.exp(-mean), 0];
  for (let count = 0; count <= mean; term *= mean / ++count) atMost += term;
  return 1 - atMost;
}
