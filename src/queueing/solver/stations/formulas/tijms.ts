import { lessAccurate } from '../../accuracy/labels.js';
import { utilisationOf, type Formula, type Queue } from '../queue.js';
import { limitedWaits, RARE_LOSS, waitProbability, type Waiting } from '../waiting.js';
import { HEAVY_TRAFFIC, isMarkovian } from './finite-markov.js';

/** Ratio of rejected requests above which the waits depend on more than those of the unlimited queue. */
const FREQUENT_LOSS = 0.01;

/** GI/G/c/K from the same queue without a limit. */
export const tijms: Formula = {
  source: 'Tijms 2003',
  domain: [
    { scv: 4, arrivals: 2 },
    { scv: 1, arrivals: 30 },
  ],
  applies: (of) => (of.places ?? 0) > 0 && !isMarkovian(of) && utilisationOf(of) < HEAVY_TRAFFIC,
  solve: (of, solveQueue) => withLimit(solveQueue({ ...of, places: null }), of),
};

/**
 * A limited queue loses (1 − ρ)Π / (1 − ρΠ) of the requests, where Π is the probability of finding no free place in the unlimited one. A
 * waiting request finds a geometric number of others waiting there. Null when the mean wait is infinite.
 */
export function withLimit(open: Waiting, of: Queue): Waiting | null {
  if (!Number.isFinite(open.meanWait)) return null;
  const [ratio, places] = [utilisationOf(of), of.places ?? 0];
  const probability = waitProbability(open.wait, ratio);
  if (probability < 1e-9) return open;
  const ahead = (of.rate * open.meanWait) / probability;
  const decay = ahead / (1 + ahead);
  const drain = (open.meanWait / probability) * (1 - decay);
  const beyond = probability * decay ** places;
  const loss = ((1 - ratio) * beyond) / (1 - ratio * beyond);
  const method = `${open.method}, finite capacity (Tijms)`;
  if (loss < RARE_LOSS) return { ...open, loss, method };
  return {
    ...open,
    loss,
    ...limitedWaits({ probability: (probability - beyond) / (1 - beyond), growth: Math.log(decay), drain, places }),
    accuracy: loss > FREQUENT_LOSS ? 'rough' : lessAccurate(open.accuracy),
    tail: 'rough',
    errors: null,
    method,
  };
}
