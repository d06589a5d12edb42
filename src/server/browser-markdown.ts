import { serveJobsOn } from '../workers/jobs.js';
import { webPort } from '../workers/web-thread.js';
import { clientDisk } from './client-files.js';
import { markdownRunner } from './markdown-runner.js';

declare const Worker: new (url: string) => object;

// The thread that draws the blocks of the Markdown preview, in a browser.
serveJobsOn(
  webPort,
  markdownRunner({
    diskOf: clientDisk,
    startEngine: (script) => new Worker(URL.createObjectURL(new Blob([script], { type: 'text/javascript' }))),
  }),
);
