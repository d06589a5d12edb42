import { describe, expect, test } from 'vitest';
import { layout, pinFor, snapped, structureOf, type DiagramGraph, type LaidOut } from '../../../../src/features/diagram/index.js';
import { elkInProcess } from '../../../../src/features/diagram/layout/elk-in-process.js';
import { withPins } from '../../../../src/features/diagram/pins/pinned.js';
import type { Pin } from '../../../../src/model/index.js';
import { workspace } from '../../../hosts/cli/run.js';
import { runs } from '../../../support/campaign.js';
import { boxes, crooked, crossing, misplaced } from '../faults.js';
import { edgeOf, nodeOf, randomGraph, seeded, sure } from '../random.js';

const elk = elkInProcess();

const REGION = nodeOf('eu', { container: true });
const SHOP: DiagramGraph = {
  title: 'Shop',
  direction: 'auto',
  nodes: [nodeOf('users'), REGION, nodeOf('api', { parent: 'eu' }), nodeOf('db', { parent: 'eu' }), nodeOf('mail')],
  edges: [edgeOf('users', 'api'), edgeOf('api', 'db'), edgeOf('api', 'mail'), edgeOf('db', 'db')],
};

const pinned = (graph: DiagramGraph, ...pins: Pin[]): DiagramGraph => ({
  ...graph,
  pinSets: [{ level: 'components', direction: null, pins }],
});

function repinned({ graph, geometry }: LaidOut, ...pins: Pin[]): LaidOut {
  return { graph: pinned(graph, ...pins), geometry: withPins(pinned(graph, ...pins), geometry), notice: null };
}

const faultsOf = (laidOut: LaidOut): string[] => [...misplaced(laidOut), ...crossing(laidOut), ...crooked(laidOut, boxes(laidOut))];

describe('a pin', async () => {
  const shop = await layout(SHOP, elk);

  test('counts from the corner of the picture or of its frame, also after a component is added', async () => {
    const larger = { ...SHOP, nodes: [nodeOf('cdn'), ...SHOP.nodes], edges: [edgeOf('cdn', 'users'), ...SHOP.edges] };
    for (const graph of [SHOP, larger]) {
      const laidOut = await layout(pinned(graph, { card: 'mail', x: 900, y: 700 }, { card: 'db', x: 60, y: 300 }), elk);
      const [mail, db, eu] = ['mail', 'db', 'eu'].map((id) => sure(boxes(laidOut).get(id)));
      expect(mail).toMatchObject({ x: 900, y: 700 });
      expect(db).toMatchObject({ x: sure(eu).x + 60, y: sure(eu).y + 300 });
      expect(faultsOf(laidOut)).toEqual([]);
    }
  });

  test('moves no other card and keeps the other edges, without the layout engine', async () => {
    const graph = pinned(SHOP, { card: 'mail', x: 900, y: 700 });
    const broken = { layout: () => Promise.reject(new Error('not needed')) };
    const { geometry, notice } = await layout(graph, broken, new Map(), shop);
    expect([notice, geometry.nodes.slice(0, 4)]).toEqual([null, shop.geometry.nodes.slice(0, 4)]);
    expect(geometry.edges[1]?.points).toEqual(shop.geometry.edges[1]?.points);
    expect(structureOf(graph)).not.toBe(structureOf(SHOP));
  });

  test('of another level has no effect, and a level has its own direction', async () => {
    const pins = [{ card: 'mail', x: 900, y: 700 }];
    const graph: DiagramGraph = { ...SHOP, pinSets: [{ level: 'overview', direction: 'up', pins }] };
    expect((await layout(graph, elk)).geometry).toEqual(shop.geometry);
    expect((await layout({ ...graph, level: 'overview' }, elk)).geometry.orientation?.direction).toBe('up');
  });

  test('displaces an unpinned card, and gives way to an earlier pin', () => {
    const at = { ...sure(pinFor(shop, 0)), card: 'mail' };
    expect(pinFor(repinned(shop, at), 4)).toEqual(at);
    const both = repinned(shop, { ...at, card: 'users' }, at);
    expect(boxes(both).get('users')).toEqual(boxes(shop).get('users'));
    expect([repinned(shop, at), both].flatMap(faultsOf)).toEqual([]);
  });

  test('from a drag puts the card where it was dropped, also beyond the corner of its frame', () => {
    const first = sure(pinFor(shop, 3, { x: -500, y: -400 }));
    const moved = repinned(shop, first);
    const distance = (laidOut: LaidOut, axis: 'x' | 'y'): number =>
      sure(boxes(laidOut).get('db'))[axis] - sure(boxes(laidOut).get('api'))[axis];
    expect(distance(moved, 'x') - distance(shop, 'x')).toBeCloseTo(-500, -0.3);
    expect(distance(moved, 'y') - distance(shop, 'y')).toBeCloseTo(-400, -0.3);
    expect(pinFor(moved, 3, { x: 10, y: 0 })).toEqual({ ...first, x: first.x + 10 });
    expect(faultsOf(moved)).toEqual([]);
  });

  test('for every card and frame changes nothing, and gives the same picture in another direction', async () => {
    const pins = SHOP.nodes.map((_, index) => sure(pinFor(shop, index)));
    expect(repinned(shop, ...pins).geometry).toBe(shop.geometry);
    const turned = await layout({ ...pinned(SHOP, ...pins), direction: 'up' }, elk);
    expect(SHOP.nodes.map((_, index) => pinFor(turned, index))).toEqual(pins);
  });

  test('lines up with a card that is a few pixels away', () => {
    const graph = { ...SHOP, nodes: [nodeOf('a'), nodeOf('b')], edges: [] };
    const nodes = [0, 300].map((x) => ({ x, y: x, width: 100, height: 50 }));
    const laidOut = { graph, geometry: { width: 400, height: 350, nodes, edges: [] }, notice: null };
    expect(snapped(laidOut, 1, { x: 40, y: -295 })).toEqual({ x: 40, y: -300 });
  });
});

