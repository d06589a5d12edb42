import type { Runner } from '../features/weaknesses/prober.js';
import type { Architecture } from '../model/index.js';
import { DEFAULT_SEED } from './defaults.js';
import { reportScheduler } from './report-budget.js';
import type { Runtime } from './runtime.js';

/** Runs the probes of a search for weaknesses in the threads of a host. `spent` and `times` are those of `reportScheduler`. */
export function probeRunner(design: Architecture, seed: number | undefined, runtime: Runtime, spent = 0, times = 1): Runner {
  const scheduler = reportScheduler(design, runtime, spent, times);
  return {
    budget: scheduler.budget,
    simulate: ({ architecture, scenario, events, probe }, share) => {
      // A confirmation is independent of the screening, and has the random numbers of `simulate`.
      const settings = { scenario, ...probe, explains: false, seed: (seed ?? DEFAULT_SEED) - (probe?.replications === 1 ? 1 : 0) };
      return scheduler.run({ architecture, settings, events, threads: 1, judges: probe ? 'probe' : 'design' }, share);
    },
  };
}
