import { callGraph } from '../../catalogue/contracts/call-graph.js';
import { compiledOf } from '../../analysis/compile.js';
import { BASELINE, disruptionsOf } from '../../analysis/scenarios/experiment.js';
import type { Results } from '../../catalogue/contracts/metrics/results.js';
import { runGapOf } from '../../catalogue/contracts/metrics/run-gap.js';
import { healthCheckOf } from '../../catalogue/kinds/edge/load_balancer/settings.js';
import { componentAt, viewOf } from '../../catalogue/contracts/view.js';
import { omissionsFor } from '../../catalogue/contracts/scenarios/omissions.js';
import {
  isKind,
  property,
  type Architecture,
  type Component,
  type Expectation,
  type FaultEvent,
  type Scenario,
} from '../../model/index.js';
import { sourceRates, visits } from '../../queueing/network/index.js';

/** A scenario name that cannot occur in a design, because it is not valid in the language. */
const TRIAL = '(trial)';

/** Seconds before a fault. Stores are full from the start, and queues fill within a moment. */
export const BEFORE = 2;

/** A design with one scenario, whose fault lasts to the end. */
export interface Trial {
  readonly architecture: Architecture;
  readonly scenario: string;
  readonly event: FaultEvent;
  readonly duration: number;
}

export function trialOf(
  architecture: Architecture,
  event: FaultEvent,
  others: readonly FaultEvent[],
  duration: number,
  expectations: readonly Expectation[] = architecture.expectations,
): Trial {
  const scenario: Scenario = {
    name: TRIAL,
    title: null,
    properties: Object.assign(Object.create(null) as Record<string, never>, { duration }),
    load: [],
    events: [event, ...others],
    expectations,
    source: event.source,
    nameSource: event.source,
  };
  return { architecture: { ...architecture, scenarios: [scenario] }, scenario: TRIAL, event, duration };
}

export function eventAt(component: Component, fault: string, part: string | null, index: number | null, amount: number | null): FaultEvent {
  return {
    at: BEFORE,
    duration: null,
    fault,
    target: { component: component.id, part, index },
    other: null,
    amount,
    source: component.nameSource,
  };
}

/** The names that kinds have for one of their machines. Without parts, the whole component fails. */
const MACHINES: readonly (readonly [part: string | null, index: number | null])[] = [
  ['primary', null],
  ['broker', 1],
  ['node', 1],
  ['replica', 1],
  [null, null],
];

/** All single faults, each permanent: one machine of every component that is not managed, every external service, every zone and every region. */
export function singleFaults(architecture: Architecture): readonly FaultEvent[] {
  const compiled = compiledOf(architecture);
  const felt = (event: FaultEvent): boolean => typeof disruptionsOf(event, compiled) !== 'string';
  return architecture.components.flatMap((component): FaultEvent[] => {
    if (isKind(component, 'region')) {
      const zones = Number(property(component, 'zones') ?? 0);
      const each = Array.from({ length: zones }, (_, zone) => eventAt(component, 'fail', 'zone', zone + 1, null));
      return [...each, eventAt(component, 'fail', null, null, null)].filter((event) => hits(event, architecture));
    }
    // The machines of a managed service are not visible to its users.
    if (isKind(component, 'source') || property(component, 'managed') === true) return [];
    if (compiled.builder.stations(component.id).length === 0) return [];
    const machine = MACHINES.map(([part, index]) => eventAt(component, 'fail', part, index, null)).find(felt);
    return machine ? [machine] : [];
  });

  /** Skips zones and regions without components. */
  function hits(event: FaultEvent, whole: Architecture): boolean {
    const disruptions = disruptionsOf(event, compiledOf(whole));
    return typeof disruptions !== 'string' && disruptions.length > 0;
  }
}

/** Maximum reaction time that is simulated, in seconds and in requests. */
const PATIENCE = { seconds: 240, requests: 6e5 };

/** Seconds between two decisions of the autoscaler, in addition to its own delay. */
const LOOK = 15;

/** The reaction time of a design to a fault in seconds. `scales` is true when it is long enough for autoscaling. */
export interface Reaction {
  readonly seconds: number;
  readonly scales: boolean;
}

/**
 * The slowest takeover, DNS failover, rebalance or health check that the fault involves: over all components when a region fails, otherwise over the
 * component and its callers. The slowest autoscaler is added when the load is low enough to simulate that time.
 */
export function reactionOf(architecture: Architecture, solved: Results, event: FaultEvent): Reaction {
  const takes = Math.min(PATIENCE.seconds, Math.max(0, ...takeovers(architecture, solved, event), ...handovers(architecture, event)) + 5);
  const scaling = Math.max(0, ...architecture.components.map(scalingDelay));
  const all = takes + scaling;
  const scales = scaling > 0 && all <= PATIENCE.seconds && all * rateOf(solved) <= PATIENCE.requests;
  return { seconds: scales ? all : takes, scales: scales || scaling === 0 };
}

