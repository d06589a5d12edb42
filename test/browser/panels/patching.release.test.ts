import { build } from 'esbuild';
import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { changeGraph } from '../../../src/features/diagram/graph/change.js';
import {
  atPoint,
  collapse,
  differencesAt,
  HEATS,
  inRows,
  structureOf,
  withDifferences,
  withHeat,
  type DiagramGraph,
  type DiagramNode,
  type LaidOut,
  type RunPlayback,
} from '../../../src/features/diagram/index.js';
import { edgeOf, nodeOf, randomGraph, seeded, sure } from '../../features/diagram/random.js';
import { newPage } from '../../support/browser.js';
import { ROOT } from '../../support/bundle.js';
import { runs } from '../../support/campaign.js';
import type { SceneStep } from './scene-page.js';

const POINTS = 4;
/** Zooms with full cards, with two sizes of large names, and with the map. */
const ZOOMS = [1, 1, 0.6, 0.35, 0.15];

/** A design in the panel, which a user edits, compares and simulates at random. */
class RandomUser {
  readonly #random: () => number;
  readonly #committed: DiagramGraph;
  #design: DiagramGraph;
  #isCompared = false;
  #collapsed: ReadonlySet<string> = new Set();
  #metrics = (graph: DiagramGraph): DiagramGraph => graph;
  #zoom = 1;
  #selected: string | null = null;
  #laidOut: LaidOut | null = null;
  #added = 0;

  constructor(size: number, seed: number) {
    this.#random = seeded(seed);
    const graph = randomGraph(size, seed);
    this.#design = this.#committed = { ...graph, edges: graph.edges.map((edge) => ({ ...edge, rate: 20 })) };
  }

  /** Takes one action. Returns its name and the picture after it. */
  act(): SceneStep & { readonly action: string } {
    const [action, take] = this.#pick(Object.entries(this.#actions()));
    take();
    const changes = { renamed: (id: string) => id, components: new Map([['c1', 'replicas 2 → 3']]), calls: [] };
    const expanded = this.#isCompared ? changeGraph(this.#committed, this.#design, changes) : this.#design;
    const graph = collapse(expanded, this.#collapsed);
    // As in the panel, new metrics keep the geometry.
    if (!this.#laidOut || structureOf(this.#laidOut.graph) !== structureOf(graph)) this.#laidOut = withLabels(inRows(graph));
    const laidOut = { ...this.#laidOut, graph: collapse(this.#metrics(expanded), this.#collapsed) };
    return { action, laidOut, zoom: this.#zoom, selected: this.#selected, settles: this.#random() < 0.7 };
  }

  #actions(): Record<string, () => unknown> {
    const { nodes, edges, title } = this.#design;
    const cards = nodes.filter(({ container }) => !container);
    const [{ id }, other] = [this.#pick(cards), this.#pick(cards)];
    const edit = (change: Partial<DiagramGraph>): unknown => (this.#design = { ...this.#design, ...change });
    const editCard = (change: Partial<DiagramNode>): unknown =>
      edit({ nodes: nodes.map((node) => (node.id === id ? { ...node, ...change } : node)) });
    const [before, after, point] = [this.#run(), this.#run(), Math.floor(this.#random() * POINTS)];
    const heat = this.#pick(HEATS);
    return {
      'add a component': () => edit({ nodes: [...nodes, nodeOf(`new${this.#added++}`, { parent: other.parent, heat: 0.2 })] }),
      'remove a component': () =>
        cards.length > 2 &&
        edit({ nodes: nodes.filter((node) => node.id !== id), edges: edges.filter(({ from, to }) => from !== id && to !== id) }),
      'add a call': () => edit({ edges: [...edges, edgeOf(id, other.id, { id: `call${this.#added++}`, label: 'read', rate: 20 })] }),
      'remove a call': () => edit({ edges: edges.filter(({ from }) => from !== id) }),
      'change a rate': () => edit({ edges: edges.map((edge) => (edge.to === id ? { ...edge, rate: edge.rate === 20 ? 50 : 20 } : edge)) }),
      'change the load': () => editCard({ heat: this.#random(), problem: this.#pick([null, 'warning', 'objective'] as const) }),
      'change the machines': () => editCard({ machines: this.#pick([1, 4]) }),
      'add or remove the title': () => edit({ title: title === '' ? 'Shop' : '' }),
      'compare with the commit': () => (this.#isCompared = true),
      'end the comparison': () => (this.#isCompared = false),
      'play a run': () => (this.#metrics = (graph) => atPoint(graph, after, point)),
      'compare two runs': () => (this.#metrics = (graph) => withDifferences(graph, differencesAt(graph, [before, after], point))),
      'show calculated metrics': () => (this.#metrics = (graph) => withHeat(graph, heat)),
      'collapse or expand': () => (this.#collapsed = new Set(this.#collapsed.size > 0 ? [] : [other.parent ?? ''])),
      select: () => (this.#selected = this.#pick([id, null])),
      zoom: () => (this.#zoom = this.#pick(ZOOMS)),
    };
  }

  #run(): RunPlayback {
    const series = (most: number): number[] => Array.from({ length: POINTS }, () => Math.floor(this.#random() * most));
    const components = this.#design.nodes.flatMap(({ id, container }) =>
      container ? [] : { id, utilisation: series(100).map((percent) => percent / 100), queue: series(8), down: series(1.3) },
    );
    return { title: 'run', step: 1, points: POINTS, faults: [], components, flows: [] };
  }

  #pick<T>(list: readonly T[]): T {
    return list[Math.floor(this.#random() * list.length)] as T;
  }
}

/** Gives the edges of plain rows room for their labels. */
function withLabels({ graph, geometry }: LaidOut): LaidOut {
  const edges = geometry.edges.map((route) => ({ ...route, label: { x: 0, y: 0, ...route.points[0], width: 60, height: 18 } }));
  return { graph, geometry: { ...geometry, edges }, notice: null };
}

let page: Page;

beforeAll(async () => {
  const { outputFiles } = await build({
    absWorkingDir: ROOT,
    entryPoints: ['test/browser/panels/scene-page.ts'],
    bundle: true,
    write: false,
  });
  page = await newPage();
  await page.addScriptTag({ content: sure(outputFiles[0]).text });
});

// From 60 nodes on, a scene draws in slices, and the next diagram can interrupt it.
test.each([
  { size: 6, seeds: runs(6), length: 25 },
  { size: 50, seeds: runs(1), length: 20 },
])('after random edits, comparisons and runs, a patched diagram of $size components equals a new one', async ({ size, seeds, length }) => {
  for (let seed = 1; seed <= seeds; seed++) {
    const user = new RandomUser(size, seed);
    const steps = Array.from({ length }, () => user.act());
    // A text is much faster to send than objects. Steps with one geometry must share it in the page too.
    const shared = steps.map(({ laidOut }) => steps.findIndex((step) => step.laidOut.geometry === laidOut.geometry));
    const mismatch = await page.evaluate(
      ({ text, shared }) => {
        const all = JSON.parse(text) as SceneStep[];
        all.forEach(({ laidOut }, index) => Object.assign(laidOut, { geometry: all[shared[index] ?? index]?.laidOut.geometry }));
        return window.firstMismatch(all);
      },
      { text: JSON.stringify(steps), shared },
    );
    const actions = steps.slice(0, (mismatch?.step ?? 0) + 1).map(({ action }) => action);
    expect(mismatch?.patched, `seed ${seed}: ${actions.join(', ')}`).toEqual(mismatch?.fresh);
    expect(mismatch).toBeNull();
  }
});
