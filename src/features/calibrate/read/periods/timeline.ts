// Turns single requests into periods with a steady load.
import { counted, sum } from '../../../../base/index.js';
import type { Period, Series, SourceNote, Subject } from '../../measurements.js';
import { figure, rateOf } from '../figures.js';
import { detached, NoRequests, present, ReadError, type Content, type Tally } from '../format.js';
import type { Instant } from '../instant.js';
import { failureNotes, LOCAL_TIME } from '../notes.js';
import { Bins, Cell, Track, type Bin } from './bins.js';
import { hourOf, recordedHours } from './hourly.js';
import { BATCHES, batchedShare, partsOf, ratioNoise, timesOf } from './noise.js';
import { Routes } from './routes.js';
import { Sketch } from './sketch.js';
import { intervalsOf, settled, steadySpans, type Recording, type Slot, type Span } from './steady-spans.js';

const MAX_COMPONENTS = 100;
const MAX_STEPS = 50;
const MAX_SERVER_NAMES = 20_000;
/** A longer latency is a damaged value, in seconds. */
const MAX_LATENCY = 7 * 86_400;
/** The fractions of its multiples are spread evenly. */
const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;

export interface Outcome {
  /** In seconds. NaN when the source does not have it. */
  readonly latency: number;
  readonly failed: boolean;
  /** A part of the latency. The timeline says which. */
  readonly inner?: number | undefined;
  /** The name or the address of the server that answered. It is only counted. */
  readonly server?: string | undefined;
}

export interface TimelineOptions {
  /** Receives the number of the recorded requests. */
  readonly tally?: Tally;
  /** The unit to which latencies are rounded, in seconds. */
  readonly resolution: number;
  readonly inner?: 'withoutQueue' | 'ownTime';
}

interface BinSlot extends Slot {
  readonly bin: Bin | undefined;
}

export class Timeline {
  readonly total = new Track({ type: 'total' });
  readonly routes = new Routes();
  private readonly components = new Map<string, Track>();
  private readonly bins = new Bins(() => [this.total, ...this.routes.all(), ...this.components.values()]);
  private readonly servers = new Map<string, number>();
  private tick = 0;
  private hasZones = true;
  private hasTooManyComponents = false;
  private bin: Bin | undefined;
  private hour = 0;

  constructor(private readonly options: TimelineOptions) {}

  /** Sets the arrival of the next request: `before` seconds before an instant. `users` is the number of users of a closed load. */
  arrive({ time, tick, hasZone }: Instant, before: number, users = NaN, step = ''): void {
    if (tick > this.tick) this.tick = tick;
    if (!hasZone) this.hasZones = false;
    if (this.bins.steps.size >= MAX_STEPS && !this.bins.steps.has(step))
      throw new ReadError(`has more than ${MAX_STEPS} steps of load, the limit`);
    const latency = before > 0 && before < MAX_LATENCY ? before : 0;
    // A clock of whole seconds cuts off half a second on average. Slow requests are spread over their second: with one offset for all,
    // a growing latency puts the answers of one or of two seconds into a bin, which looks like changes of the rate.
    const cutOff = latency > 0.5 ? (this.total.requests * GOLDEN_RATIO) % 1 : 0.5;
    const arrival = time + (tick >= 1 ? cutOff : 0) - latency;
    const bin = this.bins.at(arrival, step);
    if (users < bin.fewestUsers) bin.fewestUsers = users;
    if (users > bin.mostUsers) bin.mostUsers = users;
    this.bin = bin;
    this.hour = hourOf(arrival);
  }

  /** Counts the request that arrived last for a subject. */
  record(track: Track | undefined, { latency, failed, inner, server }: Outcome): void {
    if (!track || !this.bin) return;
    const cell = track.cellOf(this.bin);
    track.requests++;
    track.hours[this.hour] = (track.hours[this.hour] ?? 0) + 1;
    cell.requests++;
    if (failed) {
      cell.failed++;
      cell.failedTime += latency >= 0 ? latency : NaN;
      return;
    }
    if (latency >= 0 && latency < MAX_LATENCY) cell.latency.add(latency);
    if (inner !== undefined && inner >= 0 && inner < MAX_LATENCY) (cell.inner ??= new Sketch()).add(inner);
    if (server) {
      if (!this.servers.has(server) && this.servers.size < MAX_SERVER_NAMES) this.servers.set(detached(server), this.servers.size);
      cell.addServer(this.servers.get(server) ?? -1);
    }
  }