function takeovers(architecture: Architecture, solved: Results, { target }: FaultEvent): readonly number[] {
  const { components } = architecture;
  const lost = componentAt(architecture, target.component);
  if (!lost || isKind(lost, 'region')) return components.flatMap((each) => [takeoverOf(each, solved), noticedBy(each, solved)]);
  const callers = new Set(callGraph(architecture).callers(lost.id));
  return [takeoverOf(lost, solved), ...components.flatMap((each) => (callers.has(each.id) ? noticedBy(each, solved) : []))];
}

/** Multiple of the usual time of a message after which missing consumers show in the lag. */
const MESSAGE_TIMES = 3;

/** For each consumer group that loses a machine: seconds until its other consumers have taken over, and have processed messages. */
function handovers(architecture: Architecture, event: FaultEvent): readonly number[] {
  const compiled = compiledOf(architecture);
  const disruptions = disruptionsOf(event, compiled);
  const effects = typeof disruptions === 'string' ? [] : disruptions.flatMap((each) => each.effects);
  const { network } = compiled;
  if (!network.logs?.length) return [];
  const offered = visits(network, sourceRates(network, BASELINE), () => 0);
  return network.logs.flatMap(({ groups, competing }, log) =>
    groups.flatMap(({ station, missedAfter = 0, rebalance }, group) => {
      const { rate = 0, work = [] } = offered.logs[log] ?? {};
      if (rate === 0 || !effects.some((effect) => effect.effect === 'down' && effect.station === station)) return [];
      return (competing ? 0 : missedAfter + rebalance) + (MESSAGE_TIMES * (work[group] ?? 0)) / rate;
    }),
  );
}

/** Seconds until another machine of the component takes over. */
function takeoverOf(component: Component, solved: Results): number {
  if (isKind(component, 'dns')) return 0;
  const metrics = solved.components[component.id]?.metrics ?? {};
  const takeover = metrics.takeover_time ? metrics.takeover_time.value : property(component, 'takeover');
  return Math.max(metrics.failover_time?.value ?? 0, typeof takeover === 'number' ? takeover : 0);
}

/** Seconds until the component stops calling a failed callee. */
function noticedBy(component: Component, solved: Results): number {
  if (isKind(component, 'load_balancer')) return detection(healthCheckOf(viewOf<'load_balancer'>(component)));
  if (!isKind(component, 'dns')) return detection(property(component, 'health_check'));
  // DNS with a single target has no failover.
  return solved.components[component.id]?.metrics.failover_time?.value ?? 0;
}

function scalingDelay(component: Component): number {
  const scaling = property(component, 'scaling');
  return typeof scaling === 'object' && 'delay' in scaling ? Number(scaling.delay) + LOOK : 0;
}

function detection(check: unknown): number {
  if (typeof check !== 'object' || check === null || !('interval' in check) || !('failures' in check)) return 0;
  return Number(check.interval) * Number(check.failures) || 0;
}

/** The values of a time series in a time range. Values are null where nothing was recorded. */
export function courseFrom(results: Results, series: string, from: number, until = Infinity): readonly (number | null)[] {
  const { timeline } = results;
  if (!timeline) return [];
  return (timeline.series[series] ?? []).filter((_, step) => step * timeline.step >= from && (step + 1) * timeline.step <= until);
}

/** The settings of one simulation. */
export interface Run {
  readonly architecture: Architecture;
  readonly scenario: string | null;
  readonly replications: number;
  /** Seconds. */
  readonly duration: number;
}

export function runOf({ architecture, scenario, duration }: Trial): Run {
  return { architecture, scenario, replications: 1, duration };
}

/** Minimum number of responses of a flow for a verdict. */
export const VERDICT = 300;

/**
 * Minimum and maximum duration of a run in seconds. Random failures (`mtbf`) within days are not simulated; the structural availability
 * covers them.
 */
const SECONDS = [3, 300] as const;

/**
 * Seconds until the rarest flow has the given number of responses, within the limits of `SECONDS`. Queues have built up during the reaction
 * time.
 */
export function lengthOf(solved: Results, answers: number): number {
  const rates = Object.values(solved.flows).flatMap(({ throughput }) => (throughput?.value ? [throughput.value] : []));
  const rarest = rates.length > 0 ? Math.min(...rates) : Infinity;
  return Math.min(SECONDS[1], Math.max(SECONDS[0], answers / rarest));
}

/** Total throughput of all flows, in requests per second. */
export function rateOf(solved: Results): number {
  return Object.values(solved.flows).reduce((sum, { throughput }) => sum + (throughput?.value ?? 0), 0);
}

/** The reason why the metrics of a run prove nothing. Null for a complete run. */
export function problemOf(run: Results): string | null {
  const gap = runGapOf(run);
  if (!gap) return omissionsFor(null, run)[0] ?? null;
  return gap.cause === 'aborted' ? 'the run was aborted, because too much work had accumulated' : 'the run could not be simulated';
}
