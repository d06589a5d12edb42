// The rows of the error budget. The rows of the table and of the scenarios take their minutes from these.
import { TOLERATED_ERROR_RATIO, type BudgetRisk, type FlowBudget } from '../../../../analysis/probe/index.js';
import { frequencyText, minutesText, riskName, yearlyBadSecondsOf, type DowntimeRisk } from '../../../../analysis/measure/index.js';
import { capitalise, sumBy } from '../../../../base/index.js';
import { componentAt, viewAt } from '../../../../catalogue/contracts/view.js';
import { formatQuantity, property, SECONDS_PER_YEAR, type Architecture } from '../../../../model/index.js';
import { groupedRisks, isOverspent } from '../error-budget.js';
import { durationText } from './cell-words.js';
import { addedReplay, FAULTLESS_REPLAY, loadId, placeOf, riskId, riskRow, type RankedRisk } from './ranked-risk.js';

/** One risk of one flow. `parts` has several zones, the worst first. */
interface FlowRisk {
  readonly budget: FlowBudget;
  readonly worst: BudgetRisk;
  readonly parts: readonly BudgetRisk[];
}

/** True when the errors without a fault are too many on their own. */
export function failsSteadily({ risks, objective }: FlowBudget): boolean {
  return (
    yearlyBadSecondsOf(risks.filter(({ type }) => type === 'steady')) >
    (objective?.allowedSeconds ?? TOLERATED_ERROR_RATIO * SECONDS_PER_YEAR)
  );
}

export function budgetRows(budgets: readonly FlowBudget[], architecture: Architecture): RankedRisk[] {
  const all = budgets.flatMap((budget) =>
    groupedRisks(budget).flatMap((parts): FlowRisk | [] => (parts[0] ? { budget, worst: parts[0], parts } : [])),
  );
  const keyOf = ({ worst }: FlowRisk): string => riskId(worst.type === 'steady' ? { ...worst, subject: worst.component ?? '' } : worst);
  const possible = all.filter(({ worst }) => worst.type !== 'provider' || !neverFails(worst.subject, architecture));
  return [...Map.groupBy(possible, keyOf).values()].map((same) => rowOf(same.reduce(moreAffected), same, architecture));
}

/** The more urgent flow gives the minutes, unless it meets its objective and the other one loses twice as many. */
function moreAffected(urgent: FlowRisk, other: FlowRisk): FlowRisk {
  const size = ({ parts, worst }: FlowRisk): number => yearlyBadSecondsOf(parts) || (worst.secondsEach ?? worst.lastingShare ?? 0);
  const isDeciding = isOverspent(urgent.budget) && !isOverspent(other.budget) && yearlyBadSecondsOf(urgent.parts) > 0;
  return !isDeciding && size(other) > 2 * size(urgent) ? other : urgent;
}

function rowOf({ budget, worst, parts }: FlowRisk, same: readonly FlowRisk[], architecture: Architecture): RankedRisk {
  const { type, subject, secondsEach, problem, lastingShare = 0 } = worst;
  // Without a trial, the formulas can miss all of the harm.
  const isCounted = worst.secondsPerYear !== null && (problem === undefined || yearlyBadSecondsOf(parts) >= 1);
  const isFailing = type === 'steady' && failsSteadily(budget);
  const isOutageOfRelease = type === 'deployment' && secondsEach !== null && secondsEach >= 1;
  const { objective } = budget;
  const breaksObjective =
    type === 'provider' && worst.frequency === 'stated' && objective !== null && yearlyBadSecondsOf(parts) > objective.allowedSeconds;
  const component = worst.component ?? componentAt(architecture, subject)?.id ?? null;
  const isAssumed = componentAt(architecture, subject)?.written.some(({ name, assumed }) => assumed && name === 'availability');
  const ownReplay = type === 'steady' ? FAULTLESS_REPLAY : addedReplay(worst.replay);
  return riskRow({
    id: riskId(worst),
    covers: [...same.map((each) => riskId(each.worst)), ...(isFailing && component !== null ? [loadId(component)] : [])],
    class: isFailing ? 'failing' : 'outage',
    // The table has no row for a deployment or a provider.
    section: isFailing ? 'faultless' : isOutageOfRelease || breaksObjective ? 'faults' : 'advice',
    ...(isOutageOfRelease && {
      statement: `${riskTitle(worst, 1)} fails the requests of \`${budget.flow}\` for ${durationText(secondsEach)} in all`,
    }),
    ...(breaksObjective && {
      statement: `The ${isAssumed ? 'assumed' : 'stated'} availability of \`${subject}\` alone breaks \`${objective.text}\``,
    }),
    title: riskTitle(worst, parts.length),
    harm: isCounted ? `${minutesText(yearlyBadSecondsOf(parts))} a year` : uncountedHarm(worst),
    basis: basisOf(worst, parts),
    cause: worst.why ?? null,
    component,
    flows: [...new Set([budget.flow, ...same.map((each) => each.budget.flow)])],
    secondsPerYear: isCounted ? yearlyBadSecondsOf(parts) : null,
    secondsEach,
    lastingShare: secondsEach === null ? lastingShare : 0,
    replay: type === 'scenario' ? { scenario: subject, text: null } : ownReplay,
    ...placeOf(architecture, component ?? subject),
  });
}

export function riskTitle(risk: Pick<DowntimeRisk, 'type' | 'subject' | 'zone'>, count: number): string {
  const name = `\`${risk.subject}\``;
  return risk.type === 'zone' && count !== 1 ? `An outage of a zone of ${name}` : capitalise(riskName(risk, name));
}

function uncountedHarm({ secondsEach, lastingShare, problem }: BudgetRisk): string {
  if (secondsEach !== null && problem === undefined) return `${minutesText(secondsEach)} each time`;
  return lastingShare ? `${formatQuantity(lastingShare, 'percent', 2)} of the requests fail` : 'harm not known';
}

function basisOf({ type, frequency, secondsEach, problem, faults }: BudgetRisk, parts: readonly BudgetRisk[]): string | null {
  if (type === 'steady') return null;
  if (type === 'provider') return frequency === 'stated' ? 'By its stated `availability`' : 'State its `availability` to count it';
  const times = sumBy(parts, ({ timesPerYear }) => timesPerYear ?? 0);
  if (times === 0) return `State its \`${type === 'deployment' ? 'deployments' : 'mtbf'}\` to count it`;
  // The loss of a primary does more harm than that of its standby.
  const isMean = type === 'machine' && faults.length > 1;
  const each = secondsEach ? `, and costs ${minutesText(secondsEach)} ${isMean ? 'on average' : 'each time'}` : '';
  // The zone of a single machine does more harm than the others.
  const isUneven = parts.length > 1 && yearlyBadSecondsOf(parts) < 0.95 * times * (secondsEach ?? 0);
  const typically = frequency === 'typical' ? 'typically ' : '';
  const occurs = isUneven
    ? `The worst zone ${typically}fails ${frequencyText(parts[0]?.timesPerYear ?? times)}`
    : `This ${typically}happens ${frequencyText(times)}`;
  return `${occurs}${each}${problem === undefined ? '' : `. It was not simulated: ${problem}`}`;
}

function neverFails(id: string, architecture: Architecture): boolean {
  const provider = viewAt(architecture, id, 'external_service');
  return provider ? property(provider.component, 'availability') === 1 : false;
}
