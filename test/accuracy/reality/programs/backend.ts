import { fileURLToPath } from 'node:url';
import { get } from '../harness/http.js';
import type { Lab } from '../harness/lab.js';
import { HOST } from '../harness/ports.js';
import { startServer, type Server } from '../harness/server.js';

const SCRIPT = fileURLToPath(new URL('backend-server.mjs', import.meta.url));

export interface BackendOptions {
  /** Mean service time in seconds. It is exponential unless `constant` or `variation` is set. */
  readonly time: number;
  readonly constant?: boolean;
  /** The coefficient of variation of a lognormal service time. */
  readonly variation?: number;
  /** Ports of further services, by the first segment of the path. The worker is free during such a call. */
  readonly calls?: Readonly<Record<string, number>>;
  /** Default: unlimited. */
  readonly workers?: number;
  /** Skips a queued request whose client has closed the connection. */
  readonly dropsCancelled?: boolean;
}

export async function startBackend(lab: Lab, options: BackendOptions): Promise<Server> {
  const port = await lab.freePort();
  return startServer(lab, port, { file: process.execPath, args: [SCRIPT, JSON.stringify({ host: HOST, port, ...options })] });
}

export const startBackends = (lab: Lab, all: readonly BackendOptions[]): Promise<Server[]> =>
  Promise.all(all.map((options) => startBackend(lab, options)));

/** Multiplies the service time of the requests that start from now on. The factor 1 ends the fault. */
export async function slow({ port }: Server, factor: number): Promise<void> {
  if (!(await get(port, { path: `/slow/${factor}` }))) throw new Error('The backend did not change its service time');
}
