// Builds the objects of one run of the fluid model, a simulation that computes request rates in place of single requests. Each part of the
// queueing network, such as a station (servers), a store (cache) or a pool, gets its fluid counterpart. Each step of a flow becomes a
// `FluidStep` that is connected to those parts.
//
// A draw is a random decision that retries keep, such as a branch, and its results are ways. Where one way decides whether retries fail,
// the call is built once for each class of requests. Watches find those draws during the run.
import { sumBy } from '../../../../base/index.js';
import {
  awaitedDraws,
  batchCalls,
  boundariesEntered,
  REQUEST_FAILURE_CAUSES,
  childSteps,
  branchGroups,
  joinedWays,
  mostDeliveries,
  sentCopies,
  NO_STORE_CHANGES,
  waysOfDraw,
  heldPartOf,
  transitOf,
  type ProgramCall,
  type KeptDraw,
  type RecordLedger,
  type SeparatedWays,
  type WayOutcome,
  type ProgramStep,
} from '../../../network/index.js';
import { REFUSED } from '../../kernel/causes.js';
import type { SimulationPlan } from '../../plan.js';
import { cumulative } from '../../primitives/shifts.js';
import { areServedApart } from '../../program/step-predicates.js';
import { ratioOr } from './backlog.js';
import { FluidBreaker } from './breaker.js';
import { FluidCall } from './call.js';
import { TickHistory } from './clock.js';
import { RecordContentionWatch } from './contention.js';
import { DrawWatch, type WaysOfRequestClass } from './draw-watch.js';
import { FanOutWatch, isFanOut } from './fan-out.js';
import { FluidFork, type FluidBranch } from './fork.js';
import { FluidGroup } from './group.js';
import type { PartWithPlaces } from './holding-time.js';
import { ColdStart, FluidInstances } from './instances.js';
import { FluidLimiter } from './limiter.js';
import { FluidLog } from './log.js';
import { ForEachItem, FluidChoice, FluidDelay, FluidFilter, FluidLookup, FluidRepeat, FluidSequence, FluidSpawn } from './plain-steps.js';
import { FluidPool } from './pool.js';
import { ProcessWatch } from './process.js';
import { FluidDelivery, FluidPublish } from './publish.js';
import { FluidReplicaSet, ShardStep } from './replica-set.js';
import { FluidRetryBudget } from './retry-budget.js';
import { FluidRouter } from './router.js';
import { itemOf, type FluidContext } from './context.js';
import { FluidScaler } from './scaler.js';
import { FluidServe } from './serve.js';
import { FluidSource } from './source.js';
import { FluidStation } from './station.js';
import type { FluidStep } from './step.js';
import { FluidStore } from './store.js';
import { senderOf } from './support.js';
import { CallTally, MessageTally, type MeasuredSpan } from './tally.js';
import { FluidBuffer, FluidCollect } from './buffer.js';

/** The surroundings of a step. */
interface StepScope {
  readonly owner: string;
  /** The pool or the consumer group whose places limit its concurrent requests. */
  readonly holder: PartWithPlaces | null;
  /** True when a consumer waits for it. */
  readonly isConsumer?: boolean;
  /** The bodies around it, from that of its request or message to that of its call. */
  readonly bodies: readonly BodyInProgress[];
  /** The class of its requests, and the number of such classes. */
  readonly given?: WaysOfRequestClass | undefined;
  readonly classes?: number | undefined;
  /** The watches of the repeated calls and deliveries that wait for it. */
  readonly watches?: readonly DrawWatch[];
}

const UNDECIDED: WaysOfRequestClass = new Map();

/** Most classes into which draws divide the requests of a step. */
const MAX_CLASSES = 16;

/** A step that is being built, and the parts inside it that need its time. */
interface BodyInProgress {
  /** The owner of its call. */
  readonly owner: number | null;
  readonly listeners: ((body: FluidStep) => void)[];
}

