// Turns the optional fields of a verdict into remarks: short phrases such as "at the peak load" or "18% of the requests fail". A verdict
// says whether an expectation (a limit on a metric) holds. Its remarks say everything beside its outcome, its value and the cause of a
// failure. They are grouped by topic, so that a view can choose which to print.
import { listed, roughlyCounted, shortList } from '../../../base/index.js';
import { formatQuantity, messageOf } from '../../../model/index.js';
import { ACCURACY_LABELS, hasRoughFormula } from '../../measure/results/accuracy-labels.js';
import type { ExpectationResult } from '../../../catalogue/contracts/metrics/results.js';
import { NOTABLE_TIMEOUT_EFFECT } from '../../measure/results/timeouts.js';
import { DIMENSION_OF } from '../../../catalogue/contracts/metrics/units.js';
import { fitRangeText, likelyRangeText } from '../../../catalogue/contracts/metrics/value-text.js';
import { verdictWith, verdictWithout } from '../../../catalogue/contracts/scenarios/verdict.js';
import { shownConditions } from './conditions.js';
import { defaultValueName } from './default-names.js';
import { assumedFactsText, unlessText } from './failure-guesses.js';
import { omittedFactAdvice, OMITTED_FACT_TYPES, omittedFactText } from './omissions.js';
import { expectationValueText } from './value.js';

/**
 * The topics of the remarks, in their default order.
 * - `reason`: why the verdict is open or qualified.
 * - `condition`: the guessed values and omitted facts on which the verdict depends.
 * - `scope`: the load and the requests that the value covers.
 * - `faults`: the assumption that no machine fails.
 * - `range`: the likely range of the value.
 * - `export`: the cost that an exported deployment adds.
 * - `method`: the accuracy of the solver's formula, and the solver's answer beside that of a simulation.
 */
const TOPICS = ['reason', 'condition', 'scope', 'faults', 'range', 'export', 'method'] as const;

export type RemarkTopic = (typeof TOPICS)[number];

export const LOAD_WORDS: Readonly<Record<NonNullable<ExpectationResult['load']>, string>> = {
  peak: 'at the peak load',
  mean: 'at the mean load',
  lowest: 'at the lowest load',
  whole: 'over the whole load shape',
};

const REMARKS_BY_TOPIC: Readonly<Record<RemarkTopic, (result: ExpectationResult) => readonly (string | null | undefined)[]>> = {
  reason: (result) => [reasonText(result)],
  condition: (result) => [
    ...(result.passed ? passConditionTexts(result) : failureConditionTexts(result)),
    assumedFactsText(result),
    ...(result.conditions ?? []).map(({ basis, question }) => (basis === 'untested' ? `this guess was not tested: ${question}` : null)),
    ...OMITTED_FACT_TYPES.map((omission) => {
      const text = omittedFactText(result, omission);
      return text && `${text}: ${messageOf(omittedFactAdvice(omission))}`;
    }),
  ],
  scope: (result) => [
    excludedText(result),
    overloadText(result),
    result.load && LOAD_WORDS[result.load],
    result.shortcut && shortcutText(result.shortcut),
    timeoutText(result),
    result.fitRange && `the measurements allow ${fitRangeText(result.fitRange, result.unit)}`,
    beyondMeasuredText(result),
  ],
  faults: ({ faultless }) => [faultless && 'assumes that no machine fails'],
  range: (result) => [likelyRemark(result)],
  export: (result) => [addedCostText(result)],
  method: (result) => [formulaText(result), solvedText(result)],
};

/** Returns the remarks on some topics, by default on all. None ends with a full stop. */
export function verdictRemarks(result: ExpectationResult, topics: readonly RemarkTopic[] = TOPICS): string[] {
  return topics.flatMap((topic) => REMARKS_BY_TOPIC[topic](result)).filter((text) => typeof text === 'string');
}

function passConditionTexts(result: ExpectationResult): (string | null)[] {
  const conditions = shownConditions(result).map(
    ({ text, basis }, index) =>
      `holds ${index > 0 ? 'only ' : ''}if ${text}${basis === 'joint' ? ', which matters only together with other guesses' : ''}`,
  );
  return [...conditions, assumedText(result)];
}

/** The threshold of a failure, its questions, and the other guesses that would turn it alone. */
function failureConditionTexts(result: ExpectationResult): (string | null | undefined)[] {
  const unless = unlessText(result);
  if (unless === null) return [];
  const others = shownConditions(result).map(({ text, basis, question }, index) =>
    index === 0 || basis === 'joint' ? question : `it also holds if ${text}`,
  );
  return [`fails ${unless}`, ...others];
}

/** States the value that the results assume for the first guess on which the verdict depends. */
function assumedText({ passed, conditions: [first] = [], turnsWith: [point] = [] }: ExpectationResult): string | null {
  if (passed === null) return null;
  if (!first)
    return point
      ? `the results assume ${formatQuantity(point.value, DIMENSION_OF[point.unit ?? 's'])} for ${defaultValueName(point)}`
      : null;
  if (!first.bound || first.basis === 'untested') return null;
  const { assumed, unit } = first.bound;
  const amount = assumed === null ? 'no limit' : formatQuantity(assumed, DIMENSION_OF[unit]);
  return `${first.question} The results assume ${amount}`;
}

/**
 * Labels the accuracy of an approximate formula. Unless the formula is rough, a value that depends on defaults gets no label, because their
 * range is larger than its error.
 */
