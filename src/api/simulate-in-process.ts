import { simulateArchitecture, type OnProgress, type SimulationSettings } from '../analysis/simulate.js';
import type { Results } from '../catalogue/contracts/metrics/results.js';
import type { Architecture } from '../model/index.js';
import { DEFAULT_SEED } from './defaults.js';

/** One run in the caller's thread. Unlike `simulate`, it lets the simulator choose the replications, and returns a failure as `error`. */
export function simulateInProcess(architecture: Architecture, settings: Partial<SimulationSettings>, onProgress?: OnProgress): Results {
  return simulateArchitecture(architecture, { scenario: null, seed: DEFAULT_SEED, ...settings }, onProgress);
}
