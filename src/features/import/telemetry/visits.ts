import type { Peer, Span } from './spans.js';

/** Flows of the language nest at most 100 blocks, and a call can need four. */
const MAX_DEPTH = 24;

interface Interval {
  readonly start: number;
  readonly end: number;
}

/** The handling of one call by a service or a peer. `start` and `end` are on the caller's clock if it has a span for the call. */
export interface Visit extends Interval {
  readonly target: string | Peer;
  readonly async: boolean;
  /** The name of its span, which can contain values. Empty for a peer. */
  readonly route: string;
  readonly failed: boolean;
  /** The time for which its caller waits, and the part of that outside of the callee, in seconds. */
  readonly latency: number;
  readonly transit: number;
  /** True when the caller has a span for the call. */
  readonly hasClient: boolean;
  /** The time without waiting for calls, in seconds. Undefined for a queue. */
  readonly ownTime: number | undefined;
  readonly calls: readonly Visit[];
}

/** Turns the spans of a trace into trees of calls, one for each span without a parent. `assume` receives each assumption. */
export function visitsOf(spans: readonly Span[], assume: (text: string) => void): { root: Span; visit: Visit }[] {
  const byId = new Map(withOwnIds(spans).map((span) => [span.id, span]));
  const children = Map.groupBy(byId.values(), (span) => (span.parent === span.id ? undefined : byId.get(span.parent)));
  const peerVisit = ({ start, end, failed }: Span, target: Peer, calls: readonly Visit[]): Visit => ({
    target,
    start,
    end,
    async: false,
    route: '',
    failed,
    latency: (end - start) / 1e6,
    transit: 0,
    hasClient: true,
    calls,
    ownTime: target.type === 'queue' ? undefined : (end - start) / 1e6,
  });

  /** The calls that a span and its descendants in the same service make. */
  const callsOf = (span: Span, depth: number, nesting: number): Visit[] => {
    if (depth > MAX_DEPTH || nesting > 500) {
      assume(`Calls that are nested more than ${MAX_DEPTH} levels deep are left out.`);
      return [];
    }
    const queue = span.kind === 'producer' ? span.peer : undefined;
    const remote = (children.get(span) ?? []).filter(({ service }) => service !== span.service);
    const calls = (children.get(span) ?? []).flatMap((child): Visit[] => {
      const isDelivery = child.kind === 'consumer' && span.kind !== 'consumer';
      if (child.service === span.service && !(isDelivery && queue)) return callsOf(child, depth, nesting + 1);
      const visit = { ...visitOf(child, depth + 1, nesting + 1), async: isDelivery || child.follows || span.kind === 'producer' };
      if (isDelivery && !queue && child.peer) return [{ ...peerVisit(child, child.peer, [visit]), async: true }];
      if (span.kind === 'client') return [remote.length === 1 && !visit.async ? seenBy(span, visit) : visit];
      if (!visit.async && child.start >= span.end)
        assume(`Does ${span.service} wait for ${child.service}? The call starts after its caller ends; clock skew is assumed.`);
      return [visit];
    });
    if (queue) return [peerVisit(span, queue, calls)];
    // A database client may have an HTTP span below it.
    const isLeaf =
      span.peer?.type === 'database'
        ? calls.every(({ target }) => typeof target !== 'string' && target.type === 'service')
        : calls.length === 0;
    return span.peer && span.kind !== 'consumer' && isLeaf ? [peerVisit(span, span.peer, [])] : calls;
  };
  const visitOf = (span: Span, depth: number, nesting: number): Visit => {
    const { service, start, end, route, failed } = span;
    const all = callsOf(span, depth, nesting).sort((a, b) => a.start - b.start);
    const latency = latencyOf(span, all.filter(isAwaited));
    const calls = all.map((call) => (isAwaited(call) && outlasts(call, span, latency) ? { ...call, async: true } : call));
    const times = { latency, transit: 0, ownTime: uncovered(span, calls.filter(isAwaited)) / 1e6 };
    return { target: service, start, end, route, failed, async: false, hasClient: false, calls, ...times };
  };
  return (children.get(undefined) ?? []).map((root) => {
    const visit = visitOf(root, 0, 0);
    return { root, visit: root.kind === 'consumer' && root.peer ? peerVisit(root, root.peer, [{ ...visit, async: true }]) : visit };
  });
}

/** In Zipkin, the client and the server of a call can share an id. The server keeps it, and becomes the child of the client. */
function withOwnIds(spans: readonly Span[]): readonly Span[] {
  const servers = new Set(spans.filter(({ kind }) => kind === 'server').map(({ id }) => id));
  const shared = new Set(spans.filter(({ kind, id }) => kind === 'client' && servers.has(id)).map(({ id }) => id));
  return spans.map((span) => (shared.has(span.id) ? { ...span, [span.kind === 'client' ? 'id' : 'parent']: `${span.id} client` } : span));
}

/** A publication counts as own time of its caller. */
export function isAwaited({ async, ownTime }: Visit): boolean {
  return !async && ownTime !== undefined;
}

/** A visit with the times and the outcome of its client span. */
function seenBy({ start, end, failed }: Span, visit: Visit): Visit {
  const latency = (end - start) / 1e6;
  return { ...visit, start, end, latency, transit: Math.max(0, latency - visit.latency), failed: failed || visit.failed, hasClient: true };
}

/** True for a call of which more than half follows the answer of its caller. On two clocks, only their durations show that. */
function outlasts({ start, end, hasClient }: Visit, caller: Span, latency: number): boolean {
  if (caller.failed) return false;
  return hasClient ? (start + end) / 2 > caller.end : (end - start) / 1e6 > 2 * latency;
}

/** The latency in seconds. A span that ends where its call begins has only passed the request on. A wider gap is clock skew. */
function latencyOf({ start, end }: Span, waits: readonly Visit[]): number {
  const continues = (call: Visit, from: number): boolean =>
    !call.hasClient && call.start >= end && call.start - from <= (from - start) / 10;
  return (
    (waits.reduce((last, call) => (continues(call, last) ? Math.max(last, call.start + call.latency * 1e6) : last), end) - start) / 1e6
  );
}

/** The time of an interval that none of the sorted parts covers. */
function uncovered(whole: Interval, parts: readonly Interval[]): number {
  let free = 0;
  let reached = whole.start;
  for (const { start, end } of parts) {
    free += Math.max(0, Math.min(start, whole.end) - reached);
    reached = Math.max(reached, end);
  }
  return free + Math.max(0, whole.end - reached);
}

/** True when two calls overlap for more than half of the shorter one. Clocks cause smaller overlaps. */
export function areConcurrent(a: Interval, b: Interval): boolean {
  return Math.min(a.end, b.end) - Math.max(a.start, b.start) > Math.min(a.end - a.start, b.end - b.start) / 2;
}
