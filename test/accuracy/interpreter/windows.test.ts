// `in any`: the verdicts of the product on limits around the worst window of the interpreter.
import { expect, test } from 'vitest';
import { sampled } from '../../support/sample.js';
import { compare, describeComparison } from './compare.js';
import type { Call, Design, Effect, Server, Store } from './design.js';
import { durationText, percentText } from './print.js';
import { worstWindow, type WindowMetric } from './windows.js';

const DURATION = 180;
const api: Server = { kind: 'app_server', name: 'api', replicas: 1, concurrency: 100 };
const db: Store = { kind: 'sql_database', name: 'db', concurrency: 1 };
const query = (more: Partial<Call> = {}): Call => ({ type: 'call', to: db, time: { type: 'exponential', mean: 0.02 }, steps: [], ...more });
const through = (step: Call): Call => ({ type: 'call', to: api, time: { type: 'constant', mean: 0.001 }, steps: [step] });
const withFault = (effect: Effect, lasts: number, call: Call): Design => ({
  flows: [{ name: 'main', rate: 20, call }],
  scenario: { duration: DURATION, fault: { ...effect, target: db, at: 47, lasts } },
});
const withRun = (call: Call): Design => ({
  flows: [{ name: 'main', rate: 20, call }],
  run: { name: 'batch', call: query(), at: 47, count: 400 },
});

test('the worst window of an outage has the share of its time', () => {
  const { low, high, from } = worstWindow(withFault({ type: 'fail' }, 9, through(query())), 'errors', 30, DURATION);
  expect(low).toBeLessThan(9 / 30);
  expect(high).toBeGreaterThan(9 / 30);
  expect(from).toBeGreaterThanOrEqual(47 + 9 - 30);
  expect(from).toBeLessThanOrEqual(47);
});

const WINDOWS: [string, Design, WindowMetric, number][] = [
  ['an outage within the window', withFault({ type: 'fail' }, 9, through(query())), 'errors', 30],
  ['a share that fails for longer than the window', withFault({ type: 'fail-share', share: 0.3 }, 50, through(query())), 'errors', 20],
  ['timeouts that outlast a pause', withFault({ type: 'pause' }, 8, through(query({ timeout: 1 }))), 'errors', 40],
  ['a backlog that drains after a pause', withFault({ type: 'pause' }, 10, query()), 'mean', 30],
  ['a slow minute', withFault({ type: 'slow', factor: 1.8 }, 40, query()), 'mean', 30],
  ['the tail behind a short pause', withFault({ type: 'pause' }, 1, query()), 'p99', 20],
  ['timeouts during a run', withRun(query({ timeout: 1 })), 'errors', 60],
  ['waits during a run', withRun(query()), 'mean', 60],
];

test.each(sampled('worst windows', WINDOWS, 1, ([name]) => name))('%s', { tags: 'release' }, async (_, design, metric, seconds) => {
  const estimate = worstWindow(design, metric, seconds, DURATION);
  const [low, high] = [0.9 * estimate.low, 1.1 * estimate.high];
  // The whole run meets the limit that the window breaks.
  expect(estimate.whole).toBeLessThan(low);
  const limits = [low, high].map((limit) => ({
    text: `${metric}(main) < ${(metric === 'errors' ? percentText : durationText)(limit)} in any ${seconds}s`,
    holds: limit === high,
    estimate,
  }));
  // Without a scenario, only `solve` starts a run.
  const compared = (await compare(design, limits, {})).filter(
    ({ command, outcome }) => design.scenario ?? (command === 'solve' || outcome !== 'open'),
  );
  expect(compared.filter(({ outcome }) => outcome !== 'right').map(describeComparison)).toEqual([]);
  if (design.scenario)
    for (const { verdict } of compared) expect(Math.abs(verdict.window!.from - estimate.from)).toBeLessThan(seconds + 10);
});
