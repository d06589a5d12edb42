import { formatQuantity } from '../../model/index.js';
import { NO_PACING } from './dispersion.js';
import { solveQueue } from './queue.js';
import { waitProbability } from './waiting.js';
import type { Station } from '../../network/index.js';
import { serviceVariation, type Offered, type Served } from './offered-load.js';

/** Length of a step towards the ratio of requests that an overloaded station can serve, on a logarithmic scale. */
const OVERLOAD_STEP = 0.25;

/**
 * An overloaded station in the next round. Requests that wait there for ever make no further calls, so the load falls with their ratio. Small
 * steps find the ratio at which the station can serve the others. Null when it is not overloaded.
 */
export function stillOverloaded(before: Served | undefined, { replicas, servers, capacity }: Station, { work }: Offered): Served | null {
  if (!before || before.unserved === 0 || before.unserved >= 1 || before.imbalance > 1 || capacity !== null || work === 0) return null;
  const through = Math.min(1, (1 - before.unserved) ** (1 - OVERLOAD_STEP) * ((replicas * servers) / work) ** OVERLOAD_STEP);
  return through < 1 - 1e-4 ? { ...before, unserved: 1 - through } : null;
}

/** A station whose queue grows without limit. `peak` is the load of its busiest replica as a multiple of the mean. */
export function overloaded(utilisation: number, peak: number): Served {
  return {
    utilisation: 1,
    loss: 0,
    unserved: 1 - 1 / (utilisation * peak),
    wait: { type: 'endless' },
    meanWait: Infinity,
    queueLength: Infinity,
    imbalance: peak,
    pacing: NO_PACING,
    poissonOut: false,
    accuracy: 'fair',
    tail: 'fair',
    method: Number.isFinite(utilisation)
      ? `overloaded: offered ${formatQuantity(utilisation * peak, 'number')} times what it can serve (fluid limit)`
      : 'service times have no finite mean',
  };
}

/** Corrects an overloaded station whose replicas get unequal shares of the requests. Those with small shares still answer. */
export function partlyOverloaded(whole: Served, { servers }: Station, offered: Offered, shares: readonly number[]): Served {
  const { rate, work } = offered;
  const sum = (list: readonly number[], read: (share: number) => number): number => list.reduce((all, share) => all + read(share), 0);
  const loadOf = (share: number): number => (work * share) / servers;
  const utilisation = sum(shares, (share) => Math.min(1, loadOf(share))) / shares.length;
  const served = { ...whole, utilisation, unserved: sum(shares, (share) => (loadOf(share) > 1 ? share * (1 - 1 / loadOf(share)) : 0)) };
  const calm = shares.filter((share) => share > 0 && loadOf(share) < 1);
  if (calm.length === 0) return served;
  const queue = {
    servers,
    service: work / rate,
    scv: serviceVariation(offered),
    poisson: false,
    renewal: null,
    exponential: false,
    places: null,
  };
  const ratio = sum(calm, (share) => share);
  let [meanWait, probability] = [0, 0];
  for (const share of calm) {
    const arrivals = offered.router?.policy === 'ip_hash' ? 1 + offered.deviation * share : (1 + offered.deviation) * share;
    const found = solveQueue({ ...queue, rate: rate * share, arrivals });
    meanWait += (share / ratio) * found.meanWait;
    probability += (share / ratio) * waitProbability(found.wait, loadOf(share));
  }
  const wait = meanWait > 0 ? ({ type: 'exponential', probability, mean: meanWait / probability } as const) : ({ type: 'none' } as const);
  return meanWait < Infinity ? { ...served, calm: { ratio, wait, meanWait } } : served;
}
