import type { CallTable } from '../calls.js';
import { TIMED_OUT } from '../causes.js';
import { NOW } from '../events.js';
import { LastWrites } from '../last-writes.js';
import { truncated } from '../native.js';
import type { Reals } from '../native.js';
import type { Ready } from '../ready.js';
import { NEXT, PARENT, STRIDE } from '../tasks.js';
import type { Tasks } from '../tasks.js';
import { LEASE_EXPIRES } from '../timers.js';
import type { Timers } from '../timers.js';
import { enclosingCall } from './crashes.js';

/** Number of the latest leases that are known. */
const KNOWN = 1 << 18;

/** Leases of records, granted in the order of the requests. Each has a token that is higher than all before it. */
export class Leases {
  /** By record: the token of its holder, its end, the end for which a timer runs, and the ends of its queue. */
  private readonly tokens: LastWrites = new LastWrites(KNOWN);
  private readonly ends: LastWrites = new LastWrites(KNOWN);
  private readonly watched: LastWrites = new LastWrites(KNOWN);
  private readonly firstWaiters: LastWrites = new LastWrites(KNOWN);
  private readonly lastWaiters: LastWrites = new LastWrites(KNOWN);
  /** By record of a store: the highest token that the store has seen. */
  private readonly fences: LastWrites = new LastWrites(KNOWN);
  private issued: number = 0;

  constructor(
    private readonly tasks: Tasks,
    private readonly calls: CallTable,
    private readonly ready: Ready,
    private readonly timers: Timers,
    private readonly clock: Reals,
    private readonly tableCount: number,
  ) {}

  isHeld(record: number, token: number): boolean {
    return this.tokens.get(record) === token && !this.isFree(record);
  }

  isFree(record: number): boolean {
    return this.ends.get(record) <= this.clock[NOW]!;
  }

  /** Renews the lease of a token, or else starts one. Returns its token. */
  grant(record: number, token: number, end: number): number {
    const granted: number = this.isHeld(record, token) ? token : ++this.issued;
    this.tokens.set(record, granted);
    this.ends.set(record, end);
    this.watch(record);
    return granted;
  }

  /** The task is woken when the lease is free and its turn has come. */
  enqueue(task: i32, record: number): void {
    this.tasks.ints[task * STRIDE + NEXT] = -1;
    if (this.firstWaiters.get(record) < 0) this.firstWaiters.set(record, task);
    else this.tasks.ints[truncated(this.lastWaiters.get(record)) * STRIDE + NEXT] = task;
    this.lastWaiters.set(record, task);
    this.watch(record);
  }

  release(record: number): void {
    this.ends.set(record, 0);
    this.passOn(record);
  }

  expire(table: i32, key: i32): void {
    const record = this.tableCount * key + table;
    this.watched.set(record, 0);
    if (this.isFree(record)) this.passOn(record);
    else this.watch(record);
  }

  /** Shows a token to the store of a record. Returns false when it has seen a later one. */
  present(record: number, token: number): boolean {
    if (token < this.fences.get(record)) return false;
    this.fences.set(record, token);
    return true;
  }

  private passOn(record: number): void {
    while (this.firstWaiters.get(record) >= 0) {
      const task = truncated(this.firstWaiters.get(record));
      this.firstWaiters.set(record, this.tasks.ints[task * STRIDE + NEXT]!);
      const call = enclosingCall(this.tasks, this.calls, task);
      if (call >= 0 && this.tasks.ints[call * STRIDE + PARENT]! >= 0) {
        this.ready.wake(task);
        return;
      }
      this.ready.fail(task, TIMED_OUT);
    }
  }

  /** Only a lease with waiters needs a timer. */
  private watch(record: number): void {
    const end = this.ends.get(record);
    const due = this.watched.get(record);
    if (end === Infinity || this.firstWaiters.get(record) < 0 || (due > this.clock[NOW]! && due <= end)) return;
    const key = Math.floor(record / this.tableCount);
    this.watched.set(record, end);
    this.timers.after(end, LEASE_EXPIRES, truncated(record - key * this.tableCount), truncated(key));
  }
}