  /** The track of a component or a call. Undefined beyond their limit. */
  component(key: string, subject: (key: string) => Subject): Track | undefined {
    let track = this.components.get(key);
    if (!track && this.components.size >= MAX_COMPONENTS) this.hasTooManyComponents = true;
    else if (!track) this.components.set(detached(key), (track = new Track(subject(detached(key)))));
    return track;
  }

  /** `isClosed` is false when the numbers of users are not those of a closed load. Each recorded request stands for `weight` requests. */
  finish({ isClosed = true, weight = 1 } = {}): Content {
    if (this.options.tally) this.options.tally.admitted = this.total.requests;
    if (this.total.requests === 0) throw new NoRequests('has no complete request');
    const notes: SourceNote[] = [];
    const recording = this.recording(isClosed, notes);
    const hours = recordedHours(this.bins.sorted(''));
    const series = [this.total, ...this.routes.finish(notes), ...this.components.values()].map((track): Series => ({
      subject: track.subject,
      periods: recording.spans.map((span) => this.period(track, span, weight)),
      intervals: intervalsOf(recording, ({ bin }) => {
        const { requests = 0, failed = 0, latency } = (bin && track.cells.get(bin)) ?? {};
        return { requests, failed, timed: latency?.count ?? 0, time: latency?.sum ?? 0 };
      }),
      ...(hours && { hourlyRates: hours.map((seconds, hour) => ((track.hours[hour] ?? 0) * weight) / seconds) }),
    }));
    notes.push(...failureNotes(sum([...this.total.cells.values()].map(({ failed }) => failed)), this.total.requests, true));
    if (!this.hasZones && hours) notes.push(LOCAL_TIME);
    if (this.hasTooManyComponents)
      notes.push({ code: 'many-components', message: `Only the first ${MAX_COMPONENTS} components and calls are read.` });
    if (this.total.requests < 100)
      notes.push({ code: 'few-requests', message: `The figures rest on only ${counted(this.total.requests, 'request')}.` });
    return { series, notes };
  }

  private recording(isClosed: boolean, notes: SourceNote[]): Recording<BinSlot> {
    while (this.bins.width < this.tick) this.bins.widen();
    const steps = [...this.bins.steps.keys()].filter((step) => step !== '');
    for (;;) {
      const runs = steps.length > 0 ? steps.map((step) => this.bins.sorted(step)) : this.runs();
      const length = sum(runs.map((run) => (run.at(-1)?.index ?? 0) - (run[0]?.index ?? 0) + 1));
      // Changes of the rate show only in slots with several requests.
      if (length > 1200 || (steps.length === 0 && length > Math.max(40, runs.length) && this.total.requests < 5 * length)) {
        this.bins.widen();
        continue;
      }
      const slots = runs.map((run) => this.slots(run, isClosed)).sort((a, b) => (a[0]?.start ?? 0) - (b[0]?.start ?? 0));
      const stepped = slots.map((each) => ({ slots: each }));
      return { slots: slots.flat(), spans: steps.length === 0 ? steadySpans(slots, notes) : settled(stepped, notes) };
    }
  }

  /** The bins, cut at pauses that are much longer than the usual time between requests. */
  private runs(): Bin[][] {
    const bins = this.bins.sorted('');
    const gaps = bins.map((bin, index) => bin.first - (bins[index - 1]?.last ?? bin.first));
    const pause = Math.max(10, 3 * this.bins.width, 50 * (Float64Array.from(gaps).sort()[gaps.length >> 1] ?? 0));
    const starts = gaps.flatMap((gap, index) => (index === 0 || gap > pause ? [index] : []));
    return starts.map((from, index) => bins.slice(from, starts[index + 1]));
  }

