import { fileURLToPath } from 'node:url';
import type { SimulationPart } from '../analysis/index.js';
import type { Results } from '../modelling/metrics/results.js';
import { nodeThread, serveJobs } from '../workers/node-thread.js';
import { runSimulationJob, type ShareJob, type SimulationJob, type SimulationProgress } from '../workers/simulation.js';
import { threadCount } from '../workers/thread-count.js';
import { WorkerPool } from '../workers/worker-pool.js';
import type { ComparisonJob } from './comparisons.js';
import { measureReport, type ReportJob } from './report-job.js';

// The thread that runs simulations, measures reports and compares designs for the language server. Its helper threads run this file as well. They end after
// each job, because memory is scarce beside an editor.
const startHelper = <Job, Reply>() => nodeThread<Job, Reply>(fileURLToPath(import.meta.url), { background: true });
const helpers = new WorkerPool<ShareJob, never, SimulationPart>(startHelper, { limit: Infinity, idle: 0 });

serveJobs((job: SimulationJob | ShareJob | ReportJob | ComparisonJob, onProgress: (progress: SimulationProgress | number) => void) => {
  // Only a comparison needs the parser.
  if ('base' in job) return import('./comparison-job.js').then(({ runComparison }) => runComparison(job));
  const threads = threadCount(job.architecture);
  return 'about' in job
    ? measureReport(
        job,
        onProgress,
        new WorkerPool<SimulationJob, SimulationProgress, Results>(startHelper, { limit: 1, idle: 1 }),
        threads,
      )
    : runSimulationJob(job, onProgress, helpers, threads);
});
