import { pinsIn, type Architecture, type Pin, type View } from '../../../model/index.js';
import type { DiagramGraph, DiagramNode, PinSet } from '../graph/graph.js';
import { isGroup } from '../graph/groups.js';

/** The level of a graph that states none. */
export const ALL_COMPONENTS = 'components';

/** The pins of a view, or those of all levels without a view. */
export function pinSetsOf({ layouts = [] }: Architecture, view: View | null): Pick<DiagramGraph, 'pinSets'> {
  const sets = view ? [{ level: null, direction: null, pins: pinsIn(view.properties) }] : layouts;
  const pinSets = sets.flatMap(({ level, direction, pins }) => (pins.length > 0 || direction ? [{ level, direction, pins }] : []));
  return pinSets.length > 0 ? { pinSets } : {};
}

/** The pins for the level that a graph shows. */
export function pinSetOf({ pinSets, level: shown = ALL_COMPONENTS }: DiagramGraph): PinSet | null {
  return pinSets?.find(({ level }) => level === null || level === shown) ?? null;
}

/**
 * The name of a node in a pin. A system in several regions has the same position in each. Null for a group and its contents, because the
 * text does not declare groups.
 */
export function pinName({ id, parent, system }: DiagramNode): string | null {
  return isGroup(id) || (parent !== null && isGroup(parent)) ? null : (system?.id ?? id);
}

/** The pins of a graph by the index of their node, in the order of the text. The first pin of a card counts. */
export function pinsByNode(graph: DiagramGraph): ReadonlyMap<number, Pin> {
  const pins = pinSetOf(graph)?.pins ?? [];
  const order = new Map(pins.map(({ card }, index) => [card, index] as const).reverse());
  const found = graph.nodes.flatMap((node, index) => {
    const rank = order.get(pinName(node) ?? '') ?? -1;
    const pin = pins[rank];
    return pin ? [{ index, rank, pin }] : [];
  });
  return new Map(found.sort((a, b) => a.rank - b.rank).map(({ index, pin }) => [index, pin]));
}
