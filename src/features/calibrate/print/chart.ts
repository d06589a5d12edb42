// Latency over load as SVG: measured points with their noise, and the lines of the design before and after the fit.
import { escapeXmlLine, groupBy, ticksCovering } from '../../../base/index.js';
import { formatQuantity } from '../../../model/index.js';
import type { Curve, CurvePoint } from '../calibration.js';

export interface Palette {
  readonly background: string;
  readonly text: string;
  readonly grid: string;
  readonly designed: string;
  readonly fitted: string;
}

export const PALETTES: Readonly<Record<'light' | 'dark', Palette>> = {
  light: { background: '#ffffff', text: '#1f2328', grid: '#d8dee4', designed: '#bc4c00', fitted: '#0969da' },
  dark: { background: '#0d1117', text: '#e6edf3', grid: '#30363d', designed: '#f0883e', fitted: '#58a6ff' },
};

const PANEL = { width: 360, height: 240, left: 62, right: 20, top: 32, bottom: 44 };
const LEGEND = 32;
const DASHES = 'stroke-dasharray="6 4"';

/** One row for each subject, and one panel for each of its metrics. */
export function latencyChart(curves: readonly Curve[], palette: Palette): string {
  const rows = [...groupBy(curves, ({ source, subject }) => `${source}\n${subject}`).values()];
  const namesSource = new Set(curves.map(({ source }) => source)).size > 1;
  const width = PANEL.width * Math.max(1, ...rows.map(({ length }) => length));
  const height = LEGEND + PANEL.height * rows.length;
  const panels = rows.flatMap((row, y) =>
    row.map(
      (curve, x) => `<g transform="translate(${x * PANEL.width} ${LEGEND + y * PANEL.height})">${panel(curve, namesSource, palette)}</g>`,
    ),
  );
  const hasFit = curves.some(({ fitted }) => fitted.length > 0);
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="system-ui, sans-serif" font-size="12" fill="${palette.text}" role="img">`,
    '<title>Measured and designed latency over the load</title>',
    `<rect width="${width}" height="${height}" fill="${palette.background}"/>`,
    `<circle cx="16" cy="18" r="3.5"/>${text(26, 22, 'measured, 95 %')}`,
    `<path d="M140 18h22" stroke="${palette.designed}" stroke-width="2" ${DASHES}/>${text(168, 22, 'designed')}`,
    ...(hasFit ? [`<path d="M244 18h22" stroke="${palette.fitted}" stroke-width="2"/>${text(272, 22, 'fitted')}`] : []),
    ...panels,
    '</svg>\n',
  ].join('\n');
}

function panel({ source, subject, metric, unit, measured, designed, fitted }: Curve, namesSource: boolean, palette: Palette): string {
  const [width, height] = [PANEL.width - PANEL.left - PANEL.right, PANEL.height - PANEL.top - PANEL.bottom];
  const highest = Math.max(...measured.map(({ value, noise }) => value + Math.min(value, noise ?? 0)));
  const lines = [...designed, ...fitted];
  // Near its capacity a line rises without end. It may leave the panel, but its start is always inside.
  const reach = Math.max(2 * highest, 1.2 * (designed[0]?.value ?? 0));
  const times = ticksCovering(Math.max(highest, Math.min(reach, Math.max(0, ...lines.map(({ value }) => value)))));
  const loads = ticksCovering(Math.max(...[...measured, ...lines].map(({ load }) => load)));
  const [right = 1, top = 1] = [loads.at(-1), times.at(-1)];
  const x = (load: number): number => round(PANEL.left + (width * load) / right);
  const y = (value: number): number => round(PANEL.top + height * (1 - Math.min(top, Math.max(0, value)) / top));
  const loadText = (load: number): string => formatQuantity(load, unit === 'rate' ? 'rate' : 'number');
  const line = (points: readonly CurvePoint[], colour: string, dashes: string): string => {
    const shown = below(points, top).map(({ load, value }) => `${x(load)},${y(value)}`);
    if (points.length === 1 && shown.length === 1)
      return `<path d="M${shown.join()}m-11 0h22" stroke="${colour}" stroke-width="2" ${dashes}/>`;
    return shown.length > 1 ? `<polyline points="${shown.join(' ')}" fill="none" stroke="${colour}" stroke-width="2" ${dashes}/>` : '';
  };
  const title = `${metric} of ${subject}${namesSource ? `, ${source}` : ''}`;
  return [
    text(10, 18, title.length > 48 ? `${title.slice(0, 47)}…` : title, 'font-weight="600"'),
    ...times.map(
      (time) =>
        `<path d="M${x(0)} ${y(time)}H${x(right)}" stroke="${palette.grid}"/>${text(x(0) - 6, y(time) + 4, time === 0 ? '0' : formatQuantity(time, 'duration'), 'text-anchor="end"')}`,
    ),
    ...loads.map((load) => text(x(load), y(0) + 16, load === 0 ? '0' : loadText(load), 'text-anchor="middle"')),
    text(x(right / 2), y(0) + 33, unit === 'rate' ? 'total load' : 'users', 'text-anchor="middle"'),
    line(designed, palette.designed, DASHES),
    line(fitted, palette.fitted, ''),
    ...measured.map(({ load, value, noise }) => {
      const bar = noise === null ? '' : `<path d="M${x(load)} ${y(value - noise)}V${y(value + noise)}" stroke="${palette.text}"/>`;
      return `<g><title>${escapeXmlLine(`${loadText(load)}: ${formatQuantity(value, 'duration')}`)}</title>${bar}<circle cx="${x(load)}" cy="${y(value)}" r="3.5"/></g>`;
    }),
  ].join('');
}

/** The points of a line up to the one at which it reaches a limit. */
function below(points: readonly CurvePoint[], limit: number): readonly CurvePoint[] {
  const first = points.findIndex(({ value }) => value > limit);
  const [last, next] = [points[first - 1], points[first]];
  if (!next) return points;
  if (!last) return [];
  return [
    ...points.slice(0, first),
    { load: last.load + ((next.load - last.load) * (limit - last.value)) / (next.value - last.value), value: limit },
  ];
}

function round(pixels: number): number {
  return Math.round(10 * pixels) / 10;
}

function text(x: number, y: number, content: string, attributes = ''): string {
  return `<text x="${x}" y="${y}" ${attributes}>${escapeXmlLine(content)}</text>`;
}
