import { NotSimulated } from '../../api/refusal.js';
import type { Results } from '../../catalogue/contracts/metrics/results.js';
import type { SimulationJob, SimulationPool, SimulationProgress } from '../../platform/workers/simulation.js';
import { WorkerPool, type Outcome } from '../../platform/workers/worker-pool.js';
import { CommandError, EXIT } from './host.js';
import { POOL_SIZE, startThread } from './simulation-thread.js';

/** Threads that simulate, so that the main thread can react to Ctrl-C. */
export function simulationPool(): SimulationPool {
  return new WorkerPool<SimulationJob, SimulationProgress, Results>(startThread, POOL_SIZE);
}

/** The results of a simulation. Throws a `Refusal` when it has none. */
export function simulated(outcome: Outcome<Results>, name: string): Results {
  if (outcome.type === 'cancelled') throw new CommandError('interrupted; nothing was written', EXIT.interrupted);
  if (outcome.type === 'failed') throw new NotSimulated(name, outcome.error);
  return outcome.result;
}
