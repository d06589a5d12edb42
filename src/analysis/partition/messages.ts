import type { Distribution, Step } from '../../queueing/network/index.js';
import { delay, sequence } from '../../catalogue/contracts/primitives/steps.js';
import { CROSS_ZONE_RTT } from '../../queueing/network/geography.js';

/** The sides of a partition. The near side has the first leader, or the copy of a store. */
export type Side = 'near' | 'far';

/** Flows of the experiment: the operations of the clients on both sides, in this order. */
export const OPERATIONS = ['write near', 'read near', 'write far', 'read far'] as const;

/** Service time of a request in seconds. */
const SERVICE_TIME: Distribution = { type: 'constant', value: 1e-3 };
/** Seconds after which a client or a machine stops waiting for a response. */
export const TIMEOUT = 1;

/**
 * Stations that are up while a machine leads: the first leader, and its replacement. The stations of the members follow. The owners of the
 * members have the same indices.
 */
export const FIRST_LEADER = 0;
export const NEW_LEADER = 1;
export const member = (index: number): number => index + 2;
/** The clients are the first two owners. */
export const client = (side: Side): number => (side === 'near' ? 0 : 1);

export const serve = (station: number): Step => ({ do: 'serve', station, time: SERVICE_TIME, router: null });

/** A message from one owner to another, and the work of the receiver. */
export function message(from: number, to: number, body: Step, onFailure: Step | null = null): Step {
  return { do: 'call', owner: to, from, body: sequence(delay(CROSS_ZONE_RTT), body), timeout: TIMEOUT, retries: 0, backoff: 0, onFailure };
}
