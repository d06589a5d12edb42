import { isGroup } from './groups.js';
import type { DiagramGraph, DiagramNode } from './graph.js';

/**
 * The contents of a place as a graph of their own, without the place itself and without edges that leave it. An unknown place returns the
 * whole graph.
 */
export function contentsOf(graph: DiagramGraph, place: string): DiagramGraph {
  const inside = new Set<string>();
  // A place comes before its contents.
  for (const { id, parent } of graph.nodes) if (parent !== null && (parent === place || inside.has(parent))) inside.add(id);
  if (inside.size === 0) return graph;
  const nodes = graph.nodes.filter(({ id }) => inside.has(id)).map((node) => (node.parent === place ? { ...node, parent: null } : node));
  const edges = graph.edges.filter(({ from, to }) => inside.has(from) && inside.has(to));
  return { ...graph, nodes, edges, ...(!isGroup(place) && { level: `inside(${place})` }) };
}

/** The enclosing places of a place, outermost first, followed by the place itself. Empty for an unknown place. */
export function pathTo(graph: DiagramGraph, place: string): readonly DiagramNode[] {
  const byId = new Map(graph.nodes.map((node) => [node.id, node]));
  const path: DiagramNode[] = [];
  for (let node = byId.get(place); node; node = node.parent === null ? undefined : byId.get(node.parent)) path.unshift(node);
  return path;
}

/** Diagrams with more nodes than this open with their innermost places collapsed, and with outer places collapsed too. */
const MAX_NODES = { innermost: 40, outer: 120 } as const;

/** Places to collapse so that a diagram stays readable: groups and closed systems, then the innermost places, then outer ones until few enough nodes remain. */
export function placesToCollapse({ nodes }: DiagramGraph, systems: Iterable<string> = []): ReadonlySet<string> {
  const collapsed = new Set([...systems, ...nodes.flatMap(({ id }) => (isGroup(id) ? [id] : []))]);
  const hidden = new Set<string>();
  const countShown = (): number => {
    for (const { id, parent } of nodes) if (parent !== null && (collapsed.has(parent) || hidden.has(parent))) hidden.add(id);
    return nodes.length - hidden.size;
  };
  const shown = countShown();
  if (shown <= (collapsed.size > 0 ? MAX_NODES.outer : MAX_NODES.innermost)) return collapsed;
  const parents = new Map(nodes.map(({ id, parent }) => [id, parent]));
  const depthOf = (id: string): number => {
    let depth = 0;
    for (let at = parents.get(id) ?? null; at !== null; at = parents.get(at) ?? null) depth++;
    return depth;
  };
  const places = nodes.filter(({ container }) => container).map(({ id }) => ({ id, depth: depthOf(id) }));
  for (let depth = Math.max(0, ...places.map((each) => each.depth)); depth >= 0; depth--) {
    for (const place of places) if (place.depth === depth) collapsed.add(place.id);
    if (countShown() <= MAX_NODES.outer) break;
  }
  return collapsed;
}

/** Places that contain no other place. */
export function innermostPlaces({ nodes }: DiagramGraph): ReadonlySet<string> {
  const outer = new Set(nodes.flatMap(({ container, parent }) => (container && parent !== null ? [parent] : [])));
  return new Set(nodes.flatMap(({ id, container }) => (container && !outer.has(id) ? [id] : [])));
}
