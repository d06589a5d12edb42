import { fileURLToPath } from 'node:url';
import type { SimulationPart } from '../analysis/index.js';
import { diskWithin } from '../files/design-disk.js';
import { pathOfUri } from '../files/uri.js';
import type { Results } from '../modelling/metrics/results.js';
import { evaluate, type EvaluationJob } from '../optimize/what-if/evaluation.js';
import { nodeThread, serveJobs } from '../workers/node-thread.js';
import { runSimulationJob, type ShareJob } from '../workers/simulation.js';
import { threadCount } from '../workers/thread-count.js';
import { WorkerPool } from '../workers/worker-pool.js';

import { runOptimizeJob, type OptimizeJob, type OptimizeProgress } from './optimize-job.js';
import { runSuggestionJob, type SuggestionJob } from './suggestion-job.js';

// The thread that searches for the cheapest design, or for the edits that help an expectation. It also evaluates what-ifs.
// Its helper threads run this file as well, and end with it.
const helpers = new WorkerPool<ShareJob, never, SimulationPart>(() => nodeThread(fileURLToPath(import.meta.url), { background: true }), {
  limit: Infinity,
  idle: Infinity,
});

serveJobs((job: OptimizeJob | SuggestionJob | EvaluationJob | ShareJob, onProgress: (progress: OptimizeProgress) => void) => {
  if ('share' in job) return runSimulationJob(job, () => undefined, helpers, 1);
  const disk = diskWithin(
    job.folders.flatMap((folder) => pathOfUri(folder) ?? []),
    { error: 'is outside the open folders' },
  );
  if ('failing' in job) return runSuggestionJob(job, disk);
  if ('texts' in job) return evaluate(job, disk);
  return runOptimizeJob(
    job,
    disk,
    onProgress,
    (simulation, onRun) =>
      // Only a share gives a part.
      runSimulationJob(simulation, onRun, helpers, threadCount(simulation.architecture)) as Promise<Results>,
  );
});
