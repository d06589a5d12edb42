import { statesLoad, type Architecture } from '../../../model/index.js';
import type { DiagramEdge } from './graph.js';

type Ends = Pick<DiagramEdge, 'from' | 'to'>;

/**
 * The ids of the components that a written load can reach, with the standbys. "idle" is a result for these, as for the target of a
 * failover. For any other component it only repeats that the text has no load for it. A reference passes load in both directions.
 */
export function loadedComponents({ components }: Architecture, calls: readonly Ends[], references: readonly Ends[]): ReadonlySet<string> {
  const reversed = references.map(({ from, to }) => ({ from: to, to: from }));
  const byStart = Map.groupBy([...calls, ...references, ...reversed], ({ from }) => from);
  const loaded = new Set(components.filter((each) => statesLoad(each) || each.standby).map(({ id }) => id));
  for (const id of loaded) for (const { to } of byStart.get(id) ?? []) loaded.add(to);
  return loaded;
}
