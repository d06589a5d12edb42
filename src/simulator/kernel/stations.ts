import { NOW, SERVED, SHARED } from './events.js';
import type { EventList } from './events.js';
import type { Codel } from './guards/codel.js';
import type { Orphans } from './guards/orphans.js';
import type { Image } from './image.js';
import { BUSY, DISCIPLINE, HEAD, LIMIT, LINE, Lines, SPECIAL, STATION, TAIL, WAITING } from './lines.js';
import { newInts, newReals, truncated } from './native.js';
import type { Bytes, Ints, Reals } from './native.js';
import type { Streams } from './random.js';
import type { Samplers } from './samplers.js';
import { SharedQueue } from './sharing.js';
import { SlowReplicas } from './slow-replicas.js';
import { Slowdown } from './slowdown.js';
import { ARRIVED, BUSY_AREA, COLUMNS, STARTED, StationTotals, WAITED, WAITING_AREA } from './station-totals.js';
import { CAME, PC, PLACE, REPLICA, STRIDE, TIMES } from './tasks.js';
import type { Tasks } from './tasks.js';

/** Queueing disciplines. */
export const FIFO = 0;
export const LIFO = 1;
export const PRIORITY = 2;
export const SHARING = 3;

/**
 * Servers and queues of all stations. A station with a central queue has one queue, and other stations have one for each replica. `queue`
 * is an index over all of them. With processor sharing no request waits in line, and `shared` contains the requests.
 */
export class Stations {
  readonly count: i32;
  /** Index of each station's first queue, with the total number of queues as the last entry. `perReplica` is 1 for stations with a queue for each replica. */
  readonly first: Ints;
  readonly perReplica: Ints;
  /** Number of replicas (the maximum for separate queues), and of those that are down in a central queue. */
  readonly replicas: Ints;
  readonly dead: Reals;
  readonly servers: Reals;
  private readonly capacity: Reals;
  /** By queue: factor on the service times. */
  readonly factor: Reals;
  private readonly slowdown: Slowdown;
  private readonly slowReplicas: SlowReplicas;
  /** By queue: servers that are up, and idle servers among them that are paused. */
  readonly limit: Reals;
  private readonly held: Reals;
  private readonly lines: Lines;
  readonly discipline: Ints;
  /** By queue. Empty without stations with processor sharing. */
  private readonly shared: SharedQueue[] = [];
  readonly totals: StationTotals;
  private readonly clock: Reals;
  private readonly drawn: Reals = newReals(1);
  /** True when a request that leaves a queue can be refused. */
  private readonly mayRefuse: boolean;

  constructor(
    image: Image,
    private readonly code: Ints,
    private readonly tasks: Tasks,
    private readonly events: EventList,
    private readonly samplers: Samplers,
    private readonly streams: Streams,
    /** Both can refuse a request that leaves a queue. Null when the network does not need them. */
    private readonly orphans: Orphans | null,
    private readonly codel: Codel | null,
  ) {
    this.clock = events.clock;
    this.perReplica = image.intList();
    this.replicas = image.intList();
    const scaled = image.intList();
    this.servers = image.realList();
    this.capacity = image.realList();
    this.discipline = image.intList();
    this.slowdown = new Slowdown(image);
    this.slowReplicas = new SlowReplicas(streams);
    const count = this.perReplica.length;
    this.count = count;
    this.dead = newReals(count);
    this.first = newInts(count + 1);
    let queues: i32 = 0;
    let ranked = false;
    let sharing = false;
    for (let station = 0; station < count; station++) {
      this.first[station] = queues;
      const replicas = this.replicas[station]!;
      queues += this.perReplica[station]! === 1 && replicas > 1 ? replicas : 1;
      if (this.discipline[station]! === PRIORITY) ranked = true;
      if (this.discipline[station]! === SHARING) sharing = true;
    }
    this.first[count] = queues;
    if (codel !== null) codel.open(queues);
    this.mayRefuse = orphans !== null || codel !== null;
    this.limit = newReals(queues);
    this.factor = newReals(queues);
    this.held = newReals(queues);
    this.lines = new Lines(queues, ranked, tasks);
    this.totals = new StationTotals(this.first, this.lines, scaled, this.clock);
    for (let station = 0; station < count; station++) this.open(station, sharing);
  }

