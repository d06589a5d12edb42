import type { DiagramEdge, DiagramGraph } from './graph.js';

/** `faint` is a fallback or a rare call, and `main` an edge of the busiest path. Edges are drawn in this order. */
export const EMPHASES = ['faint', 'usual', 'main'] as const;
export type Emphasis = (typeof EMPHASES)[number];

/** A call is rare below this share of the median rate of the diagram. */
const RARE = 0.05;
/** A fallback is faint below this share of the highest rate of its caller. */
const FALLBACK = 0.2;
/** A diagram with fewer calls has no emphasis. */
const MIN_CALLS = 4;

const known = new WeakMap<DiagramGraph, readonly Emphasis[]>();

/** The emphasis of each edge, from its rate. A graph without rates has none. */
export function emphasisOf(graph: DiagramGraph): readonly Emphasis[] {
  const emphasis = known.get(graph) ?? rated(graph);
  known.set(graph, emphasis);
  return emphasis;
}

/** The emphasis with which the edges are drawn. A highlighted flow and a comparison of designs have their own. */
export function shownEmphasis(graph: DiagramGraph): readonly Emphasis[] {
  return graph.flow === undefined && !graph.edges.some(({ mark }) => mark) ? emphasisOf(graph) : graph.edges.map(() => 'usual');
}

/** Calls per second, also when the picture hides its metrics. */
function trafficOn({ rate, hiddenRate }: DiagramEdge): number | null {
  return rate ?? hiddenRate ?? null;
}

function rated(graph: DiagramGraph): Emphasis[] {
  const rateOf = (edge: DiagramEdge): number => trafficOn(edge) ?? 0;
  const calls = graph.edges.filter((edge) => (edge.mode === 'sync' || edge.mode === 'async') && trafficOn(edge) !== null);
  // The sort is stable, so the first of equal calls in the text wins.
  const used = calls.filter((edge) => rateOf(edge) > 0).sort((a, b) => rateOf(b) - rateOf(a));
  const median = used[Math.floor(used.length / 2)];
  if (!median || calls.length < MIN_CALLS) return graph.edges.map(() => 'usual');
  const outgoing = Map.groupBy(used, ({ from }) => from);
  const path = busiestPath(graph, used, outgoing);
  const isRare = (edge: DiagramEdge): boolean => rateOf(edge) < RARE * rateOf(median);
  const isSpare = (edge: DiagramEdge): boolean =>
    edge.isFallback === true && rateOf(edge) < FALLBACK * rateOf(outgoing.get(edge.from)?.[0] ?? edge);
  const faint = new Set(calls.filter((edge) => isRare(edge) || isSpare(edge)));
  return graph.edges.map((edge) => (path.has(edge) ? 'main' : faint.has(edge) ? 'faint' : 'usual'));
}

/** Share of the highest rate from which a call counts as equally busy. */
const EQUAL = 0.9;

/** Starts with the busiest call of users, and follows the busiest call of each callee. Among equal calls, one that leads on wins. */
function busiestPath(
  { nodes }: DiagramGraph,
  calls: readonly DiagramEdge[],
  outgoing: ReadonlyMap<string, readonly DiagramEdge[]>,
): ReadonlySet<DiagramEdge> {
  const users = new Set(nodes.flatMap(({ id, icon }) => (icon === 'users' ? id : [])));
  const called = new Set(calls.map(({ to }) => to));
  const first = calls.find(({ from }) => users.has(from)) ?? calls.find(({ from }) => !called.has(from));
  const [path, visited] = [new Set<DiagramEdge>(), new Set([...users, first?.from])];
  for (let edge = first; edge;) {
    path.add(edge);
    visited.add(edge.to);
    const next = outgoing.get(edge.to)?.filter(({ to }) => !visited.has(to)) ?? [];
    const least = EQUAL * ((next[0] && trafficOn(next[0])) ?? 0);
    edge = next.find((each) => (trafficOn(each) ?? 0) >= least && outgoing.has(each.to)) ?? next[0];
  }
  return path;
}
