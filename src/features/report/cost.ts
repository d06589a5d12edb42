import { shortList, wholePercent } from '../../base/index.js';
import type { RunResults } from '../../catalogue/contracts/metrics/results.js';
import { hasUnbilledData, UNBILLED_DATA_ADVICE } from '../../analysis/measure/index.js';
import type { Component } from '../../model/index.js';

/** One note for each reason of a missing price. The known part of a simulated cost has no interval, so a note names its error. */
export function missingPriceNotes({ components, run, scenario, whole }: RunResults): string[] {
  const unpriced = Object.entries(components).flatMap(([id, { metrics }]) =>
    metrics.cost?.lacks === 'price' ? { id, ...metrics.cost } : [],
  );
  const notes = [...Map.groupBy(unpriced, ({ method }) => method)].map(
    ([reason, all]) =>
      `The cost of ${shortList(
        all.map(({ id }) => id),
        4,
      )} is not known: ${reason}`,
  );
  const isSampled =
    run && scenario === null && whole.cost?.atLeast !== undefined && Object.values(components).some(({ metrics }) => metrics.cost?.ci);
  return isSampled ? [...notes, 'The total cost is for the requests of this run, so it can differ from the solved one.'] : notes;
}

export function unbilledDataNotes(component: Component | null | undefined, results: RunResults | null): string[] {
  return component && results && hasUnbilledData(component, results)
    ? [`The cost leaves out the stored data: ${UNBILLED_DATA_ADVICE}.`]
    : [];
}

export function assumedCostNotes({ whole }: RunResults): string[] {
  return whole.cost?.restsOn === 'assumptions' ? ['The cost is not known: it rests on assumptions about the machines or the load.'] : [];
}

/** Prices are old after two years, in milliseconds. */
const OLD = 2 * 365.25 * 86_400_000;
/** Share of the bill from which old prices are reported. */
const RELEVANT = 0.05;

/** A note when old prices make up a relevant part of the bill. Hosts add it, because results do not depend on the clock. */
export function oldPriceNotes({ bill = [] }: RunResults, today: Date | undefined): string[] {
  const old = today ? bill.filter(({ date }) => today.getTime() - Date.parse(date) > OLD) : [];
  const [oldest] = old.map(({ date }) => date).sort();
  const share = sumOf(old) / sumOf(bill);
  if (oldest === undefined || !(share >= RELEVANT)) return [];
  return [
    `${wholePercent(share)} of the bill uses prices that are more than two years old (the oldest: ${oldest}). Update Spandrel, or write the \`prices\` of the region.`,
  ];
}

function sumOf(items: readonly { readonly amount: number }[]): number {
  return items.reduce((sum, { amount }) => sum + amount, 0);
}
