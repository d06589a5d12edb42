// The solver counts only the connections in use against the limit of a database.
import type { SteadyState } from '../rates/steady-state.js';
import { atCall, callsOf, type Finding } from './finding.js';

export function idleConnections(state: SteadyState): Finding[] {
  const { network } = state;
  return callsOf(state, ({ pool = -1 }) => network.pools?.[pool]?.kept !== undefined).map((call) =>
    atCall(network, call, 'idle_connections'),
  );
}
