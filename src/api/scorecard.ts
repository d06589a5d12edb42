import type { Results, StrategyFigures } from '../catalogue/contracts/metrics/results.js';
import { scorecardOf, type Scorecard } from '../features/scorecard/index.js';
import type { Simulate } from '../features/scorecard/runs.js';
import { measureStrategies } from '../features/scorecard/strategies.js';
import { DEFAULT_SEED } from './defaults.js';
import { runJob, type Runtime } from './runtime.js';
import type { Solved } from './solve.js';

interface ScorecardOptions {
  readonly seed?: number | undefined;
}

/** Rates a design. Its `expectations` are the verdicts of `solve`. */
export function scorecard(
  { architecture, results, findings }: Solved,
  options: ScorecardOptions = {},
  runtime: Runtime = {},
): Promise<Scorecard> {
  const onProgress = (ratio: number): void => runtime.onProgress?.(`measuring ${architecture.name}`, ratio);
  onProgress(0);
  const atOnce = runtime.threadsFor?.(architecture) ?? 1;
  return scorecardOf({ architecture, solved: results, findings, simulate: simulatorOf(options, runtime), atOnce, onProgress });
}

/** The recovery strategies of every plan after the loss of its region: in one of `runs`, or else in the trial of the scorecard. */
export function recoveryStrategies(
  { architecture, results }: Pick<Solved, 'architecture' | 'results'>,
  { runs = [], ...options }: ScorecardOptions & { readonly runs?: readonly Results[] } = {},
  runtime: Runtime = {},
): Promise<readonly StrategyFigures[]> {
  return measureStrategies(architecture, results, runs, simulatorOf(options, runtime, 'simulating the loss of a region'));
}

function simulatorOf({ seed = DEFAULT_SEED }: ScorecardOptions, runtime: Runtime, step?: string): Simulate {
  return async ({ architecture, judges, ...settings }) => {
    await runtime.pause?.();
    return runJob(
      runtime,
      { architecture, settings: { ...settings, seed, explains: judges === 'design' }, threads: 1, ...(judges && { judges }) },
      step,
    );
  };
}