  /** Sets up a station without requests and with all its servers. */
  private open(station: i32, sharing: boolean): void {
    const fields = this.lines.fields;
    const replicas: number = this.replicas[station]!;
    const limit = this.servers[station]! * (this.perReplica[station]! === 1 ? Math.min(1, replicas) : replicas);
    for (let queue = this.first[station]!; queue < this.first[station + 1]!; queue++) {
      const line = queue * LINE;
      fields[line + HEAD] = -1;
      fields[line + TAIL] = -1;
      fields[line + STATION] = station;
      fields[line + DISCIPLINE] = this.discipline[station]!;
      this.limitTo(queue, limit);
      this.setFactor(queue, 1);
      if (sharing) this.shared.push(new SharedQueue(limit));
    }
  }

  /** Multiplies the service times of replicas, or of all when null. */
  slow(station: i32, replicas: Ints | null, amount: number, stream: i32): void {
    const first = this.first[station]!;
    if (replicas !== null && this.perReplica[station]! === 0) {
      for (let index = 0; index < replicas.length; index++) this.slowReplicas.multiply(station, replicas[index]!, amount, stream);
      this.setFactor(first, this.factor[first]!);
      return;
    }
    const hits = replicas === null ? this.queues(station) : replicas.length;
    for (let index = 0; index < hits; index++) {
      const queue = first + (replicas === null ? index : replicas[index]!);
      const factor = this.factor[queue]! * amount;
      // Dividing can leave a rounding error, which would keep the station off the fast path for constant times.
      this.setFactor(queue, Math.abs(factor - 1) < 1e-12 ? 1 : factor);
    }
  }

  /** Sets the factor on the service times of a queue. */
  private setFactor(queue: i32, factor: number): void {
    const station = this.lines.fields[queue * LINE + STATION]!;
    this.factor[queue] = factor;
    const special = factor !== 1 || this.queues(station) > 1 || this.slowdown.exists[station]! === 1 || this.slowReplicas.has(station);
    this.lines.fields[queue * LINE + SPECIAL] = special ? 1 : 0;
  }

  /** Sets the number of available servers of a queue, without starting or ending services. */
  limitTo(queue: i32, limit: number): void {
    this.limit[queue] = limit;
    this.lines.fields[queue * LINE + LIMIT] = truncated(Math.min(2147483647, Math.ceil(Math.max(0, limit - this.held[queue]!))));
  }

  /** Returns true when a server of a queue is up. Paused servers are up. @inline */
  isUp(queue: i32): boolean {
    return this.lines.fields[queue * LINE + LIMIT]! > 0 || this.limit[queue]! > 0;
  }

  /** Pauses a number of idle servers of a queue until `release`. */
  hold(queue: i32, servers: number): void {
    this.held[queue] = servers;
    this.setLimit(queue, this.limit[queue]!);
  }

  /** Resumes the paused servers, so that waiting requests can start. */
  release(queue: i32): void {
    this.held[queue] = 0;
    this.setLimit(queue, this.limit[queue]!);
  }

  /** Number of queues of a station. */
  queues(station: i32): i32 {
    return this.first[station + 1]! - this.first[station]!;
  }

  /** Number of replicas that are up, among those that autoscaling has started. */
  replicasUp(station: i32, serving: i32): number {
    const first = this.first[station]!;
    if (this.perReplica[station]! === 0) return this.limit[first]! / this.servers[station]!;
    let up: number = 0;
    for (let replica = 0; replica < serving; replica++) if (this.limit[first + replica]! > 0) up++;
    return up;
  }

  /** Number of requests waiting and in service at a queue. @inline */
  load(queue: i32): i32 {
    return this.lines.fields[queue * LINE + BUSY]! + this.lines.fields[queue * LINE + WAITING]!;
  }

  /** Ratio of the available servers that are busy. 1 when none is available. */
  busyRatio(station: i32): number {
    const end = this.first[station + 1]!;
    let busy: number = 0;
    let up: number = 0;
    for (let queue = this.first[station]!; queue < end; queue++) {
      busy += this.lines.fields[queue * LINE + BUSY]!;
      up += this.limit[queue]!;
    }
    return up > 0 ? Math.min(1, busy / up) : 1;
  }

