import type { CallTable } from '../calls.js';
import { NOW } from '../events.js';
import type { Image } from '../image.js';
import type { Log } from '../logs/log.js';
import { truncated } from '../native.js';
import type { Reals } from '../native.js';
import { WIDTH } from '../opcodes.js';
import type { Streams } from '../random.js';
import type { Ready } from '../ready.js';
import type { ReplicaSetState } from '../replicas.js';
import type { Samplers } from '../samplers.js';
import type { Cache } from '../store.js';
import { KIND, PC, REQUEST, STRIDE } from '../tasks.js';
import type { Tasks } from '../tasks.js';
import type { Access } from './accesses.js';
import { Anomalies, NO_RECORD } from './anomalies.js';
import * as code from './record-codes.js';
import { ALL_RECORDS, RecordLocks } from './record-locks.js';
import { AS_OF, DEPTH, EFFECTS, EVENT, HAS_FAILED, KEY, LOST_AT, OUTER, PENDING, RETRIED, ROOT, TASK } from './scopes.js';
import { WRITER, WRITTEN_AT, WRITTEN_BY } from './versions.js';

/** States of a write: it waits for its commit, or has met another version. */
const STAGED: number = 1;
const CONFLICTED: number = 2;

/** Follows the records of requests. A value is the time at which its store had it, so it is stale when the record has a later write. */
export class Ledger extends Anomalies {
  private readonly locks: RecordLocks;

  constructor(
    image: Image,
    samplers: Samplers,
    streams: Streams,
    clock: Reals,
    private readonly tasks: Tasks,
    calls: CallTable,
    ready: Ready,
    private readonly caches: Cache[],
    private readonly sets: ReplicaSetState[],
    private readonly logs: Log[],
  ) {
    super(image, samplers, streams, clock);
    this.locks = new RecordLocks(tasks, calls, ready);
  }

  /** Runs a `RECORD` step. Returns 0 when the task continues, −1 when it waits, or a cause of failure. */
  act(task: i32, action: i32, index: i32, operand: i32): i32 {
    const access = this.accesses[index]!;
    const scope = this.tasks.scopes[task]!;
    switch (action) {
      case code.OPEN:
      case code.ENTER:
        if (this.scopes.spareCount === 0) this.collect();
        this.tasks.scopes[task] = this.scopes.open(scope, task, access.first, access.end);
        break;
      case code.LEAVE:
        this.tasks.scopes[task] = this.scopes.get(scope, OUTER);
        break;
      case code.READ:
        this.read(scope, access, operand);
        break;
      case code.WRITE:
      case code.STAGE:
        this.stage(task, scope, access, operand >= 0 ? this.sets[operand]!.lostAt : 0);
        if (action === code.WRITE) this.settle(task, scope, access);
        break;
      case code.SETTLE:
        this.settle(task, scope, access);
        break;
      case code.ONCE:
        if (this.isIgnored(scope, access)) this.tasks.ints[task * STRIDE + PC]! += WIDTH;
        break;
      case code.IF_SETTLED:
        if (this.takePending(scope, access, CONFLICTED)) this.tasks.ints[task * STRIDE + PC]! += WIDTH;
        break;
      case code.ADDRESS:
        this.tasks.messageKeys[task] = truncated(this.keyOf(scope, access));
        break;
      case code.LOCK:
        return this.locks.acquire(task, operand, this.recordOf(scope, access));
      case code.UNLOCK:
        this.locks.release(task, ALL_RECORDS);
        break;
      default:
        this.actAtCache(task, scope, access, action);
    }
    return 0;
  }

  /** Notes the failure of a call, which releases its locks. */
  failed(task: i32): void {
    const scope = this.tasks.scopes[task]!;
    if (scope >= 0) this.scopes.set(this.scopes.get(scope, ROOT), HAS_FAILED, 1);
    this.locks.release(task, ALL_RECORDS);
  }

  /** Notes that a task repeats its call of an owner. */
  retried(task: i32, owner: i32): void {
    if (this.tasks.scopes[task]! < 0) return;
    const root = this.scopes.get(this.tasks.scopes[task]!, ROOT);
    this.scopes.set(root, RETRIED, owner);
    this.scopes.retriedAt[root] = this.clock[NOW]!;
  }

