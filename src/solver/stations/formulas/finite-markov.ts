import { finiteQueue } from '../erlang.js';
import type { Formula, Queue } from '../queue.js';

/** Returns true when M/M/c/K is exact. Without waiting places it is Erlang B, which does not depend on the distribution of the service time. */
export function isMarkovian({ poisson, exponential, places }: Queue): boolean {
  return poisson && (exponential || places === 0);
}

/** M/M/c/K, also for the limited queues that no other formula covers. */
export const finiteMarkov: Formula = {
  source: 'Bolch et al. 2006',
  applies: ({ places }) => places !== null,
  solve(of) {
    const places = of.places ?? 0;
    const { loss, wait, meanWait } = finiteQueue(of.rate, of.service, of.servers, places);
    const accuracy = isMarkovian(of) ? 'exact' : 'rough';
    return { loss, wait, meanWait, accuracy, tail: accuracy, method: places === 0 ? 'M/G/c/c (Erlang B)' : 'M/M/c/K' };
  },
};
