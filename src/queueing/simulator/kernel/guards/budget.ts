import { NOW } from '../events.js';
import type { Image } from '../image.js';
import type { Reals } from '../native.js';

/** Columns of the measurements of a retry budget. */
export const RETRIES_ASKED = 0;
export const RETRIES_REFUSED = 1;

/** A retry budget: calls add tokens and retries take them. */
export class Budget {
  private readonly ratio: number;
  private readonly perSecond: number;
  private readonly most: number;
  private tokens: number;
  private until: number = 0;
  private requests: number = 0;
  private refused: number = 0;

  constructor(
    image: Image,
    private readonly clock: Reals,
  ) {
    this.ratio = image.real();
    this.perSecond = image.real();
    this.most = Math.max(10, this.perSecond * 10);
    this.tokens = this.most;
  }

  deposit(): void {
    this.fill();
    this.tokens = Math.min(this.most, this.tokens + this.ratio);
  }

  /** Returns true when a retry may be sent. */
  withdraw(): boolean {
    this.fill();
    this.requests++;
    // The tolerance absorbs rounding errors, because many small additions do not sum up to exactly 1.
    if (this.tokens < 1 - 1e-9) {
      this.refused++;
      return false;
    }
    this.tokens--;
    return true;
  }

  get(column: i32): number {
    return column === RETRIES_ASKED ? this.requests : this.refused;
  }

  restart(): void {
    this.requests = 0;
    this.refused = 0;
  }

  private fill(): void {
    const now = this.clock[NOW]!;
    this.tokens = Math.min(this.most, this.tokens + this.perSecond * (now - this.until));
    this.until = now;
  }
}
