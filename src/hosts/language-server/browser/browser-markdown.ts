import { serveJobsOn } from '../../../platform/workers/jobs.js';
import { webPort } from '../../../platform/workers/web-thread.js';
import { clientDisk } from '../files/client-files.js';
import { markdownRunner } from '../markdown/markdown-runner.js';

declare const Worker: new (url: string) => object;

// The thread that draws the blocks of the Markdown preview, in a browser.
serveJobsOn(
  webPort,
  markdownRunner({
    diskOf: clientDisk,
    startEngine: (script) => new Worker(URL.createObjectURL(new Blob([script], { type: 'text/javascript' }))),
  }),
);
