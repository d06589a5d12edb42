// Every order of the steps of two requests for one record, with up to one fault at any place. It has no times, and uses no code of Spandrel.
import { isCompensated, type Design, type Flow, type Step, type Store } from './designs.js';

type Part = keyof Flow;

interface Write {
  request: number;
  /** The place of its step in the flow. */
  id: string;
  store: Store;
  option: string | undefined;
}

/** The past of a task, which its messages and asynchronous calls inherit. */
interface Knowledge {
  request: number;
  /** The number of writes that the last read of each store has seen. */
  seen: Partial<Record<Store, number>>;
  issued: Write[];
}

interface Task extends Knowledge {
  part: Part;
  at: number;
  end: number;
  isDetached?: true;
  /** The message of a job. */
  message?: Knowledge;
  transaction?: { writes: Write[]; hasOutbox: boolean } | undefined;
  locks?: Store | undefined;
  token?: number;
}

interface State {
  tasks: Task[];
  history: Record<Store, Write[]>;
  /** Writes that a newer version has made needless. */
  skipped: Write[];
  undone: number[];
  messages: Knowledge[];
  /** The token of the last lease, and the highest one that each store has seen. */
  tokens: Record<Store | 'last', number>;
  hadFault: boolean;
}

const knowledgeOf = ({ request, seen, issued }: Knowledge): Knowledge => ({ request, seen: { ...seen }, issued: [...issued] });
const isSame = (one: Write) => (other: Write) => one.request === other.request && one.id === other.id;

class Enumeration {
  private readonly known = new Set<string>();

  constructor(
    private readonly design: Design,
    private readonly flows: Flow[],
    private readonly found: Set<string>,
  ) {}

  run(): void {
    const tasks = this.flows.map((_, request) => this.start({ request, seen: {}, issued: [] }, 'request'));
    const empty = { history: { a: [], b: [] }, skipped: [], undone: [], messages: [], tokens: { a: 0, b: 0, last: 0 } };
    this.known.add(JSON.stringify({ ...empty, tasks, hadFault: false } satisfies State));
    // The loop also visits the states that it adds.
    for (const text of this.known) this.expand(text);
  }

  private start(knowledge: Knowledge, part: Part): Task {
    return { ...knowledgeOf(knowledge), part, at: 0, end: this.flows[knowledge.request]![part].length };
  }

  private expand(text: string): void {
    const state = JSON.parse(text) as State;
    const follow = (change: (next: State) => void) => {
      const next = JSON.parse(text) as State;
      change(next);
      next.tasks = next.tasks.filter(({ at, end }) => at < end).sort((one, other) => one.request - other.request);
      this.known.add(JSON.stringify(next));
    };
    if (state.tasks.length + state.messages.length === 0) this.compareStores(state);
    if (state.messages.length > 0 && !(this.design.queue === 'keyed' && state.tasks.some(({ message }) => message)))
      follow((next) => {
        const message = next.messages.shift()!;
        const job = this.start(message, 'job');
        // The last step of a job is its acknowledgement.
        next.tasks.push({ ...job, message, end: job.end + 1 });
      });
    state.tasks.forEach((task, index) => {
      for (const move of this.movesOf(state, task)) follow((next) => move(next, next.tasks[index]!));
      for (const fault of state.hadFault ? [] : this.faultsOf(state, task))
        follow((next) => {
          next.hadFault = true;
          fault(next, next.tasks[index]!);
        });
    });
  }

  private stepsOf({ request, part }: Task): Step[] {
    return this.flows[request]![part];
  }

  private movesOf(state: State, task: Task): ((state: State, task: Task) => void)[] {
    const step = this.stepsOf(task)[task.at];
    const others = state.tasks.filter((each) => each !== task);
    if (step?.does === 'lease' && others.some(({ token }) => token === state.tokens.last)) return [];
    const needsRow = step?.option === 'lock: on' || (step?.does === 'write' && !isHandedOff(step, task));
    if (needsRow && others.some(({ locks }) => locks === step.store)) return [];
    const lags = step?.option === 'read_from: replicas' ? state.history[step.store].length : 0;
    return Array.from({ length: lags + 1 }, (_, behind) => (next, own) => {
      if (step) this.perform(next, own, step, behind);
      own.at++;
    });
  }

  private faultsOf(state: State, task: Task): ((state: State, task: Task) => void)[] {
    const step = this.stepsOf(task)[task.at];
    const faults = [(next: State, own: Task) => this.crash(next, own)];
    // The lease expires under its holder.
    if (task.token === state.tokens.last) faults.push((next) => next.tokens.last++);
    if (!step || isHandedOff(step, task) || this.movesOf(state, task).length === 0) return faults;
    // The write succeeds, but its answer is late.
    if (step.retry) faults.push((next, own) => this.perform(next, own, step, 0));
    if (isCompensated(this.stepsOf(task), task.at))
      faults.push((next, own) => {
        next.undone.push(own.request);
        own.at = own.end;
      });
    return faults;
  }

