import { objectivesOf } from '../diagram/graph/objectives.js';
import { hasAssumptions } from '../../analysis/measure/index.js';
import { formatQuantity, isKind, quantityLiteral, type Architecture } from '../../model/index.js';
import type { ExpectationResult, MetricValue, RunResults } from '../../catalogue/contracts/metrics/results.js';
import { accuracyText, measured, expectationValueText } from '../report/metric-text.js';
import type { Amount, BillItem, MeasuredObjective, Summary } from './values.js';
import { hasValueToShow, failsOnGuess, verdictRemarks, verdictSentence } from '../../analysis/judge/index.js';

export function summaryOf(architecture: Architecture, results: RunResults): Summary {
  const rates = architecture.components.flatMap((each) =>
    isKind(each, 'users') ? (results.components[each.id]?.metrics.offered?.value ?? []) : [],
  );
  return {
    objectives: measuredObjectives(architecture, results),
    rate: rates.length === 0 ? null : rates.reduce((sum, rate) => sum + rate, 0),
    constants: (architecture.constants ?? []).flatMap(({ name, shown, calculated }) => (calculated ? [[name, shown] as const] : [])),
    cost: totalOf(architecture, results),
    bill: billOf(architecture, results),
  };
}

export function measuredObjectives(architecture: Architecture, results: Pick<RunResults, 'expectations'>): MeasuredObjective[] {
  return objectivesOf(architecture, results).map((objective, index) => {
    const result = results.expectations[index];
    const hasValue = result !== undefined && hasValueToShow(result);
    return {
      ...objective,
      value: hasValue ? expectationValueText(result) : null,
      accuracy: hasValue ? accuracyOf(result) : '',
      isSolved: hasValue && !isSimulated(result),
      remark: result ? remarkOn(result) : null,
    };
  });
}

/** The hover of a verdict. */
function remarkOn(result: ExpectationResult): string | null {
  const lines = [
    failsOnGuess(result) ? verdictSentence(result) : [],
    result.why ?? verdictRemarks(result, ['reason', 'condition', 'scope']),
  ];
  return lines.flat().join('\n') || null;
}

function isSimulated({ engine, accuracy }: ExpectationResult): boolean {
  return engine === 'simulator' || accuracy === 'simulated';
}

function accuracyOf(result: ExpectationResult): string {
  return isSimulated(result)
    ? 'simulated'
    : `solved, ${accuracyText({ accuracy: result.accuracy ?? 'exact', ...(result.onDefaults && { restsOn: 'defaults' }) })}`;
}

/** The monthly cost of a design. A question mark follows an amount that rests on assumptions. */
export function totalOf(architecture: Architecture, { whole: { cost } }: RunResults): Amount {
  const amount = amountOf(cost);
  return hasAssumptions(architecture) && (cost?.value ?? cost?.atLeast) !== undefined ? { ...amount, text: `${amount.text}?` } : amount;
}

/** A monthly cost. With a missing price, its text is `at least $120/mo` or `not known`. */
function amountOf(cost: MetricValue | undefined): Amount {
  return { text: cost && (cost.value ?? cost.atLeast) !== undefined ? measured(cost).value : 'not known', value: cost?.value ?? null };
}

function billOf({ components }: Architecture, results: RunResults): BillItem[] {
  const charges = Map.groupBy(results.bill ?? [], ({ component }) => component);
  const items = components.flatMap(({ id, title }): BillItem[] => {
    const cost = results.components[id]?.metrics.cost;
    const own = charges.get(id) ?? [];
    if (!cost || cost.value === 0 || (cost.value === null && cost.lacks !== 'price')) return [];
    const lines = own
      .filter(({ amount }) => amount > 0)
      .sort((a, b) => b.amount - a.amount)
      .map(({ what, quantity, unit, price, amount }) => ({
        what,
        calculation: `${formatQuantity(quantity, 'number')} ${unit} × ${quantityLiteral(price, 'money')}`,
        amount: formatQuantity(amount, 'price'),
      }));
    return [{ component: id, title: title ?? id, cost: amountOf(cost), lines }];
  });
  return items.sort((a, b) => (b.cost.value ?? -1) - (a.cost.value ?? -1));
}
