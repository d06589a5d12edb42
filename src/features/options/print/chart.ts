// The chart of cost over load. Both axes are logarithmic, because the loads span orders of magnitude.
import { formatDollars } from '../../../model/index.js';
import { element, round, SVG_NAMESPACE, textElement, type SvgElement } from '../../diagram/drawing/svg.js';
import { fitted } from '../../diagram/drawing/text.js';
import type { Theme } from '../../diagram/drawing/theme.js';
import type { CostOverLoad } from '../comparison.js';
import { rateText } from './cells.js';

const SIZE = { width: 780, height: 380 } as const;
const PLOT = { left: 76, right: 590, top: 40, bottom: 328 } as const;
const FONT_SIZE = 13;
/** Dashes tell the lines apart in grey, and where they overlap. */
const DASHES = ['none', '9 5', '2 5', '12 5 2 5'] as const;
/** A logarithmic axis has no zero. */
const LEAST_COST = 0.01;
const MOST_TICKS = 8;

interface Axis {
  readonly at: (value: number) => number;
  readonly ticks: readonly number[];
}

export function hasCurves(chart: CostOverLoad | null): chart is CostOverLoad {
  return chart !== null && chart.rate > 0 && chart.curves.some((curve) => curve !== null && curve.points.length > 0);
}

/** Draws a chart that `hasCurves`. */
export function costChart(chart: CostOverLoad, names: readonly string[], theme: Theme): SvgElement {
  const { rate, curves } = chart;
  const points = curves.flatMap((curve) => curve?.points ?? []);
  const x = axisOf([rate, ...points.map(({ load }) => load * rate)], 1.1, PLOT.left, PLOT.right);
  const y = axisOf(
    points.map(({ cost }) => Math.max(LEAST_COST, cost)),
    1.6,
    PLOT.bottom,
    PLOT.top,
  );
  const colours = [theme.families.edge, theme.busy, theme.families.data, theme.families.messaging, theme.bad, theme.muted];
  const lines = curves.flatMap((curve, option) => {
    if (!curve) return [];
    const colour = colours[option % colours.length] ?? theme.text;
    const stroke = { fill: 'none', stroke: colour, 'stroke-width': 2.5, 'stroke-dasharray': DASHES[option % DASHES.length] ?? 'none' };
    const places = curve.points.map(({ load, cost }) => ({ cx: round(x.at(load * rate)), cy: round(y.at(Math.max(LEAST_COST, cost))) }));
    const row = PLOT.top + 8 + 24 * option;
    const name = `${curve.isLowerBound ? '≥ ' : ''}${names[option] ?? ''}`;
    return [
      element('polyline', { ...stroke, points: places.map(({ cx, cy }) => `${cx},${cy}`).join(' ') }),
      ...places.map((place) => element('circle', { ...place, r: 2.5, fill: colour })),
      element('path', { ...stroke, d: `M${PLOT.right + 16} ${row}h26` }),
      label(PLOT.right + 50, row + 4, fitted(name, SIZE.width - PLOT.right - 60, FONT_SIZE), 'start', theme.text),
    ];
  });
  return element(
    'svg',
    {
      xmlns: SVG_NAMESPACE,
      ...SIZE,
      viewBox: `0 0 ${SIZE.width} ${SIZE.height}`,
      role: 'img',
      'font-family': theme.font,
      'font-size': FONT_SIZE,
    },
    [
      textElement('title', {}, 'Monthly cost over load'),
      element('rect', { ...SIZE, fill: theme.canvas }),
      ...grid(x, y, theme),
      element('path', { d: `M${round(x.at(rate))} ${PLOT.top}V${PLOT.bottom}`, stroke: theme.edge }),
      label(x.at(rate), PLOT.top - 6, `stated load, ${rateText(rate)}`, 'middle', theme.muted),
      ...lines,
      ...turns(chart, names, x, theme),
    ],
  );
}

function grid(x: Axis, y: Axis, { track, muted }: Theme): SvgElement[] {
  return [
    ...x.ticks.flatMap((value) => [
      element('path', { d: `M${round(x.at(value))} ${PLOT.top}V${PLOT.bottom}`, stroke: track }),
      label(x.at(value), PLOT.bottom + 18, rateText(value), 'middle', muted),
    ]),
    ...y.ticks.flatMap((value) => [
      element('path', { d: `M${PLOT.left} ${round(y.at(value))}H${PLOT.right}`, stroke: track }),
      label(PLOT.left - 8, y.at(value) + 4, formatDollars(value), 'end', muted),
    ]),
    label(12, 18, 'Cost a month', 'start', muted),
    label((PLOT.left + PLOT.right) / 2, SIZE.height - 12, 'Requests (both axes are logarithmic)', 'middle', muted),
  ];
}

/** Marks each load at which another option becomes the cheapest. */
function turns({ cheapest, rate }: CostOverLoad, names: readonly string[], x: Axis, theme: Theme): SvgElement[] {
  return cheapest.slice(1).flatMap(({ from, option }, index) => {
    if (option === null) return [];
    const at = round(x.at(from * rate));
    const isLeft = at < (PLOT.left + PLOT.right) / 2;
    const text = `${fitted(names[option] ?? '', 110, FONT_SIZE)} is cheapest from ${rateText(from * rate)}`;
    const words = label(at + (isLeft ? 6 : -6), PLOT.top + 18 * (index + 1), text, isLeft ? 'start' : 'end', theme.text);
    return [
      element('path', { d: `M${at} ${PLOT.top + 18 * index + 6}V${PLOT.bottom}`, stroke: theme.text, 'stroke-dasharray': '3 3' }),
      {
        ...words,
        attributes: { ...words.attributes, stroke: theme.canvas, 'stroke-width': 4, 'stroke-linejoin': 'round', 'paint-order': 'stroke' },
      },
    ];
  });
}

/** The axis reaches beyond its values by the factor `margin`. */
function axisOf(values: readonly number[], margin: number, start: number, end: number): Axis {
  const [low, high] = [Math.min(...values) / margin, Math.max(...values) * margin];
  const first = Math.floor(Math.log10(low));
  const powers = Array.from({ length: Math.ceil(Math.log10(high)) - first + 1 }, (_, index) => 10 ** (first + index));
  const ticksAt = (factors: readonly number[]): number[] =>
    powers.flatMap((power) => factors.map((factor) => factor * power)).filter((value) => value >= low && value <= high);
  return {
    at: (value) => start + ((end - start) * Math.log(value / low)) / Math.log(high / low),
    ticks: [ticksAt([1, 2, 3, 5, 7]), ticksAt([1, 2, 5]), ticksAt([1, 3])].find(({ length }) => length <= MOST_TICKS) ?? ticksAt([1]),
  };
}

function label(x: number, y: number, text: string, anchor: 'start' | 'middle' | 'end', fill: string): SvgElement {
  return textElement('text', { x, y, 'text-anchor': anchor, fill }, text);
}
