import { NOW } from './events.js';
import { BUSY, LINE, WAITING } from './lines.js';
import type { Lines } from './lines.js';
import { newReals } from './native.js';
import type { Ints, Reals } from './native.js';

/**
 * Columns of the totals of a station. The integral of a count over time is stored as the sum of the departure times minus the sum of the
 * arrival times. Adding the current time for each request that is still there gives the area, so an event updates only its own part.
 */
export const BUSY_AREA = 0;
export const WAITING_AREA = 1;
export const ARRIVED = 2;
export const STARTED = 3;
export const WAITED = 4;
export const COLUMNS = 8;
/** The busy time of the busiest queue of the station, as a multiple of the mean. */
export const IMBALANCE = 8;
/** Not a total: the number of replicas that are out of service now. */
export const STOPPED = 9;

/** Totals of the stations since the last restart. */
export class StationTotals {
  /** Totals by station and column. */
  readonly sums: Reals;
  /** Service time of each queue's servers. */
  readonly given: Reals;

  constructor(
    /** Index of each station's first queue, with the total number of queues as the last entry. */
    private readonly first: Ints,
    private readonly lines: Lines,
    /** By station with separate queues: 1 when a scaler may add replicas to the initial ones. */
    private readonly scaled: Ints,
    private readonly clock: Reals,
  ) {
    const count = first.length - 1;
    this.sums = newReals(count * COLUMNS);
    this.given = newReals(first[count]!);
  }

  /** Resets the measurements and keeps the current requests. */
  restart(): void {
    for (let row = 0; row < this.sums.length; row += COLUMNS) {
      const station: i32 = row / COLUMNS;
      for (let column = 0; column < COLUMNS; column++) this.sums[row + column] = 0;
      this.sums[row + BUSY_AREA] = -this.sinceStart(station, BUSY);
      this.sums[row + WAITING_AREA] = -this.sinceStart(station, WAITING);
    }
    this.given.fill(0);
  }

  /** Value of a column since the last restart. Areas are integrals over time until now. */
  get(station: i32, column: i32): number {
    if (column === IMBALANCE) return this.imbalance(station);
    const sum = this.sums[station * COLUMNS + column]!;
    if (column === BUSY_AREA) return Math.max(0, sum + this.sinceStart(station, BUSY));
    if (column === WAITING_AREA) return Math.max(0, sum + this.sinceStart(station, WAITING));
    return sum;
  }

  /** Current number of busy or waiting requests at a station, multiplied by the current time. */
  private sinceStart(station: i32, field: i32): number {
    const end = this.first[station + 1]!;
    let sum: number = 0;
    for (let queue = this.first[station]!; queue < end; queue++) sum += this.lines.fields[queue * LINE + field]!;
    return sum * this.clock[NOW]!;
  }

  /** Service time of the busiest queue divided by the mean. */
  private imbalance(station: i32): number {
    const end = this.first[station + 1]!;
    let most: number = 0;
    let sum: number = 0;
    let count: number = 0;
    for (let queue = this.first[station]!; queue < end; queue++) {
      // Replicas that a scaler never added are not part of the mean.
      if (this.scaled[station]! === 0 || this.given[queue]! > 0) count++;
      most = Math.max(most, this.given[queue]!);
      sum += this.given[queue]!;
    }
    return sum > 0 ? (most * count) / sum : 1;
  }
}
