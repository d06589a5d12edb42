import { serveJobsOn } from '../../../platform/workers/jobs.js';
import { threadsWithin } from '../../../platform/workers/thread-budget.js';
import type { Helpers } from '../../../platform/workers/thread.js';
import { webLimits, webPort, webThread } from '../../../platform/workers/web-thread.js';
import { confirmationRunner } from '../confirmation/job.js';
import { serveAnalyses } from '../designs/design-runner.js';
import { simulationRunner } from '../simulation/simulation-runner.js';
import type { Role } from '../threads.js';

/** Makes this worker a thread of the language server. */
export function serveRole(role: Role): void {
  const helpers: Helpers = { start: () => webThread(role), count: (design) => threadsWithin(webLimits(), design) };
  // Only the jobs that read text need the parser.
  const withParser = () => import('./browser-parser-jobs.js');
  if (role === 'design') serveAnalyses(webPort);
  else if (role === 'confirmation') serveJobsOn(webPort, confirmationRunner());
  else if (role === 'simulation') {
    const runner = simulationRunner(helpers, async (job, source) => (await withParser()).compare(job, source));
    serveJobsOn(webPort, runner);
  } else {
    const runner = withParser().then(({ optimizer }) => optimizer(helpers));
    serveJobsOn(webPort, async (...call) => (await runner)(...call));
  }
}
