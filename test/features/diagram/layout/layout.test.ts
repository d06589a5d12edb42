import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { elkInProcess } from '../../../../src/features/diagram/layout/elk-in-process.js';
import {
  graphOf,
  layout,
  MAX_NODES,
  overlap,
  render,
  toSvgText,
  LIGHT,
  type DiagramGraph,
  type LevelCache,
  type Box,
} from '../../../../src/features/diagram/index.js';
import { boxes, crooked, crossing, misplaced } from '../faults.js';
import { edgeOf, nodeOf, randomGraph, seeded, sure } from '../random.js';
import { SHOP, SHOP_RESULTS } from '../shop.js';
import { runs } from '../../../support/campaign.js';

const elk = elkInProcess();
const shop = graphOf(SHOP, { results: SHOP_RESULTS, findings: [], view: null });
/** Two tests lay out the shop in each direction. */
const directions: LevelCache = new Map();

describe('the layout', () => {
  for (const direction of ['right', 'down', 'left', 'up'] as const) {
    test(`of the shop with the direction ${direction} has no overlaps`, async () => {
      const laidOut = await layout({ ...shop, direction }, elk, directions);
      expect(laidOut.notice).toBeNull();
      expect(misplaced(laidOut)).toEqual([]);
      expect(crossing(laidOut)).toEqual([]);
      expect(crooked(laidOut, boxes(laidOut))).toEqual([]);
    });
  }

  test('draws calls in the requested direction', async () => {
    const at = async (direction: DiagramGraph['direction']): Promise<[Box, Box]> => {
      const all = boxes(await layout({ ...shop, direction }, elk, directions));
      return [sure(all.get('shoppers')), sure(all.get('orders'))];
    };
    const [[a, b], [c, d], [e, f]] = await Promise.all([at('right'), at('down'), at('left')]);
    expect(a.x).toBeLessThan(b.x);
    expect(c.y).toBeLessThan(d.y);
    expect(e.x).toBeGreaterThan(f.x);
  });

  test('puts a card without edges next to the card before it in the source', async () => {
    const nodes = ['a', 'b', 'added', 'c', 'd'].map((id) => nodeOf(id));
    const laidOut = await layout(
      { title: '', direction: 'auto', nodes, edges: [edgeOf('a', 'b'), edgeOf('b', 'c'), edgeOf('c', 'd')] },
      elk,
    );
    expect(laidOut.geometry.edges).toHaveLength(3);
    expect(sure(boxes(laidOut).get('added')).y).toBe(sure(boxes(laidOut).get('c')).y);
  });

  test('of many callees is narrowed to fit a tall frame', async () => {
    const callees = Array.from({ length: 5 }, (_, i) => nodeOf(`n${i}`));
    const chain = ['a', 'b', 'c', 'd'].map((id) => nodeOf(id));
    const edges = [edgeOf('a', 'b'), edgeOf('b', 'c'), edgeOf('c', 'd'), ...callees.map(({ id }) => edgeOf('d', id))];
    const size = { width: 690, height: 735 };
    const laidOut = await layout({ title: '', direction: 'auto', nodes: [...chain, ...callees], edges }, elk);
    expect(laidOut.geometry.width).toBeLessThan(size.width);
    expect([...misplaced(laidOut), ...crossing(laidOut), ...crooked(laidOut, boxes(laidOut))]).toEqual([]);
  });

  test('of a tree has each caller in the middle of its callees', async () => {
    const nodes = ['a', 'b', 'c', 'd'].map((id) => nodeOf(id));
    const edges = [edgeOf('a', 'b'), edgeOf('b', 'c'), edgeOf('b', 'd')];
    const { geometry } = await layout({ title: '', direction: 'down', nodes, edges }, elk);
    for (const { x, width } of geometry.nodes.slice(0, 2)) expect(x + width / 2).toBeCloseTo(geometry.width / 2, 0);
  });

  test('is deterministic, with and without a cache', async () => {
    const cache = new Map() as LevelCache;
    await layout(randomGraph(12, 5), elk, cache);
    const drawn = async (): Promise<string> => toSvgText(render(await layout(shop, elkInProcess()), LIGHT));
    const cached = toSvgText(render(await layout(shop, elk, cache), LIGHT));
    expect(await drawn()).toBe(cached);
    expect(toSvgText(render(await layout(shop, elk, cache), LIGHT))).toBe(cached);
  });

  test('does not change when only metrics change', async () => {
    const calm = {
      ...shop,
      nodes: shop.nodes.map((node) => ({
        ...node,
        heat: node.heat === null ? null : 0.01,
        badges: node.badges.map((badge) => ({ ...badge, text: '1ms' })),
      })),
    };
    expect((await layout(calm, elk)).geometry).toEqual((await layout(shop, elk)).geometry);
  });

  test('lays out only the changed places after an edit', { tags: 'release' }, async () => {
    const graph = randomGraph(40, 3);
    const places = new Set<string>();
    const counting = {
      layout: (input: Parameters<typeof elk.layout>[0]): ReturnType<typeof elk.layout> => {
        // A place can be laid out with several options.
        const [place] = input.children ?? [];
        places.add(JSON.stringify([place?.children, place?.ports, place?.edges]));
        return elk.layout(input);
      },
    };
    const cache = new Map() as LevelCache;
    await layout(graph, counting, cache);
    const first = places.size;
    await layout(
      { ...graph, nodes: graph.nodes.map((node) => (node.id === 'c0' ? { ...node, title: 'A title that is a good deal longer' } : node)) },
      counting,
      cache,
    );
    expect(first).toBeGreaterThan(5);
    // The place of the component, its region, and the outermost level.
    expect(places.size - first).toBeLessThanOrEqual(3);
  });

  test('reserves no room for labels with only a rate, and places them where they cover nothing', async () => {
    for (const direction of ['right', 'down'] as const) {
      const graph = { ...randomGraph(runs(25, 60), 8), direction };
      const plain = { ...graph, edges: graph.edges.map((edge) => ({ ...edge, label: null })) };
      const rated = { ...graph, edges: plain.edges.map((edge) => ({ ...edge, label: '', rate: 120 })) };
      const [without, laidOut] = [await layout(plain, elk), await layout(rated, elk)];
      expect(laidOut.geometry.nodes).toEqual(without.geometry.nodes);
      const labels = laidOut.geometry.edges.flatMap(({ label }) => label ?? []);
      expect(labels.length).toBeGreaterThan(graph.edges.length / 4);
      expect(crossing(laidOut)).toEqual([]);
      labels.forEach((label, i) => {
        expect(labels.slice(i + 1).filter((other) => overlap(label, other))).toEqual([]);
      });
    }
  });

  test('draws edges between a place and its contents, and from a component to itself', async () => {
    const nodes = [
      nodeOf('p', { container: true }),
      nodeOf('a', { parent: 'p' }),
      nodeOf('q', { container: true, parent: 'p' }),
      nodeOf('b', { parent: 'q' }),
    ];
    const edges = [edgeOf('p', 'b'), edgeOf('b', 'p'), edgeOf('a', 'a'), edgeOf('p', 'p'), edgeOf('a', 'q'), edgeOf('q', 'b')];
    const laidOut = await layout({ title: '', direction: 'right', nodes, edges }, elk);
    expect(laidOut.notice).toBeNull();
    expect(crooked(laidOut, boxes(laidOut))).toEqual([]);
  });

  test('ignores edges with unknown ends and unknown parents', async () => {
    const graph: DiagramGraph = { title: '', direction: 'down', nodes: [nodeOf('a', { parent: 'gone' })], edges: [edgeOf('a', 'nowhere')] };
    const { geometry, notice } = await layout(graph, elk);
    expect(notice).toBeNull();
    expect(geometry.edges).toEqual([{ points: [], label: null }]);
  });
});

