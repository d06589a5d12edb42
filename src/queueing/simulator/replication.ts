// Drives one replication, which is one independent random run of the simulation. It advances the event loop (the kernel) step by step,
// resets the counters after the warm-up, and records a timeline.
//
// The kernel's counters are cumulative, so each step records their increase. An area is the integral of a count over time, and its increase
// gives the mean of the step. An owner is a component, and a station is a queue with servers. Shards are saved parts of a divided
// simulation. A period is a final part of the run that is also measured separately.

/* eslint-disable @typescript-eslint/no-non-null-assertion -- Flows and stations are numbered by the network. */
import type { ReplicationEngine, EngineFactory } from './engine.js';
import { attemptCounts } from './statistics/attempt-measure.js';
import { LINE_AREA } from './kernel/guards/pool.js';
import { LAG, OLDEST_AGE } from './kernel/logs/group-columns.js';
import { PUBLISHED } from './kernel/logs/partitions.js';
import { SERVING } from './kernel/scaler.js';
import { BUSY_AREA, STOPPED, WAITING_AREA } from './kernel/station-totals.js';
import { ANSWERED, AREA, FAILED, INSIDE, ANSWER_SECONDS } from './kernel/call-totals.js';
import { FaultRecorder } from './statistics/fault-recorder.js';
import { TrafficRecorder } from './statistics/traffic-recorder.js';
import { UsageRecorder } from './statistics/usage-recorder.js';
import type { AttemptRates, TrafficTimeline, CapacityUsage } from '../network/index.js';
import type { SimulationModel } from './program/model.js';
import type { CacheContents } from './program/prefill.js';
import { PeriodEngine } from './period-engine.js';

/** Values of a replication over time, by step. */
export interface ReplicationTimeline {
  /** By flow and step: answers per second, 99th percentile of their latency, and ratio of failures. */
  readonly throughput: number[][];
  readonly p99: (number | null)[][];
  readonly errors: number[][];
  /** By flow and step: failures per second. */
  readonly failures: number[][];
  /** By flow and step: the sum of the latencies of its answers, per second. */
  readonly latencySums: number[][];
  /** By flow and step: failures per second, and mean requests in flight. Only in a run with faults. */
  readonly service?: readonly { readonly failures: number[]; readonly inFlight: number[] }[];
  /** By owner and step: mean calls in progress. */
  readonly callsInFlight: number[][];
  /** By station and step. */
  readonly utilisation: number[][];
  readonly queueLength: number[][];
  /** By pool and step: mean waiting calls. Absent without pools. */
  readonly poolQueues?: number[][];
  /** By station and step: replicas out of service at the end of the step. Empty for a station without random failures. */
  readonly stopped: number[][];
  /** By scaler and step: replicas in service at the end of the step. */
  readonly instances: number[][];
  /** By log, group and step: consumer lag in messages at the end of the step. */
  readonly lags: number[][][];
  /** The same for the age of the oldest unfinished message. */
  readonly oldestAges: number[][][];
  /** By log and step: published messages. */
  readonly published: number[][];
  /** Mean number of requests in flight, by step. */
  readonly inFlight: number[];
  /** By step: the ratio of its requests that were simulated. Only in an approximate run (a shortcut). */
  readonly observed?: number[];
  readonly traffic?: TrafficTimeline;
  /** By step. */
  readonly usage: readonly CapacityUsage[];
}

/** Further times at which a replication stops for a measurement. */
export interface RunMarks {
  /** The next time at which `record` must be called. */
  readonly next: number;
  /** `begin` starts a measurement at the present time. */
  record(begin: () => MeasuredPart): void;
}

/** The part of a replication that a sample describes: from a time to its end. */
export type MeasuredPart = Pick<ReplicationRun, 'model' | 'kernel' | 'from' | 'before' | 'attemptsBefore' | 'course' | 'faults'> & {
  readonly usage: Pick<UsageRecorder, 'measured'>;
};

/**
 * Index of the pilot run, which finds the warm-up. Its timeline has only the requests in flight, and a few percentiles for the progress.
 */
