import { NOW } from '../events.js';
import type { Image } from '../image.js';
import { newInts, newReals, truncated } from '../native.js';
import type { Ints, Reals } from '../native.js';
import type { Ready } from '../ready.js';
import type { Tasks } from '../tasks.js';
import { CONSUMERS_DETECTED, GROUP_IS_READY } from '../timers.js';
import type { Timers } from '../timers.js';
import { AT_MOST_ONCE, Consumers, DROPPED, DUPLICATES, EXACTLY_ONCE, REBALANCES } from './consumers.js';
import type { Partitions } from './partitions.js';

/** Consumers that own partitions, as in Kafka. Each change of the members stops the group for a rebalance. */
export class AssignedConsumers extends Consumers {
  /** By consumer: the partition of its message, and the one of its partitions that is next. */
  private readonly partition: Ints;
  private readonly turn: Ints;
  /** By group: members whose death is undetected, and the end of the current rebalance. */
  private readonly undetected: Ints;
  private readonly readyAt: Reals;
  /** By group and partition: next message, first message that is not committed, first message that was never handled, and time of the last commit. */
  private readonly position: Ints;
  private readonly committed: Ints;
  private readonly highest: Ints;
  private readonly commitAt: Reals;

  constructor(image: Image, index: i32, clock: Reals, timers: Timers, tasks: Tasks, ready: Ready, partitions: Partitions, tables: Ints) {
    super(image, index, clock, timers, tasks, ready, partitions, tables);
    const count = this.groups.length;
    const consumers = this.first[count]!;
    this.partition = newInts(consumers);
    this.turn = newInts(consumers);
    this.undetected = newInts(count);
    this.readyAt = newReals(count);
    this.position = newInts(count * partitions.count);
    this.committed = newInts(count * partitions.count);
    this.highest = newInts(count * partitions.count);
    this.commitAt = newReals(count * partitions.count);
  }

  arrived(partition: i32): void {
    for (let group = 0; group < this.groups.length; group++) {
      const up = this.up[group]!;
      if (up > 0) this.dispatch(group, this.first[group]! + (partition % up));
    }
  }

  /** Others read the current messages of dead consumers and everything that was not committed again. */
  down(group: i32, count: i32): void {
    const settings = this.groups[group]!;
    const end = this.first[group]! + this.up[group]! - this.undetected[group]!;
    for (let consumer = end - count; consumer < end; consumer++) {
      if (settings.delivery === AT_MOST_ONCE && this.task[consumer]! >= 0) this.pass(group, consumer, DROPPED);
      this.task[consumer] = -1;
      this.pauses[consumer] = 0;
    }
    this.undetected[group]! += count;
    if (settings.missedAfter === 0) this.missed(group);
    else this.timers.after(this.clock[NOW]! + settings.missedAfter, CONSUMERS_DETECTED, this.index, group);
  }

  /** The group detects dead consumers, unless they have returned. */
  missed(group: i32): void {
    const before = this.up[group]!;
    const dead = this.undetected[group]!;
    this.undetected[group] = 0;
    this.rebalance(group, before - dead, before, dead);
  }

  leave(group: i32, count: i32): void {
    const before = this.up[group]!;
    this.rebalance(group, before - count, before, this.undetected[group]!);
  }

  /** Returning consumers are new members even when their death was not detected. */
  join(group: i32, count: i32): void {
    const before = this.up[group]!;
    const silent = this.undetected[group]!;
    const unmissed = silent < count ? silent : count;
    this.undetected[group] = silent - unmissed;
    this.rebalance(group, before + count - unmissed, before, silent);
  }

  groupReady(group: i32): void {
    if (this.readyAt[group]! > this.clock[NOW]!) return;
    const first = this.first[group]!;
    for (let consumer = first; consumer < first + this.up[group]!; consumer++) this.dispatch(group, consumer);
  }

