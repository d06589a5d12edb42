import type { Box } from '../layout/geometry.js';
import { stateOf, type DiagramNode, type Level } from '../graph/graph.js';
import { badgeText, CARD, FONT, headerHeight, headingOf, MIN_TEXT } from '../layout/sizes.js';
import { heatLabel } from './badges.js';
import { drawNameLine, nameLines } from './name-lines.js';
import { element, textElement, type SvgElement } from './svg.js';
import { drawable, widthOf } from './text.js';
import { accentOf, colourOf, heatColour, type Theme } from './theme.js';

/** Level of detail: the full card (`near`), its name in large letters (`afar`), or the place that contains it (`map`). */
export type Detail = 'near' | 'afar' | 'map';

/** Font sizes of a zoomed-out card. There are few, so that cards are rarely redrawn. Up to the first, a card keeps its icon. */
const SIZES = [16, 18, 20, 22, 25, 28, 32] as const;
/** Factor between two font sizes of the map. */
const MAP_STEP = 1.2;
const LINE_HEIGHT = 1.08;

/** Smallest font size of the diagram that is readable at a zoom. */
export function readableSize(zoom: number): number {
  const needed = MIN_TEXT / zoom;
  if (needed <= FONT.detail) return FONT.detail;
  const largest = Math.max(...SIZES);
  return (
    SIZES.find((size) => size >= needed) ?? Math.ceil(largest * MAP_STEP ** Math.ceil(Math.log(needed / largest) / Math.log(MAP_STEP)))
  );
}

export function detailAt(zoom: number): Detail {
  const size = readableSize(zoom);
  return size <= FONT.detail ? 'near' : size <= Math.max(...SIZES) ? 'afar' : 'map';
}

/** Font size of zoomed-out cards at a zoom. They are hidden at the other levels of detail, where the size stays constant. */
export function cardTextSize(zoom: number): number {
  return Math.min(Math.max(...SIZES), Math.max(SIZES[0], readableSize(zoom)));
}

/** Draws the zoomed-out variant of a card in one font size: its name, and its most important metrics where there is room. */
export function drawZoomedOutCard(node: DiagramNode, box: Box, theme: Theme, size: number): SvgElement {
  const hasIcon = size <= SIZES[0];
  const x = hasIcon ? CARD.padding + CARD.tile + 6 : CARD.padding + 1;
  const lineHeight = size * LINE_HEIGHT;
  const header = headerHeight(node);
  const height = hasIcon ? header : box.height - (node.heat === null ? 0 : CARD.heat);
  const room = { width: box.width - x - 3, lines: Math.floor((height + 6) / lineHeight), size };
  const lines = nameLines(headingOf(node), room);
  const hasMetrics = box.height > header && (hasIcon || (lines.length + 1) * lineHeight <= height - 4);
  const top = (height - (lines.length + (hasMetrics && !hasIcon ? 1 : 0)) * lineHeight) / 2 + size * 0.88;
  const metricsY = hasIcon ? header + CARD.metrics - 6 : top + lines.length * lineHeight;
  const accent = accentOf(theme, node.family);
  return element('g', { class: 'afar', 'aria-hidden': 'true', 'font-size': size }, [
    hasIcon ? null : element('rect', { x: 0, y: CARD.radius, width: 5, height: box.height - 2 * CARD.radius, rx: 2.5, fill: accent }),
    ...lines.map((line, index) => drawNameLine(line, { x, y: top + index * lineHeight, 'font-weight': 500, fill: theme.text }, room)),
    ...(hasMetrics ? drawMetrics(node, box, metricsY, size, theme) : []),
  ]);
}

/** True when the icon of the full card stays visible beside text of this size. */
export function keepsIcon(size: number): boolean {
  return size <= SIZES[0];
}

/** Draws a short text and the value of the heat bar. When only one fits, the one that needs attention wins. */
function drawMetrics(node: DiagramNode, { width }: Box, y: number, size: number, theme: Theme): SvgElement[] {
  const level = node.badges[0]?.level ?? 'plain';
  const heatLevel = stateOf({ heat: node.heat });
  const available = width - 2 * CARD.padding - 1;
  const heat = heatLabel(node);
  const isFirst = heat === '' || level !== 'plain' || (node.contents !== undefined && heatLevel === 'good');
  const left = shortTexts(node).find((text) => widthOf(isFirst ? text : `${text} ${heat}`, size) <= available) ?? '';
  const fill = level === 'plain' ? theme.muted : colourOf(theme, level);
  return [
    ...(left === '' ? [] : [textElement('text', { x: CARD.padding + 1, y, fill }, left)]),
    ...(heat === '' || widthOf(`${left} ${heat}`, size) > available
      ? []
      : [textElement('text', { x: width - CARD.padding, y, 'text-anchor': 'end', fill: heatColour(theme, node) }, heat)]),
  ];
}

/** Texts for a zoomed-out card, preferred ones first. A latency and a state are clear without their title. */
function shortTexts({ badges: [badge], contents }: DiagramNode): string[] {
  if (!badge) return contents === undefined ? [] : [`${contents} components`, `${contents} parts`];
  if (badge.level !== 'plain') return [badge.title, badge.title.replace(/ .*/, ''), ''].map((title) => badgeText({ ...badge, title }));
  return badge.text === '–' ? [] : [badge.title === 'p99' ? drawable(badge.text) : badgeText(badge)];
}

/**
 * Draws a bare card, for cards that are too small to read or outside the viewport: the family colour, a bar in place of the name, and a
 * border that shows the load. It has absolute coordinates instead of a transform, because browsers update every transformed element when
 * the drawing moves.
 */
export function drawBareCard(node: DiagramNode, number: number, box: Box, theme: Theme): SvgElement {
  const { x, y, width, height } = box;
  const level = stateOf(node);
  const side = Math.min(44, height - 2 * CARD.padding);
  const bar = { x: x + CARD.padding + side + 14, y: y + height / 2 - 8, width: width - side - 2 * CARD.padding - 24, height: 16 };
  const frame = { x, y, width, height, rx: CARD.radius };
  return element('g', { class: `node card bare ${level}`, 'data-node': number }, [
    element('rect', { class: 'frame', ...frame, fill: theme.card, stroke: borderOf(level, theme), 'stroke-width': 1.25 }),
    element('rect', {
      x: x + CARD.padding,
      y: y + (height - side) / 2,
      width: side,
      height: side,
      rx: 10,
      fill: accentOf(theme, node.family),
      'fill-opacity': 0.75,
    }),
    element('rect', { ...bar, rx: 8, fill: theme.border }),
  ]);
}

/** Colour of a card's border. */
export function borderOf(level: Level, theme: Theme): string {
  return level === 'busy' || level === 'bad' ? theme[level] : theme.border;
}

/** True when two states of a component have the same bare card and the same text alternative. */
export function hasSameBareCard(one: DiagramNode, other: DiagramNode): boolean {
  return one.id === other.id && one.family === other.family && one.description === other.description && stateOf(one) === stateOf(other);
}
