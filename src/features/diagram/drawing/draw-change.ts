/** The marks of a change. Each has its own colour, shape and sign, so that none depends on colour alone. */
import type { ChangeMark } from '../graph/graph.js';
import type { Box, LaidOut, Point, Route } from '../layout/geometry.js';
import { FONT } from '../layout/sizes.js';
import { element, layer, round, textElement, type SvgElement } from './svg.js';
import { fitted, widthOf } from './text.js';
import type { Theme } from './theme.js';

type Change = ChangeMark['change'];

const DASHES: Readonly<Record<Change, string>> = { added: 'none', removed: '6 4', changed: 'none' };
/** The radius of a sign, and the distance of an outline from its card. */
const SIGN = 8;
const OUTLINE = 2;
const CAPTION = { size: FONT.label, padding: 5, height: 16 } as const;

/** A change is blue, because the yellow of some light themes is close to their green. */
function changeColour(change: Change, theme: Theme): string {
  return { added: theme.good, removed: theme.bad, changed: theme.families.edge }[change];
}

/** Draws a band along each marked edge, to be put below the edges and their labels. Null without such edges. */
export function drawChangeBands({ graph, geometry }: LaidOut, theme: Theme): SvgElement | null {
  const bands = graph.edges.flatMap(({ mark }, index) => {
    const route = geometry.edges[index];
    return mark && route ? drawBand(mark, route, theme) : [];
  });
  return bands.length > 0 ? layer('change-bands', bands, { 'pointer-events': 'none' }) : null;
}

/** Draws the marks of all nodes and edges, to be put above them. Null without marks. */
export function drawChanges({ graph, geometry }: LaidOut, theme: Theme): SvgElement | null {
  const edges = graph.edges.flatMap(({ mark }, index) => {
    const route = geometry.edges[index];
    return mark && route ? drawEdgeMark(mark, route, theme) : [];
  });
  const nodes = graph.nodes.flatMap(({ mark, container }, index) => {
    const box = geometry.nodes[index];
    return mark && box ? drawNodeMark(mark, box, container, theme) : [];
  });
  return edges.length + nodes.length > 0 ? layer('changes', [...edges, ...nodes], { 'pointer-events': 'none' }) : null;
}

/** A circle with a plus, a square with a minus, or a diamond with a tilde. */
export function drawChangeSign(change: Change, { x, y }: Point, theme: Theme): SvgElement {
  const fill = { fill: changeColour(change, theme), stroke: theme.canvas, 'stroke-width': 1.5 };
  const tip = SIGN + 2;
  const [shape, glyph] = {
    added: [element('circle', { r: SIGN, ...fill }), 'M-4 0h8M0 -4v8'] as const,
    removed: [element('rect', { x: -SIGN, y: -SIGN, width: 2 * SIGN, height: 2 * SIGN, rx: 1.5, ...fill }), 'M-4 0h8'] as const,
    changed: [element('path', { d: `M0 ${-tip}L${tip} 0L0 ${tip}L${-tip} 0z`, ...fill }), 'M-4 1q2 -4 4 -1t4 -1'] as const,
  }[change];
  return element('g', { transform: `translate(${round(x)} ${round(y)})` }, [
    shape,
    element('path', { d: glyph, fill: 'none', stroke: theme.canvas, 'stroke-width': 1.8, 'stroke-linecap': 'round' }),
  ]);
}

function drawNodeMark({ change, text }: ChangeMark, box: Box, isPlace: boolean, theme: Theme): SvgElement {
  const colour = changeColour(change, theme);
  const frame = { x: box.x - OUTLINE, y: box.y - OUTLINE, width: box.width + 2 * OUTLINE, height: box.height + 2 * OUTLINE, rx: 10 };
  const caption = fitted(text, frame.width - SIGN - 2 * CAPTION.padding, CAPTION.size, 'bold');
  // The caption ends at the frame, so that it covers no text of the card.
  const top = frame.y - CAPTION.height + 3;
  const width = widthOf(caption, CAPTION.size, 'bold') + SIGN + 2 * CAPTION.padding;
  return element('g', { class: `change ${change}` }, [
    change === 'removed' && !isPlace ? element('rect', { ...frame, fill: theme.canvas, opacity: 0.4 }) : null,
    element('rect', { ...frame, fill: 'none', stroke: colour, 'stroke-width': 2, 'stroke-dasharray': DASHES[change] }),
    element('rect', { class: 'caption', x: frame.x, y: top, width, height: CAPTION.height, rx: 4, fill: colour }),
    textElement(
      'text',
      { x: frame.x + SIGN + CAPTION.padding, y: top + 12.2, 'font-size': CAPTION.size, 'font-weight': 600, fill: theme.canvas },
      caption,
    ),
    drawChangeSign(change, { x: frame.x, y: top + CAPTION.height / 2 }, theme),
  ]);
}

function drawBand({ change }: ChangeMark, { points, curve }: Route, theme: Theme): SvgElement {
  return element('polyline', {
    points: (curve ?? points).map(({ x, y }) => `${round(x)},${round(y)}`).join(' '),
    fill: 'none',
    stroke: changeColour(change, theme),
    'stroke-width': 7,
    'stroke-linejoin': 'round',
    'stroke-dasharray': DASHES[change],
    opacity: 0.4,
  });
}

function drawEdgeMark({ change }: ChangeMark, { points: corners, curve }: Route, theme: Theme): SvgElement[] {
  const points = curve ?? corners;
  if (points.length < 2) return [];
  // Edges share their first segments and have their labels in the middle, so the sign is near the arrowhead.
  return [element('g', { class: `change ${change}` }, [drawChangeSign(change, fromEnd(points, 3 * SIGN), theme)])];
}

/** The point at a distance from the end of a line. */
function fromEnd(points: readonly Point[], distance: number): Point {
  let [at = { x: 0, y: 0 }] = points.slice(-1);
  let left = distance;
  for (const next of points.toReversed()) {
    const length = Math.hypot(next.x - at.x, next.y - at.y);
    if (length > left) return { x: at.x + ((next.x - at.x) * left) / length, y: at.y + ((next.y - at.y) * left) / length };
    left -= length;
    at = next;
  }
  return at;
}
