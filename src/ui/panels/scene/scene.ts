import { isDeepEqual } from '../../../base/deep-equal.js';
import {
  cardTextSize,
  detailAt,
  hasSameBareCard,
  originOf,
  elementDrawers,
  renderGround,
  sameConnections,
  type Box,
  type DiagramEdge,
  type LaidOut,
  type ElementDrawers,
  type Point,
  type SvgElement,
} from '../../../features/diagram/index.js';
import { Layer, type Draw, type Decorate } from './layer.js';
import { LevelOfDetail, groupsOf } from './level-of-detail.js';
import { isTyping } from '../controls/focus.js';
import { moveTo, updateAttribute, fallBackTo, type Highlight, type Marks } from './marks.js';
import { mount, patch } from './mount.js';
import { Decorator, type Layers } from './decorator.js';
import { SceneMap } from './scene-map.js';
import { Slices } from './slices.js';
import { IN_PANEL, PANEL } from '../theme.js';
import { DetailedElements } from './detailed-elements.js';

/** Diagrams with at least this many nodes draw only the visible, readable elements in full. */
const MIN_PARTIAL = 60;
/** Margin around the viewport in screen pixels. Elements inside it are drawn in full, so that a little panning shows no placeholders. */
const VISIBLE_MARGIN = 200;

/** Milliseconds of work per frame. While the diagram moves, the browser needs more of the frame. */
const SLICE = 6;
const MOVING_SLICE = 3;
/** Milliseconds without movement before elements outside the viewport are processed. */
const IDLE_DELAY = 200;

/** The diagram in the page. It is built once, then only differences are applied. Nodes are identified by id. */
export class Scene {
  #laidOut: LaidOut | null = null;
  #frame: SvgElement | null = null;
  #svg: SVGElement | null = null;
  #size = { width: 1, height: 1 };
  #drawers: ElementDrawers | null = null;
  #layers: Layers | null = null;
  /** Elements drawn in full; null when all are. */
  #detailed: DetailedElements | null = null;
  #indices = new Map<string, number>();
  /** Font size of zoomed-out cards. */
  #cardSize = cardTextSize(1);
  /** Nodes with outdated metrics. They are hidden below the card of their place. */
  readonly #outdated = new Set<number>();
  readonly #marks: Marks = { selected: null, current: null, isFallback: false, highlight: null };
  /** True when the current node takes the focus as soon as it is drawn. */
  #focusPending = false;
  readonly #level = new LevelOfDetail();
  readonly #map = new SceneMap();
  readonly #decorator = new Decorator(this.#marks, this.#level, this.#map);
  #isMoving = false;
  #idleTimer: ReturnType<typeof setTimeout> | undefined;
  readonly #slices = new Slices(() => this.#drawNext());

  constructor(private readonly parent: HTMLElement) {}

  get svg(): SVGElement | null {
    return this.#svg;
  }

  get size(): { readonly width: number; readonly height: number } {
    return this.#size;
  }

  /** The node with the keyboard focus. */
  get current(): string | null {
    return this.#marks.current;
  }

  /** The current node; null when it only replaces a node that no longer exists. */
  get chosen(): string | null {
    return this.#marks.isFallback ? null : this.#marks.current;
  }

