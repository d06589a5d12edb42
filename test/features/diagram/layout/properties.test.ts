import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { loadArchitecture } from '../../../../language/index.js';
import {
  atLevel,
  detailAt,
  graphOf,
  layout,
  openingLevel,
  pathTo,
  structureOf,
  withFlow,
  withMarks,
} from '../../../../src/features/diagram/index.js';
import type { Box, DiagramEdge, DiagramGraph, DiagramNode, LaidOut, LevelCache } from '../../../../src/features/diagram/index.js';
import { elkInProcess } from '../../../../src/features/diagram/layout/elk-in-process.js';
import { zoomOf } from '../../../../src/features/diagram/layout/fit.js';
import { peersOf } from '../../../../src/features/diagram/layout/peers.js';
import { runs } from '../../../support/campaign.js';
import { boxes, crooked, crossing, misplaced } from '../faults.js';
import { edgeOf, nodeOf, randomGraph, seeded, sure } from '../random.js';
import { services } from '../../../language/reading.js';

const EXAMPLES = new URL('../../../../examples/', import.meta.url);
const elk = elkInProcess();
const cache: LevelCache = new Map();

/** Pins keep a design of any size in layers. */
const IN_LAYERS = { pinSets: [{ level: null, direction: null, pins: [] }] };

/** An example at the level with which the panel opens it. */
async function example(name: string): Promise<DiagramGraph> {
  const text = readFileSync(new URL(name, EXAMPLES), 'utf8');
  const { architecture } = await loadArchitecture(services, { uri: `file:///${name}`, text });
  const graph = withMarks(graphOf(sure(architecture ?? undefined), { results: null, findings: [], view: null }));
  return { ...atLevel(graph, openingLevel(graph)), ...IN_LAYERS, title: name };
}

/** Users and a random region. An even seed adds a standby, and each region lacks a card and some edges of the other. */
function generated(seed: number): DiagramGraph {
  const [random, contents] = [seeded(seed), randomGraph(6 + ((3 * seed) % 10), seed)];
  const roles = seed % 2 === 0 ? (['standby', 'primary'] as const) : (['primary'] as const);
  const nodes = roles.flatMap((role, at): DiagramNode[] => [
    nodeOf(role, { container: true, icon: 'region', role }),
    ...contents.nodes.flatMap((node) =>
      node.id === `c${2 + at}` ? [] : { ...node, id: role + node.id, parent: role + (node.parent ?? '') },
    ),
  ]);
  const edges = roles.flatMap((role) => [
    edgeOf('users', `${role}c0`, { flows: ['f'] }),
    ...contents.edges.flatMap(({ from, to, mode, label }) => (random() < 0.1 ? [] : edgeOf(role + from, role + to, { mode, label }))),
  ]);
  edges.push(edgeOf('primaryc4', 'standbyc4', { mode: 'replication' }));
  nodes.push(nodeOf('users', { icon: 'users' }));
  const ids = new Set(nodes.map(({ id }) => id));
  return {
    title: `seed ${seed}`,
    direction: 'auto',
    ...IN_LAYERS,
    nodes,
    edges: edges.filter(({ from, to }) => ids.has(from) && ids.has(to)),
  };
}

/** The innermost frame around both ends of an edge, and its two children that hold them. */
function frameOf(graph: DiagramGraph, edge: DiagramEdge): Record<'frame' | 'from' | 'to', string | undefined> {
  const [from, to] = [pathTo(graph, edge.from), pathTo(graph, edge.to)];
  const shared = from.filter((node) => node.container && to.includes(node)).length;
  return { frame: from[shared - 1]?.id, from: from[shared]?.id, to: to[shared]?.id };
}

function isBefore(laidOut: LaidOut, one: string, other: string): boolean {
  const [a, b] = [sure(boxes(laidOut).get(one)), sure(boxes(laidOut).get(other))];
  return sure(laidOut.geometry.orientation).direction === 'down' ? a.y + a.height <= b.y : a.x + a.width <= b.x;
}

function reachable<T>(start: T, arrows: readonly Record<'from' | 'to', T>[]): Set<T> {
  const seen = new Set([start]);
  for (const id of seen) for (const { from, to } of arrows) if (from === id) seen.add(to);
  return seen;
}

