import type { Order } from '../order.js';
import { Callee } from '../../callee.js';
import type { Context, Transaction } from '../../context.js';
import { Failure } from '../../failure.js';
import type { Key } from '../../keys.js';
import { happens, sample, sampleBatch } from '../../random.js';
import type { Call } from '../../service.js';
import { now } from '../../time.js';
import type { ComponentReport } from '../report.js';
import { Tally } from '../tally.js';

/** A callee with a client. A real queue sends no reports and takes no orders, so its callers do both. */
export class ClientCallee extends Callee {
  private slowdown = 1;
  private failedShare = 0;
  private readonly tally = new Tally();

  override async send(call: Call, key: Key | undefined, context: Context, signal?: AbortSignal): Promise<boolean> {
    const network = sample(call.network);
    // The time of a component does not include the network.
    const start = now() + network;
    const value = this.slowdown * sampleBatch(call.time, context.items, call.itemTime);
    // The fill of a cache is no call of its flow.
    const count = (hasSucceeded: boolean): void => {
      if (!call.isFill) this.tally.count(context.entry.flow, hasSucceeded && !signal?.aborted, Math.max(0, now() - start));
    };
    const drawn: Call = { ...call, network: { type: 'constant', value: network }, time: { type: 'constant', value }, itemTime: 0 };
    try {
      const isHit = await super.send(drawn, key, context, signal);
      count(true);
      return isHit;
    } catch (error) {
      count(false);
      throw error;
    }
  }

  override async transaction(shard: number, work: (transaction: Transaction) => Promise<void>): Promise<void> {
    this.needClient();
    await super.transaction(shard, work);
  }

  obey(order: Order): void {
    if (order.do === 'slow') this.slowdown = order.factor;
    if (order.do === 'fail') this.failedShare = order.share;
  }

  report(): ComponentReport {
    return { component: this.link.id, flows: this.tally.take() };
  }

  /** A call meets a fault of its callee when it arrives. */
  protected override async crossNetwork(call: Call, signal?: AbortSignal): Promise<void> {
    await super.crossNetwork(call, signal);
    this.needClient();
    if (!call.isFill && happens(this.failedShare)) throw new Failure(`${this.link.id} is unavailable`, 503);
  }

  private needClient(): void {
    if (this.link.client !== undefined && !this.client) throw new Failure(`${this.link.id} is unavailable`, 503);
  }
}
