import { NOW } from '../events.js';
import type { Image } from '../image.js';
import { newInts, newReals, truncated } from '../native.js';
import type { Ints, Reals } from '../native.js';
import type { Ready } from '../ready.js';
import type { Tasks } from '../tasks.js';
import { CONSUMERS_DETECTED } from '../timers.js';
import type { Timers } from '../timers.js';
import { AT_MOST_ONCE, Consumers, DROPPED } from './consumers.js';
import { Fifo } from './fifo.js';
import type { Partitions } from './partitions.js';

/** Competing consumers, as in SQS and RabbitMQ: any idle consumer takes the oldest message. A change of the members stops no other consumer. */
export class CompetingConsumers extends Consumers {
  /** By consumer: the address of the handling of its message or −1, and the time of its publication. */
  private readonly body: Ints;
  private readonly published: Reals;
  /** By group and partition: the next message, and the first message that is not in `waiting` yet. */
  private readonly position: Ints;
  private readonly listed: Ints;
  /** By group: the idle consumers, and the partition of each waiting message. */
  private readonly idle: Fifo[] = [];
  private readonly waiting: Fifo[] = [];
  /** By group: three numbers for each message of a dead consumer. They are the time of its next delivery, its handling and its publication. */
  private readonly unacknowledged: Fifo[] = [];

  constructor(image: Image, index: i32, clock: Reals, timers: Timers, tasks: Tasks, ready: Ready, partitions: Partitions, tables: Ints) {
    super(image, index, clock, timers, tasks, ready, partitions, tables);
    const count = this.groups.length;
    const consumers = this.first[count]!;
    this.body = newInts(consumers);
    this.body.fill(-1);
    this.published = newReals(consumers);
    this.position = newInts(count * partitions.count);
    this.listed = newInts(count * partitions.count);
    for (let group = 0; group < count; group++) {
      this.idle.push(new Fifo());
      this.waiting.push(new Fifo());
      this.unacknowledged.push(new Fifo());
      this.resize(group, this.up[group]!);
    }
  }

  arrived(partition: i32): void {
    const visible = this.partitions.visible[partition]!;
    for (let group = 0; group < this.groups.length; group++) {
      const at = group * this.partitions.count + partition;
      while (this.listed[at]! < visible) {
        this.waiting[group]!.push(partition);
        this.listed[at]!++;
      }
      this.groupReady(group);
    }
  }

  /** The messages of dead consumers are delivered again after the session timeout. */
  down(group: i32, count: i32): void {
    const settings = this.groups[group]!;
    const unacknowledged = this.unacknowledged[group]!;
    const due = this.clock[NOW]! + settings.missedAfter;
    const end = this.first[group]! + this.up[group]!;
    for (let consumer = end - count; consumer < end; consumer++) {
      if (this.body[consumer]! < 0) continue;
      this.task[consumer] = -1;
      this.pauses[consumer] = 0;
      if (settings.delivery === AT_MOST_ONCE) {
        this.pass(group, consumer, DROPPED);
        continue;
      }
      unacknowledged.push(due);
      unacknowledged.push(this.body[consumer]!);
      unacknowledged.push(this.published[consumer]!);
      this.body[consumer] = -1;
      this.tries[consumer] = 0;
    }
    this.timers.after(due, CONSUMERS_DETECTED, this.index, group);
    this.leave(group, count);
  }

  /** Consumers that shut down finish their messages. */
  leave(group: i32, count: i32): void {
    this.resize(group, this.up[group]! - count);
  }

  join(group: i32, count: i32): void {
    this.resize(group, this.up[group]! + count);
    this.groupReady(group);
  }

  missed(group: i32): void {
    this.groupReady(group);
  }

  groupReady(group: i32): void {
    const idle = this.idle[group]!;
    while (idle.size > 0 && this.receive(group, truncated(idle.first()))) idle.shift();
  }

  protected dispatch(group: i32, consumer: i32): void {
    if (this.body[consumer]! >= 0) this.attempt(consumer, this.body[consumer]!);
    else if (consumer < this.first[group]! + this.up[group]! && !this.receive(group, consumer)) this.idle[group]!.push(consumer);
  }

  protected pass(group: i32, consumer: i32, outcome: i32): void {
    this.body[consumer] = -1;
    this.tries[consumer] = 0;
    this.recordOutcome(group, outcome, this.published[consumer]!);
    this.remove(group);
  }

  private resize(group: i32, up: i32): void {
    this.up[group] = up;
    const idle = this.idle[group]!;
    idle.clear();
    const first = this.first[group]!;
    for (let consumer = first; consumer < first + up; consumer++) if (this.body[consumer]! < 0) idle.push(consumer);
  }

  /** Starts an idle consumer on the oldest message. Returns false when there is none. */
  private receive(group: i32, consumer: i32): boolean {
    const now = this.clock[NOW]!;
    const unacknowledged = this.unacknowledged[group]!;
    while (unacknowledged.size > 0 && unacknowledged.first() <= now) {
      unacknowledged.shift();
      const again = truncated(unacknowledged.shift());
      if (this.begin(group, consumer, again, unacknowledged.shift())) return true;
    }
    const partitions = this.partitions;
    const waiting = this.waiting[group]!;
    while (waiting.size > 0) {
      const partition = truncated(waiting.shift());
      const at = group * partitions.count + partition;
      const offset = this.position[at]!;
      if (offset >= partitions.visible[partition]!) {
        // The message was lost with its broker.
        this.listed[at]!--;
        continue;
      }
      const body = this.tables[partitions.table(partition, offset) + group]!;
      const published = partitions.time(partition, offset);
      this.position[at] = offset + 1;
      partitions.wasRead(partition, offset + 1, this.position);
      if (!this.begin(group, consumer, body, published)) continue;
      this.recordWait(group, now - published);
      return true;
    }
    return false;
  }

  /** Starts a message. Returns false when it has expired, or when its flow does not pass this group. */
  private begin(group: i32, consumer: i32, body: i32, published: number): boolean {
    if (body < 0 || this.clock[NOW]! - published > this.retention) {
      if (body >= 0) this.count(group, DROPPED);
      this.remove(group);
      return false;
    }
    this.body[consumer] = body;
    this.published[consumer] = published;
    this.attempt(consumer, body);
    return true;
  }

  /** Removes one message from the lag of a group. */
  private remove(group: i32): void {
    this.integrate();
    this.read[group]!++;
  }
}
