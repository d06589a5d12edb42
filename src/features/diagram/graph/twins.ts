import type { DiagramGraph, DiagramNode } from './graph.js';
import { holdsData, isCall } from './summary.js';

/** A pair with the same neighbours is often chance. */
const MIN_TWINS = 3;

/** The ids at the other end of the calls of each component that has any. */
export type Neighbours = ReadonlyMap<string, Readonly<Record<'callers' | 'callees', ReadonlySet<string>>>>;

export function neighboursOf({ edges }: DiagramGraph): Neighbours {
  const neighbours = new Map<string, Record<'callers' | 'callees', Set<string>>>();
  const add = (id: string, side: 'callers' | 'callees', other: string): void => {
    const own = neighbours.get(id) ?? { callers: new Set(), callees: new Set() };
    own[side].add(other);
    neighbours.set(id, own);
  };
  for (const { from, to } of edges.filter(isCall)) {
    add(from, 'callees', to);
    add(to, 'callers', from);
  }
  return neighbours;
}

/** The sets of programs with the same callers and callees. A program with a single neighbour belongs to that neighbour instead. */
export function twinsIn(nodes: readonly DiagramNode[], neighbours: Neighbours): (readonly DiagramNode[])[] {
  const sidesOf = ({ id }: DiagramNode): string[][] => {
    const { callers = [], callees = [] } = neighbours.get(id) ?? {};
    return [[...callers].sort(), [...callees].sort()];
  };
  const programs = nodes.filter((node) => !holdsData(node) && sidesOf(node).flat().length > 1);
  return [...Map.groupBy(programs, (node) => JSON.stringify(sidesOf(node))).values()].filter((members) => members.length >= MIN_TWINS);
}
