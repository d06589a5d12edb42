import { shareLabel } from '../../../base/index.js';
import { DIGITS_OF, DIMENSION_OF } from '../../../catalogue/contracts/metrics/units.js';
import type { MetricValue, Metrics } from '../../../catalogue/contracts/metrics/results.js';
import { formatQuantity } from '../../../model/index.js';
import { levelOf, type Badge, type DiagramNode } from '../graph/graph.js';

/** Metrics for the badges of a card, most important first. A component has the first two of them. Rates are on the edges. */
const SHOWN_METRICS: readonly (readonly [metric: string, label: string])[] = [
  ['hit_ratio', 'hits'],
  ['lookup', 'lookup'],
  ['p99', 'p99'],
];
const MAX_BADGES = 2;

/** Formats a metric for a card: percentages as whole numbers, other values with three digits, or two for rough estimates. */
export function metricText(metric: Pick<MetricValue, 'value' | 'unit'> & Partial<Pick<MetricValue, 'accuracy' | 'unbounded'>>): string {
  const { value, unbounded, unit, accuracy = 'exact' } = metric;
  if (unbounded) return '∞';
  if (value === null || Number.isNaN(value)) return '–';
  if (unit !== 'ratio') return formatQuantity(value, DIMENSION_OF[unit], DIGITS_OF[accuracy]);
  const percent = value * 100;
  if (percent > 99.9 && percent < 100) return '>99.9%';
  if (percent >= 99.5 && percent < 100) return `${(Math.floor(percent * 10 + 1e-9) / 10).toString()}%`;
  if (percent > 0 && percent < 0.01) return '<0.01%';
  return `${percent < 1 && percent > 0 ? Number(percent.toPrecision(2)).toString() : Math.round(percent).toString()}%`;
}

/**
 * Badges of a component's card. Their number depends on the available metrics and not on the values, so new results never change the
 * layout.
 */
export function badgesOf(metrics: Metrics | undefined, isAssumed = false): readonly Badge[] {
  if (!metrics) return [];
  const badges: Badge[] = [];
  for (const [name, label] of SHOWN_METRICS) {
    const metric = metrics[name];
    if (!metric || badges.length === MAX_BADGES) continue;
    if (name === 'p99' && isNameService(metrics)) continue;
    badges.push({ text: marked(metricText(metric), isAssumed), title: label, level: metric.unbounded ? 'bad' : 'plain' });
  }
  return badges;
}

/** A question mark follows a value that rests on assumptions. */
function marked(text: string, isAssumed = false): string {
  return isAssumed && text !== '–' ? `${text}?` : text;
}

/** True for a name service. Its card shows the lookup time; it has no utilisation. */
function isNameService(metrics: Metrics): boolean {
  return metrics.lookup !== undefined;
}

/** Utilisation for the heat bar, 0 to 1; null without one. */
export function heatOf(metrics: Metrics | undefined): number | null {
  if (metrics && isNameService(metrics)) return null;
  const value = metrics?.utilisation?.value ?? null;
  return value === null || Number.isNaN(value) ? null : Math.min(1, Math.max(0, value));
}

/** Utilisation for the text alternative: "utilisation 78%, busy". */
export function describeUtilisation(heat: number): string {
  const level = levelOf(heat);
  const words = level === 'bad' ? ', overloaded' : level === 'busy' ? ', busy' : '';
  return `utilisation ${shareLabel(heat)}${words}`;
}

/** Text of the heat bar. A component without any load is "idle". */
export function heatLabel({ heat, heatText, assumed }: Pick<DiagramNode, 'heat' | 'heatText' | 'assumed'>): string {
  return heat === null ? '' : marked(heatText ?? (heat === 0 ? 'idle' : shareLabel(heat)), assumed);
}

/** Badge of a component with stopped machines: "2 of 8 up". A mean of replications has one decimal, or is a percentage for one machine. */
export function machinesUp(machines: number, down: number): Badge {
  const up = Math.max(0, machines - down);
  const single = up === 0 ? 'down' : `${shareLabel(down)} down`;
  return { title: '', text: machines > 1 ? `${Math.floor(up * 10 + 1e-6) / 10} of ${machines} up` : single, level: 'bad' };
}
