// The MCP server. Its arguments are the folders of the workspace. It ends when standard input closes.
import { finished } from 'node:stream';
import { INVALID_REQUEST } from '@modelcontextprotocol/server';
import { serveStdio, StdioServerTransport } from '@modelcontextprotocol/server/stdio';
import { MAX_LENGTH } from '../../../language/parser/limits.js';
import { nodeThread } from '../../workers/node-thread.js';
import { WorkerPool } from '../../workers/worker-pool.js';
import type { ToolJob, ToolResult } from './jobs.js';
import { limitMessages, MAX_MESSAGE } from './message-limit.js';
import { createServer } from './server.js';

const mebibytes = (size: number): string => `${Math.round(size / 2 ** 20)} MiB`;
const log = (message: string): void => void process.stderr.write(`spandrel: ${message}\n`);

// Tools run in threads, so that a cancellation can end them. A second thread checks while the first one simulates.
const startThread = <Job, Reply>() => nodeThread<Job, Reply>(new URL('./mcp-thread.cjs', import.meta.url), { background: false });
const pool = new WorkerPool<ToolJob, number, ToolResult>(startThread, { limit: 2, idle: 1 });

const messages = limitMessages(MAX_MESSAGE, (id, size) => {
  const message = `The request has ${mebibytes(size)}. The limit is ${mebibytes(MAX_MESSAGE)} for a request and ${mebibytes(MAX_LENGTH)} for a design.`;
  if (id === null) log(message);
  // The transport logs a failed write.
  else transport.send({ jsonrpc: '2.0', id, error: { code: INVALID_REQUEST, message } }).catch(() => undefined);
});
const transport = new StdioServerTransport(process.stdin.pipe(messages), process.stdout, { maxBufferSize: Infinity });

const folders = process.argv.slice(2);
serveStdio(() => createServer(pool, folders), {
  transport,
  onerror: ({ message }) => {
    log(message);
  },
});
finished(process.stdin, () => {
  pool.dispose();
});
pool.prepare(1);
