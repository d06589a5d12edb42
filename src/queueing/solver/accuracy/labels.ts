// The accuracy labels, and their relation to relative errors.
import type { Accuracy } from '../../network/index.js';

const RANK: readonly Accuracy[] = ['exact', 'close', 'fair', 'rough'];
/** The limits of `close` and `fair`, and a typical error of `rough`. */
const ERRORS: Readonly<Record<Accuracy, number>> = { exact: 0, close: 0.02, fair: 0.1, rough: 0.4, simulated: 0 };

/** Relative error that a label stands for. */
export function errorOf(accuracy: Accuracy): number {
  return ERRORS[accuracy];
}

/** Largest error that an accuracy class allows. */
export function limitOf(accuracy: Accuracy): number {
  return accuracy === 'rough' ? 1 : ERRORS[accuracy];
}

export function accuracyOf(error: number): Accuracy {
  if (error < 1e-9) return 'exact';
  return error <= ERRORS.close ? 'close' : error <= ERRORS.fair ? 'fair' : 'rough';
}

export function worse(first: Accuracy, second: Accuracy): Accuracy {
  if (first === second || second === 'exact') return first;
  return RANK.indexOf(first) >= RANK.indexOf(second) ? first : second;
}

export function better(first: Accuracy, second: Accuracy): Accuracy {
  return worse(first, second) === first ? second : first;
}

export function rankOf(accuracy: Accuracy): number {
  return RANK.indexOf(accuracy);
}

/** Returns the next lower accuracy class. */
export function lessAccurate(accuracy: Accuracy): Accuracy {
  return RANK[Math.min(RANK.length - 1, RANK.indexOf(accuracy) + 1)] ?? 'rough';
}
