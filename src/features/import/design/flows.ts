import { shortList, sum } from '../../../base/index.js';
import { ensure } from '../data.js';
import { isBackground, isProgram, isQueue, isRouter, isSource, isStore } from '../kinds.js';
import { checkLimit } from '../limits.js';
import { dutyOf } from '../roles.js';
import {
  alsoAssumed,
  assumed,
  callsIn,
  newComponent,
  oneOf,
  repeated,
  set,
  type Call,
  type CallStep,
  type Component,
  type Notes,
  type Route,
  type Step,
} from '../system.js';
import { callsOfSource } from '../telemetry/call-tree.js';
import { withUntracedStores } from '../telemetry/untraced-stores.js';
import { duration, snakeCase } from '../words.js';

export interface Flow {
  readonly name: string;
  readonly title?: string;
  readonly source: Component;
  readonly steps: readonly Step[];
  /** Observed number of requests; 0 when there was no observation. */
  readonly count: number;
  /** Only flows from traces have it. */
  readonly route?: Route;
  /** True when the sources show no caller of its first component. */
  readonly isAssumed?: boolean;
}

/** The source of the flows that no known entry starts. */
export const OTHER_CLIENTS = 'other_clients';

/** After this many calls in a flow, the calls of a component are listed only where it first appears. */
const MAX_REPEATED_CALLS = 60;
const MAX_DEPTH = 40;
/** Up to this many assumed consumers of a broker each get all its messages. */
const MAX_SUBSCRIBERS = 3;
/** Assumed share of writes in the calls to a cache. */
const CACHE_WRITES = 0.1;

/** The flows of the routes in traces, and further flows until each call is in one. Adds the sources of requests to the components. */
export function flowsOf(components: Component[], calls: readonly Call[], routes: readonly Route[], notes: Notes): Flow[] {
  const added = new Map<string, Component>();
  const users = (name: string): Component => ensure(added, name, () => newComponent(name, 'users', ''));
  const graph = new Graph(calls);
  const sourceOf = ({ title, entry, sender }: Route): Component => {
    if (sender === 'service') return users(OTHER_CLIENTS);
    if (sender === 'job') return ensure(added, `job ${title}`, () => newComponent(title, 'schedule', ''));
    return users(isQueue(entry.to) ? 'publishers' : 'clients');
  };
  const flows = withUntracedStores(routes, calls, storeCalls, notes).flatMap((route): Flow[] => {
    const { title, entry, count, sender } = route;
    const first = sender !== 'users' || isQueue(entry.to) ? entry : graph.withFront(entry);
    const [source, steps] = isSource(first.to) ? [first.to, callsOfSource(first)] : [sourceOf(route), [first]];
    graph.cover(source, steps);
    return steps.length > 0 ? [{ name: title, title, source, steps, count, route }] : [];
  });
  const isEntry = (root: Component): boolean => root.exposed === true || isRouter(root) || isSource(root) || graph.requestsOf(root) > 0;
  const uncalled: string[] = [];
  const timerOf = ({ name, duty }: Component): Component => {
    const interval = duty?.interval;
    const timer = ensure(added, `timer ${interval === undefined ? '' : name}`, () =>
      newComponent(interval === undefined ? 'timer' : `${name}_timer`, 'schedule', ''),
    );
    set(timer, 'every', duration(interval ?? 60), interval === undefined ? assumed() : 'the pause of its loop');
    return timer;
  };
  const hasCounts = calls.some((call) => call.count);
  const isFromKnownEntry = ({ source, isAssumed }: (typeof flows)[number]): boolean => source.kind === 'users' && isAssumed !== true;
  let hasKnownEntry = flows.some(isFromKnownEntry);
  const start = (root: Component): void => {
    const isCounted = graph.requestsOf(root) > 0;
    if (!isEntry(root) && worksAlone(root)) {
      for (const { name, step } of graph.routesFrom(root, false))
        flows.push({
          name,
          source: timerOf(root),
          count: 0,
          steps: [{ ...step, ...assumed('it works in the background') }],
          isAssumed: true,
        });
      return;
    }
    // A program without a caller gets no share of the traffic of a known entry.
    const isExtra = !isEntry(root) && hasKnownEntry;
    const before = flows.length;
    if (isExtra && routes.length === 0) uncalled.push(root.name);
    for (const { name, step, count } of graph.routesFrom(root, isExtra)) {
      if (isSource(root)) flows.push({ name, source: root, steps: step.steps, count: routes.length > 0 ? 0 : count });
      else if (routes.length > 0)
        flows.push({
          name: `${name}_untraced`,
          source: users(OTHER_CLIENTS),
          steps: [{ ...step, ...assumed('no trace has these calls') }],
          count: 0,
          isAssumed: true,
        });
      else {
        const source = users(isCounted || !(isExtra || hasCounts) ? 'clients' : OTHER_CLIENTS);
        const evidence = isEntry(root) ? {} : assumed('the sources show no caller');
        flows.push({ name, source, count, steps: [{ ...step, ...evidence }], isAssumed: !isEntry(root) });
      }
    }
    hasKnownEntry ||= flows.slice(before).some(isFromKnownEntry);
  };
  // A public router is an entry also when a program calls it, and so is a public program that only background work calls. In a cloud,
  // a program is public on purpose, whoever else calls it.
  const isPublic = ({ from, to }: Call): boolean =>
    to.exposed === true &&
    routes.length === 0 &&
    !isRouter(from) &&
    from.kind !== 'users' &&
    (isRouter(to) ||
      (isProgram(to) && !isQueue(from) && (to.provider !== undefined || isSource(from) || worksAlone(from) || isConsoleOf(from, to))));
  const called = new Set([...calls.filter((call) => !isPublic(call)).map(({ to }) => to), ...routes.map(({ entry }) => entry.to)]);
  const roots = components.filter((each) => !called.has(each));
  for (const root of [...roots.filter(isEntry), ...roots.filter((each) => !isEntry(each))]) {
    if (
      graph.hasOpenCalls(root) ||
      (root.exposed === true && (isProgram(root) || isRouter(root)) && (routes.length === 0 || !calls.some(({ from }) => from === root)))
    )
      start(root);
  }
  // Cycles, and calls that no trace has.
  for (const root of components) if (graph.hasOpenCalls(root)) start(root);
  if (uncalled.length > 0) notes.questions.add('call', `What gives work to ${shortList(uncalled, 12)}? ${OTHER_CLIENTS} stands in for it.`);
  if (routes.length === 0 && !flows.some(({ source }) => source.kind === 'users')) {
    const serves = (each: Component): boolean => isProgram(each) && !worksAlone(each);
    const idle = components.filter((each) => flows.length === 0 || !called.has(each));
    const front =
      idle.find(isRouter) ??
      components.find(({ kind }) => kind === 'web_server') ??
      idle.find(serves) ??
      (flows.length === 0 ? idle.find(isProgram) : undefined);
    if (front) start(front);
  }
  components.unshift(...added.values());
  return flows;
}

