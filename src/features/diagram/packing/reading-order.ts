import type { DiagramGraph } from '../graph/graph.js';
import type { Geometry, Point } from '../layout/geometry.js';
import type { Peers } from '../layout/peers.js';
import type { Size } from '../layout/sizes.js';

/** True when a packed layout reads like layers: all calls run forwards, a primary is before its standby, and equal regions are alike. */
export function keepsReadingOrder({ nodes, edges }: DiagramGraph, packed: Geometry, { sets, models }: Peers, frame: Size): boolean {
  const axis = frame.height > frame.width ? 'y' : 'x';
  const cellOf = (id: string | undefined): Point | undefined => packed.cells?.get(id ?? '');
  const leavesDirection = edges.some(({ from, to, mode }) => {
    const [caller, callee] = [cellOf(from), cellOf(to)];
    return (mode === 'sync' || mode === 'async') && caller && callee && callee[axis] <= caller[axis];
  });
  const isPrimaryFirst = sets.every(([first = 0, ...others]) => {
    const corner = (node: number): number => (packed.nodes[node]?.x ?? 0) + (packed.nodes[node]?.y ?? 0);
    return nodes[first]?.role !== 'primary' || others.every((other) => corner(first) < corner(other));
  });
  // All cards of a region have the same offset from their counterparts.
  const offsets = [...models].flatMap(([twin, model]) => {
    const [one, other] = [cellOf(nodes[twin]?.id), cellOf(nodes[model]?.id)];
    return one && other ? `${one.x - other.x} ${one.y - other.y}` : [];
  });
  return !leavesDirection && isPrimaryFirst && new Set(offsets).size <= sets.flat().filter((region) => models.has(region)).length;
}