describe('random graphs', () => {
  for (const [size, seed] of [
    [5, 1],
    [12, 2],
    [25, 3],
    [60, 4],
    [120, 5],
  ] as const) {
    test(
      `${size} components have no overlaps, stay in their places, and no edge crosses a card`,
      { tags: size > 25 ? 'release' : [] },
      async () => {
        const laidOut = await layout({ ...randomGraph(size, seed), direction: seed % 2 === 0 ? 'down' : 'right' }, elk);
        expect(laidOut.notice).toBeNull();
        expect(misplaced(laidOut)).toEqual([]);
        expect(crossing(laidOut)).toEqual([]);
        expect(crooked(laidOut, boxes(laidOut))).toEqual([]);
      },
    );
  }

  test('of any shape never throw, and have finite positions and a drawing', { tags: 'release' }, async () => {
    const name = fc.constantFrom('a', 'b', 'c', 'd', '__proto__', 'constructor', '', 'é\u0000', '<b>');
    const node = fc.record({
      id: name,
      parent: fc.option(name),
      container: fc.boolean(),
      title: fc.option(fc.string({ unit: 'binary', maxLength: 40 })),
    });
    const edge = fc.record({
      from: name,
      to: name,
      mode: fc.constantFrom('sync', 'async', 'reference'),
      label: fc.option(fc.string({ unit: 'binary', maxLength: 20 })),
    });
    const direction = fc.constantFrom('right', 'down', 'left', 'up', 'auto');
    await fc.assert(
      fc.property(
        fc.uniqueArray(node, { selector: (each) => each.id }),
        fc.array(edge, { maxLength: 12 }),
        direction,
        async (nodes, edges, way) => {
          const graph = {
            title: 't',
            direction: way,
            nodes: nodes.map(({ id, ...more }) => nodeOf(id, more)),
            edges: edges.map(({ from, to, ...more }) => edgeOf(from, to, more)),
          } as DiagramGraph;
          const laidOut = await layout(graph, elk);
          const numbers = laidOut.geometry.nodes.flatMap((box) => [box.x, box.y, box.width, box.height]);
          expect(numbers.every(Number.isFinite)).toBe(true);
          expect(toSvgText(render(laidOut, LIGHT))).not.toMatch(/NaN|undefined|Infinity/);
          // Malformed graphs (a place after its contents) are drawn too; none may fall back to rows.
          expect(laidOut.notice).toBeNull();
        },
      ),
      { numRuns: runs(40), seed: 7 },
    );
  });
});

