// Finds the moment at which the write-ahead log of a SQL database overflows because a reader of its changes (change data capture) is
// stopped. The database retains the log for that reader, and the log grows with the offered writes. Either the disk fills and the database
// fails, or the log exceeds `max_retained_log` and the reader loses its replication slot.
//
// The size is computed before the simulation, from one change of the faults to the next. An overflow becomes a further disruption, a timed
// effect that the simulator applies.
import type { ComponentView } from '../../../catalogue/contracts/behaviour.js';
import type { CompiledDesign } from '../../../catalogue/contracts/compiled-design.js';
import { dataShareOf, machineDataOf } from '../../../catalogue/contracts/deployment/data-share.js';
import { ownerRole } from '../../../catalogue/contracts/primitives/network-builder.js';
import { viewsOf } from '../../../catalogue/contracts/view.js';
import { changeFeedsOf } from '../../../catalogue/kinds/data/sql_database/change-feed.js';
import { engineOf } from '../../../catalogue/kinds/data/sql_database/engines/index.js';
import { formatQuantity, type CallStep, type FaultEvent } from '../../../model/index.js';
import {
  callRates,
  FOLLOWER_CATCH_UP_SPEED,
  highestPeak,
  loadShapesOf,
  sourceRates,
  type TimedDisruption,
  type DisruptionEffect,
  type NetworkExperiment,
} from '../../../queueing/network/index.js';
import { failAllCallsEffect } from './full-disk.js';
import { effectTypesOn } from './effects-on.js';

type Database = ComponentView<'sql_database'>;

/** The log that `component` retains for `target` fills its disk, or exceeds its limit. */
export interface LogOverflow {
  readonly type: 'disk_full' | 'slot_lost';
  readonly component: string;
  readonly target: string;
  readonly at: number;
}

/** A change feed: a database, the id of its reader, and the calls that handle each change. */
interface ChangeFeed {
  readonly database: Database;
  readonly reader: string;
  readonly calls: readonly CallStep[];
}

function feedsOf({ architecture }: CompiledDesign): ChangeFeed[] {
  return viewsOf(architecture, 'sql_database').flatMap((database) =>
    [...Map.groupBy(changeFeedsOf(database.id, architecture), ([{ to }]) => to)].map(([reader, own]) => ({
      database,
      reader,
      calls: own.flat(),
    })),
  );
}

export function logOverflows(events: readonly FaultEvent[], experiment: NetworkExperiment, compiled: CompiledDesign): LogOverflow[] {
  return feedsOf(compiled).flatMap((feed) =>
    engineOf(feed.database).hasReplicationSlots ? (overflowOf(feed, events, experiment, compiled) ?? []) : [],
  );
}

/**
 * Returns the lasting outage after an overflow. Neither type ends by itself: a person must free the disk, or copy the data to the reader
 * again.
 */
export function overflowDisruptions({ type, component, target, at }: LogOverflow, { builder }: CompiledDesign): TimedDisruption[] {
  const [database, reader] = [builder.lookup(component, ownerRole()), builder.lookup(target, ownerRole())];
  if (database === null || reader === null) return [];
  return [{ at, duration: null, effects: [type === 'disk_full' ? failAllCallsEffect(database) : failAllCallsEffect(reader, database)] }];
}

/**
 * Returns a note when the disruptions of one fault (`own`) may grow a retained log, and a run of `end` seconds does not show the effect.
 */
export function unsimulatedLogGrowthText(
  own: readonly TimedDisruption[],
  overflows: readonly LogOverflow[],
  end: number,
  compiled: CompiledDesign,
): string | undefined {
  const missing = feedsOf(compiled).flatMap((feed) => {
    const { database, reader, calls } = feed;
    const hits = own.filter((each) => calls.some(({ to }) => effectTypesOn(to, [each], compiled).length > 0));
    if (hits.length === 0) return [];
    const text = `the log that ${database.id} retains for ${reader} can fill its disk`;
    const full = overflows.find(({ type, component }) => type === 'disk_full' && component === database.id);
    if (full) return full.at < end ? [] : `${text} at ${formatQuantity(full.at, 'duration')}, after the end of the run`;
    if (!engineOf(database).hasReplicationSlots) return `${text}, and is not modelled`;
    const room = freeBytesOf(database, compiled);
    if ((database.max_retained_log ?? Infinity) < room) return [];
    if (!machineDataOf(database.component, compiled.architecture))
      return `${text}, whose free space needs a dataset with a size in \`holds\``;
    // A process can take any time to start again.
    const hasProcess = compiled.network.processes?.some(({ owner }) => calls.some(({ to }) => to === owner));
    const isFollowed = !hasProcess && hits.every(({ effects }) => isStopped(feed, effects, compiled));
    return isFollowed ? [] : `${text}, and is modelled only for a reader that stops for a known time`;
  });
  return missing[0];
}

