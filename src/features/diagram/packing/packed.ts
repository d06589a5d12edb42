import type { DiagramGraph } from '../graph/graph.js';
import { readability, roomFor, zoomOf } from '../layout/fit.js';
import { centre, type Geometry, type LaidOut, type Point } from '../layout/geometry.js';
import { PLACE, type Size } from '../layout/sizes.js';
import { geometryOf } from './coordinates.js';
import { compact, intrusions, itemsOf, putAt, type Item, type Items, type Shape } from './items.js';
import { anneal, cardCost, goalFor, type Goal } from './placement.js';
import { routesOf } from './routing.js';
import { tracksOf } from './tracks.js';

// Packed layout: the cards are in columns and rows in the shape of the frame, and the lines run in the channels between them. Unlike layers,
// it lets a call run sideways or backwards where that saves room.

/** Largest numbers of cards. Places make the placement slower and less likely to succeed. */
const MAX_CARDS = { flat: 250, withPlaces: 48 } as const;
/** Largest number of edges per card. The channels of a denser graph are wider than its cards. */
const MAX_DENSITY = 4;
/** Cells per card. Free cells let places be rectangles, and lines be straight. */
const CELLS_PER_CARD = { flat: 1.08, withPlaces: 1.2 } as const;
/** Usual size of a channel, for estimates. */
const CHANNEL = 38;
/** Number of placements that are tried, and the budget of cards over all of them. */
const TRIALS = { most: 8, cards: 160 } as const;
/** After an edit that adds more cards than this, all cards are placed again. */
export const MAX_INSERTED = 3;
/** Costs of an insertion: per cell between a card and its neighbour, for a new row or column, and for the loss of the whole zoom. */
const INSERTION = { distance: 6, shift: 1.5, zoom: 20 } as const;

interface Settings {
  readonly frame: Size;
  readonly previous: LaidOut | undefined;
  readonly pause: () => Promise<void>;
}

/** Packs a graph into a frame. Cards stay near their previous positions. Null when the graph does not suit this layout. */
export async function packedGeometry(graph: DiagramGraph, settings: Settings): Promise<Geometry | null> {
  const { frame, previous, pause } = settings;
  const items = packable(graph);
  if (!items) return null;
  const goal = goalFor(items, frame, anchorsOf(items, previous));
  const shapes = shapesFor(items, frame);
  const trials = Math.max(1, Math.min(TRIALS.most, Math.floor(TRIALS.cards / items.cards.length)));
  let best: { readonly geometry: Geometry; readonly score: number } | null = null;
  // A placement fails when its places overlap.
  for (let trial = 0; trial < (best ? trials : TRIALS.most); trial++) {
    const shape = shapes[trial % shapes.length];
    if (!shape || !(await anneal(items, shape, goal, trial, pause))) continue;
    const geometry = await routed(items, settings);
    const score = readability(geometry, frame) * (1 - backwardShare(items, goal) / 2);
    if (!best || score > best.score) best = { geometry, score };
  }
  return best?.geometry ?? null;
}

/**
 * Keeps the cells of a packed layout after an edit. A new card gets a free cell, or a new row or column. Null when the edit is too large.
 *
 * @param neighbours - For a card without edges, the card that it should be next to.
 */
export async function repacked(graph: DiagramGraph, neighbours: ReadonlyMap<string, string>, settings: Settings): Promise<Geometry | null> {
  const cells = settings.previous?.geometry.cells;
  const items = cells && packable(graph);
  if (!items) return null;
  const added = items.cards.filter(({ id }) => !cells.has(id));
  const placed = items.cards.filter(({ id }) => cells.has(id));
  if (added.length > MAX_INSERTED || cells.size - placed.length > MAX_INSERTED || placed.length === 0) return null;
  for (const card of placed) putAt(card, cells.get(card.id)?.x ?? 0, cells.get(card.id)?.y ?? 0);
  // A card that waits for its cell is on top of a sibling, where it does not enlarge its place.
  for (const card of added) {
    const { left = 0, top = 0 } = placed.find(({ parent }) => parent === card.parent) ?? {};
    putAt(card, left, top);
  }
  for (const card of added) {
    const neighbour = placed.find(({ id }) => id === neighbours.get(card.id));
    if (!insert(card, neighbour, placed, items, settings.frame)) return null;
    placed.push(card);
  }
  return intrusions(items) === 0 ? routed(items, settings) : null;
}

function packable(graph: DiagramGraph): Items | null {
  if (graph.nodes.length > MAX_CARDS.flat || graph.edges.length > MAX_DENSITY * graph.nodes.length) return null;
  const places = new Set(graph.nodes.flatMap(({ parent }) => parent ?? [])).size;
  const cards = graph.nodes.length - places;
  return cards > 0 && (places === 0 || cards <= MAX_CARDS.withPlaces) ? itemsOf(graph) : null;
}