describe('limits and failures of the engine', () => {
  const failing = { layout: () => Promise.reject(new Error('Maximum call stack size exceeded')) };

  test('a failure puts all components into rows without overlaps, with a notice', async () => {
    for (const graph of [shop, randomGraph(60, 9)]) {
      const laidOut = await layout(graph, failing);
      expect(laidOut.notice?.kind).toBe('simplified');
      expect(misplaced(laidOut)).toEqual([]);
    }
  });

  test('a response without positions puts all components into rows', async () => {
    const silent = { layout: (input: Parameters<typeof elk.layout>[0]) => Promise.resolve(input) };
    expect((await layout(shop, silent)).notice?.kind).toBe('simplified');
  });

  test('a graph with more than 5,000 components is declined, and the drawing contains the message', async () => {
    const nodes = Array.from({ length: MAX_NODES + 1 }, (_, i) => nodeOf(`n${i}`));
    const laidOut = await layout({ title: 'Huge', direction: 'right', nodes, edges: [] }, elk);
    expect(laidOut.notice).toMatchObject({ kind: 'declined' });
    expect(toSvgText(render(laidOut, LIGHT))).toContain('5,001 components are too many for one diagram');
  });

  test('5,000 components are drawn', { tags: 'release' }, async () => {
    const random = seeded(1);
    const nodes = [
      ...Array.from({ length: 50 }, (_, i) => nodeOf(`p${i}`, { container: true })),
      ...Array.from({ length: MAX_NODES - 50 }, (_, i) => nodeOf(`n${i}`, { parent: `p${i % 50}` })),
    ];
    const edges = nodes
      .slice(50)
      .flatMap((node, i) => (i < 50 ? [] : [edgeOf(`n${i - 50}`, node.id)]))
      .filter(() => random() < 0.2);
    const laidOut = await layout({ title: '', direction: 'right', nodes, edges }, elk);
    expect(laidOut.notice).toBeNull();
    expect(misplaced(laidOut)).toEqual([]);
  });
});
