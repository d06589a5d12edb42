// Turns the probes of the fluid model into the counters (columns) and histograms that the statistics read. That model simulates request
// rates, and a probe is a sampled request whose weight is the number of requests that it stands for.
//
// A probe is followed to its end at once, so its outcome lies in the future. Each count therefore goes to the step of the timeline (a slot)
// in which it happens. An owner is a component.
import { TIMED_OUT } from '../../kernel/causes.js';
import { binOf, BINS } from '../../kernel/histogram.js';
import * as group from '../../kernel/logs/group-columns.js';
import * as column from '../../kernel/call-totals.js';
import type { Histogram } from '../../statistics/histogram.js';
import type { PendingCounts } from './pending-counts.js';

/** The end of a probe, and the requests that it stands for. */
interface ProbeEnd {
  readonly time: number;
  readonly weight: number;
}

/** The measured part of a run, and the seconds of a step of its timeline. */
export interface MeasuredSpan {
  readonly from: number;
  readonly until: number;
  readonly step: number;
  readonly pending: PendingCounts;
}

/** Times with weights. */
class WeightedTimes {
  private bins: Float64Array | undefined;
  /** The first and the last bin with a weight. */
  private first = BINS;
  private last = -1;
  private total = 0;
  private squares = 0;

  add(seconds: number, weight: number): void {
    const bins = (this.bins ??= new Float64Array(BINS));
    const bin = binOf(seconds);
    bins[bin] = (bins[bin] ?? 0) + weight;
    if (weight > 0) {
      this.first = Math.min(this.first, bin);
      this.last = Math.max(this.last, bin);
    }
    this.total += weight;
    this.squares += weight * weight;
  }

  /** The histogram. Its total divided by its weight is Kish's effective sample size. */
  get histogram(): Histogram | null {
    const { bins, first, last, total } = this;
    if (!bins) return null;
    return { first, bins: bins.slice(first, last + 1), total, weight: this.squares / total };
  }
}

const COLUMNS_PER_SLOT = column.DEPARTURES + 1;

/** The calls of a flow or an owner. It is read in the order of time, at the ends of steps, of windows and of its span. */
export class CallTally {
  readonly latencies = new WeightedTimes();
  readonly timeouts = new WeightedTimes();
  readonly ages = new WeightedTimes();
  /** The largest weight of a measured probe. */
  weight = 0;
  /**
   * By slot and column. `INSIDE` has the change in the calls in flight. `AREA` has the sum of their departure times less that of their
   * arrival times, which gives the integral of that count.
   */
  private readonly slots: Float64Array;
  private readonly totals = new Float64Array(COLUMNS_PER_SLOT);
  private atRestart: readonly number[] = [];
  private summed = 0;
  private readonly recent: (number[] | undefined)[] = [];
  private shortestTimeout = Infinity;
  private slowest = -1;
  private ageSeconds = 0;

  constructor(
    private readonly span: MeasuredSpan,
    private readonly threshold: number,
    private readonly isFlow: boolean,
  ) {
    this.slots = new Float64Array((this.slotOf(span.until) + 1) * COLUMNS_PER_SLOT);
  }

  /** The ends of the windows divide the slots of `stepSlotOf`. */
  private slotOf(time: number): number {
    return this.stepSlotOf(time) + this.span.pending.marksBefore(time);
  }

  /** The start of the span divides its step into two slots. */
  private stepSlotOf(time: number): number {
    return Math.ceil(time / this.span.step - 1e-9) + (time > this.span.from ? 1 : 0);
  }

  private add(slot: number, index: number, amount: number): void {
    const at = slot * COLUMNS_PER_SLOT + index;
    this.slots[at] = (this.slots[at] ?? 0) + amount;
  }

  /** The caller waits until the time of the probe, and the work lasts until `done`. */
  count(start: number, { time: end, weight }: ProbeEnd, done: number, failure: number, isRetry: boolean): void {
    const { from, until } = this.span;
    if (start > until) return;
    const first = this.slotOf(start);
    this.add(first, column.ARRIVALS, weight);
    this.add(first, column.INSIDE, weight);
    this.add(first, column.AREA, -weight * start);
    if (isRetry) this.add(first, column.RETRIED_TRIES, weight);
    if (done <= until) {
      const last = this.slotOf(done);
      this.add(last, column.DEPARTURES, weight);
      this.add(last, column.INSIDE, -weight);
      this.add(last, column.AREA, weight * done);
    }
    if (end > from) this.weight = Math.max(this.weight, weight);
    if (end <= until) {
      this.countOutcome(end, end - start, weight, failure);
      return;
    }
    this.span.pending.at(until, () => {
      this.ages.add(until - start, weight);
      this.ageSeconds += weight * (until - start);
    });
  }

