import { describe, expect, test } from 'vitest';
import { layout, pixelRatio, type Box, type DiagramGraph, type DiagramNode } from '../../../../src/features/diagram/index.js';
import { elkInProcess } from '../../../../src/features/diagram/layout/elk-in-process.js';
import { headerGaps, titleWidth } from '../../../../src/features/diagram/layout/headers.js';
import { runs } from '../../../support/campaign.js';
import { boxes, crooked, crossing, misplaced } from '../faults.js';
import { edgeOf, nodeOf, randomGraph, sure } from '../random.js';

const elk = elkInProcess();
const USERS = nodeOf('users', { family: 'edge', icon: 'users' });
const STORE = { family: 'data', icon: 'sql_database' };

async function drawn(graph: DiagramGraph): Promise<(id: string) => Box> {
  const laidOut = await layout(graph, elk);
  expect(laidOut.notice).toBeNull();
  expect([...misplaced(laidOut), ...crossing(laidOut), ...crooked(laidOut, boxes(laidOut))]).toEqual([]);
  return (id) => sure(boxes(laidOut).get(id));
}

describe('the tiers', () => {
  const graph: DiagramGraph = {
    title: '',
    direction: 'down',
    nodes: [
      nodeOf('sessions', STORE),
      nodeOf('psp', { family: 'external' }),
      ...['web', 'api', 'core', 'mail'].map((id) => nodeOf(id)),
      nodeOf('db', STORE),
      USERS,
      { ...USERS, id: 'staff' },
    ],
    edges: ['users web', 'web sessions', 'web psp', 'web api', 'api core', 'api mail', 'staff core', 'core db'].map((ends) =>
      edgeOf(...(ends.split(' ') as [string, string])),
    ),
  };

  test('in layers start with all users, and end with stores and external services', async () => {
    const box = await drawn(graph);
    expect(box('staff').y).toBe(box('users').y);
    expect([box('sessions').y, box('psp').y]).toEqual([box('db').y, box('db').y]);
  });

  test('start with users that are notified, and a cycle runs backwards where it is not a call', async () => {
    const back = [edgeOf('mail', 'users'), edgeOf('db', 'api', { mode: 'reference' }), edgeOf('psp', 'web', { mode: 'async' })];
    const box = await drawn({ ...graph, edges: [...back, ...graph.edges] });
    expect(graph.edges.filter(({ from, to }) => box(to).y <= box(from).y)).toEqual([]);
  });
});

describe.each(['down', 'right'] as const)('two regions, %swards', (direction) => {
  const NAMES = ['web', 'orders', 'search', 'orders_db', 'search_db'];
  const region = (id: string, role: 'primary' | 'standby', names: readonly string[]): DiagramNode[] => [
    nodeOf(id, { container: true, icon: 'region', role }),
    ...names.map((name) => nodeOf(`${id}_${name}`, { parent: id, ...(name.endsWith('db') && STORE) })),
  ];
  const calls = (id: string): DiagramGraph['edges'] => [
    edgeOf('users', `${id}_web`),
    ...['orders', 'search'].flatMap((name) => [edgeOf(`${id}_web`, `${id}_${name}`), edgeOf(`${id}_${name}`, `${id}_${name}_db`)]),
  ];
  // The standby comes first in the source, has longer names, and lists its components in another order.
  const graph: DiagramGraph = {
    title: '',
    direction,
    nodes: [USERS, ...region('far_away', 'standby', NAMES.toReversed()), ...region('a', 'primary', NAMES)],
    edges: [...calls('far_away').toReversed(), ...calls('a'), edgeOf('a_orders_db', 'far_away_orders_db', { mode: 'replication' })],
  };
  const [along, across] = direction === 'down' ? (['y', 'x'] as const) : (['x', 'y'] as const);

  test('stand side by side, the primary first, and are drawn alike', async () => {
    const box = await drawn(graph);
    expect(box('a')[along]).toBe(box('far_away')[along]);
    expect(box('a')[across]).toBeLessThan(box('far_away')[across]);
    const shape = (id: string): Box[] =>
      NAMES.map((name) => box(`${id}_${name}`)).map((each) => ({
        ...each,
        x: each.x - box(`${id}_web`).x,
        y: each.y - box(`${id}_web`).y,
      }));
    expect(shape('far_away')).toEqual(shape('a'));
  });

  test('keep the same order when one has a further component', async () => {
    const nodes = [...graph.nodes, nodeOf('extra', { parent: 'far_away' })];
    const box = await drawn({ ...graph, nodes, edges: [...graph.edges, edgeOf('far_away_web', 'extra')] });
    const side = (id: string): number => Math.sign(box(`${id}_orders`)[across] - box(`${id}_search`)[across]);
    expect(side('far_away')).toBe(side('a'));
    expect(box('a')[across]).toBeLessThan(box('far_away')[across]);
  });
});

test('regions with any contents and edges between them have no overlaps', { tags: 'release' }, async () => {
  for (let seed = 1; seed <= runs(2, 100); seed++) {
    const one = randomGraph(6 + (seed % 14), seed);
    const copy = (id: string): DiagramNode[] => [
      nodeOf(id, { container: true, icon: 'region' }),
      ...one.nodes.map((node) => ({ ...node, id: id + node.id, parent: id + (node.parent ?? '') })),
    ];
    // Some edges lead into the next region.
    const edges = ['a', 'b', 'c'].flatMap((id, at) =>
      one.edges.map(({ from, to, label }, i) => edgeOf(id + from, ((i + at) % 7 === seed % 9 ? 'bca'.charAt(at) : id) + to, { label })),
    );
    await drawn({ title: '', direction: seed % 2 === 0 ? 'down' : 'right', nodes: ['a', 'b', 'c'].flatMap(copy), edges });
  }
});

test('the title of a place has room between the edges that enter it', async () => {
  const cards = ['a', 'b', 'c'].map((id) => nodeOf(id, { parent: 'place' }));
  const place = nodeOf('place', { container: true, title: 'Orders and payments' });
  const edges = cards.map(({ id }) => edgeOf('users', id));
  const graph: DiagramGraph = { title: '', direction: 'down', nodes: [USERS, place, ...cards], edges };
  const { geometry } = await layout(graph, elk);
  const gaps = headerGaps(sure(geometry.nodes[1]), geometry.edges);
  expect(gaps.length).toBeGreaterThan(1);
  expect(Math.max(...gaps.map(({ width }) => width))).toBeGreaterThanOrEqual(titleWidth(place));
});

test('a PNG is enlarged up to the width of a 4K screen, and never reduced', () => {
  expect([800, 2560, 6000].map((width) => pixelRatio({ width, height: 500 }))).toEqual([2, 1.5, 1]);
});
