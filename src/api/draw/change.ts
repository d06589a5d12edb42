import { FORMATS, withMarks, type DiagramGraph, type Elk } from '../../features/diagram/index.js';
import { themeOf, type PictureOptions } from './options.js';
import { storedLayout } from './stored-layout.js';

/** Draws the graph of a comparison as SVG. */
export async function drawChange(graph: DiagramGraph, options: Pick<PictureOptions, 'theme'>, elk: Elk): Promise<string> {
  return FORMATS.svg.write(await storedLayout(withMarks(graph), elk), themeOf(options));
}