for (const source of ['examples', 'seeded designs'])
  describe(`in the layers of the ${source}`, { tags: source === 'examples' ? 'release' : [] }, () => {
    const all: LaidOut[] = [];
    const faults = (of: (laidOut: LaidOut) => string[]): string[] =>
      all.flatMap((each) => of(each).map((text) => `${each.graph.title}: ${text}`));

    beforeAll(async () => {
      const files = readdirSync(EXAMPLES).filter((name) => name.endsWith('.arch'));
      if (source === 'examples') for (const name of files) all.push(await layout(await example(name), elk, cache));
      else for (let seed = 1; seed <= runs(4, 80); seed++) all.push(await layout(generated(seed), elk, cache));
    }, 600_000);

    test('nothing overlaps', () => {
      expect(faults(({ notice }) => (notice ? [notice.text] : []))).toEqual([]);
      expect(faults((each) => [...misplaced(each), ...crossing(each), ...crooked(each, boxes(each))])).toEqual([]);
    });

    test('users come before every card that is connected to them', () => {
      const early = faults((each) => {
        const { nodes, edges } = each.graph;
        const links = edges.flatMap(({ from, to }) => [edgeOf(from, to), edgeOf(to, from)]);
        const users = nodes.filter(({ icon, parent }) => icon === 'users' && parent === null);
        return users.flatMap(({ id }) => [...reachable(id, links)].filter((other) => isBefore(each, other, id)));
      });
      expect(early).toEqual([]);
    });

    test('a call runs forwards, unless it closes a cycle or connects regions side by side', () => {
      const backwards = faults((each) => {
        const { graph } = each;
        const calls = graph.edges.flatMap((edge) =>
          edge.mode === 'sync' || edge.mode === 'async' ? { edge, ...frameOf(graph, edge) } : [],
        );
        const peers = peersOf(graph).sets.flatMap((set) => set.map((region) => graph.nodes[region]?.id));
        // A cycle in one region also turns the call of its mirror.
        const plain = (id: string | undefined): string | undefined => id?.replace(/^(primary|standby)(?=\w\d)/, '');
        const arrows = calls.map(({ from, to }) => ({ from: plain(from), to: plain(to) }));
        return calls
          .filter(
            ({ from, to }) => from && to && !(peers.includes(from) && peers.includes(to)) && !reachable(plain(to), arrows).has(plain(from)),
          )
          .flatMap(({ edge }) => (isBefore(each, edge.from, edge.to) ? [] : edge.id));
      });
      expect(backwards).toEqual([]);
    });

    test('an edge stays within the frame that holds both of its ends', () => {
      const outside = faults((each) =>
        each.graph.edges.flatMap((edge, index) => {
          const box = boxes(each).get(frameOf(each.graph, edge).frame ?? '');
          const { points } = sure(each.geometry.edges[index]);
          return box && points.some(({ x, y }) => x < box.x || y < box.y || x > box.x + box.width || y > box.y + box.height) ? edge.id : [];
        }),
      );
      expect(outside).toEqual([]);
    });

    test('a standby stands beside its primary and mirrors it', () => {
      const pairs = all.filter(({ graph }) => graph.nodes.some(({ role }) => role === 'standby'));
      expect(pairs.length).toBeGreaterThan(1);
      for (const { graph, geometry } of pairs) {
        const frame = (role: string): Box => sure(geometry.nodes[graph.nodes.findIndex((node) => node.role === role)]);
        const [x, y] = [frame('standby').x - frame('primary').x, frame('standby').y - frame('primary').y];
        expect([Math.sign(x), Math.sign(y)], graph.title).toEqual(geometry.orientation?.direction === 'down' ? [1, 0] : [0, 1]);
        const { models } = peersOf(graph);
        expect(models.size, graph.title).toBeGreaterThan(1);
        for (const [twin, model] of models) {
          const box = sure(geometry.nodes[model]);
          expect(geometry.nodes[twin], graph.title).toEqual({ ...box, x: box.x + x, y: box.y + y });
        }
      }
    });

    test('neither the previous diagram nor the direction that a pin stores moves a card', async () => {
      for (const [index, { graph, geometry }] of all.entries()) {
        const pinSets = [{ level: null, direction: sure(geometry.orientation).direction, pins: [] }];
        expect((await layout({ ...graph, pinSets }, elk, cache, all.at(index - 1))).geometry, graph.title).toEqual(geometry);
      }
    });

    test('a flow is highlighted on the same arrangement', () => {
      const flows = all.flatMap(({ graph }) => [...new Set(graph.edges.flatMap((edge) => edge.flows))].map((flow) => ({ graph, flow })));
      expect(flows.length).toBeGreaterThan(3);
      for (const { graph, flow } of flows) {
        const shown = withFlow(graph, flow);
        expect(structureOf(shown), graph.title).toBe(structureOf(graph));
        expect(shown.edges.map(({ isAside }) => !isAside)).toEqual(graph.edges.map((edge) => edge.flows.includes(flow)));
      }
    });

    if (source === 'examples') {
      test('every name is legible at half width', () => {
        expect(faults(({ geometry }) => (detailAt(zoomOf(geometry)) === 'map' ? ['too small'] : []))).toEqual([]);
      });
    }
  });