  private crash(state: State, task: Task): void {
    task.at = task.end;
    if (task.message && this.design.queue !== 'forgetful') state.messages.unshift(task.message);
  }

  private perform(state: State, task: Task, step: Step, behind: number): void {
    if (step.does === 'lease') task.token = ++state.tokens.last;
    else if (step.does === 'begin') task.transaction = { writes: [], hasOutbox: false };
    else if (step.does === 'read') this.read(state, task, step, behind);
    else if (step.does === 'write') this.write(state, task, step);
    else if (step.does === 'commit') {
      for (const write of task.transaction!.writes) this.apply(state, task, write);
      if (task.transaction!.hasOutbox) state.messages.push(knowledgeOf(task));
      task.transaction = task.locks = undefined;
    } else if (step.option) task.transaction!.hasOutbox = true;
    else state.messages.push(knowledgeOf(task));
  }

  private read(state: State, task: Task, { store, option }: Step, behind: number): void {
    const visible = state.history[store].slice(0, state.history[store].length - behind);
    if (option === 'lock: on') task.locks = store;
    if (option !== 'read_from: replicas') state.tokens[store] = Math.max(state.tokens[store], task.token ?? 0);
    task.seen[store] = visible.length;
    if (behind > 0) this.found.add(`${store}.stale_reads`);
    if (task.issued.some((write) => write.store === store && ![...visible, ...state.skipped].some(isSame(write))))
      this.found.add(`${store}.missed_own_writes`);
  }

  private write(state: State, task: Task, step: Step): void {
    const { store, option } = step;
    const write = { request: task.request, id: task.part + task.at, store, option };
    const isRetry = task.issued.some(isSame(write));
    if (isHandedOff(step, task))
      state.tasks.push({ ...knowledgeOf(task), part: task.part, at: task.at, end: task.at + 1, isDetached: true });
    if (!isRetry) task.issued.push(write);
    if (isHandedOff(step, task)) return;
    if (option === 'conditional: fenced' && (task.token ?? Infinity) < state.tokens[store]) return this.crash(state, task);
    state.tokens[store] = Math.max(state.tokens[store], task.token ?? 0);
    const isRemembered = step.retry === 'keyed' || (!isRetry && task.part === 'job' && this.design.isIdempotent);
    if (isRemembered && state.history[store].some(isSame(write))) return;
    if (!task.transaction) return this.apply(state, task, write);
    task.locks = store;
    task.transaction.writes.push(write);
  }

  private apply(state: State, task: Task, write: Write): void {
    const { store, option, request } = write;
    const history = state.history[store];
    const last = history.at(-1);
    const isRepeated = history.some(isSame(write));
    if (option === 'conditional: newer' && last && (isRepeated || versionOf(state, request) < versionOf(state, last.request))) {
      state.skipped.push(write);
      return;
    }
    // After a conflict, a conditional write reads the record again.
    if (option === 'conditional: on' && task.seen[store] !== undefined) task.seen[store] = history.length;
    if (option !== 'atomic: on' && last?.request !== request && (task.seen[store] ?? Infinity) < history.length)
      this.found.add(`${store}.lost_updates`);
    if (isRepeated) this.found.add(`${store}.duplicate_effects`);
    history.push(write);
  }

  private compareStores(state: State): void {
    const { a, b } = state.history;
    const pairs = this.flows.flatMap(({ request, job }, index) => {
      const stores = new Set([...request, ...job].flatMap(({ does, store }) => (does === 'write' ? store : [])));
      const has = (writes: Write[]) => writes.some((write) => write.request === index);
      return stores.size < 2 ? [] : [[has(a) && !state.undone.includes(index), has([...b, ...state.skipped])]];
    });
    const areWhole = pairs.length === 2 && pairs.flat().every(Boolean);
    const commute = b.every(({ option }) => option === 'atomic: on');
    if (pairs.some(([first, second]) => first !== second) || (areWhole && !commute && a.at(-1)!.request !== b.at(-1)!.request))
      this.found.add('diverged_writes');
  }
}

/** True when a task leaves a step to a new task. */
function isHandedOff({ way }: Step, { isDetached }: Task): boolean {
  return way === 'asynchronous' && !isDetached;
}

/** The version that a request has given the record in the first store. NaN without one. */
function versionOf({ history }: State, request: number): number {
  return history.a.findLastIndex((write) => write.request === request) + 1 || NaN;
}

/** The anomalies of any history, such as `a.lost_updates`. `diverged_writes` concerns both stores. */
export function reachableAnomalies(design: Design): string[] {
  const found = new Set<string>();
  for (const [index, one] of design.flows.entries())
    for (const other of design.flows.slice(index)) new Enumeration(design, [one, other], found).run();
  return [...found].sort();
}
