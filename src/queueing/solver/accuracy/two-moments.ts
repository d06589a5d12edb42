import { FITTED } from '../fitted.js';
import { utilisationOf, type Queue } from '../stations/queue.js';
import type { WaitErrors, Waiting, Waits } from '../stations/waiting.js';
import { accuracyOf, errorOf } from './labels.js';

/**
 * Possible errors of the formulas that know only two moments of the arrivals and the services. They grow with the distance of both from
 * exponential times. The error of the mean vanishes in heavy traffic (Kingman 1961).
 */
export function twoMomentErrors(of: Queue, { arrivals, services } = FITTED.twoMomentError): WaitErrors {
  const error =
    (arrivals * Math.abs(of.arrivals - 1)) / Math.max(1e-9, of.arrivals + of.scv) + (services * Math.abs(of.scv - 1)) / (1 + of.scv);
  const least = errorOf(of.scv > FITTED.maxScv + 1e-9 ? 'rough' : of.poisson ? 'close' : 'fair');
  return { mean: least + error * (1 - utilisationOf(of)), tail: least + error };
}

/** Result of a two-moment formula. It lists the fields, because spreading several objects into one is slow. */
export function approximation({ wait, meanWait }: Waits, errors: WaitErrors, method: string): Waiting {
  return { wait, meanWait, loss: 0, accuracy: accuracyOf(errors.mean), tail: accuracyOf(errors.tail), errors, method };
}
