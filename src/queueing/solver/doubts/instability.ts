// States that the iteration has not found, that a small error of a rate would end, or that the formula of a station does not cover.
import type { SteadyState } from '../rates/steady-state.js';
import { atCall, atPart, atStations, type Finding } from './finding.js';

/** Largest ratio by which a rate counts as too low. */
const MAX_RATE_ERROR = 0.05;

export function instability(state: SteadyState): Finding[] {
  const { network, oscillating, timeouts, stations } = state;
  return [
    ...atStations(state, (station) => stations[station]?.doubt),
    ...atStations(state, (station) => (mayBeOverloaded(state, station) ? 'critical_load' : undefined)),
    ...[...oscillating.stations].map((station) => atPart(network, 'station', station, 'oscillating_load')),
    ...[...oscillating.stores].map((store) => atPart(network, 'store', store, 'queued_misses')),
    ...[...timeouts.inTime].flatMap(([call, { isOscillating }]) => (isOscillating ? [atCall(network, call, 'oscillating_timeouts')] : [])),
  ];
}

/** Returns true when an unlimited queue is stable, and would not be with a rate within the error of its own. */
function mayBeOverloaded({ network, stations, offered, arrivals }: SteadyState, station: number): boolean {
  const [served, load] = [stations[station], offered[station]];
  if (!served || !load || served.utilisation * (1 + Math.min(MAX_RATE_ERROR, load.error / 2)) <= 1 || served.unserved > 0) return false;
  const isOpen = load.services.every(
    ({ stream: { pattern } }) => arrivals.users[pattern.source] === Infinity && pattern.limit === Infinity,
  );
  return network.stations[station]?.capacity === null && isOpen && !served.isLimitedByPool;
}