test('random pins leave no overlap, no card outside its frame and no edge through a card', { tags: 'release' }, async () => {
  for (let seed = 1; seed <= runs(2, 40); seed++) {
    const [automatic, random] = [await layout(randomGraph(16, seed), elk), seeded(seed)];
    const { nodes } = automatic.graph;
    for (let round = 0; round < 6; round++) {
      const distance = (): number => (random() - 0.5) * 700;
      const pins = nodes.flatMap((_, index) => (random() < 0.25 ? (pinFor(automatic, index, { x: distance(), y: distance() }) ?? []) : []));
      const laidOut = repinned(automatic, ...pins);
      expect(faultsOf(laidOut), `seed ${seed}, round ${round}`).toEqual([]);
      const { width, height, nodes: all } = laidOut.geometry;
      expect(all.filter((box) => box.x < 0 || box.y < 0 || box.x + box.width > width + 0.01 || box.y + box.height > height + 0.01)).toEqual(
        [],
      );
    }
  }
});

test('the command draws the pins of its level or its view', async () => {
  const pictures = [
    ['arranges: components', '', 'u'],
    ['arranges: overview', '--level overview', 'mail'],
    ['arranges: deployment', '--level deployment', 'eu'],
    ['arranges: inside(shop)', '--system shop', 'u'],
    ['include: *', '--view v4', 'u'],
  ] as const;
  const views = pictures.map(
    ([head, , card], index) => `view v${index} { ${head}  pins: [pin(${card}, right: ${700 + index}, down: 600)] }`,
  );
  const design =
    'users u { rate: 1/s }\nregion eu "eu-west-1"\nsystem shop { app_server api { in: eu } }\nsystem mail { app_server post }\nu -> api -> post';
  const { spandrel } = workspace({ 'main.arch': [design, ...views].join('\n') });
  for (const [index, [, options]] of pictures.entries()) {
    const { out } = await spandrel(`diagram main.arch -o - ${options}`.trim());
    expect(out.match(/translate\(70\d 600\)/g), options).toEqual([`translate(${700 + index} 600)`]);
  }
});
