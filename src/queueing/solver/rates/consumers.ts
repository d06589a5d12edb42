// Solves the consumer groups of logs (message queues and topics) while the solver iterates the request rates. A consumer handles one
// message at a time, so a group cannot overload the stations (servers with a queue) that it calls. The excess stays in the log.
//
// Each round records the messages of every group. `settle` then moves the share of handled messages towards the lower of two limits: the
// capacity of the consumers, and the capacity that other callers leave at their stations. A handling is the step that processes a message.
// Jobs with a lower rank are served first.
import {
  meanDeliveryAttempts,
  backlogShare,
  timeWithAttempts,
  handlingTime,
  type ConsumerGroup,
  type GroupDelivery,
  type JobOptions,
  type MessageLog,
  type PublishStep,
  type SolvedJobs,
  type Network,
  type Station,
  type ProgramStep,
} from '../../network/index.js';
import { meanStepTime, type TimingState } from './mean-time.js';
import { addOtherCaller, withFewConsumers, type OtherCallers } from '../stations/consumer-waits.js';
import type { OfferedLoad, StationResult } from '../stations/offered-load.js';
import type { RequestStream } from '../stations/stream.js';
import { sumBy } from '../../../base/index.js';

/** The consumers of a group of a log. Each takes its next message after it has finished the last one. */
interface GroupState {
  readonly log: MessageLog;
  readonly settings: ConsumerGroup;
  readonly activeConsumers: number;
  /** Mean number of attempts at a message. */
  attempts: number;
  /** By handling step, its attempts as a multiple of the mean. */
  readonly factors: Map<ProgramStep, number>;
  /** Damping: the share of the distance to a new value that one round moves, and the sign of the last change. */
  step: number;
  direction: number;
  /** Ratio of the messages that the consumers can handle. */
  share: number;
  /** Mean number of consumers that all messages would keep busy. */
  busy: number;
  /** The messages of each publishing step. */
  readonly deliveries: DeliveredMessages[];
  /** The groups of other logs that have the same consumers. */
  readonly peers: GroupState[];
}

/** The messages of one publishing step. */
export interface DeliveredMessages {
  readonly body: ProgramStep;
  readonly rate: number;
  readonly stream: RequestStream;
  /** The index of their flow, and the groups that it has passed before. */
  readonly flow: number;
  readonly after: readonly SolvedGroup[];
  readonly job: JobOptions | undefined;
  readonly solved: SolvedJobs | undefined;
}

export type SolvedGroup = Readonly<Pick<GroupState, 'log' | 'settings' | 'activeConsumers' | 'share' | 'busy' | 'deliveries' | 'peers'>>;

/** The callers of a station. */
interface Callers {
  readonly groups: Set<GroupState>;
  readonly others: OtherCallers;
}

/** The total load of the stations. */
interface LoadedState extends TimingState {
  readonly offered: readonly OfferedLoad[];
}

/** Largest damped step towards a new share of handled messages, and the mean retries of a message from which the step adapts. */
const MAX_STEP = 0.5;
const RARE_ATTEMPTS = 1e-3;
/** Factor on a step that keeps its direction. It is below 2, so that steps shrink while they alternate. */
const STEP_GROWTH = 1.2;
const ROUNDING = 1e-9;

/**
 * Limits the load of log consumers on the components that they call. There are only so many consumers, so a queue at a station never holds
 * more of them. Messages beyond the capacity of the station wait in the log. Consumers get the capacity that other callers of the station
 * leave over.
 */
export class ConsumerSolver {
  private readonly groups: readonly (readonly GroupState[])[];
  private callers: (Callers | undefined)[] = [];
  private current: GroupState | null = null;
  private passed: readonly GroupState[] = [];
  /** The index of the flow that is walked. */
  flow = 0;

