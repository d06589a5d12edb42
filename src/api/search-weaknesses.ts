import type { Disk, Source } from '../../language/index.js';
import { withRemedies } from '../features/suggest/weakness-goal.js';
import { reportOf } from '../features/weaknesses/report.js';
import { searchWeaknesses, type Search, type SearchOptions } from '../features/weaknesses/search.js';
import type { WeaknessReport } from '../features/weaknesses/weakness.js';
import { withEditable } from './editable.js';
import { probeRunner } from './probe-runner.js';
import type { Runtime } from './runtime.js';
import { solve } from './solve.js';

export interface WeaknessOptions {
  readonly seed?: number | undefined;
  /** The events that the scorecard has taken from the budget. */
  readonly spent?: number | undefined;
  /** Called with each new state of the list, and with the progress from 0 to 1. */
  readonly onFound?: (report: WeaknessReport, ratio: number) => void;
}

/** Share of the progress before the remedies. */
const SEARCHING = 0.7;

/** The work of `weaknesses`. */
export function searchWithRemedies(
  source: Source,
  disk: Disk,
  { seed, spent, onFound }: WeaknessOptions,
  runtime: Runtime,
): Promise<WeaknessReport> {
  return withEditable(source, disk, async (text) => {
    const { architecture, results } = solve(text.architecture);
    const runner = probeRunner(architecture, seed, runtime, spent);
    const optionsOf = (step: string, from: number, until: number): SearchOptions => ({
      ...runner,
      onProgress: (state: Search, done: number): void => {
        const ratio = from + done * (until - from);
        runtime.onProgress?.(step, ratio, `${state.entries.length} found`);
        onFound?.(reportOf(state), ratio);
      },
    });
    const search = await searchWeaknesses({ architecture, results }, optionsOf('searching for weaknesses', 0, SEARCHING));
    return reportOf(await withRemedies(search, text, optionsOf('trying fixes', SEARCHING, 1)));
  });
}
