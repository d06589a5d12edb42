// Counts and times of requests in bins of time. The bins become wider as the recording grows, so that memory is bounded.
import type { Subject } from '../../measurements.js';
import { Sketch } from './sketch.js';

const MAX_BINS = 600;
const MAX_SERVERS = 1000;

/** A subject with its requests in each hour of the day. */
export class Track {
  requests = 0;
  readonly hours = new Float64Array(24);
  cells = new Map<Bin, Cell>();

  constructor(readonly subject: Subject) {}

  cellOf(bin: Bin): Cell {
    let cell = this.cells.get(bin);
    if (!cell) this.cells.set(bin, (cell = new Cell()));
    return cell;
  }

  merge(other: Track): void {
    this.requests += other.requests;
    other.hours.forEach((count, hour) => (this.hours[hour] = (this.hours[hour] ?? 0) + count));
    for (const [bin, cell] of other.cells) this.cellOf(bin).merge(cell);
  }
}

/** The requests of a subject in a bin. */
export class Cell {
  requests = 0;
  failed = 0;
  /** The sum of the latencies of the failed requests. NaN when one has none. */
  failedTime = 0;
  readonly latency: Sketch;
  /** A part of the latency. */
  inner: Sketch | undefined;
  /** The numbers of the servers that answered. */
  servers: Set<number> | undefined;

  constructor(private readonly exactUpTo?: number) {
    this.latency = new Sketch(exactUpTo);
  }

  addServer(server: number): void {
    this.servers ??= new Set();
    if (this.servers.size < MAX_SERVERS) this.servers.add(server);
  }

  merge(other: Cell): void {
    this.requests += other.requests;
    this.failed += other.failed;
    this.failedTime += other.failedTime;
    this.latency.merge(other.latency);
    if (other.inner) (this.inner ??= new Sketch(this.exactUpTo)).merge(other.inner);
    for (const server of other.servers ?? []) this.addServer(server);
  }
}

export interface Bin {
  index: number;
  /** The times of the first and the last arrival. */
  first: number;
  last: number;
  fewestUsers: number;
  mostUsers: number;
}

export class Bins {
  /** In seconds. */
  width = 1 / 8;
  /** The bins of each step of a load test by their index. Requests without a step have the step ''. */
  readonly steps = new Map<string, Map<number, Bin>>();
  private count = 0;

  constructor(private readonly tracks: () => Iterable<Track>) {}

  at(time: number, step: string): Bin {
    const index = Math.floor(time / this.width);
    let bins = this.steps.get(step);
    if (!bins) this.steps.set(step, (bins = new Map<number, Bin>()));
    let bin = bins.get(index);
    if (!bin) {
      if (this.count >= MAX_BINS) {
        this.widen();
        return this.at(time, step);
      }
      bins.set(index, (bin = { index, first: time, last: time, fewestUsers: Infinity, mostUsers: -1 }));
      this.count++;
    }
    if (time < bin.first) bin.first = time;
    if (time > bin.last) bin.last = time;
    return bin;
  }

  sorted(step: string): Bin[] {
    return [...(this.steps.get(step)?.values() ?? [])].sort((a, b) => a.index - b.index);
  }

  /** Doubles the width. */
  widen(): void {
    this.width *= 2;
    const joined = new Map<Bin, Bin>();
    for (const bins of this.steps.values()) {
      const all = [...bins.values()];
      bins.clear();
      for (const bin of all) {
        bin.index = Math.floor(bin.index / 2);
        const kept = bins.get(bin.index) ?? bin;
        bins.set(bin.index, kept);
        if (kept !== bin) joined.set(bin, kept);
        kept.first = Math.min(kept.first, bin.first);
        kept.last = Math.max(kept.last, bin.last);
        kept.fewestUsers = Math.min(kept.fewestUsers, bin.fewestUsers);
        kept.mostUsers = Math.max(kept.mostUsers, bin.mostUsers);
      }
    }
    this.count -= joined.size;
    for (const track of this.tracks()) {
      for (const [bin, kept] of joined) {
        const cell = track.cells.get(bin);
        if (cell) track.cellOf(kept).merge(cell);
        track.cells.delete(bin);
      }
    }
  }
}
