import type { ChildProcess } from 'node:child_process';

/** Number of characters at the end of the error output that are searched for a cause. A fatal error of V8 comes before its stack trace. */
const KEPT_OUTPUT = 8000;
const MAX_CAUSE = 200;
/** Maximum time in milliseconds between the end of the connection and the end of the process. */
const EXIT_DELAY = 1000;

/** Watches a server process. The returned function tells why it ended, after its connection has closed. */
export function watchExit(server: ChildProcess): () => Promise<string> {
  let errorOutput = '';
  server.stderr?.on('data', (data: Buffer | string) => {
    errorOutput = (errorOutput + data.toString()).slice(-KEPT_OUTPUT);
  });
  const closed = new Promise((resolve) => server.once('close', resolve));
  return async () => {
    await Promise.race([closed, new Promise((resolve) => setTimeout(resolve, EXIT_DELAY))]);
    return exitCause(server.exitCode, server.signalCode, errorOutput);
  };
}

function exitCause(code: number | null, signal: string | null, errorOutput: string): string {
  if (errorOutput.includes('heap out of memory')) return 'it ran out of memory';
  if (signal === 'SIGKILL') return 'it was killed (SIGKILL), possibly because the machine ran out of memory';
  if (signal !== null) return `it received ${signal}`;
  if (code === null) return 'its connection closed';
  const error = errorOutput.match(/^\w*Error\b.*$/gm)?.at(-1);
  return `it exited with code ${code}${error === undefined ? '' : ` (${error.slice(0, MAX_CAUSE)})`}`;
}
