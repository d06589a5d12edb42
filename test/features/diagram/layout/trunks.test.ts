import { describe, expect, test } from 'vitest';
import { elkInProcess } from '../../../../src/features/diagram/layout/elk-in-process.js';
import { layout, type DiagramEdge, type DiagramGraph, type Point } from '../../../../src/features/diagram/index.js';
import { boxes, crooked, crossing, misplaced } from '../faults.js';
import { edgeOf, nodeOf, sure } from '../random.js';

const elk = elkInProcess();

/** A graph of callers and callees, with one callee in a separate place. */
const graphOf = (edges: readonly DiagramEdge[]): DiagramGraph => ({
  title: '',
  direction: 'right',
  nodes: [
    nodeOf('a'),
    nodeOf('b'),
    ...Array.from({ length: 8 }, (_, i) => nodeOf(`n${i}`)),
    nodeOf('place', { container: true }),
    nodeOf('far', { parent: 'place' }),
  ],
  edges,
});

async function ends(edges: readonly DiagramEdge[]): Promise<{ readonly starts: Point[]; readonly targets: Point[] }> {
  const laidOut = await layout(graphOf(edges), elk);
  expect(laidOut.notice).toBeNull();
  expect([...misplaced(laidOut), ...crossing(laidOut), ...crooked(laidOut, boxes(laidOut))]).toEqual([]);
  const lines = laidOut.geometry.edges.map(({ points }) => points);
  return { starts: lines.map((points) => sure(points[0])), targets: lines.map((points) => sure(points.at(-1))) };
}
const different = (points: readonly Point[]): number => new Set(points.map(({ x, y }) => `${x} ${y}`)).size;
const called = ['n0', 'n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7', 'far'];

describe('many edges at one card', () => {
  test('share their start and branch on the way', async () => {
    const { starts, targets } = await ends(called.map((to) => edgeOf('a', to)));
    expect([different(starts), different(targets)]).toEqual([1, 9]);
  });

  test('share their end', async () => {
    const { starts, targets } = await ends(called.map((from) => edgeOf(from, 'a')));
    expect([different(starts), different(targets)]).toEqual([9, 1]);
  });

  test('stay separate when they are few, of different modes, or have different labels', async () => {
    expect(different((await ends(called.slice(0, 7).map((to) => edgeOf('a', to)))).starts)).toBe(7);
    const mixed = called.map((to, i) => edgeOf('a', to, { mode: i % 2 === 0 ? 'sync' : 'async' }));
    expect(different((await ends(mixed)).starts)).toBe(9);
    expect(different((await ends(called.map((to) => edgeOf('a', to, { label: `read ${to}` })))).starts)).toBe(9);
  });

  test('share their start when all have the same label', async () => {
    expect(different((await ends(called.map((to) => edgeOf('a', to, { label: 'read' })))).starts)).toBe(1);
  });

  test('never share both ends, so that each edge can be followed', async () => {
    const both = ['a', 'b'].flatMap((from) => called.slice(0, 8).map((to) => edgeOf(from, to)));
    const { starts, targets } = await ends(both);
    expect([different(starts), different(targets)]).toEqual([2, 16]);
  });
});
