// Models how the value of a guess is distributed over real systems. A guess is the default of an omitted fact, with a typical value and a
// range from an unfavourable to a favourable end. The distribution is lognormal on each side of the typical value; for a ratio, its odds
// are. The search for conditions uses it to rank guesses by their likelihood, and to bisect on that scale.
import { normalQuantile } from '../../../base/normal.js';
import type { FigureGuess } from './guess.js';
import { DIMENSION_OF } from '../../../catalogue/contracts/metrics/units.js';
import { LIKELY, parseQuantity, quantityLiteral } from '../../../model/index.js';

/** The standard deviations between the typical value and an end of the range. */
export const RANGE_END_DEVIATIONS = normalQuantile((1 + LIKELY) / 2);
/** A value of 0 has no logarithm. It counts as this share of the range. */
const NEAR_ZERO = 1e-4;

function isShare({ unit, unfavourable, favourable, assumed }: FigureGuess): boolean {
  return unit === 'ratio' && Math.max(unfavourable, favourable, assumed) <= 1;
}

/** The position of a value on the scale on which the guess is normal. */
export function logScaled(guess: FigureGuess, value: number): number {
  if (isShare(guess)) return Math.log(Math.max(value, NEAR_ZERO) / Math.max(1 - value, NEAR_ZERO));
  if (value > 0) return Math.log(Math.min(value, Number.MAX_SAFE_INTEGER));
  return Math.log(guess.isWhole ? 0.5 : NEAR_ZERO * Math.max(guess.unfavourable, guess.favourable));
}

export function fromLogScale(guess: FigureGuess, position: number): number {
  return isShare(guess) ? 1 / (1 + Math.exp(-position)) : Math.exp(position);
}

export function isLessFavourable({ unfavourable, favourable }: FigureGuess, value: number, other: number): boolean {
  return unfavourable > favourable ? value > other : value < other;
}

/** The standard deviations by which a value is less favourable than the typical one. */
export function deviationsOf(guess: FigureGuess, value: number): number {
  const distanceTo = (other: number): number => Math.abs(logScaled(guess, other) - logScaled(guess, guess.typical));
  const [end, sign] = isLessFavourable(guess, value, guess.typical) ? [guess.unfavourable, 1] : [guess.favourable, -1];
  return (sign * RANGE_END_DEVIATIONS * distanceTo(value)) / Math.max(distanceTo(end), NEAR_ZERO);
}

/** The value at a share of the way from the typical value to an end. */
export function valueTowards(guess: FigureGuess, end: number, share: number): number {
  return nearestWritableValue(guess, fromLogScale(guess, (1 - share) * logScaled(guess, guess.typical) + share * logScaled(guess, end)), 2);
}

/** The largest size up to `bytes` that a design writes with its usual digits. */
export function writableSizeAtMost(bytes: number): number {
  for (let size = bytes; ; size *= 0.9995) {
    const read = parseQuantity(quantityLiteral(size, 'size'));
    if ('error' in read) return bytes;
    if (read.value <= bytes) return read.value;
  }
}

/** The nearest value that a design can write with some significant digits. */
export function nearestWritableValue({ unit, isWhole }: FigureGuess, value: number, digits: number): number {
  const read = parseQuantity(quantityLiteral(value, DIMENSION_OF[unit], digits));
  const rounded = 'error' in read ? value : Number(read.value.toPrecision(12));
  return isWhole ? Math.round(rounded) : rounded;
}