async function routed(items: Items, { frame, pause }: Settings): Promise<Geometry> {
  const shape = compact(items);
  const runs = await tracksOf(items.links, await routesOf(items, shape, pause), pause);
  const cells = new Map(items.cards.map(({ id, left, top }) => [id, { x: left, y: top }]));
  return { ...geometryOf(items, shape, runs, (size) => roomFor(size, frame)), cells };
}

/** The two shapes with the largest zoom. Each has as many rows as fit at its zoom. */
function shapesFor(items: Items, frame: Size): Shape[] {
  const cells = Math.ceil(items.cards.length * CELLS_PER_CARD[items.places.length > 0 ? 'withPlaces' : 'flat']);
  const zoom = (shape: Shape): number => estimatedZoom(items, shape, frame);
  return Array.from({ length: cells }, (_, index) => ({ columns: index + 1, rows: Math.ceil(cells / (index + 1)) }))
    .sort((a, b) => zoom(b) - zoom(a))
    .slice(0, 2)
    .map((shape) => {
      const longer = { ...shape, rows: shape.rows + 1 };
      return zoom(longer) === zoom(shape) ? longer : shape;
    });
}

function estimatedZoom({ cards, places }: Items, { columns, rows }: Shape, frame: Size): number {
  const cell = (length: keyof Size): number => cards.reduce((sum, { size }) => sum + size[length], 0) / cards.length + CHANNEL;
  return zoomOf({ width: columns * cell('width'), height: rows * cell('height') + Math.min(rows, places.length) * PLACE.header }, frame);
}

/** Share of the links that are calls against the direction. */
function backwardShare({ links }: Items, { direction }: Goal): number {
  const side = direction === 'down' ? 'top' : 'left';
  return links.filter(({ isCall, cards: [from, to] }) => isCall && to[side] < from[side]).length / Math.max(1, links.length);
}

/** Relative position of each card in an earlier layout. The contents of a place that was collapsed have its position. */
function anchorsOf({ cards }: Items, previous: LaidOut | undefined): ReadonlyMap<Item, Point> {
  if (!previous) return new Map();
  const { width, height, nodes } = previous.geometry;
  const boxes = new Map(previous.graph.nodes.map(({ id }, index) => [id, nodes[index]]));
  return new Map(
    cards.flatMap((card) => {
      const box = boxes.get(card.id) ?? (card.parent && boxes.get(card.parent.id));
      return box ? [[card, { x: centre(box).x / width, y: centre(box).y / height }]] : [];
    }),
  );
}

/** Puts a card into the cheapest cell that keeps the places apart. Returns false when there is none. */
function insert(card: Item, neighbour: Item | undefined, placed: readonly Item[], items: Items, frame: Size): boolean {
  const shape = { columns: 1 + Math.max(...placed.map(({ left }) => left)), rows: 1 + Math.max(...placed.map(({ top }) => top)) };
  const goal = goalFor(items, frame);
  const cells = items.cards.map((each) => ({ each, x: each.left, y: each.top }));
  const apply = ({ x, y, columns, rows }: Point & Shape): void => {
    const shifted = (at: number, from: number, by: number): number => (at >= from ? at + by : at);
    for (const cell of cells) putAt(cell.each, shifted(cell.x, x, columns - shape.columns), shifted(cell.y, y, rows - shape.rows));
    putAt(card, x, y);
  };
  let best: { readonly choice: Point & Shape; readonly cost: number } | null = null;
  for (const grown of [shape, { ...shape, rows: shape.rows + 1 }, { ...shape, columns: shape.columns + 1 }]) {
    const loss = 1 - estimatedZoom(items, grown, frame) / estimatedZoom(items, shape, frame);
    for (let cell = 0; cell < grown.columns * grown.rows; cell++) {
      const choice = { ...grown, x: cell % grown.columns, y: Math.floor(cell / grown.columns) };
      apply(choice);
      if (placed.some(({ left, top }) => left === choice.x && top === choice.y) || intrusions(items) > 0) continue;
      const distance = neighbour ? Math.abs(neighbour.left - choice.x) + Math.abs(neighbour.top - choice.y) : 0;
      const growth = grown === shape ? 0 : INSERTION.shift + INSERTION.zoom * loss;
      const cost = cardCost(card, grown, goal) + INSERTION.distance * distance + growth;
      if (!best || cost < best.cost) best = { choice, cost };
    }
  }
  if (best) apply(best.choice);
  return best !== null;
}
