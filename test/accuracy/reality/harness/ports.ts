import { createServer } from 'node:net';

export const HOST = '127.0.0.1';

/** Number of ports of one experiment. */
const BLOCK = 16;

/** Ports lie below the ephemeral range, so that no client takes the port of a killed server. Two suites mostly get different ones. */
const FIRST = 12_000 + 2000 * (process.ppid % 10);

const isFree = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const server = createServer().on('error', () => resolve(false));
    server.listen(port, HOST, () => server.close(() => resolve(true)));
  });

/** A source of free ports for the experiment with this index. Experiments start at the same time, so each has a block of its own. */
export function portsOf(index: number): () => Promise<number> {
  const unused = Array.from({ length: BLOCK }, (_, offset) => FIRST + BLOCK * index + offset);
  return async () => {
    for (let port = unused.shift(); port !== undefined; port = unused.shift()) if (await isFree(port)) return port;
    throw new Error('The experiment has no free port left');
  };
}
