import { resultsOfRun, simulateArchitecture, type ShareResult, type ReplicationShare } from '../../analysis/probe/index.js';
import { prepareRun, type SimulationSettings } from '../../analysis/measure/index.js';
import type { Architecture } from '../../model/index.js';
import type { RunResults } from '../../catalogue/contracts/metrics/results.js';
import { SteppedSimulation, startSimulation } from '../../queueing/simulator/index.js';

/** Events of the pilot run between two pauses. */
const BATCH = 100_000;

/**
 * The shares for the threads of a shard that runs replication `first` and every `every`-th after it. Each shard repeats the pilot run, which gives all of
 * them the same warm-up and initial caches. Empty when the shard has no replication, or when the design cannot be simulated; the merge then reports the reason.
 */
export async function sharesOfShard(
  architecture: Architecture,
  settings: SimulationSettings & { readonly replications: number },
  { first, every }: Pick<ReplicationShare, 'first' | 'every'>,
  available: number,
  pause: () => Promise<void>,
): Promise<ReplicationShare[]> {
  const own = Math.ceil((settings.replications - first) / every);
  const run = own > 0 ? prepareRun(architecture, settings) : null;
  const simulation = run && startSimulation(run.compiled.network, run.experiment, run.options);
  if (!(simulation instanceof SteppedSimulation)) return [];
  while (!simulation.isMeasuring) {
    simulation.advance(BATCH);
    await pause();
  }
  const { warmup = 0, lookups = [] } = simulation.divide(2)[0] ?? {};
  const threads = Math.min(own, available, simulation.maxThreads);
  return Array.from({ length: threads }, (_, thread) => ({ warmup, lookups, first: first + thread * every, every: every * threads }));
}

/** The results of a simulation from the replications of all shards. They equal those of one machine, bit for bit. */
export function joinedResults(architecture: Architecture, settings: SimulationSettings, parts: readonly ShareResult[]): RunResults {
  const run = prepareRun(architecture, settings);
  const simulation =
    run && startSimulation(run.compiled.network, run.experiment, run.options, { warmup: 0, lookups: [], first: 0, every: 1 });
  // A simulation that cannot start returns its error at once.
  if (!run || !(simulation instanceof SteppedSimulation)) return simulateArchitecture(architecture, settings);
  simulation.join(parts);
  return resultsOfRun(run, simulation.measurements(0), settings);
}
