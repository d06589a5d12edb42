// The downtime of a year, for a flow with a written availability.
import { minutesText, riskName } from '../../../../analysis/measure/index.js';
import type { BudgetRisk, FlowBudget } from '../../../../analysis/probe/index.js';
import { counted, listed, sumBy } from '../../../../base/index.js';
import { formatQuantity } from '../../../../model/index.js';
import type { Scorecard } from '../card.js';
import { isFullStorage, riskId } from '../rows/ranked-risk.js';
import { hasYearlyObjective, isMissed, isOverspent, objectiveText, yearlyRangeText } from '../error-budget.js';

const EVENTS = { machine: 'lost machines', zone: 'lost zones', region: 'lost regions', deployment: 'deployments' } as const;

/** The budgets of these flows, the most urgent first. A flow has no year while its errors without a fault are a question. */
export function yearsOf({ errorBudget, risks }: Scorecard): FlowBudget[] {
  const asked = new Set(risks.flatMap(({ section, covers }) => (section === 'questions' ? covers : [])));
  return errorBudget.filter((each) => hasYearlyObjective(each) && !asked.has(riskId({ type: 'steady', subject: each.flow })));
}

/** True when the verdict of the objective is open because of a value or a limit that is marked `assumed`. */
function isAssumed({ objective }: FlowBudget, { expectations }: Scorecard): boolean {
  return expectations.some(({ text, caveats }) => text === objective?.text && caveats?.includes('assumption'));
}

export function isCertainlyMissed(budget: FlowBudget, card: Scorecard): boolean {
  return isMissed(budget) && !isAssumed(budget, card);
}

export function yearTexts(card: Scorecard): string[] {
  return yearsOf(card).flatMap((budget) => {
    const { flow, objective, risks, secondsPerYear } = budget;
    // No counted fault, or minutes within an objective that fails, would read as a pass.
    if (!objective || !(secondsPerYear > 0)) return [];
    if (!isOverspent(budget) && card.expectations.some(({ text, passed }) => text === objective.text && passed !== true)) return [];
    const open = risks.filter((risk) => risk.secondsPerYear === null || risk.problem !== undefined).length;
    const rates = Object.entries(EVENTS).flatMap(([type, noun]) => {
      const own = risks.filter((risk) => risk.type === type && risk.frequency === 'typical' && risk.secondsPerYear);
      return own.length > 0 ? `${timesText(own, 0)} to ${timesText(own, 1)} ${noun}` : [];
    });
    const allowed = `${objectiveText(objective)} allows ${minutesText(objective.allowedSeconds)}`;
    const verdict = isOverspent(budget) ? `${isCertainlyMissed(budget, card) ? 'misses' : 'may miss'} its objective, and ` : '';
    return [
      `\`${flow}\` ${verdict}is down ${yearlyRangeText(budget)}; ${allowed}.`,
      isAssumed(budget, card) ? ' That rests on assumptions.' : '',
      risks[0] && isOverspent(budget) ? ` The largest risk is ${riskName(risks[0], `\`${risks[0].subject}\``)}.` : '',
      rates.length > 0 ? ` Assumed a year: ${listed(rates)}.` : '',
      card.risks.some((row) => row.section === 'faultless' && isFullStorage(row)) ? ' Full storage is not counted.' : '',
      open > 0 ? ` ${counted(open, 'risk')} ${open === 1 ? 'is' : 'are'} not counted.` : '',
    ].join('');
  });
}

/** The frequency of some risks at one end of their ranges. */
function timesText(risks: readonly BudgetRisk[], end: 0 | 1): string {
  const times = sumBy(
    risks,
    ({ timesPerYear, secondsPerYear, range }) => ((timesPerYear ?? 0) * (range?.[end] ?? 0)) / (secondsPerYear ?? 1),
  );
  return formatQuantity(times, 'number', times < 1 ? 1 : 2);
}