  /** The slots of a run, with those that have no requests. */
  private slots(run: readonly Bin[], isClosed: boolean): BinSlot[] {
    const { width } = this.bins;
    const [first, last] = [run[0], run.at(-1)];
    if (!first || !last) return [];
    const byIndex = new Map(run.map((bin) => [bin.index, bin]));
    const requestsOf = (bin: Bin): number => this.total.cells.get(bin)?.requests ?? 0;
    // The recording starts and ends about half a gap outside of its requests.
    const margin = Math.max(this.tick, (last.last - first.first) / Math.max(1, sum(run.map(requestsOf)) - 1)) / 2;
    let users: number | undefined;
    return Array.from({ length: last.index - first.index + 1 }, (_, offset): BinSlot => {
      const index = first.index + offset;
      const bin = byIndex.get(index);
      const cell = bin && this.total.cells.get(bin);
      const start = bin === first ? first.first - margin : index * width;
      if (bin && isClosed) users = bin.fewestUsers === bin.mostUsers ? bin.mostUsers : undefined;
      return {
        bin,
        start,
        duration: (bin === last ? last.last + margin : (index + 1) * width) - start,
        requests: cell?.requests ?? 0,
        timed: cell?.latency.count ?? 0,
        time: cell?.latency.sum ?? 0,
        users,
        isPartial: bin === first || bin === last,
      };
    });
  }

  private period(track: Track, { slots, users, unsteady }: Span<BinSlot>, weight: number): Period {
    const cellOf = ({ bin }: BinSlot): Cell | undefined => bin && track.cells.get(bin);
    const batches = partsOf(slots, BATCHES).map((part) => {
      const batch = new Cell(1000);
      for (const cell of part.map(cellOf)) if (cell) batch.merge(cell);
      return batch;
    });
    const counts = batches.map(({ requests }) => requests);
    // With a coarse clock, the covered part of the first and the last slot is unknown.
    const whole = slots.filter(({ isPartial }) => !isPartial);
    const rated = this.tick >= 1 && whole.length >= 3 ? whole : slots;
    const arrivals = rated.map((slot) => cellOf(slot)?.requests ?? 0);
    const durations = rated.map(({ duration }) => duration);
    const seconds = sum(durations);
    const noise = ratioNoise(arrivals, durations) ?? rateOf(sum(arrivals), seconds)?.noise ?? 0;
    const failureTime = sum(batches.map(({ failedTime }) => failedTime)) / sum(batches.map(({ failed }) => failed));
    const { resolution, inner = 'withoutQueue' } = this.options;
    return present({
      start: slots[0]?.start,
      duration: sum(slots.map(({ duration }) => duration)),
      requests: sum(counts),
      users,
      rate:
        seconds > 2 * this.tick && sum(rated.map(({ requests }) => requests)) >= 5
          ? figure((sum(arrivals) * weight) / seconds, Math.max(noise, 2 / seconds) * weight)
          : undefined,
      errors: batchedShare(
        batches.map(({ failed }) => failed),
        counts,
      ),
      failureTime: Number.isFinite(failureTime) ? failureTime : undefined,
      latency: timesOf(
        batches.map(({ latency }) => latency),
        resolution,
      ),
      [inner]: timesOf(
        batches.map((batch) => batch.inner ?? new Sketch()),
        resolution,
      ),
      replicas: replicasOf(batches),
      unsteady,
    });
  }
}

/** The usual number of servers that answer at the same time. A deployment replaces servers, so their total number is too high. */
function replicasOf(batches: readonly Cell[]): number | undefined {
  const distinct = (cells: readonly Cell[]): number => new Set(cells.flatMap(({ servers }) => [...(servers ?? [])])).size;
  const all = distinct(batches);
  // Each server needs enough requests in a part to appear in it.
  const parts = Math.floor(sum(batches.map(({ requests, failed }) => requests - failed)) / (10 * all));
  if (all === 0 || parts === 0) return undefined;
  const counts = Float64Array.from(partsOf(batches, parts), distinct).filter((count) => count > 0);
  return counts.sort()[counts.length >> 1];
}