export const PILOT_INDEX = -1;
/** Number of steps of the pilot run between two percentiles. */
const PILOT_STEPS = 20;

/** Runs one replication, removes its warm-up and records its timeline. */
export class ReplicationRun {
  readonly kernel: ReplicationEngine;
  /** The timeline so far. */
  readonly course: ReplicationTimeline;
  /** Null in a run without faults, and in a pass that measures a part of a run. */
  readonly faults: FaultRecorder | null;
  private readonly traffic: TrafficRecorder | null;
  readonly usage: UsageRecorder;
  readonly end: number;
  private readonly answered: Float64Array;
  private readonly failed: Float64Array;
  private readonly latencySum: Float64Array;
  private readonly flowArea: Float64Array;
  private readonly ownerArea: Float64Array;
  private readonly busyArea: Float64Array;
  private readonly waitingArea: Float64Array;
  private readonly poolArea: Float64Array;
  private readonly published: Float64Array;
  private inFlightArea = 0;
  private observed = 0;
  private steps = 0;
  /** Time of the next recording. */
  private next: number;
  /** True once the warm-up has been cut off. */
  private cut: boolean;
  /**
   * Requests in flight at the start of the measurement, by row. The rows are the flows, followed by the owners and the measured groups of
   * owners.
   */
  readonly before: Float64Array;
  /** The counts of the calls at the start of the measurement. */
  attemptsBefore: readonly AttemptRates[] = [];
  /** The periods that have begun. */
  readonly periods: MeasuredPart[] = [];

  constructor(
    readonly model: SimulationModel,
    seed: number,
    private readonly index: number,
    readonly warmup: number,
    duration: number,
    private readonly step: number,
    contents: readonly CacheContents[],
    engines: EngineFactory,
    /** The starts of the periods that last to the end, in their order. */
    private readonly periodStarts: readonly number[],
    private readonly marks?: RunMarks,
  ) {
    const { flows, owners, stations, pools, siteGroups, logs = [] } = model.network;
    this.end = warmup + duration;
    this.cut = warmup === 0;
    this.answered = new Float64Array(flows.length);
    this.failed = new Float64Array(flows.length);
    this.latencySum = new Float64Array(flows.length);
    this.flowArea = new Float64Array(flows.length);
    this.ownerArea = new Float64Array(owners.length);
    this.busyArea = new Float64Array(stations.length);
    this.waitingArea = new Float64Array(stations.length);
    this.poolArea = new Float64Array(pools?.length ?? 0);
    this.published = new Float64Array(logs.length);
    this.before = new Float64Array(model.thresholds.length);
    this.traffic = siteGroups && index !== PILOT_INDEX ? new TrafficRecorder(model, siteGroups) : null;
    this.kernel = engines({ model, seed, replication: index, warmup, periodStarts, horizon: this.end, step, contents });
    this.usage = new UsageRecorder(model.network, this.kernel);
    this.course = {
      throughput: flows.map(() => []),
      p99: flows.map(() => []),
      errors: flows.map(() => []),
      failures: flows.map(() => []),
      latencySums: flows.map(() => []),
      ...(model.experiment.disruptions.length > 0 && { service: flows.map(() => ({ failures: [], inFlight: [] })) }),
      callsInFlight: owners.map(() => []),
      utilisation: stations.map(() => []),
      queueLength: stations.map(() => []),
      ...(pools && { poolQueues: pools.map(() => []) }),
      stopped: stations.map(() => []),
      instances: (model.network.scalers ?? []).map(() => []),
      lags: logs.map((log) => log.groups.map(() => [])),
      oldestAges: logs.map((log) => log.groups.map(() => [])),
      published: logs.map(() => []),
      inFlight: [],
      ...(this.kernel.observed !== undefined && { observed: [] }),
      usage: this.usage.course,
      ...(this.traffic && { traffic: this.traffic.course }),
    };
    this.faults = this.course.service && warmup === 0 && index !== PILOT_INDEX ? new FaultRecorder(model.network) : null;
    this.next = this.nextTick();
  }

