import { ANY_VARIATION } from '../../accuracy/domain.js';
import { isNearPoisson, type Formula } from '../queue.js';

/** M/G/1. The distribution of the wait comes from the transform of the service times. */
export const pollaczekKhinchine: Formula = {
  source: 'Kleinrock 1975',
  domain: ANY_VARIATION,
  applies: (of) => of.servers === 1 && isNearPoisson(of),
  solve({ rate, service, scv, poisson }) {
    const meanWait = (rate * service ** 2 * (1 + scv)) / (2 * (1 - rate * service));
    const accuracy = poisson || meanWait === Infinity ? 'exact' : 'fair';
    const method = `M/G/1 (Pollaczek–Khinchine)${meanWait === Infinity ? ': service times have infinite variance' : ''}`;
    return { loss: 0, wait: { type: 'pollaczek_khinchine', rate }, meanWait, accuracy, tail: accuracy, method };
  },
};
