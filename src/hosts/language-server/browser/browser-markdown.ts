import { serveJobsOn } from '../../../platform/workers/jobs.js';
import { webPort } from '../../../platform/workers/web-thread.js';
import { clientDisk } from '../files/client-files.js';
import { startEngine } from '../layout/web-engine.js';
import { markdownRunner } from '../markdown/markdown-runner.js';

// The thread that draws the blocks of the Markdown preview, in a browser.
serveJobsOn(webPort, markdownRunner({ diskOf: clientDisk, startEngine }));
