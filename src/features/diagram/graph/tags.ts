// Applies tags to a diagram: the selection of a view, and the chips that show the tags with a colour.
import {
  isSketch,
  tagsSelectedBy,
  type Architecture,
  type CallStep,
  type Flow,
  type Tag,
  type Value,
  type View,
} from '../../../model/index.js';
import { hexOf } from '../drawing/tag-colours.js';
import { excludedBy, selectedBy, type Places } from '../selection.js';
import type { Chip, DiagramEdge, DiagramGraph, DiagramNode } from './graph.js';
import { arrowKey } from './traffic.js';

interface Tagged {
  readonly tagged?: readonly string[];
}

export function hasTag({ tagged = [] }: Tagged, names: ReadonlySet<string>): boolean {
  return tagged.some((name) => names.has(name));
}

/** A view whose `include` and `exclude` also name the components, systems and boxes that their `tag(…)` selects. */
export function withTaggedIds(view: View | null, { components, systems = [], boxes = [], tags }: Architecture): View | null {
  if (!view || !tags) return view;
  const properties: Record<string, Value | undefined> = { ...view.properties };
  for (const name of ['include', 'exclude']) {
    const selected = tagsSelectedBy(properties[name]);
    const ids = [...components, ...systems, ...boxes].flatMap((each) => (hasTag(each, selected) ? each.id : []));
    if (ids.length > 0) properties[name] = [...(properties[name] as readonly Value[]), ...ids];
  }
  return { ...view, properties };
}

/** Finds the tags of a call: its own, those of its flow, and those of the connections outside of flows with the same arrow. */
export function tagsOfCalls({ connections, tags }: Architecture): (call: CallStep, flow: Flow) => Tagged {
  if (!tags) return () => ({});
  const byArrow = Map.groupBy(connections, ({ from, to, mode }) => arrowKey(from, to, mode));
  return (call, flow) => {
    const parallel = byArrow.get(arrowKey(call.from, call.to, call.mode)) ?? [];
    const { file, start } = call.source;
    // A call of the flow `default` is one of these connections itself.
    const isConnection = parallel.some(
      ({ source: at }) => at.file === file && at.start.line === start.line && at.start.character === start.character,
    );
    return { tagged: namesAmong([call, flow, ...(isConnection ? [] : parallel)]) };
  };
}

export type EdgeTags = Pick<DiagramEdge, 'tagged' | 'partlyTagged' | 'chips'>;

/** The tags of several calls, relations or edges that are drawn as one arrow. */
export function joinedTags(parts: readonly EdgeTags[]): EdgeTags {
  const tagged = namesAmong(parts);
  if (tagged.length === 0) return {};
  const partlyTagged = tagged.filter((name) => parts.some((part) => !part.tagged?.includes(name) || part.partlyTagged?.includes(name)));
  const chips = withPartial(chipsAmong(parts), partlyTagged);
  return { tagged, ...(partlyTagged.length > 0 && { partlyTagged }), ...(chips.length > 0 && { chips }) };
}

function namesAmong(parts: readonly Tagged[]): string[] {
  return [...new Set(parts.flatMap(({ tagged = [] }) => tagged))];
}

function withPartial(chips: readonly Chip[], partlyTagged: readonly string[]): Chip[] {
  return chips.map((chip) => (partlyTagged.includes(chip.name) ? { ...chip, isPartial: true } : chip));
}

/** The chips of some elements, each once, in the order of their declarations. */
export function chipsAmong(parts: readonly Pick<DiagramEdge, 'chips'>[]): Chip[] {
  const byName = new Map(parts.flatMap((part) => part.chips ?? []).map((chip) => [chip.name, chip]));
  return [...byName.values()].sort((a, b) => a.rank - b.rank);
}

interface Selection {
  /** The ids of the cards and frames. */
  readonly shown: ReadonlySet<string>;
  /** False for an arrow between shown cards that the view does not select. */
  readonly isSelected: (edge: DiagramEdge) => boolean;
}

/** The cards of a view, with the ends of the arrows that `include` selects by tag. A card that is only such an end has no other arrows. */
export function selectionOf(architecture: Architecture, view: View | null, places: Places, edges: readonly DiagramEdge[]): Selection {
  const cards = selectedBy(architecture, view, places, edges);
  const included = tagsSelectedBy(view?.properties.include);
  const ends = edges.flatMap((edge) => (hasTag(edge, included) ? [[edge.from, edge.to]] : []));
  if (!view || ends.length === 0) return { shown: cards, isSelected: () => true };
  const excluded = excludedBy(architecture, view, places);
  const include = ends.filter((pair) => !pair.some((id) => excluded.has(id))).flat();
  const ofEnds = { ...view, properties: { ...view.properties, include, neighbours: false } };
  const shown = new Set([...cards, ...selectedBy(architecture, ofEnds, places, edges)]);
  return { shown, isSelected: (edge) => hasTag(edge, included) || [edge.from, edge.to].every((id) => cards.has(id) || !shown.has(id)) };
}

/** Gives the nodes their tags, and the nodes and edges a chip for each tag with a colour. */
export function withTags(graph: DiagramGraph, { components, systems = [], boxes = [], tags }: Architecture): DiagramGraph {
  if (!tags) return graph;
  const coloured = tags.filter(({ color }) => color !== null);
  const all = coloured.map((tag, rank): Chip => {
    const { name, title, color } = tag;
    return { name, title, short: shortName(tag, coloured), fill: hexOf(color ?? ''), rank };
  });
  const chipsOf = ({ tagged = [], partlyTagged = [] }: EdgeTags): Pick<DiagramNode, 'chips'> => {
    const chips = withPartial(
      all.filter(({ name }) => tagged.includes(name)),
      partlyTagged,
    );
    return chips.length > 0 ? { chips } : {};
  };
  const byId = new Map([...components, ...systems, ...boxes].map(({ id, tagged }) => [id, tagged]));
  const canTint = isSketch({ components });
  const nodes = graph.nodes.map((node): DiagramNode => {
    const tagged = byId.get(node.system?.id ?? node.id);
    if (!tagged) return node;
    // Beside load, the colour of a card shows trouble.
    const tint = node.family === 'box' && canTint && { isTinted: true as const };
    return { ...node, tagged, ...chipsOf({ tagged }), ...tint, description: `${node.description}, tagged ${tagged.join(', ')}` };
  });
  return { ...graph, nodes, edges: graph.edges.map((edge) => (edge.tagged ? { ...edge, ...chipsOf(edge) } : edge)) };
}

/** The first letter of a name, and the first one in which it differs from the others with that initial: `p1` for `phase1`. */
function shortName({ name }: Tag, all: readonly Tag[]): string {
  const others = all.filter((each) => each.name !== name && each.name.startsWith(name.charAt(0)));
  let index = 1;
  while (others.some((each) => each.name.startsWith(name.slice(0, index + 1))) && index < name.length) index++;
  return name.charAt(0) + (others.length > 0 ? name.charAt(index) : '');
}