  /** Adds a task to a queue. It is served or waits (true), or the queue is full (false). @inline */
  enter(task: i32, station: i32, queue: i32, address: i32): boolean {
    const at = task * STRIDE;
    const row = station * COLUMNS;
    const line = queue * LINE;
    const now = this.clock[NOW]!;
    const tasks = this.tasks;
    const totals = this.totals.sums;
    const lines = this.lines.fields;
    totals[row + ARRIVED]!++;
    tasks.times[task * TIMES + CAME] = now;
    tasks.ints[at + REPLICA] = queue;
    const discipline = lines[line + DISCIPLINE]!;
    if (discipline === SHARING) return this.share(task, station, queue, address);
    if (lines[line + BUSY]! < lines[line + LIMIT]!) {
      lines[line + BUSY]!++;
      totals[row + BUSY_AREA]! -= now;
      this.begin(task, station, queue, address, now);
      return true;
    }
    const waiting = lines[line + WAITING]!;
    if (waiting >= this.capacity[station]!) return false;
    lines[line + WAITING] = waiting + 1;
    totals[row + WAITING_AREA]! -= now;
    tasks.ints[at + PLACE] = -station - 1;
    if (discipline === FIFO) this.lines.putAfter(task, queue, lines[line + TAIL]!);
    else if (discipline === LIFO) this.lines.putAfter(task, queue, -1);
    else this.lines.putByRank(task, queue);
    return true;
  }

  /** Adds a task to a queue with processor sharing. */
  private share(task: i32, station: i32, queue: i32, address: i32): boolean {
    const now = this.clock[NOW]!;
    const shared = this.shared[queue]!;
    const size: number = shared.size;
    if (size >= this.limit[queue]! + this.capacity[station]!) return false;
    const need = this.samplers.draw(this.code[address + 2]!, this.streams, this.code[address + 4]!) * this.factor[queue]!;
    this.totals.given[queue]! += need;
    this.tasks.ints[task * STRIDE + PLACE] = station + 1;
    shared.enter(now, task, need);
    this.updateTotals(station, queue);
    return true;
  }

  /** Returns the task that leaves a shared queue now, or −1 when the event is outdated. Its wait is the time that other requests added to its service. */
  takeFinished(queue: i32): i32 {
    const now = this.clock[NOW]!;
    const shared = this.shared[queue]!;
    if (shared.due !== now) return -1;
    const station = this.lines.fields[queue * LINE + STATION]!;
    const task = shared.leave(now, this.drawn);
    const row = station * COLUMNS;
    this.totals.sums[row + STARTED]!++;
    this.totals.sums[row + WAITED]! += Math.max(0, now - this.tasks.times[task * TIMES + CAME]! - this.drawn[0]!);
    this.updateTotals(station, queue);
    return task;
  }

  /** Updates the totals after a change of a shared queue or its servers. */
  private updateTotals(station: i32, queue: i32): void {
    const row = station * COLUMNS;
    const line = queue * LINE;
    const lines = this.lines.fields;
    const now = this.clock[NOW]!;
    const shared = this.shared[queue]!;
    const size: number = shared.size;
    const busy = truncated(Math.min(size, Math.max(0, this.limit[queue]! - this.held[queue]!)));
    const waiting = shared.size - busy;
    const served: number = busy - lines[line + BUSY]!;
    const queued: number = waiting - lines[line + WAITING]!;
    this.totals.sums[row + BUSY_AREA]! -= served * now;
    this.totals.sums[row + WAITING_AREA]! -= queued * now;
    lines[line + BUSY] = busy;
    lines[line + WAITING] = waiting;
    if (!(shared.due < Infinity)) return;
    this.events.push(shared.due, (queue << 3) | SHARED);
  }

  /** Ends the service of a task and starts the next one in its queue. @inline */
  leave(task: i32): void {
    const at = task * STRIDE;
    const ints = this.tasks.ints;
    const station = ints[at + PLACE]! - 1;
    const queue = ints[at + REPLICA]!;
    const line = queue * LINE;
    const lines = this.lines.fields;
    ints[at + PLACE] = 0;
    if (lines[line + DISCIPLINE]! === SHARING) return;
    const now = this.clock[NOW]!;
    if (lines[line + WAITING]! > 0) {
      this.startNext(station, queue, now);
    } else {
      lines[line + BUSY]!--;
      this.totals.sums[station * COLUMNS + BUSY_AREA]! += now;
    }
  }

  /** Uses a free server for the next waiting request. @inline */
  private startNext(station: i32, queue: i32, now: number): void {
    const line = queue * LINE;
    const lines = this.lines.fields;
    if (!this.mayRefuse && lines[line + BUSY]! <= lines[line + LIMIT]!) {
      // The server passes directly to the next request.
      const next = this.takeFirst(station, queue, now);
      this.totals.sums[station * COLUMNS + WAITED]! += now - this.tasks.times[next * TIMES + CAME]!;
      this.begin(next, station, queue, this.tasks.ints[next * STRIDE + PC]!, now);
      return;
    }
    lines[line + BUSY]!--;
    this.totals.sums[station * COLUMNS + BUSY_AREA]! += now;
    this.fill(station, queue);
  }

