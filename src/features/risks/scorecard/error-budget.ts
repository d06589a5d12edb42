// The totals of the error budget in words, and the grade that follows from them.
import type { BudgetRisk, FlowBudget } from '../../../analysis/probe/index.js';
import { omitsTypicalFailures } from '../../../analysis/judge/index.js';
import { minutesText } from '../../../analysis/measure/index.js';
import { percent } from '../../../base/index.js';
import type { ExpectationResult } from '../../../catalogue/contracts/metrics/results.js';
import { verdictWith, verdictWithout } from '../../../catalogue/contracts/scenarios/verdict.js';
import { SECONDS_PER_YEAR, type Expectation } from '../../../model/index.js';
import { verdictOf, type Verdict } from '../../report/verdict.js';
import { withDoubt, type ScoreLine } from './card.js';
import { isFullStorage, riskId, type RankedRisk } from './rows/ranked-risk.js';

/** For a flow without an objective: a good availability, and the one below which it fails (our estimate). */
const UPTIME = { good: 0.999, least: 0.99 } as const;

export function isOverspent({ objective, secondsPerYear }: FlowBudget): boolean {
  return objective !== null && secondsPerYear > objective.allowedSeconds * (1 + 1e-9);
}

/** True when even the low end of the range exceeds the objective. */
export function isMissed(budget: FlowBudget): boolean {
  return isOverspent({ ...budget, secondsPerYear: budget.range[0] });
}

/** The risks of a flow, with the zones of a region together. */
export function groupedRisks({ risks }: FlowBudget): BudgetRisk[][] {
  return [...Map.groupBy(risks, riskId).values()];
}

/** Lets the error budget say whether a met `availability` fails over a year. Its trials replace the estimate of the formulas. */
export function withBudget(
  result: ExpectationResult,
  expectation: Expectation | undefined,
  budgets: readonly FlowBudget[],
): ExpectationResult {
  const budget = budgets.find(({ flow }) => flow === expectation?.subject);
  if (!budget || !expectation || !omitsTypicalFailures(expectation) || result.passed !== true) return result;
  const { failures: _, ...others } = result.failsWith ?? {};
  const rest = verdictWithout(result, 'failsWith');
  const objective = { text: result.text, allowedSeconds: (1 - expectation.limit) * SECONDS_PER_YEAR };
  const failsWith = isOverspent({ ...budget, objective }) ? { ...others, failures: budget.ceiling } : others;
  return Object.keys(failsWith).length > 0 ? verdictWith(rest, { failsWith }) : rest;
}

/** The flows with an objective come first: those that miss it, and then by the share of their budget that they spend. */
export function mostUrgentFirst(budgets: readonly FlowBudget[]): FlowBudget[] {
  const spent = ({ objective, secondsPerYear }: FlowBudget): number =>
    objective ? secondsPerYear / Math.max(1, objective.allowedSeconds) : -1;
  return budgets.toSorted(
    (a, b) => Number(isMissed(b)) - Number(isMissed(a)) || spent(b) - spent(a) || b.secondsPerYear - a.secondsPerYear,
  );
}

/** True when the design writes an availability for the flow. Only then does a report show its year. */
export function hasYearlyObjective({ objective }: FlowBudget): boolean {
  return objective !== null && /^(?:yearly_)?availability\(/.test(objective.text);
}

/** `54 to 1,097 min a year`. */
export function yearlyRangeText({ range }: FlowBudget): string {
  const [low = '', high = ''] = range.map((seconds) => minutesText(seconds));
  return `${low === high ? '' : `${low.replace(/ min$/, '')} to `}${high} a year`;
}

export function objectiveText({ allowedSeconds }: NonNullable<FlowBudget['objective']>): string {
  return `${Number((100 * (1 - allowedSeconds / SECONDS_PER_YEAR)).toFixed(7))}%`;
}

/** Rates the availability from budgets in the order of `mostUrgentFirst`. Undefined without one. */
export function budgetVerdict(budgets: readonly FlowBudget[]): Verdict | undefined {
  const missed = budgets.find((each) => (each.objective ? isOverspent(each) : each.ceiling < UPTIME.good));
  const worst = missed ?? budgets[0];
  if (!worst) return undefined;
  const unknown = missed ? undefined : budgets.find(({ secondsPerYear }) => Number.isNaN(secondsPerYear));
  if (unknown) return verdictOf('unrated', 'not known', `The calculation of the failures of \`${unknown.flow}\` gave no number.`);
  const { flow, objective } = worst;
  if (!objective && !missed) return verdictOf('unrated', 'no objective', 'No flow has an expectation on its availability.');
  const limit = objective ? objectiveText(objective) : percent(UPTIME.good);
  const side = `${missed ? 'below' : 'at least'} ${limit}`;
  const [headline, sentence] =
    objective && hasYearlyObjective(worst)
      ? [
          yearlyRangeText(worst),
          `Failures of \`${flow}\` take ${yearlyRangeText(worst)}, and ${limit} allows ${minutesText(objective.allowedSeconds)}.`,
        ]
      : [side, `With typical failure rates, the availability of \`${flow}\` is ${side}.`];
  if (missed) return verdictOf(missed.ceiling < UPTIME.least - 1e-6 ? 'bad' : 'warning', headline, sentence);
  // A scenario without a frequency may repeat a counted risk, which `withUncounted` knows.
  const isOpen = budgets.some(({ risks }) =>
    risks.some(({ type, timesPerYear, secondsPerYear, problem }) =>
      type === 'scenario' && timesPerYear === null ? false : secondsPerYear === null || problem !== undefined,
    ),
  );
  return isOpen
    ? verdictOf('unrated', headline, `${sentence} Some risks lack a frequency or a trial.`)
    : verdictOf('good', headline, sentence);
}

/** The availability is not good while the report has a spreading fault, a full disk or a scenario without minutes. */
export function withUncounted(line: ScoreLine, risks: readonly RankedRisk[]): ScoreLine {
  const isOpen = risks.some(
    (row) =>
      row.class === 'outage' &&
      row.secondsPerYear === null &&
      (row.section === 'spreads' || isFullStorage(row) || row.id.startsWith('scenario/')),
  );
  return withDoubt(line, line.aspect === 'availability' && isOpen && 'Some risks lack a frequency.');
}