  restart(): void {
    this.collect();
    this.clearCounts();
  }

  /** Ends the requests to which no task and no message refers. */
  collect(): void {
    const scopes = this.scopes;
    let references: i32 = this.tasks.bound;
    for (let task = 0; task < this.tasks.bound; task++)
      if (this.tasks.ints[task * STRIDE + KIND]! >= 0) scopes.mark(this.tasks.scopes[task]!);
    for (let scope = 0; scope < scopes.capacity; scope++) if (scopes.becomesIdle(scope)) this.countPairs(scope, 0);
    for (let log = 0; log < this.logs.length; log++)
      references += this.logs[log]!.partitions.markScopes(scopes) + this.logs[log]!.consumers.markScopes(scopes);
    for (let scope = 0; scope < scopes.capacity; scope++)
      if (scopes.sweep(scope) && scopes.get(scope, OUTER) < 0) this.countPairs(scope, code.IS_QUEUED);
    // Enough free scopes keep the work for each request constant.
    if (scopes.spareCount * 4 < scopes.capacity || scopes.spareCount * 8 < references) scopes.grow();
  }

  private keyOf(inner: i32, access: Access): number {
    const scopes = this.scopes;
    let scope: i32 = inner;
    while (scopes.get(scope, DEPTH) > access.keyDepth) scope = scopes.get(scope, OUTER);
    const at = scopes.at(scope, access.keyOf) + KEY;
    if (scopes.notes[at]! === 0) scopes.notes[at] = access.drawKey() + 1;
    return scopes.notes[at]! - 1;
  }

  private recordOf(scope: i32, access: Access): number {
    return access.table < 0 ? NO_RECORD : this.keyOf(scope, access) * this.tableCount + access.table;
  }

  /** `set` is the replica set of the read, −1 for a holder without one, and less for a read that cannot miss a write. */
  private read(scope: i32, access: Access, set: i32): void {
    const now = this.clock[NOW]!;
    if (set >= -1 || access.original >= 0) this.casesOf(access.holder, code.STALE_READS).chances++;
    if (access.table < 0) return;
    const asOf = set >= 0 ? this.sets[set]!.shown : set === -1 ? this.holders[access.holder]!.shownAt(now) : now;
    const record = this.recordOf(scope, access);
    this.scopes.note(scope, access.index, asOf < now ? code.HAS_READ_REPLICA : code.HAS_READ, now, record, asOf);
    if (this.precedesCommit(scope, access)) this.countEarlyRead(scope, access, record);
    else if (access.writes.length > 0 && access.originalWrites.length === 0) this.countOwnRead(scope, access, record, asOf);
    if ((access.original >= 0 && this.isBehindOriginal(scope, access, record, asOf)) || asOf >= now) return;
    const missed = this.firstMissed(access, this.versions.last(record), asOf);
    if (missed >= 0) this.countStale(scope, access, record, missed);
  }

  /** True while a write that a read needs waits for its commit, and after its rollback. */
  private precedesCommit(inner: i32, access: Access): boolean {
    for (let index = 0; index < access.uncommitted.length; index++)
      for (let scope: i32 = inner; scope >= 0; scope = this.scopes.get(scope, OUTER))
        if (this.scopes.notes[this.scopes.at(scope, access.uncommitted[index]!) + PENDING]! === STAGED) return true;
    return false;
  }

  /** Counts a read of a second store against the writes of the first one. Meanwhile, its note has the record of that store. */
  private isBehindOriginal(scope: i32, access: Access, record: number, asOf: number): boolean {
    const now = this.clock[NOW]!;
    const original = record - access.table + access.original;
    const originalAt = this.versions.originalAt(record, asOf);
    this.scopes.note(scope, access.index, code.HAS_READ, now, original, originalAt);
    if (access.originalWrites.length > 0) this.countOwnRead(scope, access, original, originalAt);
    const missed = this.firstMissed(access, this.versions.last(original), originalAt);
    if (missed >= 0) this.countStale(scope, access, original, missed);
    this.scopes.note(scope, access.index, code.HAS_READ, now, record, asOf);
    return missed >= 0;
  }

