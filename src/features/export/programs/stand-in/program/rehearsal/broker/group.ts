import type { ConsumerGroup } from '../../../../../../../queueing/network/index.js';
import { after } from '../../time.js';
import type { Offer, Receipt, TopicSettings } from './broker.js';
import { clock, type Message } from './journal.js';
import { Line } from './line.js';

export type Ending = 'done' | 'dead' | 'lost';

/** A message that the group has not finished. */
interface Task {
  readonly message: Message;
  deliveries: number;
  /** The delivery that hides it from other consumers. */
  holder: Delivery | null;
}

interface Delivery {
  readonly task: Task;
  readonly deadline: NodeJS.Timeout | undefined;
}

/** One replica of a consumer. */
export interface Member {
  readonly slots: number;
  readonly send: (offer: Offer) => void;
  /** Its unacknowledged messages by tag, and those among them that occupy a consumer. */
  readonly held: Map<number, Delivery>;
  readonly working: Set<Delivery>;
  isDead: boolean;
}

/** Hands the messages of a topic to the replicas of one component. */
export class Group {
  /** In the order of arrival. */
  readonly unfinished = new Set<Task>();
  /** One for each partition, or for each rank of competing consumers. */
  private readonly lines = new Map<number, Line<Task>>();
  private members: Member[] = [];
  private tag = 0;
  private turn = 0;
  private hasLostMembers = false;
  private rebalance: NodeJS.Timeout | undefined;

  constructor(
    readonly settings: ConsumerGroup,
    private readonly topic: TopicSettings,
    private readonly onEnd: (message: Message, ending: Ending) => void,
  ) {}

  /** The messages that no consumer has. */
  get waiting(): number {
    return [...this.lines.values()].reduce((sum, { length }) => sum + length, 0);
  }

  get hasIdleConsumer(): boolean {
    return this.members.some((member) => this.hasRoom(member));
  }

  get oldestAge(): number {
    const [oldest] = this.unfinished;
    return oldest ? Math.max(0, clock() - oldest.message.due) : 0;
  }

  add(message: Message): void {
    const task: Task = { message, deliveries: 0, holder: null };
    this.unfinished.add(task);
    this.lineOf(task).push(task);
    this.dispatch();
  }

  /** A replica that returns takes the place of a dead one. The group forms without a pause while it has had no failure. */
  join(slots: number, send: Member['send']): Member {
    const member: Member = { slots, send, held: new Map(), working: new Set(), isDead: false };
    const dead = this.topic.competing ? undefined : this.members.find(({ isDead }) => isDead);
    if (this.hasLostMembers && !(dead && this.settings.isStatic)) this.pause();
    if (dead) {
      this.members[this.members.indexOf(dead)] = member;
      this.takeBack(dead);
    } else this.members.push(member);
    this.dispatch();
    return member;
  }

  /** The messages and partitions of a dead replica wait until the group misses it. */
  lose(member: Member): void {
    member.isDead = true;
    this.hasLostMembers = true;
    const { missedAfter } = this.settings;
    after(missedAfter ?? 0, () => {
      if (!this.members.includes(member)) return;
      this.members = this.members.filter((each) => each !== member);
      this.pause();
      if (missedAfter !== undefined || !this.hasVisibility) this.takeBack(member);
      this.dispatch();
    })?.unref();
  }

  receive(member: Member, { tag, is }: Receipt): void {
    const delivery = member.held.get(tag);
    if (!delivery) return;
    member.working.delete(delivery);
    if (is !== 'taken') {
      member.held.delete(tag);
      const isCurrent = delivery.task.holder === delivery;
      // Only a queue with a visibility timeout accepts a late acknowledgement.
      if (is === 'done' && (isCurrent || this.hasVisibility)) this.end(delivery.task, 'done');
      else if (isCurrent) this.fail(delivery);
    }
    this.dispatch();
  }

  /** Drops the unread messages that are older than the retention. */
  expire(): void {
    for (const line of this.lines.values()) this.headOf(line);
  }

  private get hasVisibility(): boolean {
    return this.topic.competing === true && !this.topic.pushes && this.settings.ackTimeout !== undefined;
  }

  private pause(): void {
    if (this.settings.rebalance === 0) return;
    clearTimeout(this.rebalance);
    this.rebalance = after(this.settings.rebalance, () => {
      this.rebalance = undefined;
      this.dispatch();
    })?.unref();
  }

  private fail(delivery: Delivery): void {
    const { task } = delivery;
    const { backoff } = this.settings;
    if (this.isExhausted(task) || (backoff === undefined && !this.hasVisibility)) this.giveUp(task);
    else if (backoff !== undefined) {
      this.release(task);
      after(backoff * 2 ** (task.deliveries - 1), () => {
        this.lineOf(task).push(task);
        this.dispatch();
      })?.unref();
    }
  }

