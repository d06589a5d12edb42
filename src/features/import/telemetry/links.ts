import type { Span } from './spans.js';

/** Joins each trace that a consumer starts to the trace of its producer, if a span link names that. Returns the spans of each result. */
export function joinLinked(traces: ReadonlyMap<string, readonly Span[]>): Span[][] {
  const joined = new Map([...traces].map(([trace, spans]) => [trace, [...spans]]));
  const movedTo = new Map<string, string>();
  for (const [trace, spans] of traces) {
    const link = spans.find((span) => span.link)?.link;
    if (!link || !traces.get(link.trace)?.some(({ id }) => id === link.id)) continue;
    const ids = new Set(spans.map(({ id }) => id));
    const root = spans.find(({ parent, kind }) => kind === 'consumer' && !ids.has(parent));
    let target = link.trace;
    while (movedTo.has(target)) target = movedTo.get(target) ?? '';
    if (!root || target === trace) continue;
    for (const span of joined.get(trace) ?? []) joined.get(target)?.push(span === root ? { ...root, parent: link.id } : span);
    joined.delete(trace);
    movedTo.set(trace, target);
  }
  return [...joined.values()];
}
