// Lists the conditions of a verdict as clauses for sentences such as "holds if a read of db takes under 5ms". A condition is a guess, such
// as a default service time, whose real value could turn a pass into a failure or the reverse.
//
// A result has them in `conditions`. A run that was not searched for conditions can have only `failsWith` (facts that the design omits).
import { formatQuantity } from '../../../model/index.js';
import type { Condition } from '../../../catalogue/contracts/guesses/condition.js';
import type { ExpectationResult, OmittedFactType } from '../../../catalogue/contracts/metrics/results.js';
import { DIMENSION_OF } from '../../../catalogue/contracts/metrics/units.js';
import { OMITTED_FACT_TYPES } from './omissions.js';

export type ConditionFields = Pick<ExpectationResult, 'passed' | 'conditions' | 'failsWith'>;

type ShownCondition = Pick<Condition, 'text' | 'basis'> & Partial<Condition>;

/** For each fact that a design can omit, the assumption under which the expectation holds. */
const OMITTED_FACT_CLAUSES: Readonly<Record<OmittedFactType, string>> = {
  network: 'the network adds no delay',
  timeout: 'users wait for every answer',
  wait: 'the sender does not wait for the work behind the queue',
  peak: 'the limit is meant for the mean, and not for the peak',
  routing: 'the replicas share one queue',
  failures: 'no machine, zone or region fails',
};

/** Returns the tested conditions of a pass or a failure, the likeliest to turn it first. An open verdict has none. */
export function shownConditions({ passed, conditions, failsWith = {} }: ConditionFields): readonly ShownCondition[] {
  if (passed === null) return [];
  const tested = conditions?.filter(({ basis }) => basis !== 'untested') ?? [];
  if (tested.length > 0) return tested;
  return OMITTED_FACT_TYPES.flatMap((omission) =>
    passed && failsWith[omission] !== undefined ? { text: OMITTED_FACT_CLAUSES[omission] } : [],
  );
}

/** The first condition in a few words, for a hint or the head of a row: `time of web ≤ 28ms`. Null when it is no bound of one property. */
export function briefConditionText(result: ConditionFields): string | null {
  const [first] = shownConditions(result);
  const { bound, basis, component, property, operation } = first ?? {};
  if (!bound || basis || component === undefined || property === undefined || property.includes('.')) return null;
  // A share can be another figure than its property, as the processor's share is for `wait`.
  if (bound.unit === 'ratio' && property !== 'hit_ratio') return null;
  const name = operation === undefined ? property : `${operation} ${property}`;
  return `${name} of ${component} ${bound.side === 'at-most' ? '≤' : '≥'} ${formatQuantity(bound.value, DIMENSION_OF[bound.unit])}`;
}
