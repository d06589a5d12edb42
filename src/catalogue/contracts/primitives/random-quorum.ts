import type { Quorum, Step } from '../../../queueing/network/index.js';
import type { NetworkBuilder } from '../behaviour.js';
import { atLeast } from '../metrics/k-of-n.js';

/** The step that fails while random failures (`mtbf`) leave too few machines of a quorum. Null when the machines never fail. */
export function needsQuorum(quorum: Quorum, net: NetworkBuilder): Step | null {
  const [first] = quorum.stations;
  const breakdowns = first === undefined ? undefined : net.stationAt(first).breakdowns;
  if (!breakdowns) return null;
  const up = breakdowns.mtbf / (breakdowns.mtbf + breakdowns.mttr);
  return { do: 'refuse', probability: Math.max(0, 1 - atLeast(quorum.needed, quorum.copies, up)), quorum };
}

/** The same for the station that serves the request. That station itself fails requests when all its machines are down. */
export function needsReplicas(station: number, copies: number, needed: number, net: NetworkBuilder): Step | null {
  return needed === 1 && copies >= net.stationAt(station).replicas ? null : needsQuorum({ stations: [station], copies, needed }, net);
}

export function majorityOf(members: number): number {
  return Math.floor(members / 2) + 1;
}
