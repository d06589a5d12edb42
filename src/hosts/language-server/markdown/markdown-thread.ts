import { compileFunction } from 'node:vm';
import { diskWithin } from '../../../platform/files/design-disk.js';
import { pathOfUri } from '../../../platform/files/uri.js';
import { serveJobs } from '../../../platform/workers/node-thread.js';
import { clientDisk, localOrClientDisk, OUTSIDE } from '../files/client-files.js';
import { markdownRunner } from './markdown-runner.js';

/** One side of the connection to a worker of a browser. */
interface End {
  onmessage?: (event: { readonly data: unknown }) => void;
  postMessage(data: unknown): void;
}

/** Runs the script of a browser's worker in this thread. */
function startEngine(script: string): End {
  const end = (other: () => End): End => ({ postMessage: (data) => void setImmediate(() => other().onmessage?.({ data })) });
  const outer: End = end(() => inner);
  const inner: End = end(() => outer);
  (compileFunction(script, ['self']) as (self: End) => void)(inner);
  return outer;
}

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