  constructor({ logs = [] }: Network) {
    this.groups = logs.map((log) =>
      log.groups.map((settings): GroupState => {
        const activeConsumers = Math.min(settings.consumers, log.partitions);
        return {
          log,
          settings,
          activeConsumers,
          attempts: 1,
          factors: new Map(),
          step: MAX_STEP,
          direction: 0,
          share: 1,
          busy: 0,
          deliveries: [],
          peers: [],
        };
      }),
    );
    const shared = this.groups.flat().filter(({ settings }) => settings.isShared);
    for (const all of Map.groupBy(shared, ({ settings }) => settings.name).values())
      for (const group of all) group.peers.push(...all.filter((each) => each !== group));
  }

  groupsOf(log: number): readonly SolvedGroup[] {
    return this.groups[log] ?? [];
  }

  /** Resets the load before a new round. */
  reset(): void {
    if (this.groups.length === 0) return;
    this.callers = [];
    for (const group of this.groups.flat()) group.deliveries.length = 0;
  }

  /**
   * Calls `walk` to add the load of handling a stream of messages, with the mean attempts for each. `step` is null for an asynchronous
   * call.
   */
  withConsumers(
    step: PublishStep | null,
    { group, body, solved }: GroupDelivery,
    stream: RequestStream,
    walk: (attempts: number) => void,
  ): void {
    const { current: before, passed, flow } = this;
    this.current = step === null ? null : (this.groups[step.log]?.[group] ?? null);
    this.current?.deliveries.push({ body, rate: stream.rate, stream, flow, after: passed, job: step?.job, solved });
    if (this.current) this.passed = [...passed, this.current];
    walk(this.current ? this.current.share * this.current.attempts * (this.current.factors.get(body) ?? 1) : 1);
    this.current = before;
    this.passed = passed;
  }

  /**
   * Spreads a burst over time, because it leaves the log no faster than the consumers handle its messages. `spread` is the seconds from its
   * first message to its last.
   */
  paced(stream: RequestStream, body: ProgramStep): RequestStream {
    const { batch } = stream;
    if (!batch || batch.size <= this.present) return stream;
    const spread = (batch.size / Math.max(1, this.present) - 1) * handlingTime(body, () => 1);
    return spread > batch.spread ? { ...stream, batch: { ...batch, spread } } : stream;
  }

  /** Number of the consumers that run the step which is being walked. Infinity for other requests. */
  get present(): number {
    return this.current?.activeConsumers ?? Infinity;
  }

  /** Identifies the consumers that run the present step. Groups that share their consumers have the same key. */
  get worker(): string | undefined {
    if (!this.current) return undefined;
    const { log, settings } = this.current;
    return settings.isShared ? settings.name : `${settings.name} ${log.owner}`;
  }

  /** Adds requests per second from the current caller to the station of a step. */
  addLoad(step: Extract<ProgramStep, { do: 'serve' }>, rate: number): void {
    if (this.groups.length === 0) return;
    const callers = (this.callers[step.station] ??= { groups: new Set(), others: { rate: 0, work: 0, square: 0, steps: new Set() } });
    if (this.current) callers.groups.add(this.current);
    else addOtherCaller(callers.others, step, rate);
  }

