import { detailAt } from '../drawing/draw-zoomed-out.js';
import type { DiagramGraph } from '../graph/graph.js';
import { packedGeometry } from '../packing/packed.js';
import { FRAME, readability, SLIDE, zoomOf } from './fit.js';
import type { Geometry } from './geometry.js';
import { layeredGeometry } from './layered.js';
import type { Elk, LevelCache } from './level.js';
import { withNeighbourEdges } from './neighbours.js';
import { bestGeometry, slideGeometry, type LayOut } from './orientation.js';

/** Factor by which a packed layout must be more readable than layers, whose calls all run in one direction. */
const MIN_GAIN = 1.4;

/** Puts a graph into layers. It is packed only when the cards of those would be too small for their names. */
export async function arranged(graph: DiagramGraph, elk: Elk, cache: LevelCache): Promise<Geometry> {
  const linked = withNeighbourEdges(graph);
  const layOut: LayOut = (orientation, isTrial) => layeredGeometry(linked, orientation, { elk, cache, isTrial });
  const frame = graph.isSlide ? SLIDE : FRAME;
  const geometry = await (graph.isSlide ? slideGeometry : bestGeometry)(linked, layOut);
  const layered = { ...geometry, edges: geometry.edges.slice(0, graph.edges.length) };
  // The calls of a flow on its own are read in their order.
  if (graph.direction !== 'auto' || graph.edges.some(({ isNumbered }) => isNumbered) || detailAt(zoomOf(layered, frame)) !== 'map')
    return layered;
  const packed = await packedGeometry(graph, async () => elk.pause?.());
  return packed && readability(packed, frame) > MIN_GAIN * readability(layered, frame) ? packed : layered;
}