/** True for a program that users do not call. Formats without commands tell it only by the name. */
function worksAlone(component: Component): boolean {
  return isProgram(component) && (isBackground(component) || dutyOf({ name: component.name }) !== undefined);
}

/**
 * The assumed consumers of a broker that divide its messages. The sources show no topics, and copies of one image or many consumers do not
 * all take each message.
 */
function sharingConsumers(broker: Component, calls: readonly Call[]): ReadonlySet<Call> {
  const guessed = isQueue(broker) ? calls.filter(({ isAssumed }) => isAssumed) : [];
  const isOneImage = guessed.every(({ to }) => to.image !== undefined && to.image === guessed[0]?.to.image);
  return new Set(guessed.length > MAX_SUBSCRIBERS || (guessed.length > 1 && isOneImage) ? guessed : []);
}

/** The calls of a component of which a request takes one. A router consults a cache beside its target. */
function sharingCalls(component: Component, calls: readonly Call[]): ReadonlySet<Call> {
  if (component.kind !== 'load_balancer' && component.kind !== 'api_gateway') return sharingConsumers(component, calls);
  const targets = calls.filter(({ to }) => to.kind !== 'cache');
  return new Set(targets.length > 1 ? targets : []);
}

/** True for the console of a server, such as `temporal-ui`. It is not the only client of a published port. */
function isConsoleOf(caller: Component, server: Component): boolean {
  return snakeCase(caller.name).replace(/_(?:ui|console|dashboard)$/, '') === snakeCase(server.name);
}

/** Reads and writes of a cache. The sources show no operations, and a cache without writes would never hit. */
function cacheCalls(call: CallStep, observed: number | undefined): Step[] {
  const read = { ...call, operation: 'read' };
  const write = { ...call, operation: 'write', ...assumed('the share of writes') };
  if (observed === undefined) return [read, repeated(write, CACHE_WRITES)];
  return [...oneOf([repeated(read, observed * (1 - CACHE_WRITES)), repeated(write, observed * CACHE_WRITES)])];
}

function storeCalls(call: CallStep): Step[] {
  return call.to.kind === 'cache' ? cacheCalls(call, undefined) : [call];
}

class Graph {
  private readonly outgoing: ReadonlyMap<Component, Call[]>;
  private readonly incoming: ReadonlyMap<Component, Call[]>;
  private readonly traced = new Set<Call>();
  private readonly placed = new Set<Call>();
  private routes = 0;

