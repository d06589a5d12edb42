import { expect, test } from 'vitest';
import type { ExpectationResult, RunResults } from '../../../../src/catalogue/contracts/metrics/results.js';
import {
  expectationCountText,
  expectationSentence,
  expectationValueText,
  fillConditions,
  overallOutcome,
  verdictStatement,
  verdictWording,
} from '../../../../src/analysis/judge/verdict-wording/index.js';
import { expectationHint, verdictLine } from '../../../../src/features/report/expectation-hint.js';
import { resultsText, textAfterVerdicts } from '../../../../src/features/report/run-text.js';
import { runLines, runReport } from '../../../../src/features/report/run.js';
import { decideOutcome, toAskedRun } from '../../../../src/api/outcome.js';
import { printOutcome } from '../../../../src/hosts/cli/output/expectations.js';
import { advised, onlyAdvice, reasonFields } from '../../../../src/model/index.js';
import { junit } from '../../../../src/hosts/cli/output/junit.js';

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
    expectationValueText({ ...SLOW, metric, value: null, unbounded: true }),
  );
  expect(outcomes).toEqual(['no recovery', 'overloaded', 'keeps growing', 'never', 'infinite']);
});

const THREADS = { component: 'app', property: 'threads', text: 'app has at least 28 threads', question: 'How many threads does app have?' };
const HITS = { component: 'c', property: 'hit_ratio', text: 'c answers most reads', question: 'How many reads does c answer?' };
const READ = { component: 'db', operation: 'read', value: 0.001 };
const FAST = { ...SLOW, value: 0.5, passed: true };
const OPEN = { ...SLOW, passed: null };

test.each<[string, ExpectationResult, string, string[]]>([
  ['holds', { ...FAST, accuracy: 'fair', load: 'peak' }, 'holds', ['at the peak load', 'formula within 10 %']],
  ['holds, but 18% of the requests fail', { ...FAST, excludes: { failed: 0.18 } }, 'holds', []],
  ['holds', { ...FAST, conditions: [{ ...HITS, basis: 'untested' }] }, 'holds', [`this guess was not tested: ${HITS.question}`]],
  ['holds, but callers are assumed to avoid a lost replica at once', { ...FAST, caveats: ['instant-detection'] }, 'holds', []],
  ['holds, perhaps by chance', { ...FAST, withinInterval: true }, 'holds', []],
  ['holds if app has at least 28 threads', { ...FAST, conditions: [THREADS, HITS] }, 'holds if', ['holds only if c answers most reads']],
  [
    'holds if c answers most reads, but 18% of the requests fail',
    { ...FAST, conditions: [HITS], excludes: { failed: 0.18 } },
    'holds if',
    [],
  ],
  [
    'fails unless app has at least 28 threads; 10 is assumed',
    { ...SLOW, conditions: [{ ...THREADS, bound: { side: 'at-least', value: 28, unit: '1', assumed: 10 } }, HITS] },
    'fails unless',
    [THREADS.question, 'it also holds if c answers most reads'],
  ],
  ['fails; the value uses the guessed `threads` of app', { ...SLOW, assumes: [THREADS] }, 'fails', []],
  [
    'fails; the guessed `hit_ratio` of c may turn it, which was not tested',
    { ...SLOW, conditions: [{ ...HITS, basis: 'untested' }] },
    'fails',
    [`this guess was not tested: ${HITS.question}`],
  ],
  [
    'not known: the run is short, so raise `duration`',
    { ...OPEN, ...reasonFields(advised('the run is short', 'raise `duration`')) },
    'not known',
    [],
  ],
  [
    'not known: a is lost (1; 2)',
    { ...OPEN, ...reasonFields(['a is lost (1; 2)', 'b is too']) },
    'not known',
    ['a is lost (1; 2); b is too'],
  ],
  // The words of a clause do not decide whether it is advice, or where it ends.
  [
    'not known: a is busy, so close other programs',
    { ...OPEN, ...reasonFields(advised('a is busy', 'close other programs')) },
    'not known',
    [],
  ],
  [
    'not known: a is lost',
    { ...OPEN, ...reasonFields(['a is lost', 'state is not known']) },
    'not known',
    ['a is lost; state is not known'],
  ],
  ['not known: "a; b" has no price', { ...OPEN, ...reasonFields('"a; b" has no price') }, 'not known', []],
  [
    'not known: it would hold, so confirm a',
    { ...OPEN, ...reasonFields(['it would hold', onlyAdvice('confirm a'), 'b']) },
    'not known',
    ['it would hold; confirm a; b'],
  ],
  // A saved run has no clauses, and a copy with another reason has outdated ones.
  ['not known: the run is short; raise `duration`', { ...OPEN, reason: 'the run is short; raise `duration`' }, 'not known', []],
  ['not known: b is lost', { ...OPEN, ...reasonFields(advised('a is busy', 'wait')), reason: 'b is lost' }, 'not known', []],
  ['not known: it holds apart from outages of pay, whose `availability` is not stated', { ...OPEN, holdsIfUp: ['pay'] }, 'not known', []],
  [
    'holds if users wait for every answer',
    { ...FAST, failsWith: { timeout: 10 } },
    'holds if',
    ['fails when users give up after 10s, at about 10s: write their `timeout`'],
  ],
])('a verdict reads "%s"', (sentence, result, form, details) => {
  expect(verdictWording(result)).toEqual({ form, sentence, details });
});

