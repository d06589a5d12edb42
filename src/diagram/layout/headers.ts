import type { DiagramNode } from '../graph/graph.js';
import { widthOf } from '../drawing/text.js';
import type { Box, Route } from './geometry.js';
import { CARD, FONT, headingOf, PLACE } from './sizes.js';

/** Distance between a header and an edge beside it. */
const CLEARANCE = 6;

/** A part of the header row of a place, from its left border. */
export interface Gap {
  readonly x: number;
  readonly width: number;
}

/** Width of the icon, the title and the role of a place. The layout keeps this much of the header row free of edges. */
export function titleWidth(node: DiagramNode): number {
  const role = node.role === undefined ? 0 : widthOf(node.role, FONT.detail, 'bold') + FONT.detail + CARD.gap;
  return CARD.padding + PLACE.tile + CARD.gap + widthOf(headingOf(node), FONT.title, 'bold') + role;
}

/** The parts of the header row of a place that no edge crosses, from left to right. */
export function headerGaps({ x, y, width }: Box, routes: readonly Route[]): Gap[] {
  const crossings: number[] = [];
  const middle = y + PLACE.header / 2;
  for (const { points } of routes) {
    points.forEach((point, index) => {
      const next = points[index + 1];
      if (next && (point.y - middle) * (next.y - middle) < 0 && point.x > x && point.x < x + width) crossings.push(point.x - x);
    });
  }
  crossings.sort((a, b) => a - b);
  return [...crossings, width].map((end, index) => {
    const start = crossings[index - 1] ?? 0;
    return { x: start, width: end - start - CLEARANCE };
  });
}

/** Width that a place needs in addition on its left, so that its title fits between the edges. */
export function missingHeaderWidth(node: DiagramNode, box: Box, routes: readonly Route[]): number {
  const [gaps, needed] = [headerGaps(box, routes), titleWidth(node)];
  return gaps.some(({ width }) => width >= needed) ? 0 : Math.ceil(needed - (gaps[0]?.width ?? 0));
}
