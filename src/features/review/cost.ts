import { SECONDS_PER_MONTH } from '../../model/index.js';
import type { Charge, MetricValue, RunResults } from '../../catalogue/contracts/metrics/results.js';
import { metricText } from '../report/metric-text.js';
import type { CostChange } from './comparison.js';
import type { Matching } from './matching.js';

const HOURS_PER_MONTH = SECONDS_PER_MONTH / 3600;

/** The monthly cost of both designs, and of each component whose cost moved by a dollar or more. */
export function costChange(before: RunResults, after: RunResults, { names }: Matching): CostChange {
  const old = new Map(Object.entries(before.components).map(([id, { metrics }]) => [names.component(id), metrics.cost]));
  const oldBill = Map.groupBy(before.bill ?? [], ({ component }) => names.component(component));
  const bill = Map.groupBy(after.bill ?? [], ({ component }) => component);
  const components = [...new Set([...Object.keys(after.components), ...old.keys()])]
    .map((component) => ({ component, ...amounts(old.get(component), after.components[component]?.metrics.cost) }))
    .filter((each) => Math.abs(each.after - each.before) >= 1)
    .map((each) => ({ ...each, reason: reasonOf(oldBill.get(each.component), bill.get(each.component), each.after > each.before) }))
    .sort((a, b) => Math.abs(b.after - b.before) - Math.abs(a.after - a.before));
  return { ...amounts(before.whole.cost, after.whole.cost), components };
}

function amounts(before: MetricValue | undefined, after: MetricValue | undefined): Omit<CostChange, 'components'> {
  const amount = (cost: MetricValue | undefined): number => cost?.value ?? cost?.atLeast ?? 0;
  const unpriced = (['before', 'after'] as const).filter((side) => ({ before, after })[side]?.lacks === 'price');
  return { before: amount(before), after: amount(after), ...(unpriced.length > 0 && { unpriced }) };
}

/** True when a part has a price in only one of the designs, so that the difference of the totals is not that of the bills. */
export function isIncomparable({ unpriced = [], components }: CostChange): boolean {
  return unpriced.length === 1 || components.some((each) => each.unpriced?.length === 1);
}

/** The relative change of the cost. Null when the old design was free. */
export function costRatio({ before, after }: Pick<CostChange, 'before' | 'after'>): number | null {
  return before > 0 ? after / before - 1 : null;
}

/** The line of a component's bill that moved most in the direction of its cost. Null unless both designs bill the component. */
function reasonOf(before: readonly Charge[] | undefined, after: readonly Charge[] | undefined, hasRisen: boolean): string | null {
  if (!before || !after) return null;
  const total = (charges: readonly Charge[], { what }: Charge, field: 'amount' | 'quantity'): number =>
    charges.reduce((sum, each) => sum + (each.what === what ? each[field] : 0), 0);
  const move = (line: Charge): number => (total(after, line, 'amount') - total(before, line, 'amount')) * (hasRisen ? 1 : -1);
  const lines = [...after, ...before].sort((a, b) => move(b) - move(a));
  const [line] = lines;
  if (!line) return null;
  const isIn = (charges: readonly Charge[], each: Charge): boolean => charges.some(({ what }) => what === each.what);
  // Another type of machine is another line.
  const [gone, added] = [
    before.find((each) => each.unit === line.unit && !isIn(after, each)),
    after.find((each) => each.unit === line.unit && !isIn(before, each)),
  ];
  if (gone && added && !(isIn(before, line) && isIn(after, line))) return `${gone.what} → ${added.what}`;
  const isMachine = line.hired && line.unit === 'hour';
  const [old, current] = [before, after].map((charges) =>
    metricText(total(charges, line, 'quantity') / (isMachine ? HOURS_PER_MONTH : 1), '1', 'fair'),
  );
  if (old === current) return line.what;
  return isMachine ? `${old} → ${current} × ${line.what}` : `${line.what}: ${old} → ${current} ${line.unit}`;
}
