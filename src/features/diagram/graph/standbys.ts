import { pinsByNode } from '../pins/pin-sets.js';
import { contentsOf } from './focus.js';
import type { DiagramEdge, DiagramGraph } from './graph.js';
import type { RunPlayback } from './run-playback.js';

/**
 * The standby regions that a panel folds: no call in or into them has traffic, at any time of the run if one is given. A standby with a
 * pinned or a changed card stays open.
 */
export function idleStandbys(graph: DiagramGraph, run: RunPlayback | null = null): string[] {
  const standbys = graph.nodes.filter(({ role, container }) => container && role === 'standby');
  // A run without a record of its calls does not show which standbys are idle.
  if (standbys.length === 0 || (run && !run.calls)) return [];
  const busy = new Set(run?.calls?.flatMap(({ id, rate }) => (rate.some(Boolean) ? id : [])));
  const hasTraffic = ({ id, mode, rate }: DiagramEdge): boolean => (mode === 'sync' || mode === 'async') && (Boolean(rate) || busy.has(id));
  // The pin of a system applies in every region.
  const pins = pinsByNode(graph);
  const needed = new Set([
    ...graph.edges.flatMap((edge) => (hasTraffic(edge) || edge.mark ? edge.to : [])),
    ...graph.nodes.flatMap(({ id, mark, system }, index) => (mark || (pins.has(index) && !system) ? id : [])),
  ]);
  return standbys.flatMap(({ id }) => (contentsOf(graph, id).nodes.some((node) => needed.has(node.id)) ? [] : id));
}
