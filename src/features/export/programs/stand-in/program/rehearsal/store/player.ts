import type { Order } from '../order.js';
import { hintsOf, type Hints } from '../../context.js';
import { statusOf } from '../../failure.js';
import { byWeight, happens, sample } from '../../random.js';
import { candidates, type Incoming } from '../../routes.js';
import type { Variables } from '../../settings.js';
import { sleep } from '../../time.js';
import type { ComponentReport } from '../report.js';
import { RehearsedPlayer, type PlayOptions } from '../service/player.js';
import { Entries } from './entries.js';
import { MISS, STATEMENT, type Statement } from './protocol.js';
import { Resources, type Session } from './resources.js';
import type { Store, StoreEntry } from './store.js';

type Options = PlayOptions & { readonly session?: Session | undefined };

/** An imitated store or provider: the network, its own work, and then its calls. */
export class StorePlayer extends RehearsedPlayer {
  private readonly resources: Resources;
  private readonly entries: Entries | undefined;
  private readonly sessions = new Map<string | undefined, Session>();
  private lookups = { hits: 0, misses: 0 };

  constructor(
    private readonly store: Store,
    variables: Variables,
    isRestart: boolean,
  ) {
    super(store, variables);
    this.resources = new Resources(store);
    this.entries = store.cache && new Entries(store.cache, !isRestart || store.cache.persists);
  }

  /** Returns the status. An unknown path stands for the designed mix of the calls. */
  async answer(request: Incoming): Promise<number> {
    const text = request.headers[STATEMENT];
    const statement = typeof text === 'string' ? (JSON.parse(text) as Statement) : undefined;
    const hints = hintsOf(request.headers);
    const entry = byWeight(candidates(this.store.entries, request, hints.call)) ?? byWeight(this.store.entries);
    if (!entry || (request.path === '/healthz' && hints.call === undefined)) return 200;
    const options: Options = { ...request, session: this.sessions.get(statement?.transaction) };
    if (statement?.transaction !== undefined && !options.session) return 503;
    const status = await (statement?.isFill ? this.work(entry, hints, options) : this.play(entry, hints, options));
    if (status !== 200 || !statement || !this.entries) return status;
    const isHit = await this.entries.run(statement);
    if (statement.action === 'lookup' && !request.isCancelled?.()) this.lookups[isHit ? 'hits' : 'misses']++;
    return isHit ? 200 : MISS;
  }

  /** Returns the status once the transaction has its connection. */
  async begin(id: string, ended: Promise<unknown>): Promise<number> {
    const session: Session = { hasBegun: false, hasLock: false, ended };
    this.sessions.set(id, session);
    void ended.then(() => this.sessions.delete(id));
    const status = await this.resources.run(this.store.begin, { ...hintsOf(), session }).then(() => 200, statusOf);
    session.hasBegun = true;
    return status;
  }

  override obey(order: Order): void {
    super.obey(order);
    if (order.do === 'warm' && order.isOn && order.component === this.store.id && this.entries) this.entries.isWarm = true;
    this.resources.slowdown = this.machine.slowdown;
  }

  protected override async handle(entry: StoreEntry, hints: Hints, options: Options): Promise<number> {
    await sleep(sample(entry.network));
    const status = await this.work(entry, hints, options);
    return status === 200 ? super.handle({ ...entry, network: undefined }, hints, options) : status;
  }

  protected override usage(): Omit<ComponentReport, 'component'> {
    const usage = { ...this.resources.usage(), ...(this.entries && this.lookups) };
    this.lookups = { hits: 0, misses: 0 };
    return usage;
  }

  /** A batch between two planned sizes is one of them, so that the mean is right. */
  private work({ works }: StoreEntry, { items, seed, luck }: Hints, { session }: Options): Promise<number> {
    const lower = works.findLast((each) => each.items <= items);
    const upper = works.find((each) => each.items > items);
    const chosen = lower && upper && happens((items - lower.items) / (upper.items - lower.items)) ? upper : lower;
    return this.resources.run(chosen?.work ?? [], { seed, luck, session }).then(() => 200, statusOf);
  }
}
