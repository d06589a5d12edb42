import type { DiagramGraph, DiagramNode } from '../../../features/diagram/index.js';
import type { Layer } from './layer.js';
import type { DetailGroup, LevelOfDetail } from './level-of-detail.js';
import { markEdge, markNode, updateAttribute, type Marks } from './marks.js';
import type { SceneMap } from './scene-map.js';

/** Milliseconds that the browser needs after a change of detail, for a simplified card or a line, and for a full card. */
const BARE_COST = 0.05;
const FULL_COST = 0.3;

export interface Layers {
  readonly edges: Layer;
  readonly nodes: Layer;
  readonly labels: Layer;
}

/** Sets the attributes by which the style sheet shows the marks and the level of detail of a scene's elements. */
export class Decorator {
  #graph: DiagramGraph | null = null;
  #indices: ReadonlyMap<string, number> = new Map();

  constructor(
    private readonly marks: Marks,
    private readonly level: LevelOfDetail,
    private readonly map: SceneMap,
  ) {}

  /** @param indices - Index of each node by its id. */
  setGraph(graph: DiagramGraph, indices: ReadonlyMap<string, number>): void {
    this.#graph = graph;
    this.#indices = indices;
  }

  /** True when the card of its place covers a node on the map. A highlighted node is visible on top of that card. */
  isCovered({ id, parent }: DiagramNode): boolean {
    return parent !== null && this.map.covered.has(parent) && this.marks.highlight?.nodes.has(id) !== true;
  }

  all(layers: Layers | null): void {
    this.wholeMap();
    if (!layers) return;
    for (const [index, node] of layers.nodes.elements.entries()) this.node(node, index);
    for (const layer of [layers.edges, layers.labels]) for (const [index, edge] of layer.elements.entries()) this.edge(edge, index);
  }

  wholeMap(): void {
    for (const [index, elements] of this.map.elements) for (const element of elements) this.#mapElement(element, index);
  }

  node(element: SVGElement, index: number): void {
    const node = this.#graph?.nodes[index];
    if (!node) return;
    markNode(element, node, this.marks);
    updateAttribute(element, 'data-covered', this.isCovered(node) ? '' : null);
    this.detail(element, index);
  }

  edge(element: SVGElement, index: number): void {
    const edge = this.#graph?.edges[index];
    if (!edge) return;
    markEdge(element, edge, this.marks);
    this.#line(element, index);
  }

  /** Returns true when the level of detail of the node changed. */
  detail(element: SVGElement, index: number): boolean {
    const shown = this.#detailName(index);
    // A simplified card has no details to hide.
    return updateAttribute(element, 'data-shown', shown === 'afar' && element.classList.contains('bare') ? null : shown);
  }

  /** Gives a group its new level of detail. Returns the estimated browser time for it in milliseconds. */
  group({ nodes, edges }: DetailGroup, layers: Layers | null): number {
    let cost = 0;
    for (const index of nodes) {
      const node = layers?.nodes.at(index);
      if (node && this.detail(node, index)) cost += node.classList.contains('bare') ? BARE_COST : FULL_COST;
      for (const element of this.map.elements.get(index) ?? []) if (this.#mapElement(element, index)) cost += FULL_COST;
    }
    for (const index of edges)
      for (const element of [layers?.edges.at(index), layers?.labels.at(index)])
        if (element && this.#line(element, index)) cost += BARE_COST;
    return cost;
  }

  /** Dims a map element that is not highlighted. Returns true when its visibility changed. */
  #mapElement(element: SVGElement, index: number): boolean {
    const id = this.#graph?.nodes[index]?.id;
    updateAttribute(element, 'data-dim', id !== undefined && this.marks.highlight?.nodes.has(id) === false ? '' : null);
    return updateAttribute(element, 'data-shown', this.#detailName(index));
  }

  /** A line has the level of detail of its source. */
  #line(element: SVGElement, index: number): boolean {
    const edge = this.#graph?.edges[index];
    const source = edge && this.#indices.get(edge.from);
    return source !== undefined && updateAttribute(element, 'data-shown', this.#detailName(source));
  }

  /** Level of detail for the style sheet; null for full detail. */
  #detailName(index: number): string | null {
    const detail = this.level.of(index);
    return detail === 'near' ? null : detail;
  }
}
