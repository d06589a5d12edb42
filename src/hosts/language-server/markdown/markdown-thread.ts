import { diskWithin } from '../../../platform/files/design-disk.js';
import { pathOfUri } from '../../../platform/files/uri.js';
import { serveJobs } from '../../../platform/workers/node-thread.js';
import { clientDisk, localOrClientDisk, OUTSIDE } from '../files/client-files.js';
import { startEngine } from '../layout/node-engine.js';
import { markdownRunner } from './markdown-runner.js';

// The thread that draws the blocks of the Markdown preview, on Node.
serveJobs(
  markdownRunner({
    startEngine,
    diskOf: (source, folders) => {
      const paths = folders.flatMap((folder) => pathOfUri(folder) ?? []);
      return localOrClientDisk(diskWithin(paths, OUTSIDE), clientDisk(source, folders));
    },
  }),
);