test.each([
  [
    'holds if a read of db takes under 2ms',
    { ...FAST, turnsWith: [{ ...READ, under: 0.002 }] },
    ['How long does a read of db take? The results assume 1ms'],
  ],
  [
    'fails unless a read of db takes under 500us; 1ms is assumed',
    { ...SLOW, turnsWith: [{ ...READ, over: 0.0005 }] },
    ['How long does a read of db take?'],
  ],
  ['holds if the real values are no worse than the defaults', { ...FAST, turnsWith: [] }, []],
])('a verdict that 0.4.0 has saved reads "%s"', (sentence, saved, details) => {
  expect(verdictWording(fillConditions(saved))).toMatchObject({ sentence, details });
});

test('a count names the passes with a condition', () => {
  const conditional = { ...FAST, conditions: [THREADS] };
  expect([[conditional], [conditional, FAST], [conditional, { ...SLOW, conditions: [HITS] }]].map(expectationCountText)).toEqual([
    '1 expectation holds on a condition',
    '2 expectations hold, 1 on a condition',
    '1 of 2 expectations fails on a guess, 1 holds on a condition',
  ]);
});

test('the summaries count the passes with an untested guess, which fail no command', () => {
  const results = [FAST, { ...FAST, conditions: [{ ...HITS, basis: 'untested' as const }] }];
  expect(endCommand(results)).toEqual({ exit: 0, lines: ['! 1 expectation passed with untested guesses, which --details lists'] });
  expect(expectationCountText(results)).toBe('2 expectations hold, 1 with untested guesses');
});

/** The exit code and the last lines of a judging command with these verdicts. */
function endCommand(expectations: readonly ExpectationResult[]): { exit: number; lines: string[] } {
  const designs = [{ errors: [], runs: [toAskedRun({ ...runOf(FAST), expectations })] }];
  const lines: string[] = [];
  const print = (text: string): number => lines.push(text);
  return { exit: printOutcome({ designs, outcome: decideOutcome(designs), fail: true }, { note: print, error: print }), lines };
}

function runOf(result: ExpectationResult): RunResults {
  const empty = { flows: {}, components: {}, whole: {}, faults: [], notes: [], timeline: null, run: null };
  return { ...empty, architecture: 'a', engine: 'solver', scenario: null, seed: null, expectations: [result] };
}

test.each([
  [`if ${THREADS.text}`, FAST],
  [`unless ${THREADS.text}`, SLOW],
])('every view shows "%s", and only the details have the second condition', (words, plain) => {
  const result = { ...plain, conditions: [THREADS, HITS] };
  const run = runOf(result);
  const hint = expectationHint({ expectations: [result], simulation: { type: 'none' } }, 0);
  const short = { problems: [], details: false };
  const screens = [
    resultsText(run, short),
    // A failure is printed only with its conditions.
    ...(plain.passed ? [textAfterVerdicts(run, [plain], short)] : []),
    // The longer sentence of the failure has no room in half a window.
    ...(plain.passed ? [hint?.label] : []),
    verdictLine(result, { type: 'none' }),
    verdictStatement(result),
  ];
  const details = [
    resultsText(run, { ...short, details: true }),
    runReport(run),
    runLines(run).join(),
    junit([run], { passed: true, reasons: [] }),
    hint?.tooltip,
  ];
  for (const text of [...screens, ...details]) expect(text).toContain(words);
  for (const text of screens) expect(text).not.toContain(HITS.text);
  for (const text of details) expect(text).toContain(HITS.text);
});

test('a hint leaves a condition to the hover when the editor would cut it off', () => {
  const text = `${'a'.repeat(100)} has 2 threads`;
  const hint = expectationHint({ expectations: [{ ...FAST, conditions: [{ ...THREADS, text }] }], simulation: { type: 'none' } }, 0);
  expect(hint).toMatchObject({ label: '? 500ms, holds on a condition', tooltip: expect.stringContaining(text) as string });
});

test('only a tested guess gives a failure the mark of a question, and it still fails a command', () => {
  const results = [{ ...SLOW, conditions: [THREADS] }, { ...SLOW, conditions: [{ ...HITS, basis: 'untested' as const }] }, SLOW];
  const hints = results.map((each) => expectationHint({ expectations: [each], simulation: { type: 'none' } }, 0)?.label);
  expect(hints[0]).toBe('? 1.43s, fails on a guess');
  expect(hints.slice(1)).toEqual(['✗ 1.43s', '✗ 1.43s']);
  expect(endCommand(results.slice(0, 1))).toEqual({ exit: 2, lines: ['? 1 expectation fails on a guess'] });
});
