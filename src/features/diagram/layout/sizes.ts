import { formatQuantity } from '../../../model/index.js';
import { metricText } from '../drawing/badges.js';
import { machinesText, widestMachinesText } from '../drawing/machines-text.js';
import { nameLines } from '../drawing/name-lines.js';
import { hasMetrics, kindWords, type Badge, type DiagramEdge, type DiagramNode } from '../graph/graph.js';
import { listSize } from './list-size.js';
import { insetsOf } from '../drawing/shapes.js';
import { drawable, fitted, fittedLines, widthOf } from '../drawing/text.js';

/** Dimensions of the diagram, in pixels at 100 %. Layout and drawing use the same numbers. */
export const FONT = { heading: 20, title: 16, detail: 12, label: 12 } as const;
export const CARD = {
  padding: 9,
  tile: 26,
  gap: 7,
  narrowest: 144,
  /** Room for a latency beside a labelled percentage. */
  narrowestWithHeat: 152,
  widestText: 176,
  /** Room for about 27 letters of a title. A longer title has several lines. */
  widestTitle: 296,
  titleLine: 19,
  header: 46,
  metrics: 16,
  heat: 6,
  radius: 9,
  /** Offset of the second card of a stack, to the right and down. */
  stack: 3,
} as const;
/** The description on a card. */
export const PURPOSE = { line: 15, lines: 2, narrowest: 150, widest: 230, below: 2 } as const;
export const PLACE = { header: 38, padding: 16, tile: 24, mark: 18, narrowest: 176, lowest: 72, radius: 12 } as const;
export const LABEL = { height: 18, line: 14, padding: 6, widest: 150, longest: 520, clear: 2 } as const;

/** Smallest font size on the screen, in pixels. A panel shows less detail instead of smaller text. */
export const MIN_TEXT = 9;
/** Smallest zoom at which a panel shows all details. */
export const FULL_DETAIL_ZOOM = MIN_TEXT / FONT.detail;

/** A card has room for its whole name in the largest letters of a zoomed-out card, condensed to this share of their width. */
const AFAR = { size: 32, line: 35, condensed: 0.55 } as const;

/** Text widths are rounded up to a multiple of this, so that typing a name does not change the layout at every key. */
const GRID = 8;
/** Every rate gets the width of this text, so that new results never change the layout. */
const WIDEST_VALUE = '00.0k/s';

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** Lines of a card's title that hold the longest text that is drawn. */
const MAX_TITLE_LINES = 24;

/** The whole title, on one line. */
export function headingOf(node: DiagramNode): string {
  return fitted(node.title ?? node.name, Infinity, FONT.title) || node.kind;
}

/** The lines of a card's title. */
export function headingLines(node: DiagramNode): readonly string[] {
  const [heading, room] = [headingOf(node), { width: CARD.widestTitle, size: FONT.title, weight: 'bold' } as const];
  const width = widthOf(heading, room.size, room.weight);
  if (width <= room.width) return [heading];
  const needed = Math.ceil(width / (room.width - room.size));
  return nameLines(heading, { ...room, lines: Math.min(MAX_TITLE_LINES, needed + 1) });
}

/** Height of a card's title with the line below it. */
export function titleHeight(node: DiagramNode): number {
  return CARD.header + (headingLines(node).length - 1) * CARD.titleLine;
}

/** The first sentence of a node's description, without its full stop. Empty without a description. */
export function purposeOf({ about }: DiagramNode): string {
  return about?.description === undefined
    ? ''
    : fitted(about.description, Infinity, FONT.detail).replace(/(?<=[^\s.]{2})\.(?: \p{Lu}.*)?$/u, '');
}

/** The lines of the description on a card, in the least width that holds them. */
export function purposeLines(node: DiagramNode): readonly string[] {
  const purpose = purposeOf(node);
  if (purpose === '') return [];
  if (widthOf(purpose, FONT.detail) <= CARD.widestText) return [purpose];
  for (let width: number = PURPOSE.narrowest; ; width += 2 * GRID) {
    const lines = fittedLines(purpose, width, FONT.detail, PURPOSE.lines);
    if (width >= PURPOSE.widest || lines.join(' ') === purpose) return lines;
  }
}

/** Height of a card's contents above its list and its metrics. */
export function headerHeight(node: DiagramNode): number {
  const lines = purposeLines(node).length;
  return titleHeight(node) + (lines > 0 ? lines * PURPOSE.line + PURPOSE.below : 0);
}

/** Line below the heading: "app server · Go ×20". */
export function detailOf(node: DiagramNode): string {
  return detailWords(node) + machinesText(node);
}

/** The line below the heading, then shorter forms of it. Each has the number of machines. */
export function shortDetails(node: DiagramNode): string[] {
  const words = node.contents === undefined ? [node.about?.technology ?? node.engine ?? [], kindWords(node.kind)].flat() : [];
  return [detailOf(node), ...words.map((each) => fitted(each, Infinity, FONT.detail) + (node.isManaged ? '' : machinesText(node)))];
}

/** The kind gives way to the technology. */
function detailWords(node: DiagramNode): string {
  const owner = node.system?.owner ? [node.system.owner] : [];
  if (node.contents !== undefined)
    return fitted(
      [`${node.contents} ${node.contents === 1 ? 'component' : 'components'}`, ...owner].join(' · '),
      CARD.widestTitle,
      FONT.detail,
    );
  const kind = kindWords(node.kind);
  const complete = [kind, ...owner].join(' · ');
  const machines = widthOf(widestMachinesText(node), FONT.detail);
  const technology = node.about?.technology ?? node.engine;
  const both = technology === undefined ? complete : `${complete} · ${technology}`;
  const title = Math.min(CARD.widestTitle, widthOf(headingOf(node), FONT.title, 'bold'));
  // Most stores have an engine, so it takes only the room that the card has anyway.
  const usual = Math.max(CARD.narrowest - 2 * CARD.padding - CARD.tile - CARD.gap, widthOf(complete, FONT.detail) + machines);
  const widest = technology !== undefined && technology === node.engine ? Math.min(CARD.widestText, usual) : CARD.widestText;
  const available = Math.max(widest, title) - machines;
  const text = widthOf(both, FONT.detail) <= available ? both : (technology ?? kind);
  return fitted(text, 2 * CARD.widestTitle, FONT.detail);
}

