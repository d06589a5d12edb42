import { isKind, type Architecture } from '../../../model/index.js';
import type { DiagramGraph, DiagramNode } from './graph.js';

/**
 * Sets the `role` of a standby region and of its primary. A recovery plan or a name with failover routing states them. Otherwise a region is
 * a standby when calls lead into it and all have a rate of zero.
 */
export function withRegionRoles(graph: DiagramGraph, { components }: Architecture): DiagramGraph {
  const regions = new Set(components.flatMap((component) => (isKind(component, 'region') ? [component.id] : [])));
  if (regions.size < 2) return graph;
  const regionOf = new Map<unknown, string | undefined>();
  for (const { id, parent } of graph.nodes) regionOf.set(id, regions.has(id) ? id : regionOf.get(parent));
  const rates = new Map<string, number>();
  for (const { from, to, mode, rate } of graph.edges) {
    const region = regionOf.get(to);
    if (region !== undefined && mode === 'sync' && regionOf.get(from) === undefined)
      rates.set(region, (rates.get(region) ?? 0) + (rate ?? NaN));
  }
  const stated = components.flatMap((component) => {
    const { primary, secondary, strategy, routing } = component.properties;
    const isPair = isKind(component, 'disaster_recovery') ? strategy !== 'active_active' : routing === 'failover';
    const [first, second] = [regionOf.get(primary), regionOf.get(secondary)];
    return isPair && first !== undefined && second !== undefined && first !== second ? [{ first, second }] : [];
  });
  const withRate = (isWanted: (rate: number) => boolean): string[] => [...rates].flatMap(([id, rate]) => (isWanted(rate) ? [id] : []));
  const primaries = stated.length > 0 ? stated.map(({ first }) => first) : withRate((rate) => rate > 0);
  // Regions that stand in for each other are equal.
  const standbys = (stated.length > 0 ? stated.map(({ second }) => second) : withRate((rate) => rate === 0)).filter(
    (id) => !primaries.includes(id),
  );
  if (primaries.length === 0 || standbys.length === 0) return graph;
  const nodes = graph.nodes.map((node): DiagramNode => {
    const role = primaries.includes(node.id) ? 'primary' : standbys.includes(node.id) ? 'standby' : null;
    return role === null ? node : { ...node, role, description: `${node.description}, ${role}` };
  });
  return { ...graph, nodes };
}