function formulaText({ passed, unbounded, onDefaults, unit, accuracy = 'exact' }: ExpectationResult): string | null {
  if (passed === null || unbounded || accuracy === 'exact' || accuracy === 'simulated') return null;
  return onDefaults && !hasRoughFormula(accuracy, unit) ? null : ACCURACY_LABELS[accuracy];
}

/** Names the components whose values were fitted to measurements at a far lower load. Null without any. */
export function beyondMeasuredText({ beyondMeasured }: Pick<ExpectationResult, 'beyondMeasured'>): string | null {
  return beyondMeasured ? `far beyond the measured load of ${shortList(beyondMeasured, 3)}` : null;
}

export type ExportFields = Partial<Pick<ExpectationResult, 'exportAdds' | 'value' | 'limit'>>;

/** True when a cost meets its limit, but exceeds it with the fixed costs that an exported deployment adds. */
export function exportExceedsLimit({ exportAdds, value = null, limit = Infinity }: ExportFields): boolean {
  return exportAdds !== undefined && value !== null && value <= limit && value + exportAdds.usd > limit;
}

/** `an export adds $112/mo for NAT gateways and keys`. */
export function addedCostText(result: ExportFields): string | null {
  if (!result.exportAdds) return null;
  const { usd, items } = result.exportAdds;
  return `an export adds ${formatQuantity(usd, 'price', 3)} for ${listed(items)}${exportExceedsLimit(result) ? ', and exceeds the limit' : ''}`;
}

/** The reason of a verdict. Null when it would only repeat the value or the cause. */
export function reasonText({ reason, unbounded, metric, passed, why, failedRequests }: ExpectationResult): string | null {
  if (failedRequests) return reason;
  return unbounded && passed === false && (metric === 'recovery_time' || why !== undefined) ? null : reason;
}

/** `18% of the requests fail`. Null when a verdict leaves nothing out. */
export function excludedText({ passed, excludes }: Pick<ExpectationResult, 'passed' | 'excludes'>): string | null {
  if (passed === null || !excludes) return null;
  const { failed, unfinished, stuck, dropped = 0, deadLetters = 0, unsent } = excludes;
  const requests = (share: number): string => `${formatQuantity(share, 'percent', 2)} of the requests`;
  const messages = (count: number): string => `${roughlyCounted(count, 'message')} ${count === 1 ? 'is' : 'are'}`;
  return [
    failed && `${requests(failed)} fail`,
    unfinished && `${requests(unfinished)} are unfinished`,
    stuck && `${messages(stuck)} still waiting`,
    dropped > deadLetters && `${messages(dropped - deadLetters)} dropped`,
    deadLetters && `${messages(deadLetters)} in the dead-letter queue`,
    unsent && `${messages(unsent)} not published`,
  ]
    .filter(Boolean)
    .join(' and ');
}

/** `web is overloaded from 30s to 1m 30s`. Null without an overload. */
export function overloadText({ passed, overload }: Pick<ExpectationResult, 'passed' | 'overload'>): string | null {
  if (!passed || !overload) return null;
  const [from, until] = [overload.from, overload.until].map((each) => formatQuantity(each, 'duration'));
  return `${overload.component} is overloaded from ${from} to ${until}`;
}

/** `if stripe is up`. */
export function ifUpText(services: readonly string[]): string {
  return `if ${shortList(services, 2)} ${services.length > 1 ? 'are' : 'is'} up`;
}

/**
 * Describes how a large simulation was approximated: `estimated from a run of 1/40 of the system for 12% of the time`. Null for a full run.
 */
export function shortcutText({ scale, simulatedTime, fluid }: NonNullable<ExpectationResult['shortcut']>): string | null {
  if (fluid) return 'estimated from rates, without simulating each request';
  const parts = [
    ...(scale > 1 ? [`1/${Number(scale.toPrecision(2)).toLocaleString('en-US')} of the system`] : []),
    ...(simulatedTime < 1 ? [`${formatQuantity(Math.min(0.99, simulatedTime), 'percent', 2)} of the time`] : []),
  ];
  return parts.length > 0 ? `estimated from a run of ${parts.join(' for ')}` : null;
}

/** `likely 20 to 70ms`, for a range that contains the limit. */
function likelyRemark({ likely, limit, unit, passed }: ExpectationResult): string | null {
  return likely && likely[0] <= limit && limit <= (likely[1] ?? Infinity)
    ? `${passed ? 'may fail: ' : ''}likely ${likelyRangeText(likely, unit)}`
    : null;
}

/** Says that a latency includes timed-out requests, when they change it notably. */
function timeoutText(result: ExpectationResult): string | null {
  const { value, answered } = result;
  if (value === null || answered === undefined) return null;
  if (answered === null) return 'includes timed-out requests';
  if (Math.abs(value - answered) <= NOTABLE_TIMEOUT_EFFECT * value) return null;
  // A run ends when its verdict is certain, and the latency of the other requests can still be far off then.
  return `includes timed-out requests${result.accuracy === 'simulated' ? '' : `, ${expectationValueText(verdictWith(result, { value: answered }))} without them`}`;
}

/** The solver's answer beside a simulated verdict: `confirms the solved 241ms`. Null when the solver had no verdict. */
export function solvedText(result: ExpectationResult): string | null {
  if (!result.solved) return null;
  const { passed, ...solved } = result.solved;
  if (passed === null) return null;
  const value =
    solved.value === null ? 'verdict' : expectationValueText(verdictWith(verdictWithout(result, 'unbounded', 'lacksFault'), solved));
  if (result.passed === null) return `does not confirm the solved ${value}`;
  return `${passed === result.passed ? 'confirms' : 'overrules'} the solved ${value}`;
}
