import { bisect } from './bisect.js';

/** Student's t, two-sided 95%, for 1 to 30 degrees of freedom. */
const T95 = [
  12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262, 2.228, 2.201, 2.179, 2.16, 2.145, 2.131, 2.12, 2.11, 2.101, 2.093, 2.086,
  2.08, 2.074, 2.069, 2.064, 2.06, 2.056, 2.052, 2.048, 2.045, 2.042,
];

/** Ratios of Student's t for 99% to that for 95%, two-sided, for 2 to 10 degrees of freedom. The last one is safe for more. */
const WIDER = [2.307, 1.835, 1.658, 1.568, 1.515, 1.48, 1.455, 1.437, 1.422];

/** The value that Student's t exceeds on either side with a chance of 5%. */
export function student95(degrees: number): number {
  return T95[degrees - 1] ?? 1.96 + 2.4 / degrees;
}

/** The width of a 99% interval relative to the 95% interval; undefined below 2 degrees of freedom. */
export function student99To95(degrees: number): number | undefined {
  return WIDER[Math.min(WIDER.length - 1, degrees - 2)];
}

/** The value that Student's t exceeds on either side with a chance. */
export function studentBound(chance: number, evenDegrees: number): number {
  return bisect(0, 1000, 30, (bound) => 1 - studentWithin(bound, evenDegrees) > chance).high;
}

/** The chance of |t| below a bound, for even degrees of freedom (Abramowitz & Stegun 26.7.4). */
function studentWithin(bound: number, degrees: number): number {
  const squaredCosine = degrees / (degrees + bound ** 2);
  let [sum, term] = [1, 1];
  for (let power = 2; power < degrees; power += 2) {
    term *= (squaredCosine * (power - 1)) / power;
    sum += term;
  }
  return Math.sqrt(1 - squaredCosine) * sum;
}
