import type { Station } from '../../network/index.js';
import type { Served } from './offered-load.js';
import { RARE_LOSS, waitProbability } from './waiting.js';

/**
 * Returns true when CoDel (RFC 8289) may refuse a visible ratio of the requests. A wait must exceed its target, and the queue must last for
 * its interval. Long busy periods of M/M/1 end at the rate (1 − √ρ)²μ (Morse 1955), and the mean of the waits above 0 is 1 / μ(1 − ρ).
 */
export function mayShed({ codel }: Station, { wait, meanWait, utilisation }: Served): boolean {
  if (!codel || meanWait === 0) return false;
  const probability = waitProbability(wait, utilisation);
  const lasting = (codel.interval * (1 - Math.sqrt(utilisation))) / (1 + Math.sqrt(utilisation));
  return probability * Math.exp((-(codel.target + lasting) * probability) / meanWait) > RARE_LOSS;
}
