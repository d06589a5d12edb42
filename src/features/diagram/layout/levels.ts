import type { DiagramGraph } from '../graph/graph.js';

/** Index of the outermost level, which belongs to no component. */
export const OUTERMOST = -1;

/** Part of an edge inside one place. Each end is a node of that level, or a gate in a border where the edge continues. */
export interface Piece {
  readonly edge: number;
  readonly from: End;
  readonly to: End;
  /** True for the part in the innermost common place of both ends; it has the label. */
  readonly labelled: boolean;
}

export interface End {
  /** A node of the level, or the place itself for a gate in its own border. */
  readonly node: number;
  /** True for a gate in the node's border, false for the node itself. */
  readonly gate: boolean;
}

/** Crossing of an edge and the border of a place. An edge crosses each border at most once, so the edge identifies the gate. */
export interface Gate {
  readonly edge: number;
  readonly way: 'in' | 'out';
  /** True when the edge continues outside; false when it ends at the place itself. */
  readonly outside: boolean;
}

/** A graph divided into levels. Each level is a flat graph: the direct children of a place, and the parts of edges between them. */
export interface Levels {
  /** Index of each node's place; `OUTERMOST` for nodes without one. */
  readonly parents: readonly number[];
  /** Direct children of each place, in the order of the graph. Empty places are missing. */
  readonly children: ReadonlyMap<number, readonly number[]>;
  readonly pieces: ReadonlyMap<number, readonly Piece[]>;
  readonly gates: ReadonlyMap<number, readonly Gate[]>;
  /**
   * For each edge, the two children that it connects in the innermost common place of its ends. Null for an edge with an unknown end, and
   * for one between a place and its own contents.
   */
  readonly siblings: readonly (Siblings | null)[];
  /** Maximum nesting depth; 0 without nesting. */
  readonly depth: number;
}

/** Two direct children of the same place. */
export interface Siblings {
  readonly place: number;
  readonly from: number;
  readonly to: number;
}

export function levelsOf(graph: DiagramGraph): Levels {
  const indices = new Map(graph.nodes.map((node, index) => [node.id, index]));
  const parents = graph.nodes.map((node, index) => {
    const parent = node.parent === null ? undefined : indices.get(node.parent);
    // Places come before their contents. A later parent is an error and could close a cycle, so it is ignored.
    return parent !== undefined && parent < index ? parent : OUTERMOST;
  });
  const depths: number[] = [];
  for (const parent of parents) depths.push(parent === OUTERMOST ? 0 : (depths[parent] ?? 0) + 1);

  const children = new Map<number, number[]>();
  const pieces = new Map<number, Piece[]>();
  const gates = new Map<number, Gate[]>();
  const siblings: (Siblings | null)[] = graph.edges.map(() => null);
  const parentOf = (node: number): number => parents[node] ?? OUTERMOST;
  const depthOf = (node: number): number => (node === OUTERMOST ? -1 : (depths[node] ?? 0));
  parents.forEach((parent, node) => {
    push(children, parent, node);
  });

  graph.edges.forEach((edge, index) => {
    const from = indices.get(edge.from);
    const to = indices.get(edge.to);
    if (from === undefined || to === undefined) return;
    const shared = sharedPlace(from, to, parentOf, depthOf);
    const exit = cross(from, shared, 'out');
    const entry = cross(to, shared, 'in');
    push(pieces, shared, { edge: index, from: exit, to: entry, labelled: true });
    if (exit.node !== shared && entry.node !== shared) siblings[index] = { place: shared, from: exit.node, to: entry.node };

    /** Splits the edge from one end up to the common place, and returns its end there. */
    function cross(end: number, place: number, way: Gate['way']): End {
      if (end === place) {
        push(gates, end, { edge: index, way: way === 'out' ? 'in' : 'out', outside: false });
        return { node: end, gate: true };
      }
      let current: End = { node: end, gate: false };
      for (let level = parentOf(end); level !== place; level = parentOf(level)) {
        const gate = { node: level, gate: true };
        push(gates, level, { edge: index, way, outside: true });
        push(pieces, level, { edge: index, labelled: false, from: way === 'out' ? current : gate, to: way === 'out' ? gate : current });
        current = gate;
      }
      return current;
    }
  });
  return { parents, children, pieces, gates, siblings: siblings, depth: Math.max(0, ...depths) };
}

/** Innermost place that contains both ends. A place contains itself, except for an edge from a node to itself. */
function sharedPlace(from: number, to: number, parentOf: (node: number) => number, depthOf: (node: number) => number): number {
  if (from === to) return parentOf(from);
  let a = from;
  let b = to;
  while (a !== b) {
    if (depthOf(a) >= depthOf(b)) a = parentOf(a);
    else b = parentOf(b);
  }
  return a;
}

function push<K, V>(lists: Map<K, V[]>, key: K, value: V): void {
  const list = lists.get(key);
  if (list) list.push(value);
  else lists.set(key, [value]);
}
