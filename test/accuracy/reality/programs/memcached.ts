import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import { fileOf, librariesOf, type Software } from '../harness/install.js';
import type { Lab } from '../harness/lab.js';
import type { CacheClient } from '../harness/lookups.js';
import { HOST } from '../harness/ports.js';
import { startServer } from '../harness/server.js';

export const MEMCACHED: Software = { name: 'Memcached', source: 'debian', packages: ['memcached'] };

/** Starts Memcached, and connects to it with its text protocol. */
export async function startMemcached(lab: Lab, megabytes: number): Promise<CacheClient> {
  const port = await lab.freePort();
  await startServer(lab, port, {
    file: fileOf(MEMCACHED, 'usr/bin/memcached'),
    args: ['-l', HOST, '-p', port, '-U', 0, '-m', megabytes],
    env: librariesOf(MEMCACHED),
    unprivileged: true,
  });
  const socket = connect({ host: HOST, port, noDelay: true });
  lab.onClose(() => socket.destroy());
  const lines = createInterface({ input: socket, crlfDelay: Infinity })[Symbol.asyncIterator]();

  async function reply(): Promise<string> {
    const { done, value } = await lines.next();
    if (done || value.includes('ERROR')) throw new Error(`Memcached has answered: ${value ?? 'nothing'}`);
    return value;
  }

  return {
    async misses(keys) {
      socket.write(`get ${keys.join(' ')}\r\n`);
      const found = new Set<string>();
      for (let line = await reply(); line !== 'END'; line = await reply()) if (line.startsWith('VALUE ')) found.add(line.split(' ')[1]);
      return keys.filter((key) => !found.has(key));
    },
    async store(keys, value) {
      socket.write(keys.map((key) => `set ${key} 0 0 ${value.length}\r\n${value}\r\n`).join(''));
      for (let left = keys.length; left > 0; left--) await reply();
    },
  };
}
