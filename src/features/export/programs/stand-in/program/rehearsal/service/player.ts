import type { Order } from '../order.js';
import type { Hints } from '../../context.js';
import { Player } from '../../player.js';
import { happens } from '../../random.js';
import type { Entry, Service } from '../../service.js';
import { Settings, type Variables } from '../../settings.js';
import { now } from '../../time.js';
import { Traces } from '../../traces.js';
import type { Job } from '../job.js';
import type { ComponentReport } from '../report.js';
import { StoreCallee } from '../store/callee.js';
import { Tally } from '../tally.js';
import { ClientCallee } from './callee.js';
import { RehearsedMachine } from './machine.js';

export interface RehearsedService extends Service {
  readonly timeout?: number | undefined;
}

export type PlayOptions = NonNullable<Parameters<Player['play']>[2]>;

const OF_REAL_QUEUES = new Set(['redis-queue', 'rabbitmq']);

/** A player that reports and takes orders. */
export class RehearsedPlayer extends Player implements Job {
  override readonly machine: RehearsedMachine;
  override readonly callees: ReadonlyMap<string, ClientCallee | StoreCallee>;
  /** The last state of each queue that it consumes. */
  readonly backlogs = new Map<string, Pick<ComponentReport, 'lag' | 'oldest'>>();
  private readonly tally = new Tally();
  private reportedWork = 0;
  private failedShare = 0;

  constructor(service: RehearsedService, variables: Variables) {
    const { id, links, replicas } = service;
    super(service, new Traces(id, {}));
    this.machine = new RehearsedMachine(service);
    this.machine.timeout = service.timeout;
    this.callees = new Map(
      links.map((link) => [
        link.id,
        link.client === 'store' ? new StoreCallee(link, new Settings(link, variables, id)) : new ClientCallee(link, replicas),
      ]),
    );
  }

  override async play(entry: Entry, hints: Hints, options: PlayOptions = {}): Promise<number> {
    const start = now();
    const status = happens(this.failedShare) ? 503 : await this.handle(entry, hints, options);
    this.tally.count(entry.flow, status === 200 && !options.isCancelled?.(), now() - start);
    return status;
  }

  obey(order: Order): void {
    const callee = this.callees.get(order.component);
    if (order.do === 'slow' && order.component === this.service.id) this.machine.slowdown = order.factor;
    else if (order.do === 'fail' && order.component === this.service.id) this.failedShare = order.share;
    else if (callee instanceof ClientCallee) callee.obey(order);
  }

  report(): ComponentReport[] {
    const products = [...this.callees].flatMap(([id, callee]) => {
      if (callee instanceof StoreCallee) return callee.report();
      const seen = callee.report();
      return OF_REAL_QUEUES.has(callee.link.client ?? '') ? { ...seen, ...this.backlogs.get(id) } : [];
    });
    return [{ component: this.service.id, flows: this.tally.take(), ...this.usage() }, ...products];
  }

  protected handle(entry: Entry, hints: Hints, options: PlayOptions): Promise<number> {
    return super.play(entry, hints, options);
  }

  protected usage(): Omit<ComponentReport, 'component'> {
    const { worked, waiting } = this.machine;
    const busy = worked - this.reportedWork;
    this.reportedWork = worked;
    return { busy, cores: this.service.cores, waiting };
  }
}
