import { Entry } from '../../base/store.js';
import { layout, type DiagramGraph, type Elk, type LaidOut } from '../../features/diagram/index.js';

/** The result of `layout`. The rows that replace a failed layout are not stored. */
export async function storedLayout(graph: DiagramGraph, elk: Elk): Promise<LaidOut> {
  const entry = Entry.of<LaidOut['geometry']>('layout', () => graph);
  const geometry = entry?.read();
  if (geometry) return { graph, geometry, notice: null };
  const laidOut = await layout(graph, elk);
  if (laidOut.notice === null) entry?.write(laidOut.geometry);
  return laidOut;
}
