import { describe, expect, test } from 'vitest';
import { simulateArchitecture, simulateArchitectureShared } from '../../src/analysis/probe/simulation/simulate.js';
import type { SimulationSettings } from '../../src/analysis/measure/scenarios/prepared-run.js';
import { expectedWallSeconds } from '../../src/analysis/judge/runs/run-size.js';
import type { EarlyResults, Staging } from '../../src/api/simulation-job.js';
import { simulateInStages } from '../../src/api/staged-simulation.js';
import { work } from '../../src/base/work.js';
import { fullRunSentence, quickMethodText } from '../../src/features/report/quick-answer.js';
import { readResults } from '../../src/features/report/run-file.js';
import { quickAnswerText } from '../../src/hosts/cli/output/quick-answer.js';
import { design } from '../catalogue/kinds/design.js';

/** The only server is down for a tenth of the run, so the availability is 90 %. */
function outage(rate: number, expectations: string, more = ''): string {
  const body = `{ duration: 100s  at 20s: fail a for 10s  ${expectations} }`;
  return `users u { rate: ${rate}/s }  app_server a { time: 1ms  concurrency: ${Math.ceil(rate / 250)} }  flow f { u -> a }
    scenario s ${body}  scenario later ${body}  scenario short { duration: 1s }  ${more}`;
}
const BOTH = 'expect availability(f) > 80%  expect availability(f) > 99%';
const SETTINGS = { scenario: 's', seed: 1, replications: 6, playback: true };

/** `cut` shortens the full run, for a test that only asks whether it starts. */
async function staged(text: string, staging: Staging, settings: Partial<SimulationSettings> = {}, cut: Partial<SimulationSettings> = {}) {
  const architecture = await design(text);
  const before = work.charged;
  const early: (EarlyResults & { events: number })[] = [];
  const results = await simulateInStages(architecture, { ...SETTINGS, ...settings }, staging, {
    threads: 2,
    fullRun: (own, run) =>
      simulateArchitectureShared(
        architecture,
        own,
        () => undefined,
        1,
        () => [],
        run && { ...run, options: { ...run.options, ...cut } },
      ),
    onQuickProgress: () => undefined,
    onEarly: (each) => early.push({ ...each, events: work.charged - before }),
  });
  return { architecture, early, results, passed: results.expectations.map(({ passed }) => passed), events: work.charged - before };
}

describe('a quick answer', () => {
  test('has charts, then verdicts, then causes, for a hundredth of the events', async () => {
    const { early, results, passed } = await staged(outage(1_000_000, BOTH), { type: 'quick' });
    expect(early.map(({ stage }) => stage)).toEqual(['charts', 'verdicts']);
    const [charts, verdicts] = early;
    expect(readResults(charts.results)?.expectations).toEqual([]);
    expect(charts.results.timeline?.series['flows.f.errors']?.[25]).toBe(1);
    expect(charts.events).toBeLessThan(1e6);
    expect(verdicts.events).toBeLessThan(5e6);
    expect(verdicts.results.expectations).toMatchObject([{ passed: true }, { passed: false }]);
    expect(passed).toEqual([true, false]);
    expect(results.expectations[1].value).toBeCloseTo(0.9, 2);
    expect(results.expectations[1].why).toContain('fail a');
    expect((results.timeline?.series['calls.u -> a.rate']?.[5] ?? 0) / 1e6).toBeCloseTo(1, 1);
    const saved = readResults(JSON.parse(JSON.stringify(results)));
    expect(saved?.quick?.fullSeconds).toBeGreaterThan(10);
    expect(saved && quickMethodText(saved)).toBe('estimated from rates, without simulating each request');
  });

  test('leaves a limit within its error open, and bounds its further runs', { tags: 'release' }, async () => {
    const { passed, results, events } = await staged(outage(100_000, 'expect availability(f) > 89.999%'), { type: 'quick' });
    expect(passed).toEqual([null]);
    expect(results.quick).toBeDefined();
    expect(events).toBeLessThan(15e6);
  });

  test('comes from a part of the requests when the fluid model lacks the fault', { tags: 'release' }, async () => {
    const { passed, results } = await staged(outage(100_000, 'expect availability(f) > 50%').replace('fail a', 'partition u from a'), {
      type: 'quick',
    });
    expect(passed).toEqual([true]);
    expect(quickMethodText(results)).toMatch(/^estimated from a run of /);
  });

  test('comes from few replications when many were asked for', async () => {
    const { passed, results } = await staged(outage(100, BOTH), { type: 'quick' }, { replications: 1000 });
    expect(passed).toEqual([true, false]);
    expect(quickMethodText(results)).toBe('measured in 3 replications of the whole system');
  });

  test('gives way to a full run of a few seconds when it has an open verdict', { tags: 'release' }, async () => {
    const { results, early } = await staged(outage(18_000, 'expect errors(f) == 0% until 10s'), { type: 'quick' }, {}, { replications: 1 });
    expect(early[0].stage).toBe('charts');
    expect([results.quick, results.run?.shortcut]).toEqual([undefined, undefined]);
  });
});

test.each<Staging>([{ type: 'quick' }, { type: 'full' }, { type: 'quick-first', later: ['later'] }])(
  'a short run has the results and the events of a plain one: $type',
  async (staging) => {
    const { architecture, results, events } = await staged(outage(10, BOTH), staging);
    const before = work.charged;
    expect(results).toEqual(simulateArchitecture(architecture, SETTINGS));
    expect(events).toBe(work.charged - before);
  },
);

test('a full run that takes its time has preliminary charts, which change no result', async () => {
  let time = 0;
  const { architecture, early, results } = await staged(outage(10, BOTH), { type: 'full' }, { now: () => (time += 1000) });
  expect(early.map(({ stage }) => stage)).toEqual(['charts', 'verdicts']);
  const preview = readResults(structuredClone(early[0].results));
  expect(preview).toMatchObject({ expectations: [], run: { replications: 1 }, faults: [{ at: 20 }] });
  expect(preview?.timeline?.series['flows.f.errors']?.[25]).toBe(1);
  expect({ ...results, run: { ...results.run, wallSeconds: 0 } }).toEqual(simulateArchitecture(architecture, SETTINGS));
});

test('the command has the quick answers of all long scenarios before its first full run', async () => {
  const { early, results } = await staged(
    outage(200_000, BOTH),
    { type: 'quick-first', later: ['short', 'later'] },
    {},
    { duration: 0.01 },
  );
  expect(early.map((each) => each.results.scenario)).toEqual(['s', 'later']);
  expect(results.quick).toBeUndefined();
  expect(quickAnswerText(early[0].results)).toMatch(
    /^Quick answer for s, estimated from rates.*:\n {2}✓ .* 80%: 90% \(outage of 10s\), holds.*\n {2}✗ .*\n {2}f.*\nThe full run takes about \d+ seconds\./,
  );
});

test.each([
  [6, 2, 'The full run takes about 1 minute.'],
  [6, 8, 'The full run takes about 20 seconds.'],
  [1, 8, 'The full run takes about 2 minutes.'],
])('%i replications in %i threads: %s', (replications, threads, text) => {
  expect(fullRunSentence({ fullSeconds: expectedWallSeconds({ events: 720e6, replications, fill: 0 }, threads) })).toBe(text);
});
