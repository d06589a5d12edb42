import { beforeAll, describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { centre, forSlide, graphOf, layout, LIGHT, overlap, pinFor, render, structureOf } from '../../../../src/features/diagram/index.js';
import { withFlow, withHidden, withTilesKept } from '../../../../src/features/diagram/index.js';
import type { Box, DiagramGraph, Elk, LaidOut } from '../../../../src/features/diagram/index.js';
import { elkInProcess } from '../../../../src/features/diagram/layout/elk-in-process.js';
import { countCrossings } from '../../../../src/features/diagram/layout/geometry.js';
import { architecture } from '../../../language/reading.js';
import { runs } from '../../../support/campaign.js';
import { boxes, confusable, crooked, crossing, misplaced } from '../faults.js';
import { PUBLISHING } from '../publishing.js';
import { edgeOf, nodeOf, randomGraph, sure } from '../random.js';

const DESIGN = await architecture(PUBLISHING);
const GRAPH = graphOf(DESIGN, { results: solveArchitecture(DESIGN), findings: [], view: null });
const PATH = ['readers', 'entry', 'web', 'pages'];
/** Tiles need no engine. A layout that asks for one has a notice. */
const NO_ENGINE: Elk = { layout: () => Promise.reject(new Error('no engine')) };

const boxIn = (laidOut: LaidOut, id: string): Box => sure(boxes(laidOut).get(id));

function faultsOf(laidOut: LaidOut): string[] {
  const labels = laidOut.geometry.edges.flatMap(({ label }) => label ?? []);
  const covered = labels.filter((label, index) => labels.slice(index + 1).some((other) => overlap(label, other)));
  const lines = [...crossing(laidOut), ...crooked(laidOut, boxes(laidOut)), ...confusable(laidOut)];
  return [...(laidOut.notice ? [laidOut.notice.text] : []), ...misplaced(laidOut), ...lines, ...covered.map(() => 'labels overlap')];
}

describe.each([
  { frame: 'a slide', graph: forSlide(GRAPH), along: 'x', across: 'y', size: { width: 1600, height: 900 }, zoom: 0.95 },
  { frame: 'a tall panel', graph: GRAPH, along: 'y', across: 'x', size: { width: 690, height: 735 }, zoom: 0.55 },
] as const)('tiles in $frame', ({ graph, along, across, size, zoom }) => {
  let laidOut: LaidOut;
  beforeAll(async () => {
    laidOut = await layout(graph, NO_ENGINE);
  });

  test('have no overlaps, at most one crossing, and a label on every edge', () => {
    expect(faultsOf(laidOut)).toEqual([]);
    expect(countCrossings(laidOut.geometry.edges)).toBeLessThanOrEqual(1);
    expect(laidOut.geometry.edges.filter(({ label }) => !label)).toEqual([]);
  });

  test('fill the frame at a zoom that keeps the icons', () => {
    const { width, height } = render(laidOut, LIGHT).attributes;
    const zooms = [size.width / Number(width), size.height / Number(height)];
    expect(Math.min(...zooms)).toBeGreaterThan(zoom);
    expect(Math.min(...zooms) / Math.max(...zooms)).toBeGreaterThan(0.75);
  });

  test('have the busiest path on one straight line, and no store before its caller', () => {
    const line = centre(boxIn(laidOut, 'readers'))[across];
    const routes = PATH.slice(1).map((to, at) => laidOut.geometry.edges[graph.edges.findIndex(({ id }) => id === `${PATH[at]} -> ${to}`)]);
    expect(routes.map((route) => route?.points.map((point) => point[across]))).toEqual(routes.map(() => [line, line]));
    const position = (id: string): number => centre(boxIn(laidOut, id))[along];
    const stores = new Set(['pages', 'db', 'words', 'files', 'archive', 'sent']);
    expect(graph.edges.filter(({ from, to }) => stores.has(to) && position(to) < position(from))).toEqual([]);
  });

  test('have the background work on one side of the busiest path', () => {
    const side = (id: string): number => Math.sign(centre(boxIn(laidOut, id))[across] - centre(boxIn(laidOut, 'web'))[across]);
    expect(['jobs', 'mailer', 'archive', 'sent'].map(side)).toEqual([1, 1, 1, 1]);
  });

  test('are the same each time, and keep their cells when a component is added', async () => {
    expect((await layout(graph, NO_ENGINE)).geometry).toEqual(laidOut.geometry);
    const nodes = [...graph.nodes, nodeOf('added', { parent: 'eu' })];
    const edited = await layout({ ...graph, nodes, edges: [...graph.edges, edgeOf('finder', 'added')] }, NO_ENGINE, new Map(), laidOut);
    expect(faultsOf(edited)).toEqual([]);
    const cells = new Set(edited.geometry.tiling?.cells.map((cell) => JSON.stringify(cell)));
    expect(sure(laidOut.geometry.tiling).cells.filter((cell) => !cells.has(JSON.stringify(cell))).length).toBeLessThanOrEqual(2);
  });

  test('stay where they are when the first card is pinned', async () => {
    const index = graph.nodes.findIndex(({ id }) => id === 'authors');
    const pins = withTilesKept(laidOut, [sure(pinFor(laidOut, index, { x: 0, y: 5 }) ?? undefined)]);
    const pinned = await layout({ ...GRAPH, pinSets: [{ level: null, direction: null, pins }] }, elkInProcess());
    const position = (of: LaidOut, id: string): number[] =>
      (['x', 'y'] as const).map((axis) => boxIn(of, id)[axis] - boxIn(of, 'web')[axis]);
    const distance = (id: string): number => Math.hypot(...position(pinned, id).map((at, axis) => at - sure(position(laidOut, id)[axis])));
    expect(graph.nodes.filter(({ id }) => distance(id) > 2).map(({ id }) => id)).toEqual(['authors']);
  });
});

test('tiles of generated graphs with nested places have no overlapping cards, frames, lines or labels', { tags: 'release' }, async () => {
  const [count, faults]: [number, string[]] = [runs(4, 150), []];
  for (let seed = 1; seed <= count; seed++) {
    const graph = randomGraph(12 + ((5 * seed) % 19), seed);
    const edges = graph.edges.flatMap((edge, index) => (edge.from === edge.to ? [] : { ...edge, rate: 1 + ((index * seed) % 7) }));
    const laidOut = await layout({ ...graph, direction: 'auto', edges, ...(seed % 2 === 0 && { isSlide: true }) }, NO_ENGINE);
    faults.push(...faultsOf(laidOut).map((fault) => `${seed}: ${fault}`));
  }
  expect(faults).toEqual([]);
});

test('a written direction and pins keep a design in layers, also on a slide', async () => {
  const [elk, cache] = [elkInProcess(), new Map()];
  const pinSets = [{ level: 'components', direction: 'down' as const, pins: [{ card: 'authors', x: 0, y: 0 }] }];
  for (const graph of [
    { ...GRAPH, direction: 'down' as const },
    { ...GRAPH, pinSets },
  ]) {
    expect(forSlide(graph)).toBe(graph);
    expect((await layout(graph, elk, cache)).geometry.orientation?.direction).toBe('down');
  }
});

test('only another busiest path makes new rates a reason for a layout', () => {
  const withRates = (rateOf: (to: string, rate: number) => number): DiagramGraph => ({
    ...GRAPH,
    edges: GRAPH.edges.map((edge) => ({ ...edge, rate: rateOf(edge.to, edge.rate ?? 0) })),
  });
  expect(structureOf(withRates((_, rate) => 3 * rate))).toBe(structureOf(GRAPH));
  expect(structureOf(withFlow(GRAPH, 'save'))).toBe(structureOf(GRAPH));
  expect(structureOf(withRates((to, rate) => (to === 'finder' ? 999 : rate)))).not.toBe(structureOf(GRAPH));
});

test('a picture without metrics has the same straight path', async () => {
  const laidOut = await layout(forSlide(withHidden(GRAPH, { metrics: true, findings: true })), NO_ENGINE);
  expect(new Set(PATH.map((id) => centre(boxIn(laidOut, id)).y)).size).toBe(1);
});

test('a pause that fails ends the search, as for a diagram that an edit has replaced', async () => {
  let pauses = 0;
  const pause = (): Promise<void> => (++pauses < 5 ? Promise.resolve() : Promise.reject(new Error('outdated')));
  expect((await layout(GRAPH, { ...NO_ENGINE, pause })).notice?.text).toContain('outdated');
  expect(pauses).toBe(5);
});
