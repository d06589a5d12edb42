import { simulateProbe } from '../analysis/trials/probe.js';
import { simulateTrial } from '../analysis/trials/simulate.js';
import { simulateArchitecture, type OnProgress, type SimulationSettings } from '../analysis/simulate.js';
import { simulateUntilCertain } from '../analysis/verdict/until-certain.js';
import { VERDICT_EVENTS } from '../analysis/verdict/index.js';
import { simulateWithin } from '../analysis/within-budget.js';
import { work } from '../base/work.js';
import type { Results } from '../catalogue/contracts/metrics/results.js';
import type { Architecture } from '../model/index.js';
import { DEFAULT_SEED } from './defaults.js';
import type { JobResults, SimulationJob } from './simulation-job.js';
import { verdicts } from './verdicts.js';

/** One run in the caller's thread. Unlike `simulate`, it lets the simulator choose the replications, and returns a failure as `error`. */
export function simulateInProcess(architecture: Architecture, settings: Partial<SimulationSettings>, onProgress?: OnProgress): Results {
  return simulateArchitecture(architecture, { scenario: null, seed: DEFAULT_SEED, ...settings }, onProgress);
}

/** Runs the job of a worker thread in the caller's thread. */
export function simulateJob(job: SimulationJob, onProgress: OnProgress): JobResults {
  const before = work.charged;
  const results = resultsOfJob(job, onProgress);
  return job.events === undefined ? results : { ...results, spent: work.charged - before };
}

function resultsOfJob({ architecture, settings, untilCertain, judges, events = Infinity }: SimulationJob, onProgress: OnProgress): Results {
  const onRatio = (ratio: number): void => {
    onProgress(ratio, () => []);
  };
  const { scenario, seed, explains = true } = settings;
  if (judges === 'design')
    return verdicts(architecture, { scenario, seed, explains, events: Math.min(events, VERDICT_EVENTS), onProgress: onRatio });
  if (judges === 'trial') return simulateTrial(architecture, settings, onRatio);
  if (judges === 'probe') return simulateProbe(architecture, settings);
  if (untilCertain) return simulateUntilCertain(architecture, settings, onProgress, events);
  return events < Infinity
    ? simulateWithin(architecture, settings, events, onRatio)
    : simulateArchitecture(architecture, settings, onProgress);
}
