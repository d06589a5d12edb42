// Runs one replication (random run) of the fluid model behind the interface of the event simulator, so that the statistics need not know
// the difference.
//
// It works in two phases. First it computes the rates and backlogs of all queues in short time steps (ticks), which is the `course`. Then
// it sends probes: sampled requests that pass through the recorded queues and add no load. Each probe counts with a weight, and gives a
// latency and an outcome. The other methods return counters by their column number.
import { sum, sumBy } from '../../../../base/index.js';
import type { ProgramCall } from '../../../network/index.js';
import type { ReplicationEngine, EngineSetup } from '../../engine.js';
import { DROPPED, HIGHEST_AGE, LAG, LAG_CHANGE, OLDEST_AGE } from '../../kernel/logs/group-columns.js';
import { ROUTED_IMBALANCE } from '../../kernel/router-totals.js';
import { MAX_SERVING, SERVING } from '../../kernel/scaler.js';
import { IMBALANCE } from '../../kernel/station-totals.js';
import { ENTRIES_AREA } from '../../kernel/store.js';
import { entryFactor } from '../../program/store-size.js';
import type { FluidCall } from './call.js';
import type { TickMeter } from './clock.js';
import type { FluidTickSolver } from './tick-solver.js';
import { itemOf } from './context.js';
import type { PendingCounts } from './pending-counts.js';
import type { RestartingTickSolver } from './restarting-solver.js';
import { ProbeRequest } from './step.js';
import type { FluidSystem } from './system.js';

/** Steps of all probes in a replication, and the range of the probes of a flow in a tick. */
const PROBE_LIMITS = { steps: 600_000, fewest: 4, most: 100 };
/** Steps that take about the time of one event of the kernel. */
const STEPS_PER_EVENT = 2;

/** A replication whose cost does not depend on the load. */
export class FluidEngine implements ReplicationEngine {
  now = 0;
  readonly live = 0;
  private from = 0;
  /** The work that the engine of the total run has already counted. */
  private readonly paid: number;
  private calls: ReadonlyMap<ProgramCall, readonly FluidCall[]> = new Map();
  /**
   * The next tick without probes, the sum of the attention (the relative number of probes) of all ticks, and the rounds and the steps of
   * the probes so far.
   */
  private readonly probed = { tick: 0, attention: 0, rounds: 0, steps: 0 };
  private readonly sampled = { seconds: 0, until: 0, ratio: 0 };

  /** `isPeriod` is true for a part of a run. The work of its ticks has been counted for the whole run. */
  constructor(
    private readonly setup: EngineSetup,
    private readonly courses: RestartingTickSolver,
    isPeriod: boolean,
    private readonly pending: PendingCounts,
  ) {
    this.attach();
    if (isPeriod) while (!this.course.isComplete) this.tick();
    else this.tick();
    this.paid = isPeriod ? this.system.run.work : 0;
  }

  private get course(): FluidTickSolver {
    return this.courses.current;
  }

  private get system(): FluidSystem {
    return this.course.system;
  }

  private attach(): void {
    const { setup, system } = this;
    system.measure({ from: setup.warmup, until: setup.horizon, step: setup.step, pending: this.pending });
    this.calls = Map.groupBy(system.calls, ({ step }) => step);
  }

  private tick(): void {
    const { system } = this;
    this.courses.tick();
    if (this.system !== system) this.attach();
  }

  get eventCount(): number {
    return Math.ceil((this.system.run.work - this.paid) / STEPS_PER_EVENT);
  }

  get observed(): number {
    const { seconds, until, ratio } = this.sampled;
    return seconds - (until - this.now) * ratio;
  }

  run(until: number, budget: number): boolean {
    const most = this.eventCount + budget;
    this.pending.advanceTo(until);
    while (!this.course.isComplete || (this.system.run.clock.starts[this.probed.tick] ?? Infinity) < until) {
      if (this.eventCount >= most) return false;
      if (this.course.isComplete) this.probe(this.probed.tick++);
      else this.tick();
    }
    this.now = until;
    return true;
  }

  /** Each flow gets the same number of probes, at even distances. */
  private probe(tick: number): void {
    const { probed, sampled } = this;
    const { run, flows } = this.system;
    const { clock, random, work, tallies } = run;
    if (tick === 0) {
      run.reseed(this.setup);
      probed.attention = sum(this.course.attention.slice(0, clock.tickAt(this.setup.horizon) + 1));
    }
    const start = itemOf(clock.starts, tick);
    const seconds = clock.lengthOf(tick);
    const rates = itemOf(this.course.rates, tick);
    const affordable = (PROBE_LIMITS.steps / probed.attention) * (probed.rounds / Math.max(1, probed.steps));
    const count = itemOf(this.course.attention, tick) * Math.max(PROBE_LIMITS.fewest, Math.min(PROBE_LIMITS.most, Math.round(affordable)));
    flows.forEach((flow, index) => {
      const weight = ((rates[index] ?? 0) * seconds) / count;
      for (let each = 0; each < count && weight > 0; each++) {
        const time = start + (seconds * (each + random.uniform())) / count;
        const probe = new ProbeRequest(time, weight, random.bits());
        const failure = flow.follow(probe);
        tallies[index]?.count(time, probe, probe.time, failure, false);
      }
    });
    probed.rounds += count;
    probed.steps += run.work - work;
    sampled.ratio = sum(rates) > 0 ? (count * flows.length) / (sum(rates) * seconds) : 1;
    sampled.seconds += sampled.ratio * seconds;
    sampled.until = start + seconds;
  }

