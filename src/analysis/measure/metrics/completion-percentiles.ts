// Gives a followed flow its completion percentiles: the time from the start of a request until its last asynchronous stage has ended. A full
// simulation measures them. The solver only finds that one grows without end, because the waits of successive stages depend on each other.
// A stage that the simulator cannot follow, such as the wait in a window, makes the measured time a lower bound.
import { sumBy } from '../../../base/index.js';
import { callPathTo, callRowsOf } from '../../../catalogue/contracts/call-table.js';
import { completionPercentileOf } from '../../../catalogue/contracts/metrics/completion-metrics.js';
import { unknownEstimate, unmodelledEstimate } from '../../../catalogue/contracts/metrics/estimate.js';
import type { MetricValues } from '../../../catalogue/contracts/metrics/results.js';
import { standardKindNamed, metricValue } from '../../../catalogue/contracts/metrics/units.js';
import { prefetchedTime } from '../../../catalogue/kinds/messaging/message_queue/prefetched-trips.js';
import { advised, copyTable, type Architecture, type Flow } from '../../../model/index.js';
import {
  childSteps,
  PERCENTILES,
  type CompletionMeasure,
  type GroupMeasure,
  type MeasuredEstimate,
  type Network,
  type NetworkMeasurements,
  type ProgramStep,
} from '../../../queueing/network/index.js';
import { flowWorkOf } from '../completion.js';
import type { MetricContext } from './component.js';
import { FULL_RUN_ADVICE } from './shortcut-gaps.js';

type Percentile = keyof CompletionMeasure;

const NEEDS_RUN: MeasuredEstimate = {
  ...unknownEstimate('only a simulation follows a request through its stages'),
  lacks: 'simulation',
};
const NEEDS_FULL_RUN: MeasuredEstimate = {
  ...unknownEstimate(advised('only a full run follows a request through its stages', FULL_RUN_ADVICE)),
  accuracy: 'simulated',
};

/** Adds the completion percentiles to the metrics of a flow. A flow that is not followed has none. */
export function withCompletionPercentiles(metrics: MetricValues, name: string, { compiled, measurements }: MetricContext): MetricValues {
  const { architecture, network } = compiled;
  const index = network.followedFlows?.find((flow) => network.flows[flow]?.name === name);
  const flow = index === undefined ? undefined : architecture.flows.find((each) => each.name === name);
  if (index === undefined || !flow) return metrics;
  const measured = measurements.flows[index]?.completion;
  const unfollowed = unfollowedStageOf(flow, network.flows[index]?.body, architecture, network);
  const estimateOf = (percentile: Percentile): MeasuredEstimate => {
    if (measurements.error !== undefined) return unknownEstimate(measurements.error);
    if (measurements.engine === 'solver') return endlessCompletionOf(network, measurements, index, percentile) ?? NEEDS_RUN;
    if (!measured) return NEEDS_FULL_RUN;
    // A run that follows the records has the whole round trips.
    const own = delayedBy(measured[percentile], measurements.anomalies ? 0 : omittedTripSeconds(flow, architecture));
    if (unfollowed === null || own.value === Infinity) return own;
    return { ...unmodelledEstimate(unfollowed, { ...own, value: own.ci?.[0] ?? own.value ?? own.atLeast ?? null }), accuracy: 'simulated' };
  };
  const $fates = measurements.flows[index]?.fates;
  const all = copyTable(metrics);
  for (const declared of standardKindNamed(architecture, 'flow')?.metrics ?? []) {
    const percentile = completionPercentileOf(declared.name);
    if (percentile) all[declared.name] = { ...metricValue(estimateOf(percentile), 's'), ...($fates && { $fates }) };
  }
  return all;
}