export class FluidSystem {
  readonly stations: readonly FluidStation[];
  /** The routers of the network, followed by the default router of each station, which chooses at random. */
  readonly routers: readonly FluidRouter[];
  readonly stores: readonly FluidStore[];
  readonly limiters: readonly FluidLimiter[];
  readonly sets: readonly FluidReplicaSet[];
  readonly pools: readonly FluidPool[];
  readonly breakers: readonly FluidBreaker[];
  readonly budgets: readonly FluidRetryBudget[];
  readonly logs: readonly FluidLog[];
  readonly groups: readonly (readonly FluidGroup[])[];
  readonly buffers: readonly FluidBuffer[];
  readonly scalers: readonly FluidScaler[];
  readonly sources: readonly FluidSource[];
  readonly flows: readonly FluidStep[];
  readonly calls: FluidCall[] = [];
  readonly forks: FluidFork[] = [];
  readonly deliveries: FluidDelivery[] = [];
  readonly watches: DrawWatch[] = [];
  /** The cumulative probabilities of each split, a choice that a scenario can shift. */
  readonly splits: ReadonlyMap<number, TickHistory<readonly number[]>>;
  steps = 0;
  /** The serverless instances by station, and the watches of record contention by table. */
  readonly instances = new Map<number, FluidInstances>();
  private readonly tables = new Map<number | string, RecordContentionWatch>();
  /** By lookup: the load of the class of requests that miss. */
  private readonly loads = new Map<ProgramStep, FluidStep>();

  constructor(
    readonly run: FluidContext,
    { lookups, changes }: SimulationPlan,
    private readonly ledger: RecordLedger | undefined,
    private readonly separated: SeparatedWays,
  ) {
    const { network, model, clock } = run;
    const { pools = [], logs = [], scalers = [], breakers = [], retryBudgets = [], processes = [] } = network;
    const stations = network.stations.map((_, index) => run.add(new FluidStation(run, index)));
    this.stations = stations;
    this.routers = [
      ...network.routers.map((router) => run.add(new FluidRouter(run, itemOf(stations, router.station), router))),
      ...stations.map((station) => new FluidRouter(run, station)),
    ];
    this.stores = network.stores.map((store, index) =>
      run.add(new FluidStore(run, store, lookups[index] ?? 0, changes[index] ?? NO_STORE_CHANGES)),
    );
    this.limiters = network.limiters.map((limiter) => run.add(new FluidLimiter(run, limiter)));
    this.sets = network.replicaSets.map((_, index) => run.add(new FluidReplicaSet(run, index)));
    this.pools = pools.map((pool) => {
      const checked = network.routers.filter(({ station }) => pool.replicas?.areThreads === true && station === pool.replicas.station);
      return run.add(
        new FluidPool(
          run,
          pool,
          stations[pool.replicas?.station ?? -1],
          Math.min(...checked.map(({ check }) => check?.timeout ?? Infinity)),
        ),
      );
    });
    this.breakers = breakers.map((breaker) => run.add(new FluidBreaker(run, breaker, stations)));
    this.budgets = retryBudgets.map((budget) => run.add(new FluidRetryBudget(run, budget, stations)));
    this.logs = logs.map((log) => run.add(new FluidLog(run, log)));
    this.groups = this.logs.map((log) =>
      log.settings.groups.map((group) => run.add(new FluidGroup(run, log, group, stations[group.station ?? -1]?.machines))),
    );
    this.buffers = (network.buffers ?? []).map((buffer) => {
      const group = buffer.consumers && this.groups[buffer.consumers.log]?.[buffer.consumers.group];
      return run.add(new FluidBuffer(run, buffer, stations[buffer.station ?? -1]?.machines, group));
    });
    this.splits = new Map(
      [...model.code.splits].map(([split, { probabilities }]) => [split, run.add(new TickHistory(clock, cumulative(probabilities)))]),
    );
    this.flows = network.flows.map(({ body }, flow) => this.bodyOf(body, { owner: senderOf(network, flow), holder: null, bodies: [] }));
    this.sources = network.sources.map((_, index) => run.add(new FluidSource(run, index, this.flows)));
    this.scalers = scalers.map((scaler) => {
      const calls = this.calls.filter(({ callee }) => callee === scaler.owner);
      const groups = this.groups.flat().filter(({ settings }) => settings.station === scaler.station);
      const signals = { requests: () => sumBy(calls, ({ started }) => started), lag: () => sumBy(groups, ({ lag }) => lag) };
      return run.add(new FluidScaler(run, scaler, itemOf(stations, scaler.station), signals));
    });
    for (const process of processes) {
      const calls = this.calls.filter(({ callee }) => callee === process.owner);
      const own = this.pools.filter(({ owner }) => owner === process.owner);
      run.add(new ProcessWatch(run, process, itemOf(stations, process.station), calls, own));
    }
  }

  /** Creates the counters in which the next probes (sampled requests) measure a time span. */
  measure(span: MeasuredSpan): void {
    const { run, flows, groups } = this;
    run.tallies = run.model.thresholds.map((threshold, row) => new CallTally(span, threshold, row < flows.length));
    for (const group of groups.flat()) group.tally = new MessageTally(span);
  }

