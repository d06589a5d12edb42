// Finds the processes that play the machines of a disruption.
import type { DesignCompilation } from '../../../analysis/compile/index.js';
import { stationDemandsOfCalls } from '../../../analysis/measure/index.js';
import { callsByCallee } from '../../../catalogue/contracts/call-graph.js';
import { guestsOf } from '../../../catalogue/contracts/deployment/guests.js';
import { readersRole } from '../../../catalogue/contracts/primitives/reader-failover.js';
import { MAIN_STATION_ROLE } from '../../../catalogue/contracts/primitives/server.js';
import { componentAt, viewAt } from '../../../catalogue/contracts/view.js';
import { formatQuantity } from '../../../model/index.js';
import { requestRate, type TimedDisruption, type DisruptionEffect, type ReplicaSet } from '../../../queueing/network/index.js';
import { isApplication } from '../../export/programs/software.js';
import { isProxy } from '../../export/programs/stand-in/clients.js';
import type { Role } from '../plan.js';
import { isTimedByTap } from '../setup/timing.js';
import type { FaultPeriod } from './actions.js';

export interface Cast {
  readonly compiled: DesignCompilation;
  readonly roles: readonly Role[];
}

export interface Outcome {
  readonly period?: FaultPeriod;
  /** The part of the fault that is not played. */
  readonly reason?: string;
  readonly note?: string;
}

type MachineEffect = Extract<DisruptionEffect, { effect: 'down' | 'pause' | 'slow' }>;

function isOnMachines(effect: DisruptionEffect): effect is MachineEffect {
  return ['down', 'pause', 'slow'].includes(effect.effect);
}

/** These only accompany an effect on the machines of a broker, or on the pods of a node. */
const IMPLIED: readonly DisruptionEffect['effect'][] = ['broker_down', 'suspend', 'away'];

export function effectOutcomes(disruption: TimedDisruption, cast: Cast): Outcome[] {
  const onMachines = disruption.effects.filter(isOnMachines);
  const ids = new Set(onMachines.flatMap(({ station }) => componentsAt(station, cast)));
  return [
    ...disruption.effects.flatMap((effect): Outcome[] =>
      isOnMachines(effect) || IMPLIED.includes(effect.effect) ? [] : [{ reason: 'only its effects on processes are played' }],
    ),
    ...[...ids].flatMap((id) =>
      componentOutcomes(
        id,
        onMachines.filter(({ station }) => componentsAt(station, cast).includes(id)),
        disruption,
        cast,
      ),
    ),
  ];
}

/** The owner of a station, and the queues that run in it. */
export function componentsAt(station: number, { compiled: { builder }, roles }: Cast): string[] {
  const guests = roles.map(({ component }) => component).filter((id) => builder.lookup(id, MAIN_STATION_ROLE) === station);
  return [...new Set([builder.stationAt(station).owner, ...guests])];
}

export function hasOneLeader({ primaries, leaders, remoteCopy }: ReplicaSet): boolean {
  return primaries.length === 1 && leaders === undefined && !remoteCopy;
}

export function failoverNote(id: string, seconds: number): string {
  return `The failover of ${id} is imitated: its process is killed, and serves again after the ${formatQuantity(seconds, 'duration')} of the design.`;
}

function componentOutcomes(id: string, effects: readonly MachineEffect[], { at, duration }: TimedDisruption, cast: Cast): Outcome[] {
  const { builder, network } = cast.compiled;
  const role = cast.roles.find(({ component }) => component === id);
  const [effect] = effects;
  if (!effect) return [];
  if (!role?.processes.length) return isNeeded(id, effect.station, cast) ? [{ reason: `no process plays ${id}` }] : [];
  if (effect.effect !== 'slow' && viewAt(cast.compiled.architecture, id, 'dns'))
    return [{ reason: `the clients of ${id} cache no answers in a rehearsal` }];
  const { owner, takeover } = builder.stationAt(effect.station);
  const { processes, ...omitted } = hitProcesses(role, owner, effects, cast);
  if (processes.length === 0) return [omitted];
  const period = { at, end: at + (duration ?? Infinity), processes };
  switch (effect.effect) {
    case 'pause':
      return [{ period: { ...period, state: 'paused' } }];
    case 'slow':
      return [slowOutcome(role, { ...period, state: { do: 'slow', component: id, factor: effect.factor } }, cast)];
    case 'down': {
      // `leaderOutcomes` has the outages of a leader.
      if (network.replicaSets.some((set) => set.owner === owner && hasOneLeader(set))) return [];
      if (effect.replicas && takeover > 0 && at + takeover < period.end)
        return [
          { period: { ...period, end: at + takeover, state: 'down' }, note: failoverNote(id, takeover) },
          ...keptEntries(role, { ...period, at: at + takeover }, cast),
        ];
      const startup = network.processes?.find((each) => each.owner === id)?.startup ?? 0;
      return [{ period: { ...period, end: period.end + startup, state: 'down' } }];
    }
  }
}

