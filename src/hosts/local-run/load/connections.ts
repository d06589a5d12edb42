// The HTTP client of the load. A `Client` of undici has one origin, follows no redirect and reads no proxy variable.
import { Client, type Dispatcher } from 'undici';
import { Slots } from '../../../features/export/programs/stand-in/program/slots.js';
import type { LoadSample } from '../../../features/rehearsal/load/load.js';

const MOST_CONNECTIONS = 8192;
/** The errors of a computer that has no file descriptor, port or buffer left. */
const NO_SOCKET: ReadonlySet<unknown> = new Set(['EMFILE', 'ENFILE', 'EADDRNOTAVAIL', 'ENOBUFS']);
/** Only the timeouts of the design apply. An idle connection closes before the two seconds of some servers. */
const TIMEOUTS: Client.Options = { connectTimeout: 0, headersTimeout: 0, bodyTimeout: 0, keepAliveTimeout: 1500 };

type Request = Pick<Dispatcher.RequestOptions, 'method' | 'path' | 'headers' | 'body' | 'reset'>;

export interface HttpAnswer {
  readonly status: number;
  readonly headers: Dispatcher.ResponseData['headers'];
  /** Its kept start. */
  readonly body: Buffer;
}

export class Connections {
  private readonly all = new Set<Client>();
  /** By port. The `Pool` of undici searches all busy clients for each request, which is slow during an outage. */
  private readonly idle = new Map<number, Client[]>();
  private readonly slots: Slots;
  private attempts = 0;
  private counts = { held: 0, starved: 0 };
  isClosed = false;

  constructor(
    private readonly portOf: (planned: number) => number,
    private readonly most = MOST_CONNECTIONS,
  ) {
    this.slots = new Slots(most);
  }

  /** Resolves when the whole answer has arrived. */
  send(port: number, request: Request, signal?: AbortSignal, keptBytes = 0): Promise<HttpAnswer> {
    if (this.attempts++ >= this.most) this.counts.held++;
    return this.slots.hold(() => this.exchange(Math.trunc(this.portOf(port)), request, keptBytes, signal)).finally(() => this.attempts--);
  }

  takeCounts(): Pick<LoadSample, 'held' | 'starved'> {
    const { counts } = this;
    this.counts = { held: 0, starved: 0 };
    return counts;
  }

  async close(): Promise<void> {
    this.isClosed = true;
    await Promise.all([...this.all].map((client) => client.destroy()));
  }

  private async exchange(port: number, request: Request, keptBytes: number, signal?: AbortSignal): Promise<HttpAnswer> {
    signal?.throwIfAborted();
    if (this.isClosed) throw new Error('The load has ended');
    const idle = this.idle.get(port) ?? [];
    this.idle.set(port, idle);
    const client = idle.pop() ?? new Client(`http://127.0.0.1:${port}`, TIMEOUTS);
    this.all.add(client);
    const drop = (): void => {
      if (this.all.delete(client)) void client.destroy();
    };
    signal?.addEventListener('abort', drop);
    try {
      const { statusCode: status, headers, body } = await client.request(request);
      const chunks: Buffer[] = [];
      let left = keptBytes;
      body.on('data', (chunk: Buffer) => {
        if (left > 0) chunks.push(chunk);
        left -= chunk.length;
      });
      await new Promise((resolve, reject) => body.on('end', resolve).on('error', reject).resume());
      if (this.all.has(client)) idle.push(client);
      return { status, headers, body: Buffer.concat(chunks) };
    } catch (error) {
      if (NO_SOCKET.has((error as NodeJS.ErrnoException).code)) this.counts.starved++;
      drop();
      throw error;
    } finally {
      signal?.removeEventListener('abort', drop);
    }
  }
}
