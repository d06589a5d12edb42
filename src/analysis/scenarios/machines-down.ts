import type { Component } from '../../model/index.js';
import { MAIN } from '../../modelling/primitives/server.js';
import type { Disruption } from '../../network/index.js';
import type { Compiled } from '../compile.js';
import { machinesOf } from '../machines.js';

/**
 * Number of a component's machines that faults have stopped, in the middle of each step of a timeline. A component without machines of its
 * own counts as one machine. Null when no fault stops any.
 */
export function machinesDown(
  component: Component,
  compiled: Compiled,
  disruptions: readonly Disruption[],
  { step, points }: { readonly step: number; readonly points: number },
): readonly number[] | null {
  if (disruptions.length === 0) return null;
  const stations = machineStations(component, compiled);
  const stops = disruptions.flatMap(({ at, duration, effects }) =>
    effects.flatMap((effect) =>
      (effect.effect === 'down' || effect.effect === 'away') && stations.includes(effect.station)
        ? [{ from: at, until: at + (duration ?? Infinity), station: effect.station, replicas: effect.replicas }]
        : [],
    ),
  );
  if (stops.length === 0) return null;
  const machines = machinesOf(compiled.architecture, component);
  return Array.from({ length: points }, (_, point) => {
    const time = (point + 0.5) * step;
    const active = stops.filter(({ from, until }) => from <= time && time < until);
    // The loss of whole stations includes their standbys.
    if (stations.every((station) => active.some((stop) => stop.station === station && stop.replicas === null))) return machines ?? 1;
    const stopped = active.flatMap(({ station, replicas }) =>
      (replicas ?? Array.from({ length: compiled.builder.stationAt(station).replicas }, (__, replica) => replica))
        // A station that scales also has the machines that it can add.
        .filter((replica) => replica < (machines ?? 0))
        .map((replica) => `${station} ${replica}`),
    );
    return Math.min(machines ?? 0, new Set(stopped).size);
  });
}

/** The stations whose replicas are different machines. Further stations model other resources of the same machines. */
function machineStations({ id }: Component, { builder, network }: Compiled): readonly number[] {
  const set = network.replicaSets.find(({ owner }) => owner === id);
  if (set) return [...set.primaries, ...set.followers.filter((station) => station !== null)];
  const main = builder.lookup(id, MAIN);
  return main === null ? builder.stations(id) : [main];
}