/** The standby of a cache has its entries. */
function keptEntries(role: Role, period: Omit<FaultPeriod, 'state'>, cast: Cast): Outcome[] {
  const { component } = role;
  const cache = componentAt(cast.compiled.architecture, component);
  if (!cache?.lineage.includes('cache')) return [];
  if (role.playedBy === 'product') return [{ reason: `the real ${component} has no standby with its entries` }];
  return [{ period: { ...period, state: { do: 'warm', component, isOn: true } } }];
}

function hasRequests(station: number, { network }: DesignCompilation): boolean {
  const demand = stationDemandsOfCalls(network)[station];
  return demand !== undefined && requestRate(demand) > 0;
}

/** False for a component that no request uses, and for a host whose guests have the processes. */
function isNeeded(id: string, station: number, { compiled }: Cast): boolean {
  const { architecture } = compiled;
  return (
    callsByCallee(architecture).has(id) ||
    (hasRequests(station, compiled) &&
      guestsOf(architecture, id).length === 0 &&
      !architecture.components.some(({ container }) => container === id))
  );
}

/** The stations that answer calls. A follower without reads is only a standby. */
function servingStations(owner: string, compiled: DesignCompilation): readonly number[] {
  const { builder, network } = compiled;
  const set = network.replicaSets.find((each) => each.owner === owner && !each.remoteCopy);
  const main = builder.lookup(owner, MAIN_STATION_ROLE);
  if (!set) return main === null ? builder.stations(owner).filter((station) => !builder.stationAt(station).deviceOf) : [main];
  const hasReaders = builder.lookup(owner, readersRole(0)) !== null;
  return [
    ...set.primaries,
    ...set.followers.flatMap((station) => (station !== null && (hasReaders || hasRequests(station, compiled)) ? station : [])),
  ];
}

function hitProcesses(
  { component, processes }: Role,
  owner: string,
  effects: readonly MachineEffect[],
  { compiled }: Cast,
): { processes: readonly string[]; reason?: string } {
  const isHit = servingStations(owner, compiled).flatMap((station) =>
    Array.from({ length: compiled.builder.stationAt(station).replicas }, (_, replica) =>
      effects.some((each) => each.station === station && (each.replicas?.includes(replica) ?? true)),
    ),
  );
  if (isHit.every(Boolean)) return { processes };
  const target = componentAt(compiled.architecture, component);
  // The further process of a store plays its queues.
  const hasReplicas = target !== null && isApplication(target);
  if ((hasReplicas && isHit.length === processes.length) || !isHit.includes(true))
    return { processes: processes.filter((_, replica) => isHit[replica]) };
  const players = !hasReplicas || processes.length === 1 ? 'one process plays' : `${processes.length} processes play`;
  return { processes: [], reason: `${players} the ${isHit.length} machines of ${component}, and the fault hits only some of them` };
}

/** The callers of a real queue play its service time. */
function slowOutcome(
  { component: id, playedBy, product }: Role,
  period: FaultPeriod,
  { compiled: { architecture }, roles }: Cast,
): Outcome {
  const component = componentAt(architecture, id);
  if (component && isTimedByTap(component, playedBy)) return { period };
  if (playedBy === 'command') return { reason: `the command of ${id} cannot be slowed` };
  if (playedBy !== 'product') return { period };
  const names = new Set(
    callsByCallee(architecture)
      .get(id)
      ?.map(({ call }) => call.from),
  );
  const callers = roles.filter((each) => names.has(each.component));
  if (!component || isProxy(component) || callers.some((each) => each.playedBy !== 'stand-in'))
    return { reason: `${id} is a real ${product ?? 'server'}, which cannot be slowed` };
  return { period: { ...period, processes: callers.flatMap(({ processes }) => processes) } };
}
