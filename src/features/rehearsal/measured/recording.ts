// Sorts the events of a rehearsal by their subjects.
import { callsByCallee } from '../../../catalogue/contracts/call-graph.js';
import type { ComponentReport, FlowCount } from '../../export/programs/stand-in/program/rehearsal/report.js';
import type { RehearsalEvent } from '../events.js';
import type { LoadSample, Outcome } from '../load/load.js';
import type { Span, Stage } from './stage.js';

export interface Request {
  readonly start: number;
  /** Infinity, and no outcome, while it is unanswered. */
  end: number;
  outcome: Outcome | null;
}

/** The state of a component in one second. */
export type Reading = Partial<Record<'busy' | 'waiting' | 'hits' | 'misses' | 'lag' | 'oldest' | 'deadLetters' | 'lost', number>> & {
  deliveries?: readonly number[];
};

export interface ComponentRecord {
  readonly requests: Request[];
  /** By second. A second without a report has none. */
  readonly readings: (Reading | undefined)[];
  /** By process. */
  readonly cores: Map<string, number>;
}

export interface Records {
  readonly flows: ReadonlyMap<string, readonly Request[]>;
  readonly components: ReadonlyMap<string, ComponentRecord>;
}

/** The lateness of a process, or with a null component that of the load generator. */
export interface Delay extends Span {
  readonly component: string | null;
  readonly mean: number;
  readonly max: number;
  /** True for an event loop without idle time. New connections then wait in the kernel, which no timer shows. */
  readonly isSaturated?: boolean;
}

type EventOf<Type> = Extract<RehearsalEvent, { type: Type }>;

/** Seconds after its start or its pause in which a process loads its code, or accepts the waiting connections. */
const SETTLING = 1.5;
const SATURATED = 0.95;

export class Recording implements Records {
  readonly flows = new Map<string, Request[]>();
  readonly components = new Map<string, ComponentRecord>();
  readonly delays: Delay[] = [];
  readonly disturbances: EventOf<'disturbed'>[] = [];
  /** The first times at which the load generator reached its own limit of connections, and that of the computer. */
  readonly limits = { held: Infinity, starved: Infinity };
  /** By the port of a tap: the time of its last call. Null when it got none. */
  readonly lastUses = new Map<number, number | null>();
  elapsed = 0;
  private readonly unanswered = new Map<number, { readonly flow: string; readonly request: Request }>();

  constructor(
    private readonly stage: Stage,
    private readonly onEnd: (flow: string, request: Request) => void,
  ) {
    for (const flow of stage.sent) this.flows.set(flow, []);
  }

  add(event: RehearsalEvent): void {
    if (event.type === 'load') this.addSample(event.sample);
    else if (event.type === 'report') this.addReport(event);
    else if (event.type === 'disturbed') this.disturbances.push(event);
    else if (event.type === 'tapped')
      for (const { port, isUsed, lastUsed } of event.records) this.lastUses.set(port, isUsed ? lastUsed : null);
  }

  private addSample(sample: LoadSample): void {
    const { at, started, ended } = sample;
    this.elapsed = Math.max(0, Math.min(at, this.stage.plan.duration));
    for (const limit of ['held', 'starved'] as const) if (sample[limit] > 0) this.limits[limit] = Math.min(this.limits[limit], at);
    const delay = { component: null, from: at - 1, until: at, mean: 0, max: 0 };
    for (const { id, flow, at: start, late } of started) {
      const request = { start, end: Infinity, outcome: null };
      this.flows.get(flow)?.push(request);
      this.unanswered.set(id, { flow, request });
      delay.from = Math.min(delay.from, start);
      delay.mean += late / started.length;
      delay.max = Math.max(delay.max, late);
    }
    this.delays.push(delay);
    for (const { id, at: end, outcome } of ended) {
      const known = this.unanswered.get(id);
      this.unanswered.delete(id);
      if (known)
        this.onEnd(
          known.flow,
          Object.assign(known.request, { end, outcome: this.causeOf(known.flow, outcome, end - known.request.start) }),
        );
    }
  }

  /** A program can answer the timeout of its call with any error. Such a wait must still count in the latency. */
  private causeOf(flow: string, outcome: Outcome, seconds: number): Outcome {
    return outcome !== 'answered' && seconds >= (this.stage.shortestTimeouts.get(flow) ?? Infinity) ? 'timeout' : outcome;
  }

  private addReport({ at, process, report }: EventOf<'report'>): void {
    const span = { from: at - report.seconds, until: at };
    const isInterrupted = this.stage.plan.actions.some(
      (action) => action.do !== 'tell' && action.processes.includes(process) && action.at <= at && span.from < action.at + SETTLING,
    );
    if (!isInterrupted)
      this.delays.push({ component: report.component, ...span, ...report.loopDelay, isSaturated: report.loopUtilisation >= SATURATED });
    for (const part of report.components) {
      const record: ComponentRecord = this.components.get(part.component) ?? { requests: [], readings: [], cores: new Map() };
      this.components.set(part.component, record);
      if (part.cores !== undefined) record.cores.set(process, part.cores);
      addReadings(record.readings, part, span);
      for (const count of part.flows ?? []) this.addCount(record, part.component, count, span);
    }
  }

  /** A report has no times, so its requests end at even distances. As in a simulation, an answer after the caller's timeout is a failure. */
  private addCount(record: ComponentRecord, component: string, count: FlowCount, { from, until }: Span): void {
    const { flow, latencies, succeeded, failed, isScheduled } = count;
    const calls = (callsByCallee(this.stage.architecture).get(component) ?? []).filter((row) => row.flow.name === flow);
    const timeout = Math.max(0, ...calls.map(({ call }) => call.options.timeout ?? Infinity)) || Infinity;
    if (isScheduled && !this.flows.has(flow)) this.flows.set(flow, []);
    const add = (position: number, seconds: number, outcome: Outcome): void => {
      const end = from + position * (until - from);
      const request = { start: end - seconds, end, outcome };
      record.requests.push(request);
      if (!isScheduled) return;
      this.flows.get(flow)?.push(request);
      this.onEnd(flow, request);
    };
    for (let index = 0; index < succeeded; index++) {
      const seconds = latencies[index % latencies.length] ?? 0;
      add((index + 0.5) / succeeded, Math.min(seconds, timeout), seconds > timeout ? 'timeout' : 'answered');
    }
    for (let index = 0; index < failed; index++) add((index + 0.5) / failed, 0, 'unavailable');
  }
}

function addReadings(readings: ComponentRecord['readings'], part: ComponentReport, { from, until }: Span): void {
  for (let second = Math.max(0, Math.floor(from)); second < until; second++) {
    const reading = (readings[second] ??= {});
    const overlap = Math.min(until, second + 1) - Math.max(from, second);
    for (const name of ['busy', 'hits', 'misses'] as const)
      if (part[name] !== undefined && overlap > 0) reading[name] = (reading[name] ?? 0) + (part[name] * overlap) / (until - from);
    if (part.waiting !== undefined) reading.waiting = (reading.waiting ?? 0) + part.waiting * overlap;
  }
  if (until < 0) return;
  const last = (readings[Math.floor(until)] ??= {});
  for (const name of ['lag', 'oldest'] as const) if (part[name] !== undefined) last[name] = Math.max(last[name] ?? 0, part[name]);
  for (const name of ['deadLetters', 'lost'] as const) if (part[name] !== undefined) last[name] = (last[name] ?? 0) + part[name];
  if (part.deliveries) last.deliveries = [...(last.deliveries ?? []), ...part.deliveries];
}
