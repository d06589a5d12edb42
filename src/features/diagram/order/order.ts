import type { DiagramGraph } from '../graph/graph.js';
import type { Levels } from '../layout/levels.js';
import { layersOf, type Item, type Layers } from './layers.js';
import { crossingsIn, setPositions, sweep, switchNeighbours } from './sweeps.js';

/** Order of nodes and gates within their layers. */
export interface Order {
  /** Position of an edge's gate among the gates on the same side of a border, from 0. */
  gate(place: number, edge: number): number;
  /** Position of a node in its layer, from 0. */
  node(node: number): number;
  /** Number of edge crossings in a place with this order. */
  crossings(place: number): number;
}

/** Sweeps per start order, and the number of sweeps without improvement after which a start is abandoned. */
const MAX_SWEEPS = 16;
const MAX_IDLE_SWEEPS = 6;
/** Rounds of neighbour switches after each sweep. */
const MAX_SWITCHES = 10;
/** Number of start orders, and the budget of links over all of them. 1,000 components have about 6,000 links, a small shop has 60. */
const MAX_STARTS = 24;
const MAX_LINKS = 3_000;

/**
 * Finds an order with few edge crossings over all levels together. The order of the gates in a border depends on both sides of the border,
 * so levels cannot be ordered one by one. The algorithm sweeps back and forth through the nested layers (M. Forster: Applying crossing
 * reduction strategies to layered compound graphs, Graph Drawing 2002).
 *
 * It starts from the source order and from several shuffled orders. The shuffle depends only on the names, so an edit changes little in the
 * drawing.
 *
 * @param ranked - Nodes of one layer. The first comes before the second.
 * @param pause - Called regularly, so that the caller can give processor time to other work.
 */
export async function orderOf(
  graph: DiagramGraph,
  levels: Levels,
  pause?: () => Promise<void>,
  ranked: readonly number[] = [],
): Promise<Order> {
  const layers = layersOf(graph, levels);
  await pause?.();
  const outermost = layers.levels.at(-1);
  const count = (): number => layers.levels.reduce((sum, level) => sum + crossingsIn(level), 0);
  const initial = snapshotOf(layers);
  let best = initial;
  let fewest = count();
  const links = layers.levels.reduce((sum, level) => sum + level.links.flat().length, 0);
  const starts = Math.min(MAX_STARTS, Math.max(2, Math.round(MAX_LINKS / Math.max(1, links))));
  for (let run = 0; outermost && run < starts && fewest > 0; run++) {
    restore(layers, initial);
    if (run > 1) shuffle(layers, run);
    let idle = 0;
    for (let sweepIndex = 0; sweepIndex < MAX_SWEEPS && idle < MAX_IDLE_SWEEPS && fewest > 0; sweepIndex++) {
      sweep(outermost, (run + sweepIndex) % 2 === 0);
      const swept = snapshotOf(layers);
      await pause?.();
      for (let round = 0; round < MAX_SWITCHES && switchNeighbours(layers); round++) await pause?.();
      const crossings = count();
      idle++;
      if (crossings < fewest) {
        [fewest, best, idle] = [crossings, snapshotOf(layers), 0];
      }
      // The next sweep starts from the result of this sweep, because further switches would not improve it.
      restore(layers, swept);
      await pause?.();
    }
  }
  restore(layers, best);
  const [first = 0, second = 0] = ranked.map((node) => layers.items.get(node)?.position);
  // The mirror image has the same crossings.
  if (first > second)
    restore(
      layers,
      best.map((level) => level.map((layer) => layer.toReversed())),
    );
  const crossings = new Map(layers.levels.map((level) => [level.place, crossingsIn(level)]));
  return {
    gate: (place, edge) => layers.gate(place, edge)?.position ?? 0,
    node: (node) => layers.items.get(node)?.position ?? 0,
    crossings: (place) => crossings.get(place) ?? 0,
  };
}

type Snapshot = readonly (readonly (readonly Item[])[])[];

function snapshotOf({ levels }: Layers): Snapshot {
  return levels.map((level) => level.layers.map((layer) => [...layer]));
}

function restore({ levels }: Layers, snapshot: Snapshot): void {
  levels.forEach((level, i) => {
    level.layers = (snapshot[i] ?? []).map((layer) => [...layer]);
    level.layers.forEach(setPositions);
  });
}

function shuffle({ levels }: Layers, run: number): void {
  const key = ({ hash }: Item): number => Math.imul(hash ^ Math.imul(run, 0x9e3779b1), 0x85ebca6b) >>> 0;
  for (const { layers } of levels)
    for (const layer of layers) {
      layer.sort((a, b) => key(a) - key(b));
      setPositions(layer);
    }
}
