import { nodeHelpers, serveJobs } from '../../../platform/workers/node-thread.js';
import { simulationRunner } from './simulation-runner.js';

// The thread that runs simulations, measures reports and compares designs for the language server. Only a comparison needs the parser.
serveJobs(
  simulationRunner(nodeHelpers(import.meta.url), async (job, source) =>
    (await import('../review/node-comparison.js')).compareOnNode(job, source),
  ),
);
