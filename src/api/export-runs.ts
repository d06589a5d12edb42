// The simulations of an export. A stored judgement does not load this file.
import { plannedEvents } from '../analysis/judge/index.js';
import { sum } from '../base/index.js';
import type { Judge } from '../features/export/judgement/differences/as-deployed.js';
import type { Architecture } from '../model/index.js';
import { DEFAULT_SEED } from './defaults.js';
import type { Runtime } from './runtime.js';
import { Scheduler } from './scheduler.js';

/** Events that take about as long as the start of a thread. */
const THREAD_START = 2_000_000;

/** Simulates a design and its deployment within one budget. By default, each run has the events that `solve` gives it. */
export function exportRuns(design: Architecture, runtime: Runtime): Judge['simulate'] {
  const { simulate: _simulate, threadsFor: _threadsFor, ...here } = runtime;
  let scheduler: Scheduler | undefined;
  return async (architecture, scenarios) => {
    scheduler ??= new Scheduler(gainsFromThreads(architecture, scenarios) ? runtime : here, design, Infinity);
    const runs = await scheduler.all(
      `simulating ${architecture === design ? 'the design' : 'the exported system'}`,
      scenarios.map((scenario) => ({
        name: scenario ?? design.name,
        job: { architecture, settings: { scenario, seed: DEFAULT_SEED, explains: false }, judges: 'design' },
      })),
    );
    return runs.map((results) => {
      if (!results) throw new Error('a job without a least size was not started');
      return results.expectations;
    });
  };
}

/** The longest run takes its time in any thread. */
function gainsFromThreads(architecture: Architecture, scenarios: readonly (string | null)[]): boolean {
  if (scenarios.length < 2) return false;
  const events = scenarios.map((scenario) => Math.min(THREAD_START, plannedEvents(architecture, scenario)));
  return sum(events) - Math.max(...events) >= THREAD_START;
}
