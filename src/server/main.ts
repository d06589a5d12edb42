import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { createConnection, ProposedFeatures } from 'vscode-languageserver/node';
import { nodeFiles } from './node-files.js';
import { nodeHistory } from './node-history.js';
import { createAnalysisCache } from './analysis-cache.js';
import { startServer } from './server.js';
import { nodeThread } from '../workers/node-thread.js';
import { threadCount } from '../workers/thread-count.js';
import { WorkerPool } from '../workers/worker-pool.js';
import type { Thread } from '../workers/thread.js';

// The language server as a process: the client chooses the channel (`--stdio`, `--node-ipc`, `--socket`, `--pipe`).
const own = fileURLToPath(import.meta.url);
// The file of a thread is beside this one and has the same extension: a bundle starts a bundle, a source file a source file.
const beside = (name: string): string => path.join(path.dirname(own), `${name}${path.extname(own)}`);
// The package has the manual beside the folder of the bundles.
const rulePage = (code: string): Promise<string | null> =>
  readFile(path.join(path.dirname(own), '..', 'docs', 'rules', `${code}.md`), 'utf8').catch(() => null);

// V8 collects garbage when the heap has grown by half, in all threads. By default it can grow to four times the size of its live objects. Beside an editor,
// memory matters more than a few milliseconds.
setFlagsFromString('--heap-growing-percent=50');

const start = <Job, Reply>(name: string): Thread<Job, Reply> => nodeThread(beside(name), { background: true });

// Langium does not handle every rejection of the editor, such as that of a registration. The error goes to the log, and the server continues.
process.on('unhandledRejection', (error) => {
  process.stderr.write(`${error instanceof Error ? (error.stack ?? error.message) : String(error)}\n`);
});

startServer(createConnection(ProposedFeatures.all), {
  files: nodeFiles,
  rulePage,
  analysisCache: (log) => createAnalysisCache(() => start('design-thread'), log),
  simulations: new WorkerPool(() => start('simulation-thread'), { limit: Math.max(1, threadCount() - 1), idle: 1 }),
  confirmations: () => new WorkerPool(() => start('confirmation-thread'), { limit: 1, idle: 1 }),
  searches: new WorkerPool(() => start('optimize-thread'), { limit: Infinity, idle: 0 }),
  suggestions: new WorkerPool(() => start('optimize-thread'), { limit: 1, idle: 0 }),
  whatIfs: () => new WorkerPool(() => start('optimize-thread'), { limit: 1, idle: 1 }),
  comparisons: { history: nodeHistory, createPool: () => new WorkerPool(() => start('simulation-thread'), { limit: 1, idle: 1 }) },
  reports: new WorkerPool(() => start('simulation-thread'), { limit: Infinity, idle: 0 }),
});
