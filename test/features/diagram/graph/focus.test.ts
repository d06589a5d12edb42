import { describe, expect, test } from 'vitest';
import {
  collapse,
  placesToCollapse,
  innermostPlaces,
  pathTo,
  contentsOf,
  type DiagramGraph,
} from '../../../../src/features/diagram/index.js';
import { edgeOf, nodeOf, randomGraph } from '../random.js';

const place = (id: string, parent: string | null = null) => nodeOf(id, { container: true, parent });
const GRAPH: DiagramGraph = {
  title: '',
  direction: 'right',
  nodes: [place('r'), place('g', 'r'), nodeOf('a', { parent: 'g' }), nodeOf('b', { parent: 'r' }), nodeOf('u')],
  edges: [edgeOf('u', 'a'), edgeOf('a', 'b'), edgeOf('g', 'b')],
};

describe('a place shown on its own', () => {
  test('contains its contents and the edges between them', () => {
    const part = contentsOf(GRAPH, 'r');
    expect(part.nodes.map(({ id, parent }) => [id, parent])).toEqual([
      ['g', null],
      ['a', 'g'],
      ['b', null],
    ]);
    expect(part.edges.map(({ id }) => id)).toEqual(['a -> b', 'g -> b']);
  });

  test('returns the whole graph when the place is unknown or empty', () => {
    expect(contentsOf(GRAPH, 'nowhere')).toBe(GRAPH);
    expect(contentsOf(GRAPH, 'u')).toBe(GRAPH);
  });

  test('has a path of enclosing places', () => {
    expect(pathTo(GRAPH, 'g').map(({ id }) => id)).toEqual(['r', 'g']);
    expect(pathTo(GRAPH, 'nowhere')).toEqual([]);
  });
});

describe('a large diagram', () => {
  test('collapses inner places first, and outer places when there are still too many nodes', () => {
    expect(placesToCollapse(randomGraph(30, 1)).size).toBe(0);
    for (const size of [140, 320, 700]) {
      const graph = randomGraph(size, 1);
      expect(graph.nodes.length).toBeGreaterThan(120);
      expect(collapse(graph, placesToCollapse(graph)).nodes.length).toBeLessThanOrEqual(120);
    }
  });

  test('collapses the innermost places on request', () => {
    expect([...innermostPlaces(GRAPH)]).toEqual(['g']);
    expect(collapse(GRAPH, innermostPlaces(GRAPH)).nodes.map(({ id }) => id)).toEqual(['r', 'g', 'b', 'u']);
  });

  test('without places stays unchanged', () => {
    const graph = { ...GRAPH, nodes: Array.from({ length: 400 }, (_, index) => nodeOf(`n${index}`)), edges: [] };
    expect(collapse(graph, placesToCollapse(graph)).nodes).toHaveLength(400);
  });
});