  /** Start of the measurement: the end of the warm-up, or 0 when the run ended before that. */
  get from(): number {
    return this.cut ? this.warmup : 0;
  }

  /** Runs for about `budget` events. Returns true at the end of the replication. */
  advance(budget: number): boolean {
    const { kernel } = this;
    let left = budget;
    while (left > 0) {
      const before = kernel.eventCount;
      const periodStart = this.periodStarts[this.periods.length] ?? Infinity;
      const until = Math.min(this.next, periodStart, this.marks?.next ?? Infinity, this.end);
      if (!kernel.run(until, left)) return false;
      left -= kernel.eventCount - before;
      if (this.next === until) this.tick();
      if (periodStart === until) this.beginPeriod(until);
      while (this.marks?.next === until) this.marks.record(() => this.partFromNow(until));
      if (until === this.end) return true;
    }
    return false;
  }

  private beginPeriod(from: number): void {
    this.kernel.beginPeriod?.();
    this.periods.push(this.partFromNow(from));
  }

  private partFromNow(from: number): MeasuredPart {
    const { model, kernel, course } = this;
    return {
      model,
      kernel: new PeriodEngine(kernel, model),
      from,
      before: this.before.map((_, row) => kernel.outcome(row, INSIDE)),
      attemptsBefore: [],
      course,
      faults: null,
      usage: { measured: this.usage.beginPeriod(Math.min(this.next, this.end)) },
    };
  }

  private tick(): void {
    const { kernel } = this;
    if (!this.cut && kernel.now >= this.warmup) {
      this.cut = true;
      // Without this, the counts of a step that ends at the same time would be lost.
      if (kernel.now >= (this.steps + 1) * this.step) this.record(kernel);
      this.startMeasuring(kernel);
    } else {
      this.record(kernel);
    }
    this.next = this.nextTick();
  }

  private nextTick(): number {
    const next = (this.steps + 1) * this.step;
    const then = this.cut ? next : Math.min(next, this.warmup);
    return then <= this.end ? then : Infinity;
  }

  /** Starts the measurement, and subtracts the counts of the current step that the kernel is about to reset. */
  private startMeasuring(kernel: ReplicationEngine): void {
    for (const [row] of this.model.thresholds.entries()) this.before[row] = kernel.outcome(row, INSIDE);
    for (const flow of this.answered.keys()) {
      this.answered[flow]! -= kernel.outcome(flow, ANSWERED);
      this.failed[flow]! -= failures(kernel, flow);
      this.latencySum[flow]! -= kernel.outcome(flow, ANSWER_SECONDS);
      this.inFlightArea -= kernel.outcome(flow, AREA);
      this.flowArea[flow]! -= kernel.outcome(flow, AREA);
    }
    for (const station of this.busyArea.keys()) {
      const busyArea = kernel.station(station, BUSY_AREA);
      const waitingArea = kernel.station(station, WAITING_AREA);
      this.busyArea[station]! -= busyArea;
      this.waitingArea[station]! -= waitingArea;
    }
    for (const owner of this.ownerArea.keys()) this.ownerArea[owner]! -= kernel.outcome(this.answered.length + owner, AREA);
    for (const pool of this.poolArea.keys()) this.poolArea[pool]! -= kernel.pool(pool, LINE_AREA);
    for (const log of this.published.keys()) this.published[log]! -= kernel.log(log, PUBLISHED);
    this.traffic?.beforeRestart(kernel);
    this.usage.startMeasuring(() => {
      kernel.restart();
    });
    this.attemptsBefore = attemptCounts(this.model, kernel);
  }

  private record(kernel: ReplicationEngine): void {
    this.steps++;
    let area = 0;
    for (let flow = 0; flow < this.answered.length; flow++) area += kernel.outcome(flow, AREA);
    this.course.inFlight.push(Math.max(0, area - this.inFlightArea) / this.step);
    this.inFlightArea = area;
    const { observed = 0 } = kernel;
    this.course.observed?.push((observed - this.observed) / this.step);
    this.observed = observed;
    if (this.index !== PILOT_INDEX) {
      this.recordFlows(kernel);
      this.recordComponents(kernel);
      this.usage.record(this.step);
      this.faults?.record(kernel);
      this.traffic?.record(kernel);
    } else if (this.steps % PILOT_STEPS === 1) {
      for (const [flow, p99] of this.course.p99.entries()) p99.push(kernel.recentQuantile(flow, 0.99));
    }
  }