  /** The time at which the first store had the value of a write. */
  private originalOf(scope: i32, access: Access, record: number): number {
    const note: i32 = access.original < 0 ? -1 : this.scopes.latest(scope, access.originalWrites, record - access.table + access.original);
    if (note < 0) return Infinity;
    const own = this.scopes.notes[note + AS_OF]!;
    const present = this.versions.originalAt(record, Infinity);
    if (present <= own || present === Infinity) return own;
    if (!access.canOvertake) return present;
    this.countOvertaken(scope, access, record, own, present);
    return own;
  }

  private firstMissed(access: Access, last: i32, asOf: number): i32 {
    if (last < 0 && asOf < this.versions.knownSince) this.casesOf(access.holder, code.STALE_READS).isIncomplete = true;
    return this.versions.firstAfter(last, asOf);
  }

  /** The scope in which a write has had its effect already, or −1. */
  private earlierEffect(scope: i32, access: Access): i32 {
    const scopes = this.scopes;
    const root = scopes.get(scope, ROOT);
    if (scope !== root && scopes.notes[scopes.at(scope, access.index) + EFFECTS]! > 0) return scope;
    return scopes.notes[scopes.at(root, access.index) + EFFECTS]! >= access.times ? root : -1;
  }

  private isIgnored(scope: i32, access: Access): boolean {
    if (access.ignores === code.IGNORES_NONE) return false;
    const earlier = this.earlierEffect(scope, access);
    return earlier >= 0 && (access.ignores === code.IGNORES_ALL || earlier !== scope);
  }

  /** The last write of a record, when another request has made it since the value of a note. −1 otherwise. */
  private writeSince(scope: i32, note: i32, record: number): i32 {
    const last = this.versions.last(record);
    if (last < 0 || this.versions.get(last, WRITTEN_AT) <= this.scopes.notes[note + AS_OF]!) return -1;
    return this.versions.get(last, WRITER) === this.scopes.ticketOf(scope) ? -1 : last;
  }

  private stage(task: i32, scope: i32, access: Access, lostAt: number): void {
    if (this.isIgnored(scope, access)) return;
    const notes = this.scopes.notes;
    const at = this.scopes.at(scope, access.index);
    notes[at + PENDING] = STAGED;
    notes[at + LOST_AT] = lostAt;
    const aborts = this.casesOf(access.holder, code.ABORTS);
    aborts.chances++;
    if (!access.checksVersion) return;
    const record = this.recordOf(scope, access);
    const read = this.scopes.latest(scope, access.reads, record);
    if (read < 0 || this.writeSince(scope, read, record) < 0) return;
    aborts.count++;
    notes[at + PENDING] = CONFLICTED;
    this.locks.giveUp(task, record);
  }

  /** Ends a state of a write. Returns false when it has another one. */
  private takePending(scope: i32, access: Access, state: number): boolean {
    const at = this.scopes.at(scope, access.index) + PENDING;
    if (this.scopes.notes[at]! !== state) return false;
    this.scopes.notes[at] = 0;
    return true;
  }

  /** Gives a staged write its effect. */
  private settle(task: i32, scope: i32, access: Access): void {
    if (!this.takePending(scope, access, STAGED)) return;
    const scopes = this.scopes;
    const now = this.clock[NOW]!;
    const record = this.recordOf(scope, access);
    this.countEffect(access, this.earlierEffect(scope, access));
    this.countAcknowledged(scope, access, scopes.notes[scopes.at(scope, access.index) + LOST_AT]!, this.isGivenUp(task, access));
    this.addEffect(scope, access);
    scopes.note(scope, access.index, code.HAS_WRITTEN, now, record, now);
    if (access.table < 0) return;
    const read = scopes.latest(scope, access.reads, record);
    const overwritten: i32 = read < 0 ? -1 : this.writeSince(scope, read, record);
    this.versions.add(record, now, access.index, scopes.ticketOf(scope), this.originalOf(scope, access, record));
    if (read >= 0) this.countUpdate(scope, access, record, overwritten);
    // A cache that has taken the value before its store is not behind it.
    for (let index = 0; index < access.puts.length; index++) {
      const put = this.accesses[access.puts[index]!]!;
      if (truncated(scopes.notes[scopes.at(scope, put.index) + EVENT]!) === code.HAS_PUT) this.holders[put.holder]!.copies.set(record, now);
    }
  }

