import { expect, test } from 'vitest';
import type { ExpectationResult } from '../../../src/catalogue/contracts/metrics/results.js';
import { expectationCountText, expectationSentence, overallOutcome } from '../../../src/catalogue/contracts/scenarios/expectation-text.js';
import { shortOutcome } from '../../../src/features/report/answer.js';

const SLOW: ExpectationResult = {
  text: 'p99(order) < 1s',
  value: 1.4321,
  limit: 1,
  unit: 's',
  passed: false,
  line: 1,
  file: 'a.arch',
  reason: null,
};

test.each<[Partial<ExpectationResult>, string]>([
  [{}, 'p99(order) is 1.43s, above 1s'],
  [{ accuracy: 'rough' }, 'p99(order) is 1.4s, above 1s'],
  [{ value: 1.02, accuracy: 'rough' }, 'p99(order) is 1.02s, above 1s'],
  [{ value: 1.0001 }, 'p99(order) is just above 1s'],
  [
    { text: 'recovery_time(f) < 1s', metric: 'recovery_time', value: null, unbounded: true },
    'recovery_time(f) is above 1s (no recovery by the end of the run)',
  ],
  [{ value: 1 }, 'p99(order) is exactly 1s'],
  [{ metric: 'p99', value: null, unbounded: true }, 'p99(order) is above 1s (overloaded)'],
  [{ value: null, passed: null, reason: 'no request was answered' }, 'p99(order) is not known'],
  [{ value: null, reason: 'at least 2s in any case' }, 'p99(order) is at least 2s in any case'],
  [{ text: 'availability(order)>=99.9%', value: 0.95, limit: 0.999, unit: 'ratio' }, 'availability(order) is 95%, below 99.9%'],
  [{ text: 'lost_writes(db) == 0', value: 3, limit: 0, unit: '1' }, 'lost_writes(db) is 3, above 0'],
  [{ text: 'cost <= $3k/mo', value: 3409, limit: 3000, unit: 'USD/mo' }, 'cost is $3,409/mo, above $3,000/mo'],
])('the sentence of %j is "%s"', (change, sentence) => {
  expect(expectationSentence({ ...SLOW, ...change })).toBe(sentence);
});

test.each<[(boolean | null)[], string, boolean | null]>([
  [[false], '1 expectation fails', false],
  [[true], '1 expectation holds', true],
  [[true, true], '2 expectations hold', true],
  [[true, false], '1 of 2 expectations fails', false],
  [[true, null], '1 of 2 expectations is not known', null],
  [[false, false, null], '2 of 3 expectations fail, 1 is not known', false],
])('the outcomes %j are "%s"', (outcomes, text, overall) => {
  const results = outcomes.map((passed) => ({ passed }));
  expect([expectationCountText(results), overallOutcome(results)]).toEqual([text, overall]);
});

test('an infinite value reads as its meaning', () => {
  const outcomes = ['recovery_time', 'p99', 'lag', 'days_to_full', 'rpo'].map((metric) =>
    shortOutcome({ ...SLOW, metric, value: null, unbounded: true }),
  );
  expect(outcomes).toEqual(['no recovery', 'overloaded', 'keeps growing', 'never', 'infinite']);
});
