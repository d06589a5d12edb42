// Translates a verdict for the reader of saved runs, so that the views need no case for an earlier release.
import type { Condition } from '../../../catalogue/contracts/guesses/condition.js';
import type { ExpectationResult, TurningPoint } from '../../../catalogue/contracts/metrics/results.js';
import { DIMENSION_OF } from '../../../catalogue/contracts/metrics/units.js';
import { verdictWith } from '../../../catalogue/contracts/scenarios/verdict.js';
import { formatQuantity } from '../../../model/index.js';
import { shownConditions } from './conditions.js';
import { defaultValueName } from './default-names.js';

/** Up to version 0.4, a verdict had its conditions only as `turnsWith` and `failsWith`. */
export function fillConditions(verdict: ExpectationResult): ExpectationResult {
  const { passed, conditions, turnsWith } = verdict;
  if (passed === null || conditions || !turnsWith) return verdict;
  const general = shownConditions(verdict).map(({ text }) => text);
  // Without a turning point, only several defaults together turn the verdict.
  if (turnsWith.length === 0) general.push(`the real values are ${passed ? 'no worse' : 'better'} than the defaults`);
  return verdictWith(verdict, {
    conditions: [
      ...general.map((text) => ({ property: 'defaults', text, question: 'Does that fit the real system?' })),
      ...turnsWith.map((point) => convertTurningPoint(point, passed)),
    ],
  });
}

function convertTurningPoint(point: TurningPoint, passed: boolean): Condition {
  const { component, operation, property = 'time', unit = 's', value } = point;
  const name = defaultValueName(point);
  const isTime = point.property === undefined;
  const fact = {
    component,
    property,
    ...(operation !== undefined && { operation }),
    question: isTime ? `How long does ${name} take?` : `What is ${name}?`,
  };
  const start = `${name} ${isTime ? 'takes' : 'is'}`;
  const threshold = point.under ?? point.over;
  const amount = formatQuantity(threshold ?? value, DIMENSION_OF[unit]);
  if (threshold === undefined)
    return {
      ...fact,
      text: passed ? `${start} about ${amount}` : `${name} is ${isTime ? 'faster' : 'better'} than its default of ${amount}`,
    };
  // A turning point names the side on which the verdict stays. For a failure, the expectation holds on the other side.
  const isUnder = (point.under !== undefined) === passed;
  return {
    ...fact,
    text: `${start} ${isUnder ? 'under' : 'over'} ${amount}`,
    bound: { side: isUnder ? 'at-most' : 'at-least', value: threshold, unit, assumed: value },
  };
}
