import { keepsDetails } from '../drawing/draw-zoomed-out.js';
import { element, layer, textElement, type SvgElement } from '../drawing/svg.js';
import { widthOf } from '../drawing/text.js';
import type { Theme } from '../drawing/theme.js';
import type { DiagramNode } from '../graph/graph.js';
import { overlap, type Box, type LaidOut, type Point } from '../layout/geometry.js';
import { FONT } from '../layout/sizes.js';

/** Pixels between two positions that are tried for a number, and the most positions on one edge. */
const STRIDE = 4;
const MAX_POSITIONS = 120;
/** Length of an arrowhead, which stays visible. */
const ARROW = 9;
const OPACITY = { idle: 0.5, aside: 0.25 } as const;

/**
 * Draws the numbers of the calls on the edges of a flow; null for other graphs.
 *
 * @param afarSize - Adds a variant in this font size for a zoomed-out panel.
 */
export function drawSteps(laidOut: LaidOut, theme: Theme, afarSize: number | null): SvgElement | null {
  if (laidOut.graph.flow === undefined) return null;
  const labels = laidOut.geometry.edges.flatMap(({ label }) => label ?? []);
  return layer('step-numbers', [
    layer('near', drawNumbers(laidOut, labels, theme, FONT.label)),
    afarSize === null ? null : layer('large', drawNumbers(laidOut, keepsDetails(afarSize) ? labels : [], theme, afarSize)),
  ]);
}

function drawNumbers({ graph, geometry }: LaidOut, labels: readonly Box[], theme: Theme, size: number): (SvgElement | null)[] {
  const cards = geometry.nodes.filter((_, index) => graph.nodes[index]?.container === false);
  const taken = [...cards, ...labels];
  const lines = geometry.edges.map(({ points, curve }) => segmentsOf(curve ?? points));
  return graph.edges.map(({ steps = [], isIdle = false }, index) => {
    const [route, text] = [geometry.edges[index], numbersText(steps.map(({ at }) => at))];
    if (!route || text === '') return null;
    const { width, height } = numberSize(text, size);
    const boxes = positionsOn(route.curve ?? route.points, ARROW + height / 2).map(({ x, y }) => ({
      x: x - width / 2,
      y: y - height / 2,
      width,
      height,
    }));
    const isFree = (box: Box): boolean => !taken.some((other) => overlap(box, other));
    // Edges can share a trunk, on which a number would belong to all of them.
    const isAlone = (box: Box): boolean => !lines.some((line, other) => other !== index && line.some((segment) => overlap(box, segment)));
    const box = boxes.find((each) => isFree(each) && isAlone(each)) ?? [...boxes, ...besideLine(boxes[0])].find(isFree) ?? boxes[0];
    if (!box) return null;
    taken.push(box);
    return drawNumber(text, box, size, theme, isIdle);
  });
}

/** Fades the drawing of a node that no request of the flow reaches. */
export function fadedIfIdle(drawn: SvgElement | null, node: DiagramNode | undefined): SvgElement | null {
  return node?.isIdle ? faded(drawn, OPACITY.idle) : fadedIfAside(drawn, node);
}

/** Fades the drawing of a node or an edge outside of the highlighted flow. */
export function fadedIfAside(drawn: SvgElement | null, part: Pick<DiagramNode, 'isAside'> | undefined): SvgElement | null {
  return part?.isAside ? faded(drawn, OPACITY.aside) : drawn;
}

function faded(drawn: SvgElement | null, opacity: number): SvgElement | null {
  return drawn && { ...drawn, attributes: { ...drawn.attributes, opacity } };
}

export function numberSize(text: string, size: number): Pick<Box, 'width' | 'height'> {
  const height = size * 1.5;
  return { width: Math.max(height, widthOf(text, size, 'bold') + size * 0.4), height };
}

/** A filled capsule with the number of a call. That of an idle call is hollow. */
export function drawNumber(text: string, box: Box, size: number, theme: Theme, isIdle: boolean): SvgElement {
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2 + size * 0.35];
  return element('g', { class: isIdle ? 'number idle' : 'number' }, [
    element('rect', { ...box, rx: box.height / 2, fill: isIdle ? theme.canvas : theme.text, stroke: isIdle ? theme.edge : theme.text }),
    textElement(
      'text',
      { x, y, 'text-anchor': 'middle', 'font-size': size, 'font-weight': 600, fill: isIdle ? theme.muted : theme.card },
      text,
    ),
  ]);
}

/** "3, 7", or "3–6" for more than two consecutive numbers. */
function numbersText(numbers: readonly number[]): string {
  const runs: number[][] = [];
  for (const number of numbers.toSorted((a, b) => a - b)) {
    if (runs.at(-1)?.at(-1) === number - 1) runs.at(-1)?.push(number);
    else runs.push([number]);
  }
  return runs.map((run) => (run.length > 2 ? `${run[0] ?? ''}–${run.at(-1) ?? ''}` : run.join(', '))).join(', ');
}

/** Points on a line, from `first` pixels before its end back to its start. A shorter line has its middle. */
function positionsOn(points: readonly Point[], first: number): Point[] {
  const positions: Point[] = [];
  let next = first;
  for (let index = points.length - 1; index > 0; index--) {
    const [from, to] = [points[index], points[index - 1]];
    if (!from || !to) continue;
    const length = Math.hypot(to.x - from.x, to.y - from.y);
    for (; next < length && positions.length < MAX_POSITIONS; next += STRIDE)
      positions.push({ x: from.x + ((to.x - from.x) * next) / length, y: from.y + ((to.y - from.y) * next) / length });
    next -= length;
  }
  const [start, end] = [points[0], points.at(-1)];
  return positions.length === 0 && start && end ? [{ x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 }] : positions;
}

/** Positions off the centre of a short line, whose rate or cards leave no room on it. They still touch the line. */
function besideLine(box: Box | undefined): Box[] {
  if (!box) return [];
  return [-1, 1].flatMap((side) => [
    { ...box, x: box.x + (side * box.width) / 2 },
    { ...box, y: box.y + (side * box.height) / 2 },
  ]);
}

function segmentsOf(points: readonly Point[]): Box[] {
  return points.slice(1).map((to, index) => {
    const from = points[index] ?? to;
    return { x: Math.min(from.x, to.x), y: Math.min(from.y, to.y), width: Math.abs(to.x - from.x), height: Math.abs(to.y - from.y) };
  });
}