  private bodyOf(step: ProgramStep, scope: StepScope, owner: number | null = null): FluidStep {
    const listeners: BodyInProgress['listeners'] = [];
    const body = this.stepOf(step, { ...scope, bodies: [...scope.bodies, { owner, listeners }] });
    for (const listener of listeners) listener(body);
    return body;
  }

  private stepOf(step: ProgramStep, scope: StepScope): FluidStep {
    const own = this.plainStep(step, scope);
    return isFanOut(step, this.run.network)
      ? new FluidSequence(this.run, [this.run.add(new FanOutWatch(this.run, scope.owner)), own])
      : own;
  }

  private plainStep(step: ProgramStep, scope: StepScope): FluidStep {
    const { run } = this;
    const inner = (each: ProgramStep): FluidStep => this.stepOf(each, scope);
    this.steps++;
    switch (step.do) {
      case 'sequence':
        return new FluidSequence(run, flattened(step).map(inner));
      case 'serve':
        return this.serve(step, scope);
      case 'delay':
        return new FluidDelay(run, step.time);
      case 'lookup':
        return this.lookup(step, scope);
      case 'put':
      case 'limit':
        return this.filter(step);
      case 'refuse':
        return this.decided(step, scope) ?? this.refusal(step, scope);
      case 'fork':
        return this.fork(step, scope);
      case 'choose':
        return this.decided(step, scope) ?? watched(step, scope, this.choice(step, scope));
      case 'repeat':
        if (step.times > 0 && (step.body.do === 'commit' || step.body.do === 'put'))
          return new ForEachItem(run, inner(step.body), step.times);
        return step.times === 0
          ? new FluidSequence(run, [])
          : run.add(new FluidRepeat(run, inner(step.body), step.times, scope.isConsumer ? null : scope.owner));
      case 'collect': {
        const calls = batchCalls(step).map((call) => inner(call.step));
        return run.add(new FluidCollect(run, step.sizes, calls, itemOf(this.buffers, step.buffer)));
      }
      case 'spawn':
        return new FluidSpawn(run, this.bodyOf(step.body, { owner: scope.owner, holder: null, bodies: [] }));
      case 'commit':
      case 'read':
        return run.add(new ShardStep(run, step, itemOf(this.sets, step.set)));
      case 'publish':
        return this.byClass(step, childSteps(step), scope) ?? this.publish(step, scope);
      case 'call':
        return this.byClass(step, step.retries > 0 ? [step.body] : [], scope) ?? this.call(step, scope);
      case 'record':
        return this.record(step, scope);
      default:
        // `unsupportedByFluidModel` reports all other steps.
        return new FluidSequence(run, []);
    }
  }

  /** A copy of a step for each class of the requests that repeat its bodies. Undefined when they are all alike. */
  private byClass(step: ProgramStep, bodies: readonly ProgramStep[], scope: StepScope): FluidStep | undefined {
    const { given = UNDECIDED } = scope;
    const [found] = bodies.flatMap((body) => this.separated.firstIn(body, given) ?? []);
    const classes = (scope.classes ?? 1) * (found?.classes.length ?? 1);
    if (!found || classes > MAX_CLASSES) return undefined;
    const { draw } = found;
    const copies = found.classes.map((ways) => this.plainStep(step, { ...scope, classes, given: new Map(given).set(draw, ways) }));
    const split = draw.do === 'choose' ? this.splits.get(draw.split ?? -1) : undefined;
    const sumsBy = (read: <Value>(history: TickHistory<Value>) => Value): number[] => {
      const shares = split
        ? read(split).map((sum, way, sums) => sum - (sums[way - 1] ?? 0))
        : waysOfDraw(draw, (store) => read(itemOf(this.stores, store).hitRatio)).map(({ probability }) => probability);
      return cumulative(found.classes.map((ways) => sumBy(ways, (way) => shares[way] ?? 0)));
    };
    const sums = {
      get current(): number[] {
        return sumsBy(({ current }) => current);
      },
      at: (time: number): number[] => sumsBy((history) => history.at(time)),
    };
    return new FluidChoice(this.run, copies, sums, undefined);
  }

  /** The rest of a draw for a class of requests. Undefined when their class does not depend on it. */
  private decided(draw: KeptDraw, scope: StepScope): FluidStep | undefined {
    const taken = scope.given?.get(draw);
    if (!taken) return undefined;
    const { step } = joinedWays(
      draw,
      waysOfDraw(draw, () => 0),
      taken,
    );
    return taken.length > 1 && step.do === 'choose' ? watched(draw, scope, this.choice(step, scope)) : this.stepOf(step, scope);
  }

