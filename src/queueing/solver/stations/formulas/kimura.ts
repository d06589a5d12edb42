import { MODERATE_VARIATION } from '../../accuracy/domain.js';
import { errorOf } from '../../accuracy/labels.js';
import { approximation, twoMomentErrors } from '../../accuracy/two-moments.js';
import { erlangC } from '../erlang.js';
import { firstDeparture } from '../first-departure.js';
import { isNearPoisson, utilisationOf, type Formula, type Queue } from '../queue.js';
import { exponentialWaits, waitVariation } from '../waiting.js';

/** The mean wait is close from this utilisation on, and up to this squared coefficient of variation of the services. */
const HEAVY_TRAFFIC = 0.75;
const MODERATE_SCV = 4;
/** Squared coefficient of variation up to which two moments describe a mix of requests. */
const EVEN_SCV = 2;
/** Probability of waiting that no metric shows. */
const NEGLIGIBLE = 1e-9;

/** M/G/c: a weighted harmonic mean of the waits of M/M/c and M/D/c. */
export const kimura: Formula = {
  source: 'Kimura 1986',
  domain: MODERATE_VARIATION,
  applies: (of) => isNearPoisson(of),
  solve(of) {
    const { rate, service, servers, scv } = of;
    const ratio = utilisationOf(of);
    const probability = erlangC(servers, rate * service);
    const exponential = (probability * service) / (servers * (1 - ratio));
    const constant = (1 + cosmetatosTerm(servers, ratio)) / 2;
    const weight = probability > NEGLIGIBLE ? exponentialWeight(of) : scv;
    const denominator = 2 * weight + (1 - weight) / constant;
    const errors = twoMomentErrors(of);
    const isClose = of.poisson && ratio >= HEAVY_TRAFFIC && scv <= MODERATE_SCV;
    const waits = exponentialWaits(probability, (exponential * (1 + scv)) / denominator, waitVariation(ratio, scv));
    return approximation(waits, isClose ? { ...errors, mean: errorOf('close') } : errors, 'M/G/c (Kimura, with Cosmetatos for M/D/c)');
  },
};

/**
 * The weight of M/M/c. Kimura takes the squared coefficient of variation, which is far too much when long requests are most of the work.
 * So an uneven mix moves to the weight that follows from the wait in light traffic (Boxma, Cohen & Huffels 1979).
 */
function exponentialWeight({ mix = [], servers, scv }: Queue): number {
  if (mix.length < 2 || scv <= EVEN_SCV) return scv;
  const light = ((1 + scv) / firstDeparture(mix, servers) - servers - 1) / (servers - 1);
  return light < scv ? scv + (Math.max(0, light) - scv) * Math.min(1, (scv - EVEN_SCV) / (MODERATE_SCV - EVEN_SCV)) : scv;
}

/** Cosmetatos's term (1 − ρ)(c − 1)(√(4 + 5c) − 2) / (16ρc), with the limit of Whitt 1993. */
export function cosmetatosTerm(servers: number, ratio: number): number {
  return Math.min(0.24, ((1 - ratio) * (servers - 1) * (Math.sqrt(4 + 5 * servers) - 2)) / (16 * ratio * servers));
}
