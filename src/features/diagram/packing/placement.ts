import type { Point } from '../layout/geometry.js';
import type { Size } from '../layout/sizes.js';
import { intrusions, putAt, type Item, type Items, type Link, type Shape } from './items.js';

/** Costs of a placement. The unit is a line from one row to the next. */
const COST = {
  column: 1.2,
  bend: 0.6,
  /** A call across the direction of the diagram. */
  sideways: 0.5,
  /** A label between two neighbours in a row, where it has no room. */
  squeezedLabel: 1,
  crossing: 1.5,
  /** Per step that an unconnected card is away from the end. */
  unconnected: 0.3,
  /** Per cell of a place. */
  area: 0.25,
  /** Per cell between a card and its earlier position. */
  movement: 1.3,
} as const;
/**
 * Costs of a call against the direction, and per step that a card is away from its tier: users, stores and external services, and the
 * others. `side` is per step across the direction, for users and for regions with a role.
 */
const ORDER = {
  strict: { backwards: 4, source: 8, last: 1, tier: 0.5, side: 0.6 },
  loose: { backwards: 1.6, source: 2.5, last: 0, tier: 0, side: 0 },
} as const;
/** More cards than this have a loose order. Tiers would make their lines long, and double the crossings. */
const MAX_STRICT = 50;
/** Weight of an edge that is not a call. */
const MINOR = 0.6;
/** The links of a larger net share most of their length, so each has less weight. */
const SMALL_NET = 4;
/** Crossings are estimated up to this number of cards. Beyond it that takes too long, and short lines cross rarely. */
const MAX_FOR_CROSSINGS = 64;
/** A move that costs this much more than the temperature allows is rejected without counting its crossings. */
const MAX_CROSSING_GAIN = 2 * COST.crossing;

const TEMPERATURE = { first: 4, last: 0.12 } as const;
/** Cost of an intrusion into a place. It starts low, so that places can pass each other. */
const INTRUSION = { first: 0.4, last: 12 } as const;
const STAGES = 60;
const MOVES_PER_CARD = { small: 12, large: 40 } as const;

export interface Goal {
  readonly direction: 'down' | 'right';
  readonly order: (typeof ORDER)[keyof typeof ORDER];
  /** Earlier position of cards, from 0 to 1 on both axes. */
  readonly anchors: ReadonlyMap<Item, Point>;
}

export function goalFor({ cards }: Items, { width, height }: Size, anchors: Goal['anchors'] = new Map()): Goal {
  return { direction: height > width ? 'down' : 'right', order: ORDER[cards.length <= MAX_STRICT ? 'strict' : 'loose'], anchors };
}

/**
 * Puts the cards into cells by simulated annealing, so that lines are short, cross rarely and follow the direction (R. Davidson, D. Harel:
 * Drawing graphs nicely using simulated annealing, ACM Transactions on Graphics 15, 1996). Returns false when places still overlap.
 */
export async function anneal(items: Items, shape: Shape, goal: Goal, seed: number, pause: () => Promise<void>): Promise<boolean> {
  const { cards, links } = items;
  const { columns, rows } = shape;
  const random = randomNumbers(seed);
  const cells = Array.from({ length: columns * rows }, (_, cell): Item | undefined => cards[cell]);
  cards.forEach((card, cell) => {
    putAt(card, cell % columns, Math.floor(cell / columns));
  });
  const isSmall = cards.length <= MAX_FOR_CROSSINGS;
  const crossable = isSmall ? links.filter(({ net }) => net.size <= SMALL_NET) : [];
  const costOf = (card: Item | undefined): number => (card ? cardCost(card, shape, goal) : 0);
  const crossingCost = (card: Item | undefined): number => (card ? COST.crossing * crossingsAt(card, crossable) : 0);
  const exchange = (card: Item, column: number, row: number): void => {
    const other = cells[row * columns + column];
    cells[card.top * columns + card.left] = other;
    cells[row * columns + column] = card;
    if (other) putAt(other, card.left, card.top);
    putAt(card, column, row);
  };

  for (let stage = 0; stage < STAGES; stage++) {
    const progress = stage / (STAGES - 1);
    const temperature = between(TEMPERATURE, progress);
    const intrusion = between(INTRUSION, progress);
    const reach = Math.max(3, (1 - progress) * Math.max(columns, rows));
    const nearby = (at: number, count: number): number => {
      const [first, last] = [Math.max(0, Math.ceil(at - reach)), Math.min(count - 1, Math.floor(at + reach))];
      return first + Math.floor(random() * (last - first + 1));
    };
    let placeCost = intrusion * intrusions(items) + areaCost(items);
    for (let move = cards.length * MOVES_PER_CARD[isSmall ? 'small' : 'large']; move > 0; move--) {
      const card = cards[Math.floor(random() * cards.length)];
      if (!card) continue;
      const { left, top } = card;
      const [column, row] = [nearby(left, columns), nearby(top, rows)];
      const other = cells[row * columns + column];
      if (other === card) continue;
      const allowed = -temperature * Math.log(random());
      const before = costOf(card) + costOf(other) + placeCost;
      exchange(card, column, row);
      const newPlaceCost = other?.parent === card.parent ? placeCost : intrusion * intrusions(items) + areaCost(items);
      const change = costOf(card) + costOf(other) + newPlaceCost - before;
      const crossings = change > allowed + MAX_CROSSING_GAIN ? Infinity : crossingCost(card) + crossingCost(other);
      exchange(card, left, top);
      if (crossings === Infinity || change + crossings - crossingCost(card) - crossingCost(other) > allowed) continue;
      exchange(card, column, row);
      placeCost = newPlaceCost;
    }
    await pause();
  }
  return intrusions(items) === 0;
}

