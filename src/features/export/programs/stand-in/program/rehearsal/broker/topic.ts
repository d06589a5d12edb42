import { Batches } from '../../batches.js';
import { Failure } from '../../failure.js';
import { below, byWeight, happens, sample } from '../../random.js';
import { after, now, sleepUntil } from '../../time.js';
import { RateLimit } from '../front/rate-limit.js';
import type { ComponentReport } from '../report.js';
import type { Publication, TopicSettings } from './broker.js';
import { Group, type Ending } from './group.js';
import { clock, type Journal, type Message, type Stored } from './journal.js';

/** The unfinished messages that a topic stores at most. They take about 200 MB. */
const MOST_MESSAGES = 300_000;

/** The messages of one queue. */
export class Topic {
  readonly groups: readonly Group[];
  /** By message: the number of groups that have not finished it, and its waiting publisher. */
  private readonly open = new Map<number, { groups: number; worst: Ending; readonly settle: ((ending: Ending) => void) | undefined }>();
  private readonly batches = new Batches();
  private readonly limits: readonly { readonly weight: number; readonly limit: RateLimit }[];
  private electedAt = 0;
  private turn = 0;
  private counts = { deadLetters: 0, lost: 0, deliveries: [] as number[] };

  constructor(
    readonly settings: TopicSettings,
    private readonly journal: Pick<Journal, 'write' | 'nextId'>,
  ) {
    this.limits = settings.limits.map(({ weight, limiter }) => ({ weight, limit: new RateLimit(limiter) }));
    this.groups = settings.groups.map((group) => new Group(group, settings, this.end.bind(this, group.name)));
  }

  /** Ends when the publisher can continue. */
  async publish(body: string, { rank, delay, isAwaited, shares }: Publication): Promise<void> {
    const { id, capacity = Infinity, jobs, isTooLarge, batch } = this.settings;
    let left = Math.random();
    const chosen = shares?.findIndex((share) => (left -= share) < 0);
    const groups = this.groups.filter((_, index) => (chosen ?? index) === index);
    if (isTooLarge) throw new Failure('The message is too large', 413);
    await byWeight(this.limits)?.limit.pass();
    if (this.settings.acks === 'none' && now() < this.electedAt) {
      this.counts.lost++;
      return;
    }
    await sleepUntil(this.electedAt);
    const partition = this.nextPartition();
    if (batch) await this.batches.add({ ...batch, buffer: partition }, () => Promise.resolve()).sent;
    const isFull = groups.some((group) => group.waiting >= (jobs?.places ?? Infinity) && !group.hasIdleConsumer);
    if (isFull || this.open.size >= Math.min(capacity, MOST_MESSAGES)) throw new Failure(`${id} is full`, 503);
    if (groups.length === 0) return;
    const sent = clock();
    const message = { id: this.journal.nextId(), sent, due: sent + delay, rank, partition, body };
    const stored = { topic: id, message, groups: groups.map(({ settings }) => settings.name) };
    this.journal.write(stored);
    if (!isAwaited) this.store(stored);
    else if ((await new Promise<Ending>(this.store.bind(this, stored))) !== 'done') throw new Failure('The job has failed');
  }

  elect(): void {
    this.electedAt = now() + this.settings.election;
  }

  /** Takes over a message of a killed process, unless the design loses it. */
  restore(stored: Stored, crashedAt: number): void {
    const { message, groups } = stored;
    if (crashedAt - message.sent >= sample(this.settings.unsafeFor)) this.store(stored);
    else {
      this.counts.lost++;
      for (const group of groups) this.journal.write({ ended: message.id, group });
    }
  }

  report(): ComponentReport {
    for (const group of this.groups) group.expire();
    const { counts } = this;
    this.counts = { deadLetters: 0, lost: 0, deliveries: [] };
    return {
      component: this.settings.id,
      lag: Math.max(0, ...this.groups.map(({ unfinished }) => unfinished.size)),
      oldest: Math.max(0, ...this.groups.map(({ oldestAge }) => oldestAge)),
      ...counts,
    };
  }

  private store({ message, groups }: Stored, settle?: (ending: Ending) => void): void {
    this.open.set(message.id, { groups: groups.length, worst: 'done', settle });
    const add = (): void => {
      for (const group of this.groups) if (groups.includes(group.settings.name)) group.add(message);
    };
    if (message.due > clock()) after(message.due - clock(), add)?.unref();
    else add();
  }

  private end(group: string, { id, sent }: Message, ending: Ending): void {
    const open = this.open.get(id);
    if (!open) return;
    this.journal.write({ ended: id, group });
    if (ending === 'dead') this.counts.deadLetters++;
    if (ending !== 'done' && open.worst !== 'lost') open.worst = ending;
    if (--open.groups > 0) return;
    this.open.delete(id);
    if (open.worst === 'lost') this.counts.lost++;
    if (open.worst === 'done') this.counts.deliveries.push(clock() - sent);
    open.settle?.(open.worst);
  }

  /** The first partition is the busiest. */
  private nextPartition(): number {
    const { partitions, hasKeys, skew = 1 } = this.settings;
    if (!hasKeys) return this.turn++ % partitions;
    return happens(skew / partitions) ? 0 : 1 + below(partitions - 1);
  }
}
