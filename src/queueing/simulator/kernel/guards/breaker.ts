import { NOW } from '../events.js';
import type { Image } from '../image.js';
import { newReals, truncated } from '../native.js';
import type { Reals } from '../native.js';

/** Columns of the measurements of a breaker. */
export const CALLS_ASKED = 0;
export const CALLS_REFUSED = 1;
export const OPENINGS = 2;
export const OPEN_SECONDS = 3;

const CLOSED = 0;
const OPEN = 1;
const HALF_OPEN = 2;
/** Number of parts of a breaker's window. Old calls are removed one part at a time. */
const WINDOW_PARTS = 10;

export class Breaker {
  private readonly errors: number;
  private readonly window: number;
  private readonly minimum: number;
  private readonly openFor: number;
  private readonly halfOpen: number;
  private state: i32 = CLOSED;
  private openedAt: number = 0;
  private trialCalls: number = 0;
  private answered: number = 0;
  private readonly good: Reals = newReals(WINDOW_PARTS);
  private readonly bad: Reals = newReals(WINDOW_PARTS);
  /** Index of the current part, counted from time 0. */
  private part: number = 0;
  private openTime: number = 0;
  private requests: number = 0;
  private refused: number = 0;
  private openings: number = 0;

  constructor(
    image: Image,
    private readonly clock: Reals,
  ) {
    this.errors = image.real();
    this.window = image.real();
    this.minimum = image.real();
    this.openFor = image.real();
    this.halfOpen = image.real();
  }

  /** Returns true when a call may be sent. */
  admits(): boolean {
    this.requests++;
    const now = this.clock[NOW]!;
    if (this.state === OPEN && now >= this.openedAt + this.openFor) {
      this.openTime += this.openFor;
      this.state = HALF_OPEN;
      this.trialCalls = 0;
      this.answered = 0;
    }
    if (this.state === CLOSED) return true;
    if (this.state === HALF_OPEN && this.trialCalls < this.halfOpen) {
      this.trialCalls++;
      return true;
    }
    this.refused++;
    return false;
  }

  /** Records the end of a sent call. Calls that end while the breaker is open were sent before it opened. */
  record(failed: boolean): void {
    if (this.state === OPEN) return;
    if (this.state === HALF_OPEN) {
      if (failed) this.open();
      else {
        this.answered++;
        if (this.answered >= this.halfOpen) this.close();
      }
      return;
    }
    this.moveWindow();
    const place = this.place(this.part);
    if (!failed) {
      this.good[place]!++;
      return;
    }
    this.bad[place]!++;
    let bad: number = 0;
    let all: number = 0;
    for (let part = 0; part < WINDOW_PARTS; part++) {
      bad += this.bad[part]!;
      all += this.bad[part]! + this.good[part]!;
    }
    if (all >= this.minimum && bad >= this.errors * all) this.open();
  }

  /** Value of a column since the last restart. */
  get(column: i32): number {
    if (column === CALLS_ASKED) return this.requests;
    if (column === CALLS_REFUSED) return this.refused;
    if (column === OPENINGS) return this.openings;
    return this.openTime + (this.state === OPEN ? Math.min(this.openFor, this.clock[NOW]! - this.openedAt) : 0);
  }

  restart(): void {
    // Compensates for the open time so far, which is added when the breaker closes.
    this.openTime = this.state === OPEN ? this.openedAt - this.clock[NOW]! : 0;
    this.requests = 0;
    this.refused = 0;
    this.openings = 0;
  }

  private open(): void {
    this.state = OPEN;
    this.openedAt = this.clock[NOW]!;
    this.openings++;
  }

  private close(): void {
    this.state = CLOSED;
    this.good.fill(0);
    this.bad.fill(0);
  }

  /** Empties the parts that have left the window. */
  private moveWindow(): void {
    const part = Math.floor((this.clock[NOW]! / this.window) * WINDOW_PARTS);
    for (let next: number = Math.max(this.part + 1, part - WINDOW_PARTS + 1); next <= part; next++) {
      const place = this.place(next);
      this.good[place] = 0;
      this.bad[place] = 0;
    }
    this.part = part;
  }

  private place(part: number): i32 {
    return truncated(part - Math.floor(part / WINDOW_PARTS) * WINDOW_PARTS);
  }
}
