import { escapeXmlLine } from '../../base/index.js';
import { withVariant } from '../../model/index.js';
import { metricText } from '../report/metric-text.js';
import type { Column, Point, Sweep } from './sweep.js';
import { cellText, engineText } from './table.js';

/** Maximum number of designs in a heat map. */
export const MAX_CELLS = 10_000;

const ROW = 24;
const MARGIN = 20;
/** Width of a character at the font size of 12 pixels, rounded up. */
const CHARACTER = 7;
/** Metrics of which a low value is the bad one. */
const HIGH_IS_GOOD = /^(?:availability|apdex|hit_ratio|throughput|goodput|efficiency|durability|days_to_full)$/;
/** Lightness changes evenly from the best value to the worst, so the map also works in grey. From the heat `turn`, a label has its second colour. */
const PALETTES = {
  light: {
    best: [240, 246, 252],
    worst: [12, 56, 120],
    worse: 'Darker',
    labels: ['#000000', '#ffffff'],
    turn: 0.65,
    canvas: '#ffffff',
    empty: '#eeeeee',
    ink: '#1f2328',
    muted: '#57606a',
  },
  dark: {
    best: [30, 41, 59],
    worst: [190, 220, 255],
    worse: 'Lighter',
    labels: ['#ffffff', '#000000'],
    turn: 0.43,
    canvas: '#16191f',
    empty: '#2b2b2b',
    ink: '#e8ecf2',
    muted: '#a3adba',
  },
} as const;

/** A heat map for each metric of a sweep with one or two axes, as SVG. The first axis runs down. */
export function heatMap(sweep: Sweep, theme: keyof typeof PALETTES = 'light'): string {
  const { best, worst, worse, labels, turn, canvas, empty, ink, muted } = PALETTES[theme];
  const { axes, columns, points, architecture } = sweep;
  const [down, across = { name: '', values: [''] }] = axes;
  if (!down) return '';
  const widest = (texts: readonly string[]): number => CHARACTER * texts.reduce((most, { length }) => Math.max(most, length), 0);
  const left = MARGIN + widest([down.name, ...down.values]) + 10;
  const cell =
    14 + widest([...across.values, ...points.flatMap((point) => columns.map(({ metric }, column) => labelOf(point, column, metric)))]);
  const panel = ROW * (down.values.length + 3.5);
  const note = `${withVariant(architecture, sweep)}, ${engineText(sweep)}. ${worse} is worse. ✗ marks a design in which an expectation fails.`;
  const width = Math.max(left + cell * across.values.length, MARGIN + widest([note])) + MARGIN;
  const height = MARGIN + ROW + panel * columns.length;
  const panels = columns.flatMap((column, index) => {
    const top = MARGIN + ROW + panel * index;
    const scale = scaleOf(
      column,
      points.map(({ metrics }) => metrics[index]?.value ?? null),
    );
    return [
      text(MARGIN, top + 16, `${column.name}${scale.words}`, 'font-weight="600" font-size="14"'),
      text(left, top + ROW + 12, across.name, `fill="${muted}"`),
      text(left - 10, top + 2 * ROW + 12, down.name, `text-anchor="end" fill="${muted}"`),
      ...across.values.map((value, x) => text(left + cell * (x + 0.5), top + 2 * ROW + 12, value, 'text-anchor="middle"')),
      ...down.values.map((value, y) => text(left - 10, top + ROW * (y + 3) + 12, value, 'text-anchor="end"')),
      ...points.flatMap((point, number) => {
        const [x, y] = [left + cell * (number % across.values.length), top + ROW * (Math.floor(number / across.values.length) + 3) - 4];
        const metric = point.metrics[index];
        const heat = metric?.unbounded ? 1 : typeof metric?.value === 'number' ? scale.heatOf(metric.value) : null;
        const fill =
          heat === null ? empty : `rgb(${best.map((from, part) => Math.round(from + heat * ((worst[part] ?? 0) - from))).join()})`;
        const title = [
          point.values.join(', '),
          cellText(metric, column.metric),
          ...point.failed.map((each) => `${each} fails`),
          point.error ?? [],
        ]
          .flat()
          .join('; ');
        return [
          `<g><title>${escapeXmlLine(title)}</title><rect x="${x}" y="${y}" width="${cell - 1}" height="${ROW - 1}" fill="${fill}"/>`,
          `${text(x + cell / 2, y + 16, labelOf(point, index, column.metric), `text-anchor="middle" fill="${labels[(heat ?? 0) > turn ? 1 : 0]}"`)}</g>`,
        ];
      }),
    ];
  });
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="system-ui, sans-serif" font-size="12" fill="${ink}" role="img">`,
    `<title>${escapeXmlLine(note)}</title>`,
    `<rect width="${width}" height="${height}" fill="${canvas}"/>`,
    text(MARGIN, MARGIN + 6, note, `fill="${muted}"`),
    ...panels,
    '</svg>\n',
  ].join('\n');
}

function labelOf({ metrics, failed, error }: Point, column: number, name: string): string {
  const metric = metrics[column];
  return error === null
    ? `${cellText(metric && { ...metric, ci: null, accuracy: metric.accuracy === 'simulated' && metric.unit !== 'ratio' ? 'fair' : metric.accuracy }, name)}${failed.length > 0 ? ' ✗' : ''}`
    : 'error';
}

/** Maps values to a heat from 0 to 1. Values that span more than a factor of ten get a logarithmic scale. */
function scaleOf(
  { metric, unit }: Column,
  all: readonly (number | null)[],
): { readonly words: string; readonly heatOf: (value: number) => number } {
  const values = all.filter((value) => value !== null);
  const [low, high] = [Math.min(...values), Math.max(...values)];
  if (!(high - low > 1e-6 * Math.abs(high))) return { words: '', heatOf: () => 0 };
  const isLogarithmic = low > 0 && high > 10 * low;
  // A small difference does not use the whole scale, because it would look like a large one.
  const span = Math.max(high - low, (metric === 'availability' ? 0.01 : 0.25) * Math.abs(high));
  const position = (value: number): number => (isLogarithmic ? Math.log(value / low) / Math.log(high / low) : (value - low) / span);
  return {
    words: `: ${metricText(low, unit, 'fair')} to ${metricText(high, unit, 'fair')}${isLogarithmic ? ', logarithmic colours' : ''}`,
    heatOf: (value) => (HIGH_IS_GOOD.test(metric) ? position(high) - position(value) : position(value)),
  };
}

function text(x: number, y: number, content: string, attributes: string): string {
  return `<text x="${x}" y="${y}" ${attributes}>${escapeXmlLine(content)}</text>`;
}
