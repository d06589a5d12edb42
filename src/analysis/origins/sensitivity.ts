// The values of metrics over the likely range of each default. They are plain data of one design, so a comparison needs no further solution.
import type { Results } from '../../catalogue/contracts/metrics/results.js';
import type { Guess } from '../../catalogue/kinds/default-values.js';
import type { Architecture } from '../../model/index.js';
import { MOST_LOAD, solvedCeiling } from '../capacity/load-limit.js';
import { solveCandidate } from '../solve.js';
import { changeOf, defaultVariants } from './default-variants.js';

/** The effect of one uncertain input on a metric, with all other inputs as they are. */
export interface Response {
  /** Designs with the same key share the input. */
  readonly key: string;
  /** The input as it is. */
  readonly input: number;
  /** A metric is null where it is not known. */
  readonly samples: readonly (readonly [input: number, metric: number | null])[];
}

export interface Sensitivity {
  /** The solved metric with all inputs as they are. */
  readonly usual: number | null;
  readonly responses: readonly Response[];
}

/** Reads metrics in a fixed order. A value that grows without end is Infinity. */
export type MetricReader = (design: Architecture, results: Results) => (number | null)[];

/** Precision of a varied load limit, as a factor. */
const PRECISION = 1.02;

/** Reads the load limit, without the expectations whose texts are `ignored`. */
export function limitReader(ignored: readonly string[]): MetricReader {
  return (design, stated) => [Math.min(MOST_LOAD, solvedCeiling(design, { stated, ignored }, PRECISION))];
}

/** Two designs share a guess when its component, its default and its range are the same. */
export function guessKey({ component, operation, property, value, low, high }: Guess): string {
  return JSON.stringify([component, operation, property, value, low, high]);
}

/** Solves `steps` values on each side of each guess, and yields after each guess. Returns one entry for each metric of `read`. */
export function* sensitivitiesOf(
  design: Architecture,
  guesses: ReadonlyMap<string, Guess>,
  steps: number,
  read: MetricReader,
): Generator<void, Sensitivity[], void> {
  const readAt = (guess: Guess, input: number): (number | null)[] => {
    let varied = design;
    const results = defaultVariants(design, (other) => solveCandidate((varied = other))).with([changeOf(guess, input)]);
    return read(varied, results);
  };
  const metrics = read(design, solveCandidate(design)).map((usual) => ({ usual, responses: [] as Response[] }));
  for (const [key, guess] of guesses) {
    const { value, low, high } = guess;
    const solved = [low, high]
      .filter((end) => end !== value)
      .flatMap((end) => {
        const last = readAt(guess, end);
        const isUnmoved = metrics.every(({ usual }, index) => last[index] === usual);
        const inner = Array.from({ length: steps - 1 }, (_, step) => value * (end / value) ** ((step + 1) / steps));
        return [...inner.map((input) => ({ input, values: isUnmoved ? last : readAt(guess, input) })), { input: end, values: last }];
      });
    for (const [index, { responses }] of metrics.entries())
      responses.push({ key, input: value, samples: solved.map(({ input, values }) => [input, values[index] ?? null]) });
    yield;
  }
  return metrics;
}
