import { webAddress } from '../../../model/index.js';
import { drawable } from '../drawing/text.js';
import type { DiagramNode } from '../graph/graph.js';

/** The documentation of a node for other tools. A text is empty when the node does not have it. */
export interface NodeAbout {
  readonly description: string;
  readonly technology: string;
  /** The first http or https link. The other tools allow one link for each shape. */
  readonly url: string;
  /** The description and each link, for a tooltip. */
  readonly lines: readonly string[];
}

export function aboutOf({ about: { description = '', technology = '', links = [] } = {} }: DiagramNode): NodeAbout {
  return {
    description: drawable(description),
    technology: drawable(technology),
    url: links.flatMap(({ address }) => webAddress(address) ?? [])[0] ?? '',
    lines: [description, ...links.map(({ name, address }) => `${name}: ${address}`)].map(drawable).filter((line) => line !== ''),
  };
}
