import type { Image } from '../image.js';
import { truncated } from '../native.js';
import type { Ints, Reals } from '../native.js';
import type { Ready } from '../ready.js';
import type { Tasks } from '../tasks.js';
import type { Timers } from '../timers.js';
import { CompetingConsumers } from './competing-consumers.js';
import { Fifo } from './fifo.js';
import type { Partitions } from './partitions.js';

/**
 * Competing consumers that poll, as in SQS: an idle consumer takes the oldest messages. A message without an acknowledgement becomes visible
 * again at its deadline, also while its consumer still works on it.
 */
export class PollingConsumers extends CompetingConsumers {
  /** By group: the idle consumers. */
  private readonly idle: Fifo[] = [];
  /** By consumer: the rest of its batch. */
  private readonly batches: Fifo[] = [];

  constructor(image: Image, index: i32, clock: Reals, timers: Timers, tasks: Tasks, ready: Ready, partitions: Partitions, tables: Ints) {
    super(image, index, clock, timers, tasks, ready, partitions, tables);
    const empty = new Fifo();
    for (let group = 0; group < this.groups.length; group++) {
      const settings = this.groups[group]!;
      for (let own = 0; own < settings.consumers; own++) this.batches.push(settings.batch > 1 ? new Fifo() : empty);
      this.idle.push(new Fifo());
      this.resize(group, this.up[group]!);
    }
  }

  groupReady(group: i32): void {
    const idle = this.idle[group]!;
    while (idle.size > 0 && this.poll(group, truncated(idle.first()))) idle.shift();
  }

  overdue(group: i32): void {
    const acks = this.acks[group]!;
    for (let message = acks.takeOverdue(); message >= 0; message = acks.takeOverdue()) {
      this.messages.retain(message);
      this.requeue(group, message);
    }
    this.groupReady(group);
  }

  protected dispatch(group: i32, consumer: i32): void {
    const batch = this.batches[consumer]!;
    if (this.message[consumer]! >= 0) this.begin(group, consumer, this.message[consumer]!);
    else if (batch.size > 0) this.begin(group, consumer, truncated(batch.shift()));
    else if (consumer < this.first[group]! + this.up[group]! && !this.poll(group, consumer)) this.idle[group]!.push(consumer);
    if (this.lines !== null) this.groupReady(group);
  }

  protected pass(group: i32, consumer: i32, outcome: i32): void {
    this.finish(group, consumer, outcome, true);
  }

  /** With a deadline, the consumer leaves a failed message to the queue and takes the next one. */
  protected override failed(group: i32, consumer: i32): void {
    if (this.groups[group]!.ackTimeout === Infinity) {
      this.retry(group, consumer);
      return;
    }
    this.messages.release(this.message[consumer]!);
    this.message[consumer] = -1;
    this.dispatch(group, consumer);
  }

  protected kill(group: i32, consumer: i32): void {
    if (this.message[consumer]! >= 0) this.strand(group, this.message[consumer]!, consumer);
    this.message[consumer] = -1;
    const batch = this.batches[consumer]!;
    while (batch.size > 0) this.strand(group, truncated(batch.shift()), consumer);
  }

  protected resize(group: i32, up: i32): void {
    this.up[group] = up;
    const idle = this.idle[group]!;
    idle.clear();
    const first = this.first[group]!;
    for (let consumer = first; consumer < first + up; consumer++) if (this.message[consumer]! < 0) idle.push(consumer);
  }

  /** Gives an idle consumer a batch of the oldest messages. Returns false when there is none. */
  private poll(group: i32, consumer: i32): boolean {
    const oldest = this.receive(group, consumer);
    if (oldest < 0) return false;
    for (let taken = 1; taken < this.groups[group]!.batch; taken++) {
      const message = this.receive(group, consumer);
      if (message < 0) break;
      this.batches[consumer]!.push(message);
    }
    this.begin(group, consumer, oldest);
    return true;
  }
}
