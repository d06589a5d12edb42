/** A measured value with the half-width of its 95 % interval. */
export interface Estimate {
  readonly value: number;
  readonly halfWidth: number;
}

/** The 97.5th percentile of Student's t, for 1 to 15 degrees of freedom. */
const STUDENT = [12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262, 2.228, 2.201, 2.179, 2.16, 2.145, 2.131];

const BATCHES = 8;

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

export const mean = (values: readonly number[]): number => sum(values) / values.length;

export const quantile = (values: readonly number[], ratio: number): number =>
  values.toSorted((a, b) => a - b)[Math.min(values.length - 1, Math.floor(ratio * values.length))];

/** The mean of independent repetitions. */
export function overRepetitions(values: readonly number[]): Estimate {
  const value = mean(values);
  const variance = sum(values.map((each) => (each - value) ** 2)) / (values.length - 1);
  const student = STUDENT[Math.min(values.length - 1, STUDENT.length) - 1];
  return { value, halfWidth: student * Math.sqrt(variance / values.length) };
}

/** A statistic of one long run. The interval is that of its consecutive batches. */
export function overBatches<T>(samples: readonly T[], statistic: (samples: readonly T[]) => number): Estimate {
  const border = (batch: number): number => Math.floor((batch * samples.length) / BATCHES);
  const batches = Array.from({ length: BATCHES }, (_, batch) => samples.slice(border(batch), border(batch + 1)));
  return { value: statistic(samples), halfWidth: overRepetitions(batches.map(statistic)).halfWidth };
}