  draw(laidOut: LaidOut): void {
    const focused = this.#svg?.contains(document.activeElement) ?? false;
    const { nodes, edges } = laidOut.graph;
    const previous = this.#laidOut;
    const hasMoved = previous?.geometry !== laidOut.geometry;
    this.#laidOut = laidOut;
    if (hasMoved || this.#level.target === 'map') this.#map.update(laidOut);
    else this.#map.invalidate();
    this.#drawers = elementDrawers(laidOut, PANEL, this.#cardSize);
    this.#indices = new Map(nodes.map((node, index) => [node.id, index]));
    this.#decorator.setGraph(laidOut.graph, this.#indices);
    if (!this.#indices.has(this.#marks.current ?? '')) fallBackTo(this.#marks, nodes[0]?.id ?? null);
    if (nodes.length < MIN_PARTIAL) this.#detailed = null;
    else this.#detailed ??= new DetailedElements();

    this.#drawFrame(laidOut);
    // Metrics change several times a second, so elements that do not show them are left alone.
    if (hasMoved) {
      this.#outdated.clear();
      // Until they are redrawn, nodes have the level of their places, so that only one of both is visible.
      if (this.#level.reset()) this.#layers?.nodes.elements.forEach((node, index) => this.#decorator.detail(node, index));
    }
    const isSameNode = (index: number): boolean => {
      const [old, node] = [previous?.graph.nodes[index], nodes[index]];
      if (hasMoved || !old || !node) return false;
      const isMarked = node.id === this.#marks.selected || node.id === this.#marks.current;
      if (this.#level.of(index) === 'map' && !isMarked && this.#decorator.isCovered(node)) {
        this.#outdated.add(index);
        return true;
      }
      return this.#detailed?.nodes.has(index) === false && !node.container ? hasSameBareCard(old, node) : isDeepEqual(old, node);
    };
    const same = hasMoved ? null : sameConnections(previous.graph, laidOut.graph);
    this.#layers?.edges.refresh(edges.length, (index) => same?.edge(index) === true);
    this.#layers?.nodes.refresh(nodes.length, isSameNode);
    this.#layers?.labels.refresh(edges.length, (index) => same?.label(index) === true);
    this.#focusPending = focused && this.#svg?.contains(document.activeElement) !== true;
    if (hasMoved) this.#findMapElements();
    this.#slices.run(this.#detailed === null ? Infinity : this.#isMoving ? MOVING_SLICE : SLICE);
  }

  /** Redraws the nodes with outdated metrics. */
  #redrawOutdated(): void {
    if (this.#outdated.size === 0) return;
    for (const index of this.#outdated) this.#layers?.nodes.invalidate(index);
    this.#outdated.clear();
    this.#slices.run(this.#isMoving ? MOVING_SLICE : SLICE);
  }

  #drawFrame(laidOut: LaidOut): void {
    if (!this.#map.layers) return;
    const drawing = renderGround(laidOut, this.#map.layers, PANEL, this.#cardSize);
    this.#size = { width: Number(drawing.attributes.width), height: Number(drawing.attributes.height) };
    const frame = { ...drawing, attributes: { ...drawing.attributes, ...IN_PANEL } };
    const layered = frame.children.at(-1)?.children.some(({ key }) => key === 'nodes') ?? false;
    if (this.#svg && this.#frame && layered === (this.#layers !== null)) {
      const svg = this.#svg;
      patch(() => svg, this.#frame, frame);
    } else this.#build(frame);
    this.#frame = frame;
    // The nodes have the text alternatives.
    for (const layer of this.#svg?.lastElementChild?.children ?? []) if (layer.matches('g:not(.nodes)')) layer.ariaHidden = 'true';
  }

  clear(): void {
    this.parent.replaceChildren();
    this.#svg = this.#frame = this.#laidOut = this.#drawers = this.#layers = null;
    this.#indices.clear();
    this.#outdated.clear();
  }

  /** Box of a node in the diagram; null when it is not drawn. */
  boxOf(id: string): Box | null {
    const index = this.#indices.get(id);
    const box = index === undefined ? undefined : this.#laidOut?.geometry.nodes[index];
    if (!box || !this.#laidOut) return null;
    const origin = originOf(this.#laidOut);
    return { ...box, x: box.x + origin.x, y: box.y + origin.y };
  }

  indexOf(id: string | null): number | null {
    return id === null ? null : (this.#indices.get(id) ?? null);
  }

  /** Node that contains an element of the page. With `onGround`, the background of a place counts too. */
  nodeAt(target: EventTarget | null, onGround = false): string | null {
    const attributes = ['data-node', 'data-cover', ...(onGround ? ['data-ground'] : [])];
    const element = target instanceof Element ? target.closest(attributes.map((name) => `[${name}]`).join()) : null;
    const number = attributes.map((name) => element?.getAttribute(name)).find((each) => each != null);
    return number != null && this.#svg?.contains(element) ? this.#idOf(Number(number)) : null;
  }

  /** Edge that contains an element of the page. */
  edgeAt(target: EventTarget | null): DiagramEdge | null {
    const element = target instanceof Element ? target.closest('[data-edge], [data-label]') : null;
    const number = element?.getAttribute('data-edge') ?? element?.getAttribute('data-label');
    return number == null ? null : (this.#laidOut?.graph.edges[Number(number)] ?? null);
  }

  /** Selects a node and marks its edges. */
  select(id: string | null): void {
    this.#marks.selected = id;
    if (id !== null && this.#indices.has(id)) moveTo(this.#marks, id);
    this.#decorate();
  }

  highlight(highlight: Highlight | null): void {
    this.#marks.highlight = highlight;
    this.#decorate();
  }

  focus(id: string | null): void {
    if (id !== null && id !== this.#marks.current) moveTo(this.#marks, id);
    this.#decorate();
    const index = this.indexOf(this.#marks.current);
    const node = index === null ? null : this.#layers?.nodes.at(index);
    this.#focusPending = !node;
    node?.focus({ preventScroll: true });
  }

  /**
   * Draws the visible, readable elements in full. When the movement ends, the others are simplified.
   * @param focusPoint - The position of the mouse or the centre of the view; the nearest elements are drawn first.
   */
  update(visibleBox: Box, zoom: number, focusPoint: Point): void {
    const laidOut = this.#laidOut;
    if (!laidOut) return;
    const detail = detailAt(zoom);
    // Redrawing the names of a large diagram would interrupt the movement, so it waits for its end.
    const waits = this.#detailed !== null && this.#level.target === 'map' && this.#map.isCurrent;
    if (!waits) this.#resizeMap(zoom);
    if (detail !== 'map') this.#resizeCards(laidOut, cardTextSize(zoom));
    if (detail !== 'map') this.#redrawOutdated();
    const origin = originOf(laidOut);
    const margin = VISIBLE_MARGIN / zoom;
    const [x, y] = [visibleBox.x - origin.x - margin, visibleBox.y - origin.y - margin];
    const visible = { x, y, width: visibleBox.width + 2 * margin, height: visibleBox.height + 2 * margin };
    if (this.#level.target !== detail) this.#level.setTarget(detail, groupsOf(laidOut, this.#map.covered));
    const relativeFocus = { x: focusPoint.x - origin.x, y: focusPoint.y - origin.y };
    this.#level.prioritise(visible, relativeFocus);
    this.#invalidate(this.#detailed?.addVisible(laidOut, visible, relativeFocus, zoom), true);
    this.#isMoving = true;
    clearTimeout(this.#idleTimer);
    this.#idleTimer = setTimeout(() => {
      this.#isMoving = false;
      this.#resizeMap(zoom);
      if (this.#laidOut) this.#invalidate(this.#detailed?.removeHidden(this.#laidOut, visible, zoom), false);
      this.#slices.run(SLICE);
    }, IDLE_DELAY);
    // A small diagram changes its level of detail at once.
    this.#slices.run(this.#detailed === null ? Infinity : MOVING_SLICE);
  }

  #resizeMap(zoom: number): void {
    if (!this.#laidOut || !this.#map.resize(this.#laidOut, zoom)) return;
    this.#drawFrame(this.#laidOut);
    this.#findMapElements();
  }

  #resizeCards(laidOut: LaidOut, size: number): void {
    if (size === this.#cardSize) return;
    this.#cardSize = size;
    this.#drawers = elementDrawers(laidOut, PANEL, size);
    this.#drawFrame(laidOut);
    laidOut.graph.nodes.forEach(({ container }, index) => {
      if (this.#layers?.nodes.at(index) && (container || this.#detailed?.nodes.has(index) !== false))
        this.#layers.nodes.invalidate(index, !container);
    });
    for (const index of laidOut.graph.edges.keys()) if (this.#layers?.labels.at(index)) this.#layers.labels.invalidate(index);
  }

  #invalidate(indices: ReturnType<DetailedElements['addVisible']> | undefined, isUrgent: boolean): void {
    for (const index of indices?.nodes ?? []) this.#layers?.nodes.invalidate(index, isUrgent);
    for (const index of indices?.edges ?? []) this.#layers?.labels.invalidate(index, isUrgent);
  }

  /** Does the most urgent piece of work. Returns the estimated browser time for it in milliseconds; null when nothing is left. */
  #drawNext(): number | null {
    const group = this.#level.next(this.#isMoving);
    if (group) return this.#decorator.group(group, this.#layers);
    const { target } = this.#level;
    if (target && this.#svg) updateAttribute(this.#svg, 'data-detail', target);
    const layers = [this.#layers?.edges, this.#layers?.nodes, this.#layers?.labels];
    return layers.some((layer) => layer?.drawNext(true)) || layers.some((layer) => layer?.drawNext(false)) ? 0 : null;
  }

  #build(frame: SvgElement): void {
    this.#svg = mount(frame);
    this.parent.replaceChildren(this.#svg);
    const svg = this.#svg;
    const [edges, nodes, labels] = ['edges', 'nodes', 'labels'].map((name) => svg.querySelector<SVGElement>(`.drawing > .${name}`));
    const decorateEdge = this.#decorator.edge.bind(this.#decorator);
    const drawNode: Draw = (index) =>
      this.#detailed?.nodes.has(index) === false ? this.#drawers?.bare(index) : this.#drawers?.node(index);
    const drawLabel: Draw = (index) => (this.#detailed?.edges.has(index) === false ? null : this.#drawers?.label(index));
    const decorateNode: Decorate = (node, index) => {
      this.#decorator.node(node, index);
      if (this.#focusPending && index === this.indexOf(this.#marks.current) && !isTyping()) this.focus(this.#marks.current);
    };
    this.#layers =
      edges && nodes && labels
        ? {
            edges: new Layer(edges, (index) => this.#drawers?.edge(index), decorateEdge),
            nodes: new Layer(nodes, drawNode, decorateNode),
            labels: new Layer(labels, drawLabel, decorateEdge),
          }
        : null;
  }

  #idOf(index: number): string | null {
    return this.#laidOut?.graph.nodes[index]?.id ?? null;
  }

  #decorate(): void {
    // Newly highlighted nodes may have been covered until now.
    this.#redrawOutdated();
    this.#decorator.all(this.#layers);
  }

  #findMapElements(): void {
    this.#map.findElements(this.#svg);
    this.#decorator.wholeMap();
  }
}
