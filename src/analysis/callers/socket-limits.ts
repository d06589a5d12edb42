// The effects of long-lived connections on the network and on the metrics: a caller without a connection gets no answer.
import type { Architecture, CallStep, Component, Scenario } from '../../model/index.js';
import type { Disruption, Effect, Estimate, Experiment, Step } from '../../queueing/network/index.js';
import type { NetworkBuilder } from '../../catalogue/contracts/behaviour.js';
import { callsOf, originalOf } from '../../catalogue/contracts/call-graph.js';
import type { CompiledDesign } from '../../catalogue/contracts/compiled-design.js';
import { derive } from '../../catalogue/contracts/metrics/estimate.js';
import { MAIN } from '../../catalogue/contracts/primitives/server.js';
import { SOURCE } from '../../catalogue/contracts/primitives/traffic-source.js';
import { durationOf } from '../../catalogue/contracts/scenarios/duration.js';
import { componentAt } from '../../catalogue/contracts/view.js';
import { socketLimitOf, socketsOf, socketsUnder, type Sockets } from './open-sockets.js';
import { connectionsOf, declaresConnections } from './senders.js';

/** The role of the split between the callers that have a connection to a component and those that have none. */
const ADMISSION = 'sockets';

/** The work of a component for a caller that has no connection to it. */
export const NO_SOCKET: Step = { do: 'refuse', probability: 1, cause: 'rejected' };

/** Maximum number of limits that are decided before a call. Each one doubles its steps. */
const MAX_LIMITS = 6;

/** The components that a request has a connection to (true) or not (false), as far as that is decided. */
export type Admissions = ReadonlyMap<string, boolean>;

/**
 * Decides before a call whether its caller has a connection to the callee, because a retry finds a component as full. A call with retries
 * also decides this for the further way of its connection. `compile` gets all decisions.
 */
export function withSocketLimits(
  call: CallStep,
  decided: Admissions | undefined,
  compile: (admissions: Admissions | undefined) => Step,
  net: NetworkBuilder,
): Step {
  const { architecture } = net;
  if (!declaresConnections(architecture)) return compile(decided);
  const open = limitsOnWay(originalOf(call), architecture).filter((id) => !decided?.has(id));
  if (open.length > MAX_LIMITS)
    net.note(`Retries of calls to ${call.to} may pass the socket limits of ${open.slice(MAX_LIMITS).join(', ')}`);
  const decide = ([id, ...rest]: readonly string[], admissions: Admissions | undefined): Step => {
    if (id === undefined) return compile(admissions);
    const rejected = socketsOf(architecture).get(id)?.rejected ?? 0;
    const choices = [true, false].map((isAdmitted) => ({
      probability: isAdmitted ? 1 - rejected : rejected,
      step: decide(rest, new Map(admissions).set(id, isAdmitted)),
    }));
    return { do: 'choose', choices, split: net.split(id, ADMISSION) };
  };
  return decide(open.slice(0, MAX_LIMITS), decided);
}

/** The components with long-lived connections and a limit on them that each try of a call finds in the same state. */
function limitsOnWay(call: CallStep, architecture: Architecture): string[] {
  const { retries = 0, hedge_after: hedgeAfter } = call.options;
  const holder = retries > 0 || hedgeAfter !== undefined ? connectionsOf(call, architecture)?.holder : undefined;
  const behind = holder ? [...callsOf(call.then)].filter((each) => connectionsOf(each, architecture)?.holder === holder) : [];
  return [...new Set([call, ...behind].map(({ to }) => to))].filter((id) => {
    const component = componentAt(architecture, id);
    return component !== null && socketsOf(architecture).has(id) && socketLimitOf(component, architecture) !== null;
  });
}

/** A period of a scenario in which the numbers of users and replicas stay the same. */
interface Period {
  readonly at: number;
  readonly end: number;
  readonly sockets: ReadonlyMap<string, Sockets>;
}

function periodsOf({ load, disruptions }: Experiment, { architecture, roles }: CompiledDesign): Period[] {
  const starts = [...new Set([0, ...disruptions.flatMap(({ at, duration }) => (duration === null ? [at] : [at, at + duration]))])];
  return starts
    .sort((a, b) => a - b)
    .map((start, index) => {
      const effects = disruptions.flatMap(({ at, duration, effects: own }) =>
        at <= start && start < at + (duration ?? Infinity) ? own : [],
      );
      const conditions = {
        load: (holder: string) => loadOf(roles.get(holder)?.get(SOURCE) ?? -1, load, effects),
        down: (component: string) => downOf(roles.get(component)?.get(MAIN) ?? -1, effects),
      };
      return { at: start, end: starts[index + 1] ?? Infinity, sockets: socketsUnder(conditions, architecture) };
    });
}

function loadOf(source: number, load: Experiment['load'], effects: readonly Effect[]): number {
  return effects.reduce(
    (factor, each) => (each.effect === 'surge' && each.source === source ? factor * each.factor : factor),
    load[source] ?? 1,
  );
}

function downOf(station: number, effects: readonly Effect[]): number {
  const lost = effects.flatMap((each) =>
    (each.effect === 'down' || each.effect === 'away') && each.station === station ? [each.replicas] : [],
  );
  return lost.includes(null) ? Infinity : new Set(lost.flat()).size;
}

/** The changes of the rejected ratios in a scenario that adds users or removes replicas. */
export function socketDisruptions(experiment: Experiment, compiled: CompiledDesign): Disruption[] {
  const usual = socketsOf(compiled.architecture);
  if (usual.size === 0) return [];
  return periodsOf(experiment, compiled).flatMap(({ at, end, sockets }) =>
    [...sockets].flatMap(([id, { rejected }]): Disruption[] => {
      const split = compiled.roles.get(id)?.get(ADMISSION);
      if (split === undefined || rejected === usual.get(id)?.rejected) return [];
      const ratios = [1 - rejected, rejected];
      return [{ at, duration: end === Infinity ? null : end - at, effects: [{ effect: 'shift', split, from: ratios, to: ratios }] }];
    }),
  );
}

interface Run {
  readonly compiled: CompiledDesign;
  readonly scenario: Scenario | null;
  readonly experiment: Experiment;
}

type Estimates = Readonly<Record<string, Estimate>>;

/** Adds the mean number of long-lived connections to `active_connections` of a balancer. */
export function withOpenSockets(metrics: Estimates, balancer: Component, { compiled, scenario, experiment }: Run): Estimates {
  const { active_connections: requests } = metrics;
  if (!requests || !socketsOf(compiled.architecture).has(balancer.id)) return metrics;
  const duration = durationOf(scenario);
  const weightOf = ({ at, end }: Period): number => (duration ? Math.max(0, Math.min(end, duration) - at) / duration : Number(at === 0));
  const periods = periodsOf(experiment, compiled);
  const open = periods.reduce((sum, period) => sum + weightOf(period) * (period.sockets.get(balancer.id)?.open ?? 0), 0);
  const limit = socketLimitOf(balancer, compiled.architecture)?.each ?? Infinity;
  const all = derive('long-lived connections + requests in flight', [requests], (inFlight) => Math.min(limit, open + inFlight));
  return { ...metrics, active_connections: all };
}
