import { errorOf } from '../../accuracy/labels.js';
import { approximation, twoMomentErrors } from '../../accuracy/two-moments.js';
import { erlangC } from '../erlang.js';
import { isNearPoisson, utilisationOf, type Formula } from '../queue.js';
import { exponentialWaits, waitVariation } from '../waiting.js';

/** The mean wait is close from this utilisation on, and up to this squared coefficient of variation of the services. */
const HEAVY_TRAFFIC = 0.75;
const MODERATE_SCV = 4;

/** M/G/c: a weighted harmonic mean of the waits of M/M/c and M/D/c. */
export const kimura: Formula = {
  source: 'Kimura 1986',
  applies: (of) => isNearPoisson(of),
  solve(of) {
    const { rate, service, servers, scv } = of;
    const ratio = utilisationOf(of);
    const probability = erlangC(servers, rate * service);
    const exponential = (probability * service) / (servers * (1 - ratio));
    const constant = (1 + cosmetatosTerm(servers, ratio)) / 2;
    const denominator = 2 * scv + (1 - scv) / constant;
    const errors = twoMomentErrors(of);
    const isClose = of.poisson && ratio >= HEAVY_TRAFFIC && scv <= MODERATE_SCV;
    const waits = exponentialWaits(probability, (exponential * (1 + scv)) / denominator, waitVariation(ratio, scv));
    return approximation(waits, isClose ? { ...errors, mean: errorOf('close') } : errors, 'M/G/c (Kimura, with Cosmetatos for M/D/c)');
  },
};

/** Cosmetatos's term (1 − ρ)(c − 1)(√(4 + 5c) − 2) / (16ρc), with the limit of Whitt 1993. */
export function cosmetatosTerm(servers: number, ratio: number): number {
  return Math.min(0.24, ((1 - ratio) * (servers - 1) * (Math.sqrt(4 + 5 * servers) - 2)) / (16 * ratio * servers));
}
