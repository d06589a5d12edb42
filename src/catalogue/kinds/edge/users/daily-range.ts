import { formatQuantity, isKind, type Component } from '../../../../model/index.js';
import { dailyPeak, lowestLoad } from '../../../../queueing/network/index.js';
import { loadShapeOf } from '../../../contracts/load-shapes.js';
import { viewOf } from '../../../contracts/view.js';

/** The peak and the trough of users with a daily curve, as Markdown. Null for other components. */
export function dailyRangeText(component: Component): string | null {
  if (!isKind(component, 'users')) return null;
  const { rate, count, shape: written } = viewOf<'users'>(component);
  const shape = loadShapeOf(written);
  if (shape.type !== 'diurnal' || rate === undefined || count !== undefined) return null;
  const rateAt = (factor: number): string => formatQuantity(rate * factor, 'rate');
  return `The load peaks at **${rateAt(dailyPeak(shape))}**, and its trough is ${rateAt(lowestLoad(shape))}. \`ratio\` is peak to trough, and ${rateAt(1)} is the daily mean.`;
}
