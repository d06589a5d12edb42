import type { DiagramGraph } from '../graph/graph.js';
import { MAX_INSERTED, packedGeometry, repacked } from '../packing/packed.js';
import { keepsReadingOrder } from '../packing/reading-order.js';
import { readability, zoomOf } from './fit.js';
import type { Geometry } from './geometry.js';
import { layeredGeometry } from './layered.js';
import type { Elk, LevelCache } from './level.js';
import { withNeighbourEdges } from './neighbours.js';
import { bestGeometry, type Frame } from './orientation.js';
import { peersOf } from './peers.js';
import { FULL_DETAIL_ZOOM } from './sizes.js';

/** Layers are easier to follow, so a diagram is packed only below this zoom, and when it becomes more readable by this factor. */
const PACKING = {
  atFirst: { zoom: FULL_DETAIL_ZOOM, gain: 1.12 },
  /** A packed layout with the reading order of layers loses little. */
  ordered: { zoom: 0.9, gain: 1.12 },
  afterEdit: { zoom: 0.55, gain: 1.4 },
  /** Many shared callees make the channels of a packed layout hard to follow. */
  meshed: { zoom: 0.5, gain: 1.12 },
  /** Only layers draw equal regions alike. */
  peers: { zoom: 0.4, gain: 1.4 },
} as const;
const MESHED = { edges: 30, edgesPerNode: 1.3 } as const;
/** The layers of a larger or denser graph take long and do not fit a small panel, so they are not tried there. */
const CROWDED = { nodes: 40, edges: 24, edgesPerNode: 2, areaPerElement: 10_000 } as const;

/** Chooses between layers and a packed layout. An edit keeps the choice while the diagram stays readable. */
export async function arranged(
  graph: DiagramGraph,
  neighbours: ReadonlyMap<string, string>,
  elk: Elk,
  cache: LevelCache,
  frame: Frame,
): Promise<Geometry> {
  const { size, previous, isFixed } = frame;
  const inLayers = async (): Promise<Geometry> => {
    const linked = withNeighbourEdges(graph, neighbours);
    const geometry = await bestGeometry(linked, frame, (orientation, effort) =>
      layeredGeometry(linked, orientation, { elk, cache, frame: size, ...effort }),
    );
    return { ...geometry, edges: geometry.edges.slice(0, graph.edges.length) };
  };
  // The calls of a flow are read in their order, and need room for their numbers.
  if (!isFixed || graph.direction !== 'auto' || graph.flow !== undefined) return inLayers();
  const settings = { frame: size, previous, pause: async (): Promise<void> => elk.pause?.() };
  const kept = await repacked(graph, neighbours, settings);
  if (kept) return kept;
  const [nodes, edges] = [graph.nodes.length, graph.edges.length];
  const isEdit = previous?.geometry.orientation !== undefined && isEditOf(previous.graph, graph);
  const isCrowded = nodes > CROWDED.nodes || edges >= Math.max(CROWDED.edges, CROWDED.edgesPerNode * nodes);
  const peers = peersOf(graph);
  const hasPeers = peers.sets.length > 0;
  const canFit = size.width * size.height >= CROWDED.areaPerElement * (nodes + edges);
  if (isCrowded && !canFit && !isEdit && !hasPeers) return (await packedGeometry(graph, settings)) ?? inLayers();
  const layered = await inLayers();
  const isMeshed = edges >= Math.max(MESHED.edges, MESHED.edgesPerNode * nodes);
  const usual = PACKING[hasPeers ? 'peers' : isMeshed && !isEdit ? 'meshed' : isEdit ? 'afterEdit' : 'atFirst'];
  const ordered = isEdit || isMeshed ? usual : PACKING.ordered;
  const packed = zoomOf(layered, size) < ordered.zoom ? await packedGeometry(graph, settings) : null;
  if (!packed) return layered;
  const { zoom, gain } = keepsReadingOrder(graph, packed, peers, size) ? ordered : usual;
  return zoomOf(layered, size) < zoom && readability(packed, size) > gain * readability(layered, size) ? packed : layered;
}

/** True when a graph has about the same number of nodes as an earlier one, or only further ones. */
function isEditOf(before: DiagramGraph, after: DiagramGraph): boolean {
  const containers = new Map(after.nodes.map(({ id, container }) => [id, container]));
  const isLarger = after.nodes.length <= CROWDED.nodes && before.nodes.every(({ id, container }) => containers.get(id) === container);
  return isLarger || Math.abs(before.nodes.length - after.nodes.length) <= MAX_INSERTED;
}
