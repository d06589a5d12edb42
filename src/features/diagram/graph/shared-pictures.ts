import type { DiagramGraph } from './graph.js';

/** Replaces each repeated picture with `#` and the index of its first node, so that a message contains it once. */
export function withSharedPictures(graph: DiagramGraph): DiagramGraph {
  const first = new Map<string, number>();
  const nodes = graph.nodes.map((node, index) => {
    if (node.picture === undefined) return node;
    const known = first.get(node.picture);
    if (known === undefined) first.set(node.picture, index);
    return known === undefined ? node : { ...node, picture: `#${known}` };
  });
  return { ...graph, nodes };
}

/** Reverses `withSharedPictures`. */
export function withOwnPictures(graph: DiagramGraph): DiagramGraph {
  const nodes = graph.nodes.map((node) =>
    node.picture?.startsWith('#') ? { ...node, picture: graph.nodes[Number(node.picture.slice(1))]?.picture ?? '' } : node,
  );
  return { ...graph, nodes };
}