  private countOutcome(end: number, seconds: number, weight: number, failure: number): void {
    const slot = this.slotOf(end);
    this.add(slot, failure > 0 ? column.FAILED + failure - 1 : column.ANSWERED, weight);
    if (failure > 0 && failure !== TIMED_OUT) return;
    this.slowest = Math.max(this.slowest, seconds);
    this.add(slot, failure > 0 ? column.TIMEOUT_SECONDS : column.ANSWER_SECONDS, weight * seconds);
    if (end > this.span.from)
      this.span.pending.at(end, () => {
        (failure > 0 ? this.timeouts : this.latencies).add(seconds, weight);
      });
    if (failure > 0) {
      this.shortestTimeout = Math.min(this.shortestTimeout, seconds);
      return;
    }
    if (seconds <= 4 * this.threshold) this.add(slot, seconds <= this.threshold ? column.APDEX_SATISFIED : column.APDEX_TOLERATED, weight);
    if (this.isFlow) (this.recent[this.stepSlotOf(end)] ??= []).push(seconds);
  }

  read(index: number, now: number): number {
    const { totals, slots } = this;
    if (index === column.SHORTEST_TIMEOUT) return this.shortestTimeout;
    if (index === column.SLOWEST_BIN) return this.slowest < 0 ? -1 : binOf(this.slowest);
    if (index === column.AGE_SECONDS) return this.ageSeconds;
    for (const last = this.slotOf(now); this.summed <= last; this.summed++)
      for (let each = 0; each < COLUMNS_PER_SLOT; each++)
        totals[each] = (totals[each] ?? 0) + (slots[this.summed * COLUMNS_PER_SLOT + each] ?? 0);
    const inside = totals[column.INSIDE] ?? 0;
    if (index === column.INSIDE) return Math.max(0, inside);
    return (totals[index] ?? 0) + (index === column.AREA ? inside * now : 0) - (this.atRestart[index] ?? 0);
  }

  restart(now: number): void {
    this.atRestart = Array.from(this.totals, (_, index) => this.read(index, now));
  }

  /** A quantile of the latencies in the step that ends now. */
  recentQuantile(ratio: number, now: number): number | null {
    const times = Float64Array.from(this.recent[this.stepSlotOf(now)] ?? []).sort();
    return times[Math.floor(ratio * times.length)] ?? null;
  }
}

/** The messages of a consumer group. It is read at the end of the run, and at the ends of windows. */
export class MessageTally {
  readonly latencies = new WeightedTimes();
  readonly ages = new WeightedTimes();
  /** By column. */
  private readonly totals = new Float64Array(group.OWED_AT_START + 1);

  constructor(private readonly span: MeasuredSpan) {}

  /** `lost` messages were in the buffers of dead consumers. Their probes have not met the crash, and count them as handled. */
  read(index: number, lost: number): number {
    const total = this.totals[index] ?? 0;
    const handled = this.totals[group.HANDLED] ?? 0;
    if (index === group.ENDED_TWICE) return Math.max(0, lost - handled);
    return handled > 0 && (index === group.HANDLED || index === group.LATENCY_SUM) ? total * Math.max(0, 1 - lost / handled) : total;
  }

  enter(published: number, weight: number): void {
    if (published <= this.span.from || published > this.span.until) return;
    this.span.pending.at(published, () => {
      this.add(group.ENTERED, weight);
    });
  }

  /** `began` is the start of the last attempt, and `outcome` the column that counts its end. */
  count(published: number, began: number, { time: end, weight }: ProbeEnd, outcome: number): void {
    const { from, until, pending } = this.span;
    if (published > until || end <= from) return;
    pending.at(Math.min(until, began), () => {
      if (began > until) this.addTime(group.UNSTARTED, group.UNSTARTED_AGES, weight, until - published);
      else this.addTime(group.GROUP_STARTED, group.GROUP_WAITED, weight, began - published);
    });
    pending.at(Math.min(until, end), () => {
      this.countOutcome(published, end, weight, outcome);
    });
  }

  private countOutcome(published: number, end: number, weight: number, outcome: number): void {
    const { from, until } = this.span;
    const { totals } = this;
    const age = Math.min(until, end) - published;
    totals[group.HIGHEST_AGE] = Math.max(totals[group.HIGHEST_AGE] ?? 0, age);
    // `OWED` counts the messages without an outcome.
    if (published <= from) {
      this.add(group.OWED_AT_START, weight);
      this.add(group.OWED_CHANGE, -weight);
    }
    if (end > until) {
      this.add(group.OWED, weight);
      this.add(group.OWED_CHANGE, weight);
      this.addTime(group.UNHANDLED, group.UNHANDLED_AGES, weight, age);
      this.ages.add(age, weight);
    } else if (outcome === group.HANDLED) {
      this.addTime(group.HANDLED, group.LATENCY_SUM, weight, age);
      this.latencies.add(age, weight);
    } else {
      this.addTime(group.ABANDONED, group.ABANDONED_AGES, weight, age);
      this.add(outcome, weight);
    }
  }

  private addTime(count: number, sum: number, weight: number, seconds: number): void {
    this.add(count, weight);
    this.add(sum, weight * seconds);
  }

  private add(index: number, amount: number): void {
    this.totals[index] = (this.totals[index] ?? 0) + amount;
  }
}
