import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import http from 'node:http';
import { Callee } from '../../callee.js';
import { headersOf, keptDraw, type Context, type Transaction } from '../../context.js';
import { Failure } from '../../failure.js';
import type { Key } from '../../keys.js';
import type { Call, Link } from '../../service.js';
import type { Settings } from '../../settings.js';
import { Slots } from '../../slots.js';
import type { ComponentReport } from '../report.js';
import { BEGIN, MISS, STATEMENT, type Statement } from './protocol.js';

/** The caller's side of an imitated store: its pool and its transactions. */
export class StoreCallee extends Callee {
  private failedLookups = 0;
  private readonly target: http.RequestOptions;
  private readonly ids = new WeakMap<Transaction, string>();

  constructor(link: Link, settings: Settings) {
    super(link, 1);
    this.target = { ...settings.addresses()[0], method: 'POST', agent: new http.Agent({ keepAlive: true }) };
  }

  override send(call: Call, key: Key | undefined, context: Context, signal?: AbortSignal): Promise<boolean> {
    const transaction = context.transactions?.get(call.to);
    const { action, isFill } = call;
    const statement: Statement = { action, isFill, key, draw: keptDraw(context), transaction: transaction && this.ids.get(transaction) };
    return (transaction?.turn ?? this.pool).hold(async () => {
      await this.crossNetwork(call, signal);
      const headers = { ...headersOf(call.id, context), [STATEMENT]: JSON.stringify(statement) };
      const { statusCode } = await this.answerTo(http.request({ ...this.target, headers, signal }).end()).catch((error: unknown) => {
        if (action === 'lookup') this.failedLookups++;
        throw error;
      });
      return statusCode !== MISS;
    });
  }

  override transaction(_: number, work: (transaction: Transaction) => Promise<void>): Promise<void> {
    return this.pool.hold(async () => {
      const transaction: Transaction = { connection: undefined, turn: new Slots(1), afterCommit: [], hasEnded: false };
      const id = randomUUID();
      this.ids.set(transaction, id);
      const request = http.request({ ...this.target, headers: { [BEGIN]: id } });
      request.flushHeaders();
      try {
        const response = await this.answerTo(request);
        await work(transaction);
        if (response.destroyed) throw new Failure(`${this.link.id} has lost the transaction`, 502);
      } finally {
        request.end();
      }
      for (const action of transaction.afterCommit) action();
    });
  }

  /** A failed lookup is a miss, and a cache that is down cannot report it. */
  report(): ComponentReport[] {
    const misses = this.failedLookups;
    this.failedLookups = 0;
    return misses > 0 ? [{ component: this.link.id, hits: 0, misses }] : [];
  }

  private async answerTo(request: http.ClientRequest): Promise<http.IncomingMessage> {
    // The connection can break after the answer.
    request.on('error', () => undefined);
    const [response] = (await once(request, 'response')) as [http.IncomingMessage];
    const { statusCode: status = 500 } = response.resume();
    if (status >= 400) throw new Failure(`${this.link.id} answered with ${status}`, status < 500 ? status : 502);
    return response;
  }
}
