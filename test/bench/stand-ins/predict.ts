// Simulations that are as short as the load tests, so their spread is the noise of one test.
import { simulateArchitecture } from '../../../src/analysis/simulate.js';
import type { Results } from '../../../src/catalogue/contracts/metrics/results.js';
import { holds } from '../../../src/catalogue/contracts/scenarios/expectations.js';
import { usersOf } from '../../../src/features/export/k6/load.js';
import { thresholdsOf, type Threshold } from '../../../src/features/export/k6/thresholds.js';
import type { Architecture, Expectation } from '../../../src/model/index.js';
import { sized } from '../size.mjs';

/** Seconds. */
export interface Times {
  readonly warmup: number;
  readonly duration: number;
}

/** One more run lies within the range of 39 with a probability of 95%. */
export const RUNS = sized(39, 3);

export function simulated(design: Architecture, times: Times, scenario: string | null = null): Results[] {
  return Array.from({ length: RUNS }, (_, index) =>
    simulateArchitecture(design, { ...times, scenario, seed: index + 1, replications: 1, explains: false }),
  );
}

export function valueOf({ flows, components }: Results, subject: string, metric: string): number {
  return (flows[subject] ?? components[subject]?.metrics)?.[metric]?.value ?? NaN;
}

export function checked(design: Architecture): Threshold[] {
  const ignore = (): void => undefined;
  return thresholdsOf(design, usersOf(design, ignore), ignore);
}

/** The number of the runs in which all expectations hold. */
export function passes(runs: readonly Results[], expectations: readonly Expectation[]): number {
  return runs.filter((run) =>
    expectations.every(({ subject, metric, comparison, limit }) => holds(valueOf(run, subject ?? '', metric), comparison, limit)),
  ).length;
}