  /** Gives an idle consumer the next message of one of its partitions, in turn. */
  protected dispatch(group: i32, consumer: i32): void {
    if (this.task[consumer]! >= 0 || this.pauses[consumer]! === 1 || this.readyAt[group]! > this.clock[NOW]!) return;
    const up = this.up[group]!;
    const own = consumer - this.first[group]!;
    if (own >= up - this.undetected[group]!) return;
    const held = this.partitionCount(own, up);
    for (let looked = 0; looked < held; looked++) {
      const turn = this.turn[consumer]! < held ? this.turn[consumer]! : 0;
      if (this.begin(group, consumer, own + turn * up)) return;
      this.turn[consumer] = turn + 1;
    }
  }

  /** Starts the next message of a partition. Returns false when there is none. */
  private begin(group: i32, consumer: i32, partition: i32): boolean {
    const partitions = this.partitions;
    const now = this.clock[NOW]!;
    const at = group * partitions.count + partition;
    while (this.position[at]! < partitions.visible[partition]!) {
      const offset = this.position[at]!;
      const body = this.tables[partitions.table(partition, offset) + group]!;
      const age = now - partitions.time(partition, offset);
      if (body >= 0 && age <= this.retention) {
        this.partition[consumer] = partition;
        if (offset >= this.highest[at]! && this.tries[consumer]! === 0) this.recordWait(group, age);
        this.attempt(consumer, body);
        return true;
      }
      this.advance(group, at, partition);
      if (body >= 0) this.count(group, DROPPED);
    }
    return false;
  }

  protected pass(group: i32, consumer: i32, outcome: i32): void {
    const partition = this.partition[consumer]!;
    const at = group * this.partitions.count + partition;
    const offset = this.position[at]!;
    this.tries[consumer] = 0;
    if (offset >= this.highest[at]!) this.recordOutcome(group, outcome, this.partitions.time(partition, offset));
    else if (this.groups[group]!.delivery !== EXACTLY_ONCE) this.count(group, DUPLICATES);
    this.advance(group, at, partition);
    // The next message comes from the next partition.
    this.turn[consumer]!++;
  }

  private advance(group: i32, at: i32, partition: i32): void {
    this.integrate();
    const now = this.clock[NOW]!;
    const commitEvery = this.groups[group]!.commitEvery;
    this.read[group]!++;
    const next = this.position[at]! + 1;
    this.position[at] = next;
    if (next > this.highest[at]!) this.highest[at] = next;
    if (commitEvery === 0 || now - this.commitAt[at]! >= commitEvery) {
      this.commitAt[at] = now;
      this.committed[at] = next;
    }
    this.partitions.wasRead(partition, next, this.committed);
  }

  /** Reassigns the partitions of a group. The last `dead` of the previous consumers lose their current work. */
  private rebalance(group: i32, up: i32, before: i32, dead: i32): void {
    if (up === before && dead === 0) return;
    this.integrate();
    const settings = this.groups[group]!;
    const first = this.first[group]!;
    for (let consumer = first; consumer < first + before; consumer++) {
      const isDead = consumer >= first + before - dead;
      // Living consumers commit their position before they give up partitions. The next owner handles their current message again.
      const held = this.partitionCount(consumer - first, before);
      for (let turn = 0; turn < held; turn++) {
        const at = group * this.partitions.count + (consumer - first) + turn * before;
        if (!isDead) this.committed[at] = this.position[at]!;
        else if (settings.delivery !== AT_MOST_ONCE) this.rewind(group, at);
      }
      this.task[consumer] = -1;
      this.pauses[consumer] = 0;
      this.tries[consumer] = 0;
    }
    this.up[group] = up;
    this.count(group, REBALANCES);
    const ready = this.clock[NOW]! + settings.rebalance;
    this.readyAt[group] = ready;
    this.timers.after(ready, GROUP_IS_READY, this.index, group);
  }

  /** Number of partitions of a consumer when `up` consumers share them. */
  private partitionCount(own: i32, up: i32): i32 {
    return own < this.partitions.count ? truncated((this.partitions.count - 1 - own) / up) + 1 : 0;
  }

  private rewind(group: i32, at: i32): void {
    this.read[group]! -= this.position[at]! - this.committed[at]!;
    this.position[at] = this.committed[at]!;
  }
}
