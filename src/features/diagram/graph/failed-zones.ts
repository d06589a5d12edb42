import type { Fault } from '../../../catalogue/contracts/metrics/results.js';
import type { DiagramGraph } from './graph.js';

/** Marks the zones of regions that some faults have stopped. */
export function withFailedZones(graph: DiagramGraph, faults: readonly Pick<Fault, 'component' | 'failedZone'>[]): DiagramGraph {
  if (faults.every(({ failedZone }) => failedZone === undefined)) return graph;
  const nodes = graph.nodes.map((node) => {
    const failedZones = faults.flatMap(({ component, failedZone }) => (component === node.id ? (failedZone ?? []) : []));
    return failedZones.length > 0 ? { ...node, failedZones } : node;
  });
  return { ...graph, nodes };
}