  private recordFlows(kernel: ReplicationEngine): void {
    const { course, step } = this;
    for (let flow = 0; flow < this.answered.length; flow++) {
      const answered = kernel.outcome(flow, ANSWERED) - this.answered[flow]!;
      const failed = failures(kernel, flow) - this.failed[flow]!;
      this.answered[flow]! += answered;
      this.failed[flow]! += failed;
      course.throughput[flow]!.push(answered / step);
      course.errors[flow]!.push(answered + failed > 0 ? failed / (answered + failed) : 0);
      course.failures[flow]!.push(failed / step);
      course.p99[flow]!.push(kernel.recentQuantile(flow, 0.99));
      const latencySum = kernel.outcome(flow, ANSWER_SECONDS);
      course.latencySums[flow]!.push(Math.max(0, latencySum - this.latencySum[flow]!) / step);
      this.latencySum[flow] = latencySum;
      const service = course.service?.[flow];
      if (!service) continue;
      const area = kernel.outcome(flow, AREA);
      service.failures.push(failed / step);
      service.inFlight.push(Math.max(0, area - this.flowArea[flow]!) / step);
      this.flowArea[flow] = area;
    }
  }

  private recordComponents(kernel: ReplicationEngine): void {
    const { course, step } = this;
    const { stations } = this.model.network;
    for (let log = 0; log < this.published.length; log++) {
      const groups = course.lags[log]!;
      for (let group = 0; group < groups.length; group++) {
        groups[group]!.push(kernel.group(log, group, LAG));
        course.oldestAges[log]![group]!.push(kernel.group(log, group, OLDEST_AGE));
      }
      const before = this.published[log]!;
      this.published[log] = kernel.log(log, PUBLISHED);
      course.published[log]!.push(this.published[log]! - before);
    }
    for (let owner = 0; owner < this.ownerArea.length; owner++) {
      const area = kernel.outcome(this.answered.length + owner, AREA);
      course.callsInFlight[owner]!.push(Math.max(0, area - this.ownerArea[owner]!) / step);
      this.ownerArea[owner] = area;
    }
    for (let pool = 0; pool < this.poolArea.length; pool++) {
      const area = kernel.pool(pool, LINE_AREA);
      course.poolQueues?.[pool]!.push(Math.max(0, area - this.poolArea[pool]!) / step);
      this.poolArea[pool] = area;
    }
    const scaled: number[] = [];
    for (const [scaler, instances] of course.instances.entries()) {
      const serving = kernel.scaler(scaler, SERVING);
      instances.push(serving);
      scaled[this.model.network.scalers![scaler]!.station] = serving;
    }
    for (let station = 0; station < stations.length; station++) {
      const { replicas, servers, breakdowns } = stations[station]!;
      const busyArea = kernel.station(station, BUSY_AREA);
      const waitingArea = kernel.station(station, WAITING_AREA);
      const capacity = Math.max(1, (scaled[station] ?? replicas) * servers);
      course.utilisation[station]!.push(Math.min(1, Math.max(0, busyArea - this.busyArea[station]!) / step / capacity));
      course.queueLength[station]!.push(Math.max(0, waitingArea - this.waitingArea[station]!) / step);
      if (breakdowns ?? this.model.network.processes?.some((each) => each.station === station))
        course.stopped[station]!.push(kernel.station(station, STOPPED));
      this.busyArea[station] = busyArea;
      this.waitingArea[station] = waitingArea;
    }
  }
}

function failures(kernel: ReplicationEngine, row: number): number {
  let sum = 0;
  for (let cause = 0; cause < 4; cause++) sum += kernel.outcome(row, FAILED + cause);
  return sum;
}
