import { fileURLToPath } from 'node:url';
import { fileOf } from '../harness/install.js';
import type { Lab } from '../harness/lab.js';
import { HOST } from '../harness/ports.js';
import { startServer, type Server } from '../harness/server.js';
import { PG, ROWS } from './postgres.js';
import { IOREDIS } from './redis.js';

const SCRIPT = fileURLToPath(new URL('shop-server.mjs', import.meta.url));

export interface ShopOptions {
  /** The port of Redis. */
  readonly cache: number;
  /** The port of PostgreSQL or its pooler. */
  readonly database: number;
  /** Mean seconds of a read, which is exponential. */
  readonly read: number;
  /** Mean seconds of a write, which is uniform between half and one and a half times this value. */
  readonly write: number;
}

export async function startShop(lab: Lab, options: ShopOptions): Promise<Server> {
  const port = await lab.freePort();
  const clients = { redis: fileOf(IOREDIS, 'node_modules/ioredis'), postgres: fileOf(PG, 'node_modules/pg') };
  return startServer(lab, port, {
    file: process.execPath,
    args: [SCRIPT, JSON.stringify({ host: HOST, port, clients, rows: ROWS, ...options })],
  });
}