  constructor(calls: readonly Call[]) {
    this.outgoing = Map.groupBy(calls, ({ from }) => from);
    this.incoming = Map.groupBy(calls, ({ to }) => to);
  }

  /** A traced call, behind the load balancers and other routers that lead to it and report no spans. */
  withFront(step: CallStep, depth = 0): CallStep {
    const callers = this.incoming.get(step.to) ?? [];
    const front = callers.find(({ from }) => isRouter(from) && from.meanTime === undefined && !from.properties.has('routing'));
    return front && depth < 6 ? this.withFront({ to: front.from, async: false, steps: [step] }, depth + 1) : step;
  }

  cover(source: Component, steps: readonly Step[]): void {
    for (const { from, to } of callsIn(source, steps)) {
      for (const call of this.outgoing.get(from) ?? []) if (call.to === to) this.traced.add(call);
    }
  }

  hasOpenCalls(component: Component): boolean {
    return this.callsOf(component).some((call) => !this.placed.has(call));
  }

  /** The observed number of requests to a component. Without observed callers, that of its most frequent call. */
  requestsOf(component: Component): number {
    const counts = (calls: readonly Call[] = []): number[] => calls.map(({ count = 0 }) => count);
    return sum(counts(this.incoming.get(component))) || Math.max(0, ...counts(this.outgoing.get(component)));
  }

  /** One route for each target of a router or a source, because a request takes only one of them. `isBrief` omits what other flows have. */
  routesFrom(
    component: Component,
    isBrief: boolean,
    path: readonly Component[] = [],
    count = this.requestsOf(component),
  ): { name: string; step: CallStep; count: number }[] {
    const calls = this.callsOf(component);
    const isProxy = path.length === 0 && component.kind === 'web_server' && /nginx|openresty/.test(component.name + component.origin);
    const splits = component.kind === 'users' || isProxy || (isRouter(component) && !component.properties.has('routing'));
    if (!splits || calls.length === 0 || path.includes(component) || path.length > 6) {
      checkLimit('flows', ++this.routes);
      return [
        {
          name: component.name,
          count,
          step: { to: component, async: false, steps: this.stepsOf(component, path, { seen: new Set(), calls: 0, isBrief }) },
        },
      ];
    }
    for (const call of calls) this.placed.add(call);
    return calls.flatMap((call) =>
      this.routesFrom(call.to, isBrief, [...path, component], call.count === 0 ? undefined : call.count).map((route) => ({
        ...route,
        step: {
          to: component,
          async: false,
          steps: [{ ...route.step, note: call.note, isAssumed: call.isAssumed, async: call.async === true, timeout: component.timeout }],
        },
      })),
    );
  }

  private callsOf(component: Component): Call[] {
    return this.outgoing.get(component)?.filter((call) => !this.traced.has(call)) ?? [];
  }

  private stepsOf(
    component: Component,
    path: readonly Component[],
    flow: { seen: Set<Component>; calls: number; isBrief: boolean },
  ): Step[] {
    if (path.includes(component) || path.length > MAX_DEPTH || (flow.seen.has(component) && flow.calls > MAX_REPEATED_CALLS)) return [];
    // A router without its targets would answer no request.
    if (flow.isBrief && !isRouter(component) && !this.hasOpenCalls(component)) return [];
    flow.seen.add(component);
    const calls = this.callsOf(component);
    const sharing = sharingCalls(component, calls);
    const stepsOfCall = (call: Call): Step | Step[] => {
      this.placed.add(call);
      flow.calls++;
      const { to, count = 0, note, isAssumed } = call;
      const steps = call.onlyReads === true ? [] : this.stepsOf(to, [...path, component], flow);
      // A store notifies others of writes.
      const step = {
        to,
        note,
        isAssumed,
        steps,
        timeout: component.timeout,
        async: call.async === true,
        operation: call.onlyReads === true ? 'read' : isStore(to) && (steps.length > 0 || call.onlyWrites === true) ? 'write' : undefined,
      };
      if (to.kind === 'cache' && steps.length === 0 && call.onlyWrites !== true)
        return cacheCalls(step, count > 0 ? count / this.requestsOf(component) : undefined);
      if (count > 0) return repeated(step, count / this.requestsOf(component));
      if (!sharing.has(call)) return step;
      const evidence = isQueue(component) ? alsoAssumed(step, 'an even share') : assumed('an even share');
      return repeated({ ...step, ...evidence }, 1 / sharing.size);
    };
    const [first] = sharing;
    return calls.flatMap((call) => {
      if (call === first) return oneOf([...sharing].flatMap(stepsOfCall));
      return sharing.has(call) ? [] : stepsOfCall(call);
    });
  }
}
