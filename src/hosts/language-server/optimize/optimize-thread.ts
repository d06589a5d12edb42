import { diskWithin } from '../../../platform/files/design-disk.js';
import { pathOfUri } from '../../../platform/files/uri.js';
import { nodeHelpers, serveJobs } from '../../../platform/workers/node-thread.js';
import { clientDisk, localOrClientDisk } from '../files/client-files.js';
import { startEngine } from '../layout/node-engine.js';
import { optimizeRunner } from './optimize-runner.js';

// The thread that searches for the cheapest design, or for the edits that help an expectation. It also evaluates what-ifs.
serveJobs(
  optimizeRunner(nodeHelpers(import.meta.url), startEngine, (source, folders) => {
    const paths = folders.flatMap((folder) => pathOfUri(folder) ?? []);
    return localOrClientDisk(diskWithin(paths, { error: 'is outside the open folders' }), clientDisk(source, folders));
  }),
);
