import { describe, expect, test } from 'vitest';
import { elkInProcess } from '../../../../src/features/diagram/layout/elk-in-process.js';
import { centre } from '../../../../src/features/diagram/layout/geometry.js';
import { layout, withSplines, type Box, type Point } from '../../../../src/features/diagram/index.js';
import { randomGraph } from '../random.js';
import { runs } from '../../../support/campaign.js';

const elk = elkInProcess();
const isIn = ({ x, y }: Point, box: Box): boolean => x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height;

/** Distance of a point from a line with closely spaced points. */
function distance(point: Point, line: readonly Point[]): number {
  const each = line.slice(1).map((b, i) => {
    const a = line[i] ?? b;
    const [dx, dy] = [b.x - a.x, b.y - a.y];
    const t = Math.min(1, Math.max(0, ((point.x - a.x) * dx + (point.y - a.y) * dy) / (dx * dx + dy * dy || 1)));
    return Math.hypot(a.x + t * dx - point.x, a.y + t * dy - point.y);
  });
  return Math.min(...each);
}

describe('curved edges', () => {
  for (const [size, seed, direction, tags] of [
    [25, 3, 'right', []],
    [60, 4, 'down', 'release'],
    [runs(40, 120), 5, 'right', 'release'],
  ] as const)
    test(`avoid every card among ${size} components, keep their ends, and pass through their labels`, { tags }, async () => {
      const laidOut = await layout({ ...randomGraph(size, seed), direction }, elk);
      const { graph, geometry } = laidOut;
      const { edges, ...rest } = withSplines(laidOut);
      expect(rest).toEqual({ orientation: geometry.orientation, width: geometry.width, height: geometry.height, nodes: geometry.nodes });
      const cards = geometry.nodes.filter((_, index) => graph.nodes[index]?.container === false);
      let bent = 0;
      edges.forEach(({ points, curve = [], label }) => {
        expect([curve[0], curve.at(-1)]).toEqual([points[0], points.at(-1)]);
        if (curve.length > points.length) bent++;
        // Also checks positions between the points, because a straight segment can be long.
        const along = curve.slice(1).flatMap((b, i) => {
          const a = curve[i] ?? b;
          const steps = Math.ceil(Math.hypot(b.x - a.x, b.y - a.y) / 4) + 1;
          return Array.from({ length: steps }, (_, step) => ({
            x: a.x + ((b.x - a.x) * step) / steps,
            y: a.y + ((b.y - a.y) * step) / steps,
          }));
        });
        expect(cards.filter((card) => along.some((point) => isIn(point, card)))).toEqual([]);
        if (label) expect(distance(centre(label), curve)).toBeLessThan(1.5);
      });
      expect(bent).toBeGreaterThan(edges.length / 4);
    });
});