  /** Sets the ratio that each group can handle, from its own capacity and that of its callees. Returns the largest change. */
  settle(network: Network, traffic: LoadedState): number {
    let change = 0;
    const spareRatios = this.spareRatios(network, traffic);
    for (const group of this.groups.flat()) {
      const { log, settings, deliveries } = group;
      const sum = (read: (body: ProgramStep, failures: number) => number): number =>
        deliveries.reduce((all, { body, rate }) => all + rate * read(body, failuresOf(body, traffic)), 0);
      const [rate, busy] = [sum(() => 1), sum((body, failures) => timeWithAttempts(log, settings, meanStepTime(traffic, body), failures))];
      group.busy = busy;
      const attempts = rate > 0 ? sum((_, failures) => meanDeliveryAttempts(settings, failures)) / rate : 1;
      // A group that outranks a peer is served first, so the capacity of the stations does not limit it.
      const goesFirst = group.peers.some((peer) => rankOf(peer) > rankOf(group));
      const spareRatio = goesFirst ? 1 : Math.min(1, group.share * (spareRatios.get(group) ?? Infinity));
      const consumerRatio = Number.isFinite(busy) && busy > 0 ? handledRatio(group) : 1;
      // The target share is the lower of two limits: the capacity of the consumers, and the spare capacity of their stations.
      const wanted = Math.min(consumerRatio, spareRatio);
      const isLimitedByConsumers = consumerRatio < spareRatio * (1 - ROUNDING);
      const mayOscillate = attempts > 1 + RARE_ATTEMPTS || group.step < MAX_STEP;
      // The handling time depends on the number of handled messages, and steeply so at a limit. Shorter steps damp the oscillation.
      const direction = Math.sign(wanted * attempts - group.share * group.attempts);
      if (mayOscillate) group.step = direction * group.direction < 0 ? group.step / 2 : Math.min(MAX_STEP, group.step * STEP_GROWTH);
      group.direction = direction;
      const step = isLimitedByConsumers || mayOscillate ? group.step : 1;
      const next = group.share + step * (wanted - group.share);
      const tries = group.share * group.attempts + step * (wanted * attempts - group.share * group.attempts);
      change = Math.max(change, Math.abs(tries - group.share * group.attempts));
      group.attempts = next > 0 ? tries / next : 1;
      change = Math.max(change, Math.abs(next - group.share));
      group.share = next;
      for (const { body } of deliveries.length > 1 ? deliveries : []) {
        const factor = group.factors.get(body) ?? 1;
        const move = step * (meanDeliveryAttempts(settings, failuresOf(body, traffic)) / attempts - factor);
        group.factors.set(body, factor + move);
        change = Math.max(change, Math.abs(move) / factor);
      }
    }
    return change;
  }

  /** By group, the factor by which the load of consumers can grow until one of its stations is full. */
  private spareRatios(network: Network, traffic: LoadedState): Map<GroupState, number> {
    const ratios = new Map<GroupState, number>();
    this.callers.forEach((callers, index) => {
      const station = network.stations[index];
      const work = (traffic.offered[index]?.work ?? 0) - (callers?.others.work ?? 0);
      if (!callers || !station || !hasCapacityForConsumers(station, callers) || work <= 0) return;
      const left = (station.replicas * station.servers - callers.others.work) / work;
      for (const group of callers.groups) ratios.set(group, Math.min(ratios.get(group) ?? Infinity, left));
    });
    return ratios;
  }

  /** Limits the wait at a station to what its consumers can cause. */
  limitWaits(index: number, station: Station, offered: OfferedLoad, served: StationResult): StationResult {
    const callers = this.callers[index];
    if (!callers || !hasCapacityForConsumers(station, callers) || served.meanWait === 0) return served;
    const members = [...callers.groups].reduce(
      (sum, group) => sum + group.activeConsumers / (1 + group.peers.filter((peer) => callers.groups.has(peer)).length),
      0,
    );
    return withFewConsumers(served, station, offered, members, callers.others);
  }
}

function rankOf({ deliveries }: GroupState): number {
  return Math.max(0, ...deliveries.map(({ job }) => job?.rank ?? 0));
}

/** Ratio of the messages for which a group has consumers. Shared ones serve the lower ranks first. */
function handledRatio(group: GroupState): number {
  const { log, settings, busy, peers } = group;
  const own = 1 - backlogShare(log, settings.consumers, busy);
  if (peers.length === 0) return own;
  const busyWith = (order: number): number => sumBy(peers, (peer) => (Math.sign(rankOf(peer) - rankOf(group)) === order ? peer.busy : 0));
  return Math.min(own, Math.max(ROUNDING, (settings.consumers - busyWith(-1)) / (busy + busyWith(0))));
}

/** Ratio of the attempts that fail. Those that wait for ever are not repeated. */
function failuresOf(body: ProgramStep, { outcomes }: TimingState): number {
  const { ok, unserved } = outcomes.of(body);
  return Math.max(0, 1 - ok - unserved);
}

/** Returns true when consumers call the station and other callers leave them capacity. */
function hasCapacityForConsumers({ capacity, discipline = 'fifo', replicas, servers }: Station, { groups, others }: Callers): boolean {
  return groups.size > 0 && capacity === null && discipline === 'fifo' && others.work < replicas * servers;
}
