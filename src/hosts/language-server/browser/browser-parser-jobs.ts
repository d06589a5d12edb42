/** The jobs of threads in a browser that read the text of a design. */
import type { Runner } from '../../../platform/workers/jobs.js';
import type { Helpers } from '../../../platform/workers/thread.js';
import { clientDisk, type FileSource } from '../files/client-files.js';
import { startEngine } from '../layout/web-engine.js';
import { runComparison, Unavailable } from '../review/comparison-job.js';
import type { ComparisonAnswer, ComparisonJob } from '../review/comparisons.js';
import { optimizeRunner } from '../optimize/optimize-runner.js';

export function optimizer(helpers: Helpers): Runner {
  return optimizeRunner(helpers, startEngine, clientDisk);
}

export function compare(job: ComparisonJob, source: FileSource): Promise<ComparisonAnswer> {
  return runComparison(job, {
    diskOf: (folders) => clientDisk(source, folders),
    loadCommit: () => Promise.reject(new Unavailable('A browser cannot read commits.')),
  });
}
