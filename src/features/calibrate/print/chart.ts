// Latency over load: measured points with their noise, and the lines of the design before and after the fit.
import { formatQuantity } from '../../../model/index.js';
import { linearAxis, lineChart, type Panel } from '../../diagram/drawing/line-chart.js';
import { toSvgText } from '../../diagram/drawing/svg.js';
import type { Theme } from '../../diagram/drawing/theme.js';
import type { Curve, CurvePoint } from '../calibration.js';

const SIZE = { width: 380, height: 250, fontSize: 12 } as const;

/** The chart as SVG. It has one row for each subject, and one panel for each of its metrics. */
export function latencyChart(curves: readonly Curve[], theme: Theme): string {
  const namesSource = new Set(curves.map(({ source }) => source)).size > 1;
  const rows = [...Map.groupBy(curves, ({ source, subject }) => `${source}\n${subject}`).values()].map((row) =>
    row.map((curve) => panelOf(curve, namesSource, theme)),
  );
  return toSvgText(lineChart({ title: 'Measured and designed latency over the load', ...SIZE, rows }, theme));
}

function panelOf({ source, subject, metric, unit, measured, designed, fitted }: Curve, namesSource: boolean, theme: Theme): Panel {
  const highest = Math.max(...measured.map(({ value, noise }) => value + Math.min(value, noise ?? 0)));
  const lines = [...designed, ...fitted];
  // Near its capacity a line rises without end. It may leave the panel, but its start is always inside.
  const reach = Math.max(2 * highest, 1.2 * (designed[0]?.value ?? 0));
  const times = linearAxis(Math.max(highest, Math.min(reach, Math.max(0, ...lines.map(({ value }) => value)))));
  const loads = linearAxis(Math.max(...[...measured, ...lines].map(({ load }) => load)));
  const loadText = (load: number): string => formatQuantity(load, unit === 'rate' ? 'rate' : 'number');
  const timeText = (time: number): string => formatQuantity(time, 'duration');
  const shown = (points: readonly CurvePoint[]): { x: number; y: number }[] =>
    below(points, times.ticks.at(-1) ?? 1).map(({ load, value }) => ({ x: load, y: value }));
  const dots = measured.map(({ load, value, noise }) => ({ x: load, y: value, noise, tooltip: `${loadText(load)}: ${timeText(value)}` }));
  return {
    x: { ...loads, title: unit === 'rate' ? 'total load' : 'users', textOf: loadText },
    y: { ...times, title: `${metric} of ${subject}${namesSource ? `, ${source}` : ''}`, textOf: timeText },
    series: [
      { name: 'designed', colour: theme.busy, dashes: '6 4', hasDots: false, points: shown(designed) },
      { name: 'fitted', colour: theme.families.edge, dashes: 'none', hasDots: false, points: shown(fitted) },
      { name: 'measured, 95 %', colour: theme.text, dashes: null, hasDots: true, points: dots },
    ],
  };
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