  private lookup(step: Extract<ProgramStep, { do: 'lookup' }>, scope: StepScope): FluidLookup {
    const { run, loads } = this;
    const store = itemOf(this.stores, step.store);
    const hit = this.stepOf(step.hit, scope);
    const way = scope.given?.get(step)?.[0];
    if (way === 0)
      return new FluidLookup(run, store, hit, new FluidSequence(run, []), new TickHistory(run.clock, 1), () => loads.get(step) ?? hit);
    const miss = this.stepOf(step.miss, scope);
    loads.set(step, miss);
    return watched(step, scope, new FluidLookup(run, store, hit, miss, way === undefined ? store.hitRatio : new TickHistory(run.clock, 0)));
  }

  private refusal(step: Extract<ProgramStep, { do: 'refuse' }>, scope: StepScope): FluidFilter {
    const ways = [step.probability, 1 - step.probability].map((share, way) => ({ share, failing: 1 - way, time: 0 }));
    watched(step, scope, { ways });
    return this.filter(step);
  }

  /** The watches within a body that is tried up to `most` times. */
  private watchesIn(body: ProgramStep, most: number, scope: StepScope, repeater: () => FluidCall | FluidDelivery): readonly DrawWatch[] {
    const { owner, given = UNDECIDED, watches = [] } = scope;
    if (most <= 1 || (awaitedDraws(body).length === 0 && !this.run.model.partitions.exist)) return watches;
    const watch = new DrawWatch(this.run, owner, body, given, () => repeater().tries);
    this.watches.push(watch);
    return [...watches, watch];
  }

  private choice({ choices, split, outageOf, instances }: Extract<ProgramStep, { do: 'choose' }>, scope: StepScope): FluidChoice {
    const { run } = this;
    const steps = choices.map(({ step }) => this.stepOf(step, scope));
    const sums = cumulative(choices.map(({ probability }) => probability));
    if (!instances) return new FluidChoice(run, steps, this.splits.get(split ?? -1) ?? new TickHistory(run.clock, sums), outageOf);
    const start = new ColdStart(run, itemOf(steps, 0), itemOf(steps, 1), itemOf(sums, 0), scope.isConsumer === true);
    const all = this.instances.get(instances.station) ?? run.add(new FluidInstances(run, instances));
    this.instances.set(instances.station, all);
    all.steps.push(start);
    scope.bodies.at(-1)?.listeners.push((body) => (start.holder = body));
    return start;
  }

  /**
   * A step of the consistency check (the ledger). The fluid model follows no single records. It only counts the requests that could compete
   * for them.
   */
  private record({ action: own, access: index, operand }: Extract<ProgramStep, { do: 'record' }>, { bodies }: StepScope): FluidStep {
    const { run, ledger } = this;
    const action = own === 'lease' ? 'lock' : own;
    if (!ledger || !['lock', 'write'].includes(action)) return new FluidSequence(run, []);
    const access = itemOf(ledger.accesses, index);
    if (access.table === null && action !== 'lock' && access.condition !== 'unchanged') return new FluidSequence(run, []);
    const key = access.table ?? `${access.holder} ${access.keys}`;
    const table = this.tables.get(key) ?? run.add(new RecordContentionWatch(run, itemOf(ledger.holders, access.holder).owner, access));
    this.tables.set(key, table);
    const use = { rate: 0 };
    table.uses.push(use);
    if (action === 'lock' || access.condition === 'unchanged')
      (bodies.findLast(({ owner }) => action === 'lock' && owner === operand) ?? bodies[0])?.listeners.push((body) =>
        table.spans.push(body),
      );
    return new FluidFilter(run, new TickHistory(run.clock, 1), 0, (rate) => (use.rate = rate));
  }

  private serve(step: Extract<ProgramStep, { do: 'serve' }>, { holder, watches = [] }: StepScope): FluidServe {
    const router = itemOf(this.routers, step.router ?? this.run.network.routers.length + step.station);
    router.station.holders.add(holder);
    router.station.uses.add(step.isReplay ? 'replication' : 'requests');
    const serve = new FluidServe(this.run, step, router);
    this.watchKey(step, serve, watches);
    return serve;
  }

  private watchKey(step: ProgramStep, own: FluidServe | FluidCall, watches: readonly DrawWatch[]): void {
    if (this.run.model.partitions.decide(step)) for (const { keyed } of watches) keyed.push(own);
  }