  restart(): void {
    this.from = this.now;
    for (const tally of this.system.run.tallies) tally.restart(this.now);
  }

  recordUnfinished(): void {
    // A probe records its age when it passes the end of the run.
  }

  release(): void {
    // The engine has no memory to reuse.
  }

  private read(parts: readonly { readonly meter: TickMeter }[], index: number, column: number): number {
    return itemOf(parts, index).meter.read(column, this.from, this.now);
  }

  station(index: number, column: number): number {
    if (column !== IMBALANCE) return this.read(this.system.stations, index, column);
    return this.from > 0 || this.paid > 0 ? NaN : itemOf(this.system.stations, index).imbalance;
  }

  router(index: number, column: number): number {
    return column === ROUTED_IMBALANCE ? NaN : this.read(this.system.routers, index, column);
  }

  store(index: number, column: number): number {
    // The statistics expect the entries of the store that the kernel has.
    return (
      this.read(this.system.stores, index, column) * (column === ENTRIES_AREA ? entryFactor(this.system.run.model.storeSizes[index]) : 1)
    );
  }

  scaler(index: number, column: number): number {
    const { scalers } = this.system;
    return column === MAX_SERVING ? itemOf(scalers, index).meter.highest(SERVING, this.from, this.now) : this.read(scalers, index, column);
  }

  group(log: number, index: number, column: number): number {
    const { meter, tally, subscriptions } = itemOf(this.system.groups[log], index);
    if (column === LAG) return Math.max(0, meter.read(LAG_CHANGE, 0, this.now));
    const value = meter.read(column, this.from, this.now) + tally.read(column, meter.read(DROPPED, this.from, this.now));
    if (column !== HIGHEST_AGE) return value;
    const ages = subscriptions.map((each) => each.highestAge(this.from, this.now));
    return Math.max(value, meter.highest(OLDEST_AGE, this.from, this.now), ...ages);
  }

  tries(call: number, column: number): number {
    const { steps } = this.system.run.model.code.calls;
    const step = itemOf(steps, call);
    return steps.indexOf(step) === call ? sumBy(this.calls.get(step) ?? [], ({ meter }) => meter.read(column, 0, this.now)) : 0;
  }

  readonly breaker: ReplicationEngine['breaker'] = (index, column) => this.read(this.system.breakers, index, column);
  readonly retryBudget: ReplicationEngine['retryBudget'] = (index, column) => this.read(this.system.budgets, index, column);
  readonly shedder = (): number => 0;
  readonly limiter: ReplicationEngine['limiter'] = (index, column) => this.read(this.system.limiters, index, column);
  readonly replicaSet: ReplicationEngine['replicaSet'] = (index, column) => this.read(this.system.sets, index, column);
  readonly buffer: ReplicationEngine['buffer'] = (index, column) => this.read(this.system.buffers, index, column);
  readonly pool: ReplicationEngine['pool'] = (index, column) => this.read(this.system.pools, index, column);
  readonly log: ReplicationEngine['log'] = (index, column) => this.read(this.system.logs, index, column);
  readonly outcome: ReplicationEngine['outcome'] = (row, column) => itemOf(this.system.run.tallies, row).read(column, this.now);
  readonly weightOf = (row: number): number => itemOf(this.system.run.tallies, row).weight || 1;
  readonly latencies: ReplicationEngine['latencies'] = (row) => itemOf(this.system.run.tallies, row).latencies.histogram;
  readonly timeouts: ReplicationEngine['timeouts'] = (row) => itemOf(this.system.run.tallies, row).timeouts.histogram;
  readonly ages: ReplicationEngine['ages'] = (row) => itemOf(this.system.run.tallies, row).ages.histogram;
  readonly recentQuantile: ReplicationEngine['recentQuantile'] = (flow, ratio) =>
    itemOf(this.system.run.tallies, flow).recentQuantile(ratio, this.now);
  readonly groupLatencies: ReplicationEngine['groupLatencies'] = (log, group) =>
    itemOf(this.system.groups[log], group).tally.latencies.histogram;
  readonly groupAges: ReplicationEngine['groupAges'] = (log, group) => itemOf(this.system.groups[log], group).tally.ages.histogram;
}
