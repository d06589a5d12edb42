// The rows of the weaknesses. The harm that spreads from a shared component, or that outlasts its fault there, has one row.
import { sentencesOf } from '../rows/cell-words.js';
import { assumptionsBehind } from '../../../../analysis/measure/index.js';
import type { RuleContext } from '../../../../catalogue/contracts/rule.js';
import { outageSeconds } from '../../../../catalogue/contracts/scenarios/impact.js';
import type { HarmType } from '../../causes/confirmed-cause.js';
import type { Weakness } from '../../weaknesses/weakness.js';
import { confirmedCauseText } from '../../causes/sentences.js';
import { MECHANISM_LABELS } from '../../weaknesses/wording.js';
import { assumedMark } from './assumed-rows.js';
import { durationText } from './cell-words.js';
import { isDisposable, isFewCases } from './data-rows.js';
import { loadGuessOf } from './guessed-rows.js';
import { addedReplay, dataId, loadId, riskRow, weaknessId, type RankedRisk } from './ranked-risk.js';

/** The harms that are not an outage after a fault. */
const CLASSES: Readonly<Partial<Record<HarmType, Pick<RankedRisk, 'class' | 'harm'>>>> = {
  overload: { class: 'failing', harm: 'fails now' },
  'data-loss': { class: 'data', harm: 'lost data' },
  'wrong-data': { class: 'data', harm: 'wrong data' },
  'no-alert': { class: 'advice', harm: 'unnoticed outage' },
};
/** In production, somebody must end these harms. */
const NEEDS_OPERATOR: ReadonlySet<HarmType> = new Set(['lasts', 'poison-message', 'full-disk', 'bad-release']);
/** These harms need a certain load, such as one that fills a pool. */
const NEEDS_LOAD: ReadonlySet<HarmType> = new Set(['spreads', 'takes-over', 'lasts', 'outlasts', 'release', 'rebalances']);
const LASTING = 'lasting outage';

/** `asked` has the ids of the trials that are questions, which then stand for their weaknesses. */
export function weaknessRows(weaknesses: readonly Weakness[], asked: ReadonlySet<string>, context: RuleContext): RankedRisk[] {
  const rows = weaknesses
    .filter((each) => !weaknesses.some((other) => standsFor(other, each, weaknesses)))
    .filter(({ harm, component }) => !(harm === 'data-loss' && isDisposable(component, context.architecture)))
    .map((each) => rowOf(each, each.trials.length > 0 && each.trials.every((id) => asked.has(id)), context))
    .sort((a, b) => Number(b.harm === LASTING) - Number(a.harm === LASTING));
  const shared = Map.groupBy(rows, (row) => (row.section === 'spreads' ? row.component : row));
  return [...shared.values()].flatMap(([first, ...others]) => {
    if (!first) return [];
    const all = [first, ...others];
    const joined = (field: 'covers' | 'flows' | 'trials'): string[] => [...new Set(all.flatMap((row) => row[field] ?? []))];
    const guess = all.find((row) => row.guess !== undefined)?.guess;
    const statement = [...all.map((row) => row.statement), ...(guess === undefined ? [] : [`${guess}.`])].join(' ');
    return {
      ...first,
      ...(guess !== undefined && { guess }),
      statement,
      covers: joined('covers'),
      flows: joined('flows'),
      trials: joined('trials'),
    };
  });
}

/** A trial can show one harm twice: with two lengths, or for the flows that a confirming run has not relieved. The cause gives the line. */
function standsFor(one: Weakness, { cause, harm, trials, flows, id }: Weakness, all: readonly Weakness[]): boolean {
  if (cause || CLASSES[harm] || one.harm !== harm || trials[0] === undefined || one.trials[0] !== trials[0]) return false;
  const hasFlows = harm === 'spreads' || harm === 'takes-over' || flows.every((flow) => one.flows.includes(flow));
  return hasFlows && (one.cause !== null || all.indexOf(one) < all.findIndex((each) => each.id === id));
}

/** The text of a weakness names only a resource that its fault fills. Any other cause follows the first sentence. */
function statementWithCause({ text, harm, cause }: Weakness): string {
  if (!cause || (cause.removal.type === 'resource' && harm !== 'lasts')) return text;
  const [first = '', ...others] = sentencesOf(text);
  return [first, confirmedCauseText(cause), ...others].join(' ');
}

function rowOf(weakness: Weakness, isAsked: boolean, context: RuleContext): RankedRisk {
  const { id, harm, mechanism, component, flows, text, why, impacts, anomaly, trigger, trials, file, line } = weakness;
  const [worst] = impacts;
  const lasts = NEEDS_OPERATOR.has(harm);
  const isData = CLASSES[harm]?.class === 'data';
  const isDetail = isAsked && !CLASSES[harm];
  const guess = harm === 'takes-over' ? loadGuessOf(component, weakness.cause?.removal, context) : null;
  return riskRow({
    id: weaknessId(id),
    covers: [
      ...(harm === 'overload' ? [loadId(component)] : []),
      ...(isData ? [dataId(anomaly?.metric ?? 'lost_writes', component)] : []),
      ...(isDetail ? trials.slice(0, 1) : []),
    ],
    class: 'outage',
    title: `${MECHANISM_LABELS[mechanism]} at \`${component}\``,
    harm: lasts ? LASTING : worst ? `recovers in ${durationText(worst.seconds)}` : 'breaks an expectation',
    ...(CLASSES[harm] ?? (trigger.faults.length === 0 ? { class: 'failing' } : { section: 'spreads' })),
    ...((isDetail || (anomaly && isFewCases(anomaly))) && { section: 'advice' }),
    trials,
    ...(guess === null && NEEDS_LOAD.has(harm) && assumedMark(assumptionsBehind(context.architecture, component))),
    statement: guess === null ? statementWithCause(weakness) : `${statementWithCause(weakness)} ${guess}.`,
    cause: `${text} ${why}`.trim(),
    component,
    flows: [...new Set([...(worst ? [worst.flow] : []), ...flows])],
    secondsEach: worst && !lasts ? outageSeconds(worst) : null,
    lastingShare: lasts ? (worst ? outageSeconds({ ...worst, seconds: 1 }) : 1) : 0,
    replay: addedReplay(weakness.scenario),
    file,
    line,
  });
}
