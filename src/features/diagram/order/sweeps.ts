import type { Item, Layers, Level, Link } from './layers.js';

/**
 * Positions of the start and the end of a link in their layers. Links at a component share the component's position, because the layout may
 * attach them anywhere on its side. Links at a place have the positions of their gates.
 */
const startOf = ({ from, fromGate }: Link): number => (fromGate ? gatePosition(from, fromGate, -1) : from.position);
const endOf = ({ to, toGate }: Link): number => (toGate ? gatePosition(to, toGate, 0) : to.position);

function gatePosition(item: Item, gate: Item, border: 0 | -1): number {
  const gates = item.inside?.layers.at(border)?.length ?? 1;
  return item.position + (gate.position + 1) / (gates + 1) - 0.5;
}

/** Counts the pairs of crossing links in a level. */
export function crossingsIn({ layers }: Level): number {
  let sum = 0;
  for (const layer of layers) {
    const ends: number[] = [];
    for (const { after } of layer) {
      const links = after.map((link) => ({ start: startOf(link), end: endOf(link) }));
      links.sort((a, b) => a.start - b.start || a.end - b.end);
      for (const { end } of links) ends.push(end);
    }
    sum += inversions(ends);
  }
  return sum;
}

/** Counts the inversions (pairs in which the earlier number is larger) and sorts the numbers. */
function inversions(numbers: number[]): number {
  if (numbers.length < 2) return 0;
  const right = numbers.splice(numbers.length >> 1);
  let sum = inversions(numbers) + inversions(right);
  const left = numbers.splice(0);
  let [i, j] = [0, 0];
  while (i < left.length || j < right.length) {
    const [a = Infinity, b = Infinity] = [left[i], right[j]];
    if (j >= right.length || (i < left.length && a <= b)) {
      numbers.push(a);
      i++;
    } else {
      numbers.push(b);
      sum += left.length - i;
      j++;
    }
  }
  return sum;
}

/**
 * Sorts every layer by the mean position of its neighbours in the previous layer. Descends into places when it enters them, and continues
 * on their other side.
 */
export function sweep(level: Level, forwards: boolean): void {
  const { layers } = level;
  for (let step = 0; step < layers.length; step++) {
    const layer = layers[forwards ? step : layers.length - 1 - step] ?? [];
    if (step > 0) sortByMean(layer, (item) => (forwards ? item.before.map(startOf) : item.after.map(endOf)));
    for (const { inside } of layer) {
      if (!inside) continue;
      const entrance = inside.layers.at(forwards ? 0 : -1) ?? [];
      sortByMean(entrance, ({ outside }) => (outside ? [forwards ? startOf(outside) : endOf(outside)] : []));
      sweep(inside, forwards);
    }
  }
}

/** Sorts items by the mean of their neighbours' positions. Items without neighbours keep their slots. */
function sortByMean(layer: Item[], positionsOf: (item: Item) => readonly number[]): void {
  const linked: { readonly item: Item; readonly mean: number }[] = [];
  const slots: number[] = [];
  layer.forEach((item, slot) => {
    const positions = positionsOf(item);
    if (positions.length === 0) return;
    slots.push(slot);
    linked.push({ item, mean: positions.reduce((sum, position) => sum + position, 0) / positions.length });
  });
  linked.sort((a, b) => a.mean - b.mean);
  linked.forEach(({ item }, i) => {
    layer[slots[i] ?? 0] = item;
  });
  setPositions(layer);
}

/** Updates the position of each item in a layer. */
export function setPositions(layer: readonly Item[]): void {
  layer.forEach((item, at) => {
    item.position = at;
  });
}

/** Switches neighbours in all layers once where that removes crossings. Returns true when it switched any. */
export function switchNeighbours({ levels }: Layers): boolean {
  let switched = false;
  for (const { layers } of levels) for (const layer of layers) switched = switchIn(layer) || switched;
  return switched;
}

function switchIn(layer: Item[]): boolean {
  let switched = false;
  for (let i = 1; i < layer.length; i++) {
    const [one, other] = [layer[i - 1], layer[i]];
    if (!one || !other || crossingsSaved(one, other) <= 0) continue;
    layer[i - 1] = other;
    layer[i] = one;
    other.position = i - 1;
    one.position = i;
    switched = true;
  }
  return switched;
}

/** Number of crossings removed by switching two neighbours. */
function crossingsSaved(one: Item, other: Item): number {
  const [previousOfOne, previousOfOther] = [previousPositions(one), previousPositions(other)];
  const [nextOfOne, nextOfOther] = [nextPositions(one), nextPositions(other)];
  return (
    countGreater(previousOfOne, previousOfOther) +
    countGreater(nextOfOne, nextOfOther) -
    countGreater(previousOfOther, previousOfOne) -
    countGreater(nextOfOther, nextOfOne)
  );
}

// For a gate, the link outside the border counts on the side without a link inside.
const previousPositions = ({ before, after, outside }: Item): number[] =>
  outside && after.length > 0 ? [startOf(outside)] : before.map(startOf);
const nextPositions = ({ before, after, outside }: Item): number[] => (outside && before.length > 0 ? [endOf(outside)] : after.map(endOf));

function countGreater(lefts: readonly number[], rights: readonly number[]): number {
  let sum = 0;
  for (const here of lefts) for (const there of rights) if (here > there) sum++;
  return sum;
}