  private isExhausted({ deliveries }: Task): boolean {
    return this.settings.delivery === 'at_most_once' || deliveries >= (this.settings.attempts ?? Infinity);
  }

  private giveUp(task: Task): void {
    this.end(task, this.settings.delivery === 'at_most_once' || this.topic.discardsDeadLetters ? 'lost' : 'dead');
  }

  private takeBack({ held }: Member): void {
    for (const delivery of [...held.values()].reverse()) this.requeue(delivery);
  }

  private requeue(delivery: Delivery): void {
    const { task } = delivery;
    if (task.holder !== delivery) return;
    this.release(task);
    if (this.isExhausted(task)) this.giveUp(task);
    else this.lineOf(task).unshift(task);
  }

  private release(task: Task): void {
    clearTimeout(task.holder?.deadline);
    task.holder = null;
  }

  private end(task: Task, ending: Ending): void {
    this.release(task);
    if (this.unfinished.delete(task)) this.onEnd(task.message, ending);
  }

  private lineOf({ message }: Task): Line<Task> {
    const key = this.topic.competing ? message.rank : message.partition;
    const line = this.lines.get(key) ?? new Line();
    this.lines.set(key, line);
    return line;
  }

  private headOf(line: Line<Task>): Task | undefined {
    for (let task = line.first; task; task = line.first) {
      if (clock() - task.message.sent > (this.topic.retention ?? Infinity)) this.end(task, 'lost');
      if (this.unfinished.has(task)) return task;
      line.shift();
    }
    return undefined;
  }

  /** The next message of each line. */
  private heads(): Task[] {
    for (const [key, line] of this.lines) if (!this.headOf(line)) this.lines.delete(key);
    return [...this.lines.values()].flatMap(({ first }) => first ?? []);
  }

  private dispatch(): void {
    if (this.rebalance || this.members.length === 0) return;
    if (this.topic.competing) this.dispatchToAny();
    else this.dispatchToOwners();
  }

  private hasRoom({ isDead, held, working, slots }: Member): boolean {
    const { prefetch = Infinity, perReplica, batch = 1, consumers } = this.settings;
    if (isDead) return false;
    if (this.topic.pushes) return held.size < prefetch * (perReplica === undefined ? slots : 1);
    const busy = this.members.reduce((sum, each) => sum + (each.isDead ? 0 : each.working.size), 0);
    return working.size < slots * batch && (perReplica !== undefined || busy < consumers * batch);
  }

  private dispatchToAny(): void {
    for (;;) {
      const [task] = this.heads().sort((a, b) => a.message.rank - b.message.rank);
      const inTurn = [...this.members.slice(this.turn), ...this.members.slice(0, this.turn)].filter((each) => this.hasRoom(each));
      const member = inTurn.find(({ working, slots }) => !this.topic.pushes && working.size < slots) ?? inTurn[0];
      if (!task || !member) return;
      this.turn = this.members.indexOf(member) + 1;
      this.deliver(task, member);
    }
  }

  /** Each partition belongs to one consumer, which works on one message at a time. */
  private dispatchToOwners(): void {
    const { members, settings } = this;
    const slots = members.reduce((sum, member) => sum + member.slots, 0);
    const consumers = settings.perReplica === undefined ? Math.min(settings.consumers, slots) : slots;
    const consumerOf = ({ message }: Task): number => message.partition % consumers;
    const busy = new Set(members.flatMap(({ working }) => [...working].map(({ task }) => consumerOf(task))));
    for (const task of this.heads().sort((a, b) => a.message.id - b.message.id)) {
      const consumer = consumerOf(task);
      const member = members[consumer % members.length];
      if (!member || member.isDead || busy.has(consumer)) continue;
      busy.add(consumer);
      this.deliver(task, member);
    }
  }

  private deliver(task: Task, member: Member): void {
    const { ackTimeout, backoff, attempts, delivery: guarantee } = this.settings;
    const isOnce = guarantee === 'at_most_once';
    const deadline = after(ackTimeout, () => {
      if (isOnce && !member.isDead) return;
      if (this.hasVisibility) this.requeue(delivery);
      else this.takeBack(member);
      this.dispatch();
    })?.unref();
    const delivery: Delivery = { task, deadline };
    this.lineOf(task).shift();
    task.holder = delivery;
    task.deliveries++;
    member.held.set(++this.tag, delivery);
    member.working.add(delivery);
    member.send({ tag: this.tag, body: task.message.body, attempts: isOnce || this.hasVisibility || backoff !== undefined ? 1 : attempts });
  }
}
