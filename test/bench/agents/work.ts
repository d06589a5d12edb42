// The work that a flow does. An answer must do all the work of the reference, because less work meets any objective.
import type { Architecture, CallStep, Flow, FlowStep } from '../../../src/model/index.js';

/** Calls of one component by another, through any balancers, caches and queues between them. */
export interface Work {
  readonly caller: string;
  readonly callee: string;
  /** `read` for a store and a cache, unless the call writes. Empty for servers. */
  readonly operation: string;
  /** Mean number of calls per request, if no cache answers. */
  readonly count: number;
  /** The ways in which the request does not wait for the call. */
  readonly reliefs: readonly Relief[];
}

/** A cache answers, a queue or `~>` defers the call, or DNS picks one of several targets. */
export type Relief = 'cached' | 'queued' | 'async' | 'routed';

const ROUTERS = ['load_balancer', 'dns'];
const CACHES = ['cache', 'cdn'];
const SERVERS = ['web_server', 'app_server', 'worker', 'function'];
/** Kinds that an answer may leave out. */
const AIDS = [...ROUTERS, ...CACHES, 'message_queue'];

/** The components that an answer must have: those that do work, and those that an objective or a fault names. */
export function requiredIds({ components, expectations, scenarios }: Architecture): Set<string> {
  const named = [
    ...[...expectations, ...scenarios.flatMap((each) => each.expectations)].map(({ subject }) => subject),
    ...scenarios.flatMap(({ events }) => events.flatMap(({ target, other }) => [target.component, other?.component])),
  ];
  return new Set(components.filter(({ id, kind }) => !AIDS.includes(kind) || named.includes(id)).map(({ id }) => id));
}

interface Path {
  readonly caller: string;
  readonly count: number;
  readonly reliefs: readonly Relief[];
}

/** The work of a flow. Calls that run only after a failure do not count. */
export function workOf(flow: Flow, reference: Architecture): Work[] {
  const required = requiredIds(reference);
  const kindOf = (id: string): string => reference.components.find((each) => each.id === id)?.kind ?? '';
  const work = new Map<string, Work>();
  const relieved = (path: Path, relief: Relief): Path => ({ ...path, reliefs: [...new Set([...path.reliefs, relief])] });
  const call = (step: CallStep, outer: Path): void => {
    const kind = kindOf(step.to);
    const path = step.mode === 'async' && !outer.reliefs.includes('queued') ? relieved(outer, 'async') : outer;
    if (required.has(step.to)) {
      const isPlain = [...SERVERS, ...ROUTERS, 'message_queue'].includes(kind);
      const operation = isPlain ? '' : (step.operation ?? 'read');
      const key = [path.caller, step.to, operation, ...path.reliefs].join(' ');
      work.set(key, { ...path, callee: step.to, operation, count: path.count + (work.get(key)?.count ?? 0) });
    }
    if (CACHES.includes(kind)) {
      visit(step.then, relieved(path, 'cached'));
      if (step.operation !== 'write') visit(step.onMiss ?? [], relieved(path, 'cached'));
      return;
    }
    const inner = required.has(step.to) ? { ...path, caller: step.to } : path;
    if (kind === 'message_queue') visit(step.then, relieved(inner, 'queued'));
    else visit(step.then, ROUTERS.includes(kind) && callsIn(step.then, false).length > 1 ? relieved(inner, 'routed') : inner);
  };
  const visit = (steps: readonly FlowStep[], path: Path): void => {
    for (const step of steps) {
      if (step.step === 'call') call(step, path);
      else if (step.step === 'parallel') visit(step.branches, path);
      else visit(step.steps, { ...path, count: path.count * (step.step === 'chance' ? step.probability : step.times) });
    }
  };
  visit(flow.steps, { caller: flow.origin, count: 1, reliefs: [] });
  return [...work.values()];
}

/** The calls among some steps, and with `deep` also those that their callees make. */
export function callsIn(steps: readonly FlowStep[], deep: boolean): CallStep[] {
  return steps.flatMap((step) => {
    if (step.step !== 'call') return callsIn(step.step === 'parallel' ? step.branches : step.steps, deep);
    return deep ? [step, ...callsIn([...step.then, ...(step.onMiss ?? []), ...(step.onFailure ?? [])], true)] : [step];
  });
}

/** The work of the reference that a flow of an answer leaves out. */
export function missingWork(flow: Flow, needed: Flow, reference: Architecture): Work[] {
  const done = workOf(flow, reference);
  const all = workOf(needed, reference);
  const total = (works: readonly Work[], { caller, callee, operation, reliefs }: Work): number =>
    works
      .filter((each) => each.caller === caller && each.callee === callee && each.operation === operation)
      .filter((each) => each.reliefs.every((relief) => reliefs.includes(relief)))
      .reduce((sum, { count }) => sum + count, 0);
  return all.filter((work) => total(done, work) < total(all, work) - 1e-9);
}

/** A router spreads its requests over its targets, so a further target would take work away. Returns such targets. */
export function strayTargets(flow: Flow, needed: Flow, reference: Architecture): string[] {
  const targets = ({ steps }: Flow): string[] =>
    callsIn(steps, true)
      .filter(({ from }) => reference.components.some(({ id, kind }) => id === from && ROUTERS.includes(kind)))
      .map(({ from, to }) => `${from} -> ${to}`);
  const allowed = targets(needed);
  return targets(flow).filter((target) => !allowed.includes(target));
}

export function workText({ caller, callee, operation, count, reliefs }: Work): string {
  const times = count < 1 ? `for ${Math.round(100 * count)}% of the requests` : count === 1 ? 'once' : `${count} times`;
  const ways: Record<Relief, string> = {
    cached: 'a cache may answer instead',
    queued: 'the request need not wait for it if it goes through the queue',
    async: 'the caller need not wait for it',
    routed: 'for the requests that are routed there',
  };
  const notes = [...(operation === '' ? [] : [`operation ${operation}`]), ...reliefs.map((relief) => ways[relief])];
  return `${caller} calls ${callee} ${times}${notes.length > 0 ? ` (${notes.join('; ')})` : ''}`;
}
