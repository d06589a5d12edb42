import { expect, test } from 'vitest';
import { layout, type DiagramGraph, type Geometry } from '../../../../src/features/diagram/index.js';
import { elkInProcess } from '../../../../src/features/diagram/layout/elk-in-process.js';
import { zoomOf } from '../../../../src/features/diagram/layout/fit.js';
import { peersOf } from '../../../../src/features/diagram/layout/peers.js';
import { keepsReadingOrder } from '../../../../src/features/diagram/packing/reading-order.js';
import { edgeOf, nodeOf } from '../random.js';

const PANEL = { width: 540, height: 770 };

test('readable layers give way to a larger packed layout whose calls run forwards', async () => {
  const stores = ['a', 'b', 'c', 'd'].map((id) => nodeOf(id, { title: `Store of goods ${id}` }));
  const nodes = [nodeOf('u', { icon: 'users' }), nodeOf('api'), ...stores];
  const graph: DiagramGraph = {
    title: '',
    direction: 'auto',
    nodes,
    edges: [edgeOf('u', 'api'), ...stores.map(({ id }) => edgeOf('api', id))],
  };
  const [layers, { geometry }] = await Promise.all(
    [false, true].map((isFixed) => layout(graph, elkInProcess(), new Map(), { size: PANEL, isFixed })),
  );
  expect(zoomOf(layers.geometry, PANEL)).toBeGreaterThan(0.75);
  expect(zoomOf(geometry, PANEL)).toBeGreaterThan(1.1 * zoomOf(layers.geometry, PANEL));
  expect(geometry.cells?.get('u')?.y).toBe(0);
});

test.each([
  ['regions side by side', [0, 0, 0, 1, 1, 0, 1, 1], true],
  ['backward calls', [0, 1, 0, 0, 1, 1, 1, 0], false],
  ['sideways calls', [0, 0, 1, 0, 0, 1, 1, 1], false],
  ['regions that differ', [0, 0, 0, 1, 1, 0, 2, 1], false],
  ['a standby before its primary', [1, 0, 1, 1, 0, 0, 0, 1], false],
])('the reading order with %s', (_, at, isKept) => {
  const nodes = (['primary', 'standby'] as const).flatMap((role) => [
    nodeOf(role, { container: true, icon: 'region', role }),
    ...['web', 'db'].map((name) => nodeOf(`${role}.${name}`, { name, kind: name, parent: role })),
  ]);
  const edges = ['primary', 'standby'].map((role) => edgeOf(`${role}.web`, `${role}.db`));
  const graph: DiagramGraph = { title: '', direction: 'auto', nodes, edges };
  const cells = new Map(
    nodes.filter(({ container }) => !container).map(({ id }, index) => [id, { x: at[2 * index], y: at[2 * index + 1] }]),
  );
  const boxes = nodes.map(({ id }) => ({ x: 0, y: 0, ...(cells.get(id) ?? cells.get(`${id}.web`)), width: 1, height: 1 }));
  const geometry: Geometry = { width: 3, height: 2, nodes: boxes, edges: [], cells };
  expect(keepsReadingOrder(graph, geometry, peersOf(graph), PANEL)).toBe(isKept);
});
