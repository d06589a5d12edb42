import { simulateArchitecture, solveArchitecture } from '../../../src/analysis/index.js';
import { checkArchitecture } from '../../../src/features/checks/index.js';
import type { Architecture } from '../../../src/model/index.js';
import { scorecardOf, type Scorecard } from '../../../src/features/scorecard/index.js';

/** Measures the scorecard of a design in this thread, with the seed 1. */
export function measureScorecard(architecture: Architecture): Promise<Scorecard> {
  const solved = solveArchitecture(architecture);
  return scorecardOf({
    architecture,
    solved,
    findings: checkArchitecture(architecture, solved),
    atOnce: 1,
    simulate: (run) => Promise.resolve(simulateArchitecture(run.architecture, { ...run, seed: 1 })),
  });
}
