import { constants, getPriority, setPriority } from 'node:os';
import { serveJobs } from '../../../platform/workers/node-thread.js';
import { confirmationRunner } from './job.js';

// The thread that simulates designs in the background.

// Linux has a priority for each thread. On other systems the call would slow down the whole server.
if (process.platform === 'linux') {
  try {
    setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
  } catch {
    // A sandbox can forbid the call. The thread then has the priority of the server.
  }
}

serveJobs(confirmationRunner());
