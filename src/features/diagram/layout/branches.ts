import type { DiagramGraph } from '../graph/graph.js';

/** More equal branches than this are too broad for one row. */
const MAX_IN_ROW = 4;

/** The sets of nodes that start equal branches, by their indices. They have the same kind, the same callers and callees of the same kinds. */
export function equalBranchesOf({ nodes, edges }: DiagramGraph): number[][] {
  const kinds = new Map(nodes.map(({ id, kind }) => [id, kind]));
  const [incoming, outgoing] = [Map.groupBy(edges, ({ to }) => to), Map.groupBy(edges, ({ from }) => from)];
  const starts = nodes.flatMap(({ id, kind, parent }, index) => {
    const callers = incoming.get(id)?.map(({ from }) => from);
    const callees = outgoing.get(id)?.map(({ to }) => kinds.get(to) ?? '');
    return callers && callees ? { index, key: JSON.stringify([kind, parent, callers.sort(), callees.sort()]) } : [];
  });
  return [...Map.groupBy(starts, ({ key }) => key).values()]
    .filter(({ length }) => length > 1 && length <= MAX_IN_ROW)
    .map((row) => row.map(({ index }) => index));
}
