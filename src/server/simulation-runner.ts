import type { SimulationPart } from '../analysis/index.js';
import type { Results } from '../modelling/metrics/results.js';
import type { Runner } from '../workers/jobs.js';
import { runSimulationJob, type ShareJob, type SimulationJob, type SimulationProgress } from '../workers/simulation.js';
import type { Helpers } from '../workers/thread.js';
import { WorkerPool } from '../workers/worker-pool.js';
import type { FileSource } from './client-files.js';
import type { ComparisonAnswer, ComparisonJob } from './comparisons.js';
import { measureReport, type ReportJob } from './report-job.js';

/** Runs simulations, measures reports and compares designs. The helper threads end after each job, because memory is scarce beside an editor. */
export function simulationRunner(
  { start, count }: Helpers,
  compare: (job: ComparisonJob, source: FileSource) => Promise<ComparisonAnswer>,
): Runner {
  const helpers = new WorkerPool<ShareJob, never, SimulationPart>(start, { limit: Infinity, idle: 0 });
  return (job: SimulationJob | ShareJob | ReportJob | ComparisonJob, onProgress, ask) => {
    if ('base' in job) return compare(job, ask);
    const threads = count(job.architecture);
    return 'about' in job
      ? measureReport(job, onProgress, new WorkerPool<SimulationJob, SimulationProgress, Results>(start, { limit: 1, idle: 1 }), threads)
      : runSimulationJob(job, onProgress, helpers, threads);
  };
}