/** Text of a badge: "p99 28ms". */
export function badgeText({ title, text }: Badge): string {
  return drawable(`${title} ${text}`);
}

/** Width for the badge in the header of a place; 0 without one. */
export function badgeWidth({ badges: [badge] }: DiagramNode): number {
  return badge ? widthOf(badgeText({ ...badge, text: WIDEST_VALUE }), FONT.detail) : 0;
}

/** A layout asks for each size several times. */
const cardSizes = new WeakMap<DiagramNode, Size>();

/** Size of a card. It depends on the presence of metrics, not on their values. */
export function cardSize(node: DiagramNode): Size {
  const size = cardSizes.get(node) ?? measuredCard(node);
  cardSizes.set(node, size);
  return size;
}

function measuredCard(node: DiagramNode): Size {
  const detail = widthOf(detailWords(node) + widestMachinesText(node), FONT.detail);
  const text = Math.max(detail, ...headingLines(node).map((line) => widthOf(line, FONT.title, 'bold')));
  const height = headerHeight(node) + (hasMetrics(node) ? CARD.metrics + CARD.heat : 0);
  const afar = (widthOf(headingOf(node), AFAR.size) * AFAR.condensed) / Math.floor(height / AFAR.line) + 2 * CARD.padding;
  const list = listSize(node);
  const purpose = purposeLines(node).map((line) => widthOf(line, FONT.detail));
  const contents = 2 * CARD.padding + Math.max(CARD.tile + CARD.gap + text, ...purpose);
  const { left, top, right, bottom } = insetsOf(node);
  const width = left + Math.max(node.heat === null ? 0 : CARD.narrowestWithHeat, afar, contents, list?.width ?? 0) + right;
  return { width: roundUpToGrid(Math.max(CARD.narrowest, width)), height: top + height + (list?.height ?? 0) + bottom };
}

/** Width of the role of a region with the gap before it; 0 without one. */
export function roleWidth({ role }: DiagramNode, fontSize: number): number {
  return role === undefined ? 0 : CARD.gap + widthOf(role, fontSize, 'bold') + 12;
}

/** Minimum size of a place: its header fits, and an empty place is visible. A narrower header omits its detail. */
export function placeSize(node: DiagramNode, hasDetail = true): Size {
  const text = widthOf(headingOf(node), FONT.title, 'bold') + (hasDetail ? widthOf(detailOf(node), FONT.detail) : 0);
  const badge = node.badges.length > 0 ? badgeWidth(node) + CARD.gap : 0;
  return {
    width: roundUpToGrid(
      Math.max(PLACE.narrowest, 2 * CARD.padding + PLACE.tile + 2 * CARD.gap + text + roleWidth(node, FONT.detail) + badge + PLACE.mark),
    ),
    height: PLACE.lowest,
  };
}

/** Label of an edge. References and backups have none: their property is in the tooltip, because most diagrams lack the room. */
export function edgeLabel(edge: DiagramEdge): string | null {
  if (edge.mode === 'reference' || edge.mode === 'backup') return null;
  const label = edge.label === null ? '' : fitted(edge.label, edge.isNumbered ? LABEL.longest : LABEL.widest, FONT.label);
  return label === '' && edge.rate === null ? null : label;
}

/** Calls per second below which a label shows no number: one call a day. */
const RARE = 1 / 86_400;

/** Rate of an edge for its label; empty when unknown. A rate that is wider than its place loses a digit, or is given per hour. */
export function rateText({ rate, isIdle }: DiagramEdge): string {
  if (rate === null) return '';
  if (isIdle) return 'idle';
  if (rate > 0 && rate < RARE) return '<1/day';
  const fits = (text: string): boolean => widthOf(text, FONT.label) <= widthOf(WIDEST_VALUE, FONT.label) + LABEL.clear;
  const [full, short] = [metricText({ value: rate, unit: '1/s' }), formatQuantity(rate, 'rate', 2)];
  if (fits(full)) return full;
  return fits(short) || rate >= 1 ? short : `${formatQuantity(rate * 3600, 'number', 2)}/h`;
}

/**
 * Size of an edge's label; null without one. It depends on the presence of a rate, not on its value.
 *
 * @param isStacked - Puts the rate below the operations, which saves room on a horizontal line.
 */
export function labelSize(edge: DiagramEdge, isStacked = false): Size | null {
  const label = edgeLabel(edge);
  if (label === null) return null;
  const [words, rate] = [widthOf(label, FONT.label), edge.rate === null ? 0 : widthOf(WIDEST_VALUE, FONT.label)];
  if (label === '') return { width: Math.ceil(rate), height: LABEL.line };
  if (isStacked && rate > 0) return { width: Math.ceil(Math.max(words, rate)) + 2 * LABEL.padding, height: LABEL.height + LABEL.line };
  return { width: Math.ceil(words + (rate > 0 ? rate + 5 : 0)) + 2 * LABEL.padding, height: LABEL.height };
}

function roundUpToGrid(length: number): number {
  return Math.ceil(length / GRID) * GRID;
}
