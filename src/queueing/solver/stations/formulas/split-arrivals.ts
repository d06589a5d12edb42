import { interarrivalTime } from '../../../network/index.js';
import { worse } from '../../accuracy/labels.js';
import { isRoundRobin, oneOf, utilisationOf, type Formula, type Queue } from '../queue.js';
import { exponentialWaits, waitProbability, type Waiting, type Waits } from '../waiting.js';

/** Queues behind a router that ignores their state. Each is solved alone with its part of the arrivals. */
export const splitArrivals: Formula = {
  source: 'Whitt 1983',
  domain: [
    { scv: Infinity, arrivals: 8 },
    { scv: 4, arrivals: 16 },
  ],
  applies: ({ queues }) => queues > 1,
  solve(of, solveQueue) {
    const { queues, shares } = of;
    if (shares) {
      const { wait, meanWait, loss, method } = overShares(of, shares, solveQueue);
      const name = isRoundRobin(of) ? 'weighted round robin' : of.router?.pins ? 'pinned connections' : 'IP hash';
      return { wait, meanWait, loss, accuracy: 'fair', tail: 'rough', method: `${name} over ${queues}: ${method}` };
    }
    const each = queueWith(of, 1 / queues);
    if (!isRoundRobin(of)) {
      const found = solveQueue(each);
      return { ...found, method: `random over ${queues}: ${found.method}` };
    }
    const found = solveQueue({ ...each, renewal: each.arrivals < 1 ? interarrivalTime({ type: 'bursty', scv: each.arrivals }) : null });
    const accuracy = of.poisson ? found.accuracy : worse(found.accuracy, 'fair');
    return { ...found, accuracy, tail: worse(found.tail, accuracy), method: `round robin over ${queues}: ${found.method}` };
  },
};

/** Round robin gives a queue every nth arrival, so its interarrival time is the sum of n gaps. */
function queueWith(of: Queue, share: number): Queue {
  return isRoundRobin(of) ? oneOf(of, share, of.arrivals * share) : oneOf(of, share);
}

/** Means over the queues with some shares of the requests. `ratio` is the sum of these shares. */
export function overShares(
  of: Queue,
  shares: readonly number[],
  solveQueue: (each: Queue) => Waiting,
): Waits & Pick<Waiting, 'loss' | 'method'> & { readonly ratio: number } {
  const ratio = shares.reduce((sum, share) => sum + share, 0);
  // Queues with equal shares are solved once.
  const weights = new Map<number, number>();
  for (const share of shares) if (share > 0) weights.set(share, (weights.get(share) ?? 0) + share / ratio);
  let [loss, meanWait, probability, method] = [0, 0, 0, ''];
  for (const [share, weight] of weights) {
    const each = { ...queueWith(of, share), batches: null };
    const found = solveQueue(each);
    loss += weight * found.loss;
    meanWait += weight * found.meanWait;
    probability += weight * waitProbability(found.wait, utilisationOf(each));
    ({ method } = found);
  }
  return { ...exponentialWaits(probability, meanWait), loss, method, ratio };
}