/** Cost of the position of a card and of its links. */
export function cardCost(card: Item, { columns, rows }: Shape, { direction, order, anchors }: Goal): number {
  const isDown = direction === 'down';
  const step = isDown ? card.top : card.left;
  const distance = Math.abs(step - card.tier * ((isDown ? rows : columns) - 1));
  const pull = card.links.length === 0 ? COST.unconnected : card.isSource ? order.source : card.isLast ? order.last : order.tier;
  const side = card.role === 'standby' ? -1 : card.role === 'primary' || card.isSource ? 1 : 0;
  let cost = pull * distance + side * order.side * (isDown ? card.left : card.top);
  for (const link of card.links) cost += linkCost(link, isDown, order.backwards);
  const anchor = anchors.get(card);
  if (!anchor) return cost;
  return cost + COST.movement * (Math.abs(card.left + 0.5 - anchor.x * columns) + Math.abs(card.top + 0.5 - anchor.y * rows));
}

function linkCost({ cards, isCall, hasWords, net }: Link, isDown: boolean, backwards: number): number {
  const x = cards[1].left - cards[0].left;
  const y = cards[1].top - cards[0].top;
  const length = COST.column * Math.abs(x) + Math.abs(y) + (x !== 0 && y !== 0 ? COST.bend : 0);
  const cost = length * Math.min(1, SMALL_NET / net.size) + (hasWords && y === 0 ? COST.squeezedLabel : 0);
  if (!isCall) return MINOR * cost;
  const forwards = isDown ? y : x;
  return cost + (forwards < 0 ? backwards : forwards === 0 ? COST.sideways : 0);
}

function areaCost({ places }: Items): number {
  let cells = 0;
  for (const { left, right, top, bottom } of places) cells += (right - left + 1) * (bottom - top + 1);
  return COST.area * cells;
}

/** Number of crossings of the links of a card, if all links were straight lines. */
function crossingsAt({ links }: Item, others: readonly Link[]): number {
  let count = 0;
  for (const { cards: one, net } of links) {
    if (net.size > SMALL_NET) continue;
    for (const { cards: other } of others)
      if (sideOf(one, other[0]) * sideOf(one, other[1]) < 0 && sideOf(other, one[0]) * sideOf(other, one[1]) < 0) count++;
  }
  return count;
}

/** The sign says on which side of a line a card is. */
function sideOf(line: Link['cards'], { left, top }: Item): number {
  return (line[1].left - line[0].left) * (top - line[0].top) - (line[1].top - line[0].top) * (left - line[0].left);
}

/** Geometric interpolation. */
function between({ first, last }: { readonly first: number; readonly last: number }, progress: number): number {
  return first * (last / first) ** progress;
}

/** Seeded numbers between 0 and 1 (the minimal standard generator of Park and Miller). */
function randomNumbers(seed: number): () => number {
  const modulus = 2_147_483_647;
  let state = 1 + 7919 * seed;
  return () => (state = (state * 48_271) % modulus) / modulus;
}
