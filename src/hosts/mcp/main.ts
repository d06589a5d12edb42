// The MCP server. Its arguments are the folders of the workspace. It ends when standard input closes.
import { finished } from 'node:stream';
import { serveStdio } from '@modelcontextprotocol/server/stdio';
import { nodeThread } from '../../platform/workers/node-thread.js';
import { WorkerPool } from '../../platform/workers/worker-pool.js';
import { CALLS_AT_ONCE, type ToolJob, type ToolResult } from './jobs.js';
import { filterMessages, MAX_MESSAGE } from './message-filter.js';
import { createServer } from './server.js';
import { VersionedTransport } from './transport.js';

const log = (message: string): void => void process.stderr.write(`spandrel: ${message}\n`);

// Tools run in threads, so that a cancellation can end them.
const startThread = <Job, Reply>() => nodeThread<Job, Reply>(new URL('./mcp-thread.cjs', import.meta.url), { background: false });
const pool = new WorkerPool<ToolJob, number, ToolResult>(startThread, { limit: CALLS_AT_ONCE, idle: 1 });

const messages = filterMessages(MAX_MESSAGE, (rejection) => {
  log(rejection.error.message);
  // The transport logs a failed write.
  transport.send({ jsonrpc: '2.0', ...rejection }).catch(() => undefined);
});
const transport = new VersionedTransport(process.stdin.pipe(messages), process.stdout, { maxBufferSize: Infinity });

const folders = process.argv.slice(2);
serveStdio(
  ({ era }) => {
    transport.isLegacy = era === 'legacy';
    return createServer(pool, folders);
  },
  {
    transport,
    onerror: ({ message }) => {
      log(message);
    },
  },
);
finished(process.stdin, () => {
  pool.dispose();
});
pool.prepare(1);