/** Free bytes on the disk of a primary. */
function freeBytesOf(database: Database, { architecture }: CompiledDesign): number {
  const { hasElasticStorage } = engineOf(database);
  return hasElasticStorage ? Infinity : Math.max(0, database.storage - (machineDataOf(database.component, architecture)?.bytes ?? 0));
}

/** Follows the size of the log from each change of the faults to the next. */
function overflowOf(
  feed: ChangeFeed,
  events: readonly FaultEvent[],
  { load, disruptions }: NetworkExperiment,
  compiled: CompiledDesign,
): LogOverflow | null {
  const { database, reader } = feed;
  const { id, storage, max_retained_log: limit = Infinity } = database;
  const fills = engineOf(database).hasElasticStorage
    ? []
    : events.filter(({ fault, target }) => fault === 'fill' && target.component === id);
  const changes = [...disruptions, ...fills].flatMap(({ at, duration }) => [at, at + (duration ?? 0)]);
  const times = [...new Set(changes)].sort((one, other) => one - other);
  let size = 0;
  for (const [index, time] of times.entries()) {
    const isActive = ({ at, duration }: Pick<TimedDisruption, 'at' | 'duration'>): boolean =>
      at <= time && time < at + (duration ?? Infinity);
    const effects = disruptions.filter(isActive).flatMap((each) => each.effects);
    const grows = isStopped(feed, effects, compiled);
    const rate = grows || size > 0 ? loggedBytes(database, load, effects, compiled) : 0;
    if (rate === 0) continue;
    const seconds = (times[index + 1] ?? Infinity) - time;
    const room = Math.min(freeBytesOf(database, compiled), ...fills.filter(isActive).map(({ amount }) => (1 - (amount ?? 0)) * storage));
    const left = Math.max(0, Math.min(room, limit) - size) / rate;
    if (grows && left < seconds) return { type: limit < room ? 'slot_lost' : 'disk_full', component: id, target: reader, at: time + left };
    // A running reader works faster than the writes arrive, so the log shrinks.
    size = Math.max(0, size + rate * seconds * (grows ? 1 : 1 - FOLLOWER_CATCH_UP_SPEED));
  }
  return null;
}

/** True when effects stop all machines or all calls of the reader, or of a component that it waits for. */
function isStopped({ calls }: ChangeFeed, effects: readonly DisruptionEffect[], compiled: CompiledDesign): boolean {
  const { owners } = compiled.network;
  return calls.some(({ from, to, onFailure }) => {
    const blocks = (effect: DisruptionEffect): boolean =>
      (effect.effect === 'cut' || effect.effect === 'errors') &&
      (effect.effect === 'cut' ? !effect.only?.callers && !effect.only?.callees && (effect.only?.share ?? 1) >= 1 : effect.share >= 1) &&
      owners[effect.to] === to &&
      (effect.from === null || owners[effect.from] === from);
    return onFailure === null && (effects.some(blocks) || isDown(to, effects, compiled));
  });
}

function isDown(component: string, effects: readonly DisruptionEffect[], { builder }: CompiledDesign): boolean {
  const stops = effects.filter((each) => each.effect === 'down' || each.effect === 'pause' || each.effect === 'away');
  const stations = builder.stations(component).filter((station) => !builder.stationAt(station).deviceOf);
  return (
    stations.length > 0 &&
    stations.every((station) => {
      const { replicas, takeover } = builder.stationAt(station);
      const own = stops.filter((each) => each.station === station);
      return (
        own.some((each) => each.replicas === null) || (takeover === 0 && new Set(own.flatMap((each) => each.replicas)).size >= replicas)
      );
    })
  );
}

/** Bytes per second that the flows write to one primary, at the peak of their load. */
function loggedBytes(
  { id, component }: Database,
  load: readonly number[],
  effects: readonly DisruptionEffect[],
  compiled: CompiledDesign,
): number {
  if (isDown(id, effects, compiled)) return 0;
  const { network } = compiled;
  const factors = loadShapesOf(network).map((shape, source) =>
    effects.reduce(
      (factor, each) => (each.effect === 'surge' && each.source === source ? factor * each.factor : factor),
      highestPeak(shape) * (load[source] ?? 1),
    ),
  );
  const writes = callRates(network, sourceRates(network, { load: factors, disruptions: [] }), () => 0).filter(
    ([{ isWrite, owner }]) => isWrite && network.owners[owner] === id,
  );
  return dataShareOf(component) * writes.reduce((sum, [{ bytes = 0, responseBytes = 0 }, rate]) => sum + rate * (bytes - responseBytes), 0);
}
