import { randomBytes } from 'node:crypto';
import type { Client, Connection } from './client.js';
import { headersOf, keptDraw, type Context, type Transaction } from './context.js';
import { Failure, reporter } from './failure.js';
import { Guards } from './guards.js';
import { Imitation } from './imitation.js';
import { drawKey, type Key } from './keys.js';
import { happens, sample } from './random.js';
import type { Call, Link } from './service.js';
import { Slots } from './slots.js';
import { now, sleep, sleepUntil, unlessAborted } from './time.js';
import { WarmCache } from './warm-cache.js';

let noise = '';

/** A text that stores can hardly compress. */
export function payload(bytes: number): string {
  if (noise.length < bytes) noise = randomBytes(bytes).toString('base64url');
  return noise.slice(0, bytes);
}

/** One attempt of a call to a component. */
export class Callee {
  client: Client | undefined;
  readonly guards = new Guards();
  readonly imitation: Imitation;
  protected readonly pool: Slots;
  private readonly cache: WarmCache | undefined;

  constructor(
    readonly link: Link,
    replicas: number,
  ) {
    this.imitation = new Imitation(link, replicas);
    this.pool = new Slots(link.pool);
    this.cache = link.cache && new WarmCache(link.cache);
  }

  async use(client: Client): Promise<void> {
    if (this.cache && client.connect) await this.cache.mark(await client.connect(0, false));
    this.client = client;
  }

  /** Returns false for a cache miss. */
  async send(call: Call, key: Key | undefined, context: Context, signal?: AbortSignal): Promise<boolean> {
    const client = call.isImitated ? undefined : this.client;
    const transaction = context.transactions?.get(call.to);
    const onReplica = happens(call.replicaShare);
    const run = async (connection: Connection | undefined): Promise<boolean> => {
      await this.crossNetwork(call, signal);
      if (transaction?.hasEnded) throw new Failure('The transaction has ended');
      const seconds = this.imitation.duration(call, context.items, context.luck, onReplica);
      const start = now();
      let isHit = true;
      if (connection && key) isHit = await this.query(connection, call, key, context);
      else if (client) await this.transmit(client, call, context, signal);
      const { hitRatio = 0, isMeasured = false } = this.link.cache ?? {};
      if (call.action === 'lookup' && (isMeasured || !client)) isHit = keptDraw(context) < hitRatio;
      // The wait for the lock of a row is no part of the work on it.
      const hasLock = transaction && call.keys?.perRequest && call.action !== 'read';
      // Outside a transaction, a timeout frees the connection. The cores of the store stay booked.
      await unlessAborted(sleepUntil((hasLock ? now() : start) + seconds), transaction || !connection ? undefined : signal);
      return isHit;
    };
    if (transaction) return transaction.turn.hold(() => run(transaction.connection));
    return this.connected(client, key?.rank ?? 0, onReplica, run);
  }

  async transaction(shard: number, work: (transaction: Transaction) => Promise<void>): Promise<void> {
    await this.connected(this.client, shard, false, async (connection) => {
      const transaction: Transaction = { connection, turn: new Slots(1), afterCommit: [], hasEnded: false };
      const end = (statement: 'COMMIT' | 'ROLLBACK'): Promise<unknown> => {
        transaction.hasEnded = true;
        return transaction.turn.hold(async () => connection?.transact?.(statement));
      };
      await connection?.transact?.('BEGIN');
      try {
        await work(transaction);
      } catch (error) {
        await end('ROLLBACK').catch(reporter(this.link.id));
        throw error;
      }
      await end('COMMIT');
      for (const action of transaction.afterCommit) action();
    });
  }

  /** A call holds its connection on the network. A timeout before its arrival ends it. */
  protected crossNetwork({ network }: Call, signal?: AbortSignal): Promise<void> {
    return unlessAborted(sleep(sample(network)), signal);
  }

  private connected<T>(
    client: Client | undefined,
    shard: number,
    onReplica: boolean,
    work: (connection?: Connection) => Promise<T>,
  ): Promise<T> {
    return this.pool.hold(async () => {
      const connection = await client?.connect?.(shard, onReplica);
      return work(connection).finally(() => connection?.release?.());
    });
  }

  private async query(
    connection: Connection,
    { action, bytes, keys, folder = '', ending = '' }: Call,
    key: Key,
    { items, seed }: Context,
  ): Promise<boolean> {
    const value = action === 'invalidate' ? '' : payload(Math.max(1, bytes));
    if (action === 'lookup' && this.cache) return this.cache.lookup(connection, key, value);
    if (action === 'read') await connection.read(key.text);
    else if (action === 'delete') await connection.delete(key.text);
    else {
      // A write also locks a row that does not exist yet. Sorted keys prevent deadlocks between batches.
      const further = keys ? Array.from({ length: items - 1 }, (_, index) => drawKey(keys, seed + index + 1).text) : [];
      await connection.write(
        [...new Set([key.text, ...further])].sort().map((text) => folder + text + ending),
        value,
        this.link.cache?.ttl,
      );
    }
    return true;
  }

  private async transmit(client: Client, call: Call, context: Context, signal?: AbortSignal): Promise<void> {
    const { entry, seed, items } = context;
    if (call.action === 'publish') {
      const publish = async (own: number): Promise<unknown> => {
        const head = { ...headersOf(call.id, { ...context, seed: own, items: 1 }), sent: Date.now(), data: '' };
        const body = JSON.stringify({ ...head, data: payload(Math.max(0, call.bytes - JSON.stringify(head).length)) });
        return client.publish?.(body, String(own));
      };
      await Promise.all(Array.from({ length: items }, (_, index) => publish(seed + index)));
      return;
    }
    const method = entry.method ?? entry.sentMethod ?? 'GET';
    const path = entry.path.replace(/\/(?::[^/]+|\*$)/g, `/${1 + (seed % 1000)}`);
    const body = ['GET', 'HEAD'].includes(method) ? '' : JSON.stringify({ data: payload(call.bytes * items) });
    const headers = { ...headersOf(call.id, context), ...(call.closesConnection && { connection: 'close' }) };
    const status = (await client.request?.({ method, path, headers, body, signal })) ?? 500;
    if (status >= 400) throw new Failure(`${call.to} answered with ${status}`, [401, 403, 429].includes(status) ? status : 502);
  }
}
