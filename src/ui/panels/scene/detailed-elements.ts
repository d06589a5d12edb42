import { detailAt, keepsDetails, overlap, readableSize, type Box, type LaidOut, type Point } from '../../../features/diagram/index.js';
import { distanceTo } from './level-of-detail.js';

/** Indices of nodes and of edges in the graph. */
interface ElementIndices {
  readonly nodes: readonly number[];
  readonly edges: readonly number[];
}

/** Elements of a large diagram that are drawn in full: readable cards and labels in or near the viewport. */
export class DetailedElements {
  readonly nodes = new Set<number>();
  readonly edges = new Set<number>();

  /** Adds the elements that became visible, and returns them. Nodes nearest to the focus point come first. */
  addVisible({ graph, geometry }: LaidOut, visible: Box, focusPoint: Point, zoom: number): ElementIndices {
    const isNew = (existing: ReadonlySet<number>, index: number, box: Box | null | undefined): boolean =>
      box != null && !existing.has(index) && overlap(box, visible);
    const nodes =
      detailAt(zoom) === 'map'
        ? []
        : [...graph.nodes.keys()].filter((index) => !graph.nodes[index]?.container && isNew(this.nodes, index, geometry.nodes[index]));
    const edges = keepsDetails(readableSize(zoom))
      ? [...graph.edges.keys()].filter((index) => isNew(this.edges, index, geometry.edges[index]?.label))
      : [];
    for (const index of nodes) this.nodes.add(index);
    for (const index of edges) this.edges.add(index);
    const distances = new Map(nodes.map((index) => [index, distanceTo(focusPoint, geometry.nodes[index])]));
    return { nodes: nodes.sort((one, other) => (distances.get(one) ?? 0) - (distances.get(other) ?? 0)), edges };
  }

  /** Removes the elements that are no longer visible, and returns them. */
  removeHidden({ geometry }: LaidOut, visible: Box, zoom: number): ElementIndices {
    const isVisible = (box: Box | null | undefined): boolean => box != null && overlap(box, visible);
    const nodes = [...this.nodes].filter((index) => detailAt(zoom) === 'map' || !isVisible(geometry.nodes[index]));
    const edges = [...this.edges].filter((index) => !keepsDetails(readableSize(zoom)) || !isVisible(geometry.edges[index]?.label));
    for (const index of nodes) this.nodes.delete(index);
    for (const index of edges) this.edges.delete(index);
    return { nodes, edges };
  }
}