  /** Starts waiting requests while servers are free. */
  private fill(station: i32, queue: i32): void {
    const line = queue * LINE;
    const lines = this.lines.fields;
    const now = this.clock[NOW]!;
    while (lines[line + WAITING]! > 0 && lines[line + BUSY]! < lines[line + LIMIT]!) {
      const task = this.takeFirst(station, queue, now);
      const orphans = this.orphans;
      if (orphans !== null && orphans.cancels(task)) continue;
      const codel = this.codel;
      if (codel !== null && codel.refuses(task, station, queue, lines[line + WAITING]!)) continue;
      lines[line + BUSY]!++;
      this.totals.sums[station * COLUMNS + BUSY_AREA]! -= now;
      // The mean wait covers only served requests.
      this.totals.sums[station * COLUMNS + WAITED]! += now - this.tasks.times[task * TIMES + CAME]!;
      this.begin(task, station, queue, this.tasks.ints[task * STRIDE + PC]!, now);
    }
  }

  /** Removes the first task of a queue. @inline */
  private takeFirst(station: i32, queue: i32, now: number): i32 {
    this.totals.sums[station * COLUMNS + WAITING_AREA]! += now;
    return this.lines.takeFirst(queue, this.lines.fields[queue * LINE + DISCIPLINE]! === PRIORITY);
  }

  /** Starts the service of a task. @inline */
  private begin(task: i32, station: i32, queue: i32, address: i32, now: number): void {
    const code = this.code;
    let time: number = this.samplers.draw(code[address + 2]!, this.streams, code[address + 4]!);
    if (this.lines.fields[queue * LINE + SPECIAL]! === 1) time = this.special(station, queue, time);
    this.totals.sums[station * COLUMNS + STARTED]!++;
    this.tasks.ints[task * STRIDE + PLACE] = station + 1;
    const lane = code[address + 5]!;
    if (lane >= 0) this.events.pushLane(now + time, lane, (task << 3) | SERVED);
    else this.events.push(now + time, (task << 3) | SERVED);
  }

  /** Service time on machines that are slowed down or have separate queues. */
  private special(station: i32, queue: i32, drawn: number): number {
    let time: number = drawn * this.factor[queue]!;
    if (this.slowdown.exists[station]! === 1) {
      // The requests in service are divided among the machines of a queue.
      const busy: number = this.lines.fields[queue * LINE + BUSY]!;
      time *= this.slowdown.factor(station, (busy * this.servers[station]!) / Math.max(busy, this.limit[queue]!));
    }
    if (this.slowReplicas.has(station)) {
      const idle = this.lines.fields[queue * LINE + LIMIT]! - this.lines.fields[queue * LINE + BUSY]! + 1;
      time = this.slowReplicas.serve(station, this.servers[station]!, idle, time, this.clock[NOW]!);
    }
    this.totals.given[queue]! += time;
    return time;
  }

  /** Changes the number of servers of a queue and starts waiting requests. */
  setLimit(queue: i32, limit: number): void {
    const station = this.lines.fields[queue * LINE + STATION]!;
    this.limitTo(queue, limit);
    if (this.discipline[station]! === SHARING) {
      this.shared[queue]!.setServers(this.clock[NOW]!, Math.max(0, limit - this.held[queue]!));
      this.updateTotals(station, queue);
    } else this.fill(station, queue);
  }

  /** Sets the number of replicas of a central queue, some of which may be down. Removed replicas finish their requests. */
  setReplicas(station: i32, count: i32): void {
    this.replicas[station] = count;
    this.setLimit(this.first[station]!, Math.max(0, count - this.dead[station]!) * this.servers[station]!);
  }

  /** Removes marked tasks from a queue and its servers. The caller must remove their service completions from the events. */
  evict(station: i32, queue: i32, marked: Bytes): void {
    if (this.discipline[station]! === SHARING) {
      this.shared[queue]!.evict(this.clock[NOW]!, marked);
      this.updateTotals(station, queue);
      return;
    }
    const now = this.clock[NOW]!;
    const ints = this.tasks.ints;
    const totals = this.totals.sums;
    const row = station * COLUMNS;
    let served: i32 = 0;
    for (let task = 0; task < marked.length; task++)
      if (marked[task] === 1 && ints[task * STRIDE + PLACE]! > 0 && ints[task * STRIDE + REPLICA]! === queue) served++;
    const ended: number = served;
    this.lines.fields[queue * LINE + BUSY]! -= served;
    totals[row + BUSY_AREA]! += ended * now;
    const removed: number = this.lines.takeMarked(queue, this.discipline[station]! === PRIORITY, marked);
    totals[row + WAITING_AREA]! += removed * now;
  }
}