/** The first wait of a flow at which the simulator loses track of a request. Null without one. */
function unfollowedStageOf(flow: Flow, program: ProgramStep | undefined, design: Architecture, network: Network): string | null {
  const window = network.windows?.find(({ owner }) => callRowsOf(flow).some(({ call }) => call.to === owner));
  if (window) return `the wait of single events in the window of ${window.owner}, which its \`result_delay\` covers`;
  const [poller] = flowWorkOf(flow, design).polledBy;
  if (poller !== undefined) return `the time until ${poller} takes the rows of ${flow.name}`;
  const batch = program && findStep(program, (step) => step.do === 'collect' && findStep(step, isStageStart) !== undefined);
  return batch?.do === 'collect'
    ? `the asynchronous work behind the batches of ${network.buffers?.[batch.buffer]?.owner ?? flow.name}`
    : null;
}

function isStageStart(step: ProgramStep): boolean {
  return (step.do === 'spawn' && step.isStage === true) || (step.do === 'publish' && step.deliveries.length > 0);
}

function findStep(root: ProgramStep, test: (step: ProgramStep) => boolean): ProgramStep | undefined {
  // The loop also visits the steps that it adds.
  const steps = new Set([root]);
  for (const step of steps) {
    if (test(step)) return step;
    for (const child of childSteps(step)) steps.add(child);
  }
  return undefined;
}

/** The network omits the time in which a prefetched message travels. This is the largest sum of these times on one path. */
function omittedTripSeconds(flow: Flow, design: Architecture): number {
  return Math.max(0, ...callRowsOf(flow).map((row) => sumBy(callPathTo(row), ({ call }) => prefetchedTime(call, design))));
}

function delayedBy(estimate: MeasuredEstimate, seconds: number): MeasuredEstimate {
  const { value, ci } = estimate;
  return value === null ? estimate : { ...estimate, value: value + seconds, ci: ci && [ci[0] + seconds, ci[1] + seconds] };
}

/**
 * The infinite value of a percentile when, in the solved steady state, enough requests meet a queue that grows without end. Null when
 * that is not certain.
 */
export function endlessCompletionOf(
  network: Network,
  solved: NetworkMeasurements,
  flow: number,
  percentile: Percentile,
): MeasuredEstimate | null {
  const own = solved.flows[flow]?.latency[percentile];
  if (own && isEndless(own)) return own;
  const program = network.flows[flow]?.body;
  for (const { step, share } of program ? certainPublicationsOf(program, 1) : []) {
    // A job of a high priority can pass a backlog.
    const groups = step.job ? [] : step.deliveries.flatMap(({ group }) => solved.logs?.[step.log]?.groups[group] ?? []);
    const endless = groups.find((group) => share * endlessShareOf(group) > (1 - PERCENTILES[percentile]) * (1 - ROUNDING));
    if (endless) return endless.latency.p999;
  }
  return null;
}

const ROUNDING = 1e-9;

function isEndless({ value, doubt }: MeasuredEstimate): boolean {
  return value === Infinity && !doubt;
}

/** The least share of the messages of a group that are never processed, or whose wait grows without end. */
function endlessShareOf({ latency }: GroupMeasure): number {
  return Math.max(0, ...Object.entries(PERCENTILES).map(([name, rank]) => (isEndless(latency[name as Percentile]) ? 1 - rank : 0)));
}

interface Publication {
  readonly step: Extract<ProgramStep, { readonly do: 'publish' }>;
  /** The share of the requests that publish the message, unless they have failed before. */
  readonly share: number;
}

/** The publications whose share the program states. Those behind a cache, a batch or a fallback are left out. */
function certainPublicationsOf(step: ProgramStep, share: number): Publication[] {
  const inside = (steps: readonly ProgramStep[]): Publication[] => steps.flatMap((each) => certainPublicationsOf(each, share));
  if (step.do === 'publish') return [{ step, share }, ...inside(childSteps(step))];
  if (step.do === 'choose') return step.choices.flatMap((way) => certainPublicationsOf(way.step, share * way.probability));
  if (step.do === 'call') return step.onFailure ? [] : inside([step.body]);
  if (step.do === 'fork') return step.need < step.branches.length ? [] : inside([...new Set(step.branches)]);
  const isCertain = step.do === 'sequence' || (step.do === 'spawn' && step.isStage === true) || (step.do === 'repeat' && step.times >= 1);
  return isCertain ? inside(childSteps(step)) : [];
}