  /** Only a holder with faults needs to know. @inline */
  private isGivenUp(task: i32, access: Access): boolean {
    return this.holders[access.holder]!.hasFaults && this.tasks.isGivenUp(task);
  }

  /** The outermost scope counts the first effect of each inner one. */
  private addEffect(scope: i32, access: Access): void {
    const scopes = this.scopes;
    const root = scopes.get(scope, ROOT);
    const at = scopes.at(scope, access.index) + EFFECTS;
    const total = scopes.at(root, access.index) + EFFECTS;
    if (scope !== root && scopes.notes[at]! === 0) scopes.notes[total]!++;
    scopes.notes[at]!++;
  }

  private actAtCache(task: i32, scope: i32, access: Access, action: i32): void {
    if (action === code.PUT) this.countAcknowledged(scope, access, 0, this.isGivenUp(task, access));
    if (action >= code.PUT) this.addEffect(scope, access);
    const store = this.holders[access.holder]!.store;
    if (store < 0 || access.table < 0) return;
    if (action !== code.HIT && action !== code.FILL) this.caches[store]!.chosenKey = truncated(this.keyOf(scope, access));
    const now = this.clock[NOW]!;
    if (action === code.LOOKUP) this.casesOf(access.holder, code.STALE_READS).chances++;
    else if (action === code.HIT) this.hit(scope, access, this.recordOf(scope, access));
    else if (action === code.REMOVE) this.scopes.note(scope, access.index, code.HAS_REMOVED, now, this.recordOf(scope, access), now);
    else this.bring(scope, access, this.recordOf(scope, access), action === code.PUT);
  }

  private hit(scope: i32, access: Access, record: number): void {
    const now = this.clock[NOW]!;
    const copies = this.holders[access.holder]!.copies;
    const last = this.versions.last(record);
    const asOf = last < 0 && this.versions.knownSince < 0 ? now : copies.get(record);
    if (asOf === -Infinity && copies.hasForgotten) this.casesOf(access.holder, code.STALE_READS).isIncomplete = true;
    this.scopes.note(scope, access.index, code.HAS_HIT, now, record, asOf);
    if (access.writes.length > 0) this.countOwnRead(scope, access, record, asOf);
    const missed = this.firstMissed(access, last, asOf);
    if (missed >= 0 && !this.isOnItsWay(missed, record)) this.countStale(scope, access, record, missed);
  }

  /** True while the request of a write is not answered and has yet to change a cache. */
  private isOnItsWay(write: i32, record: number): boolean {
    const puts = this.accesses[truncated(this.versions.get(write, WRITTEN_BY))]!.puts;
    const root: i32 = puts.length === 0 ? -1 : this.scopes.scopeOf(this.versions.get(write, WRITER));
    if (root < 0) return false;
    const task = this.scopes.get(root, TASK);
    if (this.tasks.ints[task * STRIDE + KIND]! !== REQUEST || this.tasks.scopes[task]! !== root) return false;
    return puts.length > 1 || this.scopes.latest(root, puts, record) < 0;
  }

  /** Stores the value that a request has written, or else the one that it has read. */
  private bring(scope: i32, access: Access, record: number, isPut: boolean): void {
    const scopes = this.scopes;
    const holder = this.holders[access.holder]!;
    const written: i32 = isPut ? scopes.latest(scope, access.writes, record) : -1;
    const source: i32 = written >= 0 ? written : scopes.latest(scope, access.reads, record);
    const asOf = source < 0 ? this.clock[NOW]! : scopes.notes[source + AS_OF]!;
    scopes.note(scope, access.index, isPut ? code.HAS_PUT : code.HAS_FILLED, this.clock[NOW]!, record, asOf);
    holder.copies.set(record, asOf);
    if (this.casesOf(access.holder, code.STALE_READS).wantsExample) holder.bringers.set(record, scopes.ticketOf(scope));
    if (!isPut && access.writes.length > 0) this.countOwnRead(scope, access, record, asOf);
  }
}