  private filter(step: Extract<ProgramStep, { do: 'put' | 'limit' | 'refuse' }>): FluidFilter {
    const { run } = this;
    if (step.do === 'refuse')
      return new FluidFilter(
        run,
        new TickHistory(run.clock, 1 - step.probability),
        REQUEST_FAILURE_CAUSES.indexOf(step.cause ?? 'refused') + 1,
      );
    if (step.do === 'put') {
      const store = itemOf(this.stores, step.store);
      return new FluidFilter(
        run,
        new TickHistory(run.clock, 1),
        0,
        (rate) => (store.use[step.mode === 'put' ? 'writes' : 'removals'] += rate),
      );
    }
    const limiter = itemOf(this.limiters, step.limiter);
    return new FluidFilter(run, limiter.passes, REFUSED, (rate) => {
      limiter.asked.requests += rate;
      limiter.asked.tokens += rate * (step.tokens ?? 1);
    });
  }

  private fork({ branches, need }: Extract<ProgramStep, { do: 'fork' }>, scope: StepScope): FluidFork {
    const groups = branchGroups(branches);
    const equal = [...Map.groupBy(branches, (each) => each)].map(([each, { length }]): FluidBranch => {
      const own = { step: this.stepOf(each, { ...scope, holder: null }), count: length };
      const group = groups.find(({ step }) => step === each);
      if (!group?.copy) return { ...own, sent: () => length };
      const router = itemOf(this.routers, this.run.network.routers.length + group.station);
      return {
        ...own,
        sent: () => (router.station.isCentral ? length : sentCopies(group.copy, router.up, router.station.machines.serving)),
      };
    });
    const first = equal[0]?.step;
    const fork = new FluidFork(
      this.run,
      equal,
      need,
      first instanceof FluidServe && areServedApart(branches, this.run.network.stations) ? first : null,
    );
    this.forks.push(fork);
    return fork;
  }

  private publish({ log, deliveries }: Extract<ProgramStep, { do: 'publish' }>, { given, classes }: StepScope): FluidPublish {
    const own = deliveries.map(({ group: index, body }) => {
      const group = itemOf(this.groups[log], index);
      const scope: StepScope = { owner: group.owner, holder: group, isConsumer: true, bodies: [], given, classes };
      const watches = this.watchesIn(body, mostDeliveries(group.settings), scope, () => delivery);
      const delivery: FluidDelivery = this.run.add(new FluidDelivery(this.run, group, this.bodyOf(body, { ...scope, watches })));
      return delivery;
    });
    this.deliveries.push(...own);
    return new FluidPublish(this.run, itemOf(this.logs, log), own);
  }

  private call(step: ProgramCall, scope: StepScope): FluidCall {
    const { network } = this.run;
    const pool = this.pools[step.pool ?? -1];
    const inside: StepScope = { ...scope, owner: itemOf(network.owners, step.owner), holder: pool ?? scope.holder };
    const watches = this.watchesIn(step.body, 1 + step.retries, inside, () => call);
    const way = transitOf(step);
    const transit = way && this.stepOf(way, { ...inside, watches, holder: scope.holder });
    const body = this.bodyOf(heldPartOf(step).body, { ...inside, watches }, step.owner);
    pool?.holders.add(scope.holder);
    const rows = [step.owner, ...boundariesEntered(network, step).map((boundary) => network.owners.length + boundary)];
    const tallies = rows.map((row) => network.flows.length + row);
    const guards = { pool, breaker: this.breakers[step.breaker ?? -1], budget: this.budgets[step.budget ?? -1] };
    const call: FluidCall = this.run.add(
      new FluidCall(this.run, step, transit, body, step.onFailure && this.stepOf(step.onFailure, scope), guards, tallies),
    );
    this.calls.push(call);
    this.watchKey(step, call, watches);
    const steps = body instanceof FluidSequence ? body.steps : [body];
    for (const [place, each] of steps.entries()) {
      if (!(each instanceof FluidServe) || !each.router.settings) continue;
      const rest = (): number => steps.slice(place + 1).reduceRight((later, { time, success }) => time + success * later, 0);
      each.router.loads.push(() => call.asked * (ratioOr(each.time, each.success) + rest()));
    }
    return call;
  }
}

/** Shows the outcomes of a draw to the repeated steps around it. */
function watched<Own extends { readonly ways: readonly WayOutcome[] }>(draw: ProgramStep, { watches = [] }: StepScope, own: Own): Own {
  for (const { draws } of watches) draws.set(draw, () => own.ways);
  return own;
}

function flattened(step: ProgramStep): ProgramStep[] {
  return step.do === 'sequence' ? step.steps.flatMap(flattened) : [step];
}
