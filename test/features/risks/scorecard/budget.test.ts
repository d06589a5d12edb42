import { expect, test } from 'vitest';
import { compiledOf } from '../../../../src/analysis/compile/compile.js';
import { scaledEfforts } from '../../../../src/analysis/probe/trials/efforts.js';
import { simulateArchitecture } from '../../../../src/analysis/probe/simulation/simulate.js';
import { tryFault } from '../../../../src/analysis/probe/trials/outcome.js';
import { singleFaults } from '../../../../src/analysis/measure/downtime/single-faults.js';
import { baselineOf } from '../../../../src/features/risks/scorecard/runs.js';
import { withWeaknesses } from '../../../../src/features/risks/scorecard/with-weaknesses.js';
import { scorecard, solvedScorecard } from '../../../../src/api/scorecard.js';
import { solve } from '../../../../src/api/solve.js';
import { scorecardHtml, scorecardMarkdown, scorecardText } from '../../../../src/features/risks/scorecard/index.js';
import { design } from '../../../catalogue/kinds/design.js';
import { workspace } from '../../../hosts/cli/run.js';
import { counting, withStore } from '../../../support/store.js';
import { withoutThreads } from '../../optimize/threads.js';
import { outOfOrder } from '../out-of-order.js';

/** The trial of the primary waits for its failover, and is by far the largest. */
const TEXT = `users u { rate: 400/s }  app_server api { replicas: 4  time: 1ms }
  sql_database db { replicas: 1  replication: sync  time: 1ms  failover: { detect: 60s, promote: 60s } }
  flow f { u -> api -> db: write }  expect p99(f) < 1s`;
const budget = 300_000;
const solved = solve(await design(TEXT));
const { result: card, events } = await counting(() => scorecard(solved, {}, { budget }));
const gradesOf = ({ lines }) => lines.map(({ verdict }) => verdict.grade);

test('a trial that does not fit is not started, passes nothing, and is named in every format', () => {
  expect(card.budget).toMatchObject({ events: budget, trials: 3, decided: 2 });
  expect(events).toBeLessThan(budget);
  expect(card.budget.leftOut).toContain('fail db.primary');
  expect(card.faults[1]).toMatchObject({ fault: 'fail db.primary', objectives: [{ holds: null }, { holds: null }] });
  expect(gradesOf(card).slice(2, 4)).toEqual(['unrated', 'unrated']);
  for (const print of [scorecardText, scorecardMarkdown, scorecardHtml])
    expect(print(card, String)).toMatch(/incomplete.*has left out[^\n]*fail db\.primary.*budget 2/s);
});

test('the proposed budget decides it', async () => {
  expect((await scorecard(solved, {}, { budget: 2e6 })).budget).toMatchObject({ trials: 3, decided: 3 });
});

test('a search that the budget has ended makes the scorecard incomplete', () => {
  const complete = { ...card, search: undefined, budget: { ...card.budget, leftOut: [] } };
  const search = {
    load: 1,
    tried: [],
    events: 0,
    leftOut: [{ fault: 'pause db', cause: 'over-budget' as const, reason: 'the budget of events has ended' }],
  };
  expect(scorecardText(complete, String)).not.toContain('incomplete');
  expect(scorecardText(withWeaknesses(complete, { weaknesses: [], search }), String)).toMatch(/incomplete.*1 of the trials.*--budget/s);
});

test('figures of trials that have not run have no value, and name the budget', async () => {
  const figures = (await scorecard(solved, {}, { budget: 1 })).lines.flatMap((line) => line.figures);
  const figure = (words: string) => figures.find(({ name }) => name.includes(words))?.figure;
  expect(figure('survives')?.value).toBeNull();
  expect(figure('writes lost')).toMatchObject({ value: null, method: expect.stringContaining('budget') });
});

// The p99 without a queue is ln 100 × 10 ms = 46.05 ms, and half of all runs are below it.
test.each([
  ['46.1ms', 0],
  ['70ms', 8],
])('single replications pass a limit of %s in %i of 8 trials', async (limit, count) => {
  const { architecture, results } = solve(
    await design(`users u { rate: 100/s }  app_server api { concurrency: 50  time: exponential(10ms) }  app_server other { replicas: 2 }
      users v { rate: 100/s }  flow f { u -> api }  flow g { v -> other }  expect p99(f) < ${limit}`),
  );
  const fault = singleFaults(architecture).find(({ target }) => target.component === 'other')!;
  const verdicts = [];
  for (let seed = 1; seed <= 8; seed++) {
    const run = async (scenario) =>
      simulateArchitecture({ ...architecture, scenarios: [scenario] }, { scenario: scenario.name, seed, replications: 1, explains: false });
    const outcome = await tryFault(baselineOf(architecture, results), fault, run);
    verdicts.push({ ...outcome.verdicts[0], estimate: outcome.run.expectations[0]?.passed });
  }
  expect(verdicts).toContainEqual(expect.objectContaining({ text: `p99(f) < ${limit}`, estimate: true }));
  expect(verdicts.filter(({ holds }) => holds)).toHaveLength(count);
});

test('the threads change no result, and each trial arrives alone', async () => {
  const decided = new Set<number>();
  const onPartial = (partial) => decided.add(partial.budget.decided);
  expect(await scorecard(solved, { onPartial }, { budget, simulate: outOfOrder(), threadsFor: () => 8 })).toEqual(card);
  expect([...decided]).toEqual([0, 1, 2]);
});

test('the solved scorecard needs no simulation, and has no good grade', async () => {
  const first = await counting(() => solvedScorecard(solved));
  expect(first.events).toBe(0);
  expect(first.solves).toBeLessThanOrEqual(3);
  expect(gradesOf(first.result)).not.toContain('good');
  expect(first.result.lines[5]!.verdict.headline).toBe(card.lines[5]!.verdict.headline);
});

test('stored runs and stored answers give the same scorecard, and each input has its own', () =>
  withStore(async () => {
    await expect(scorecard(solved, {}, { budget, pause: () => Promise.reject(new Error('cancelled')) })).rejects.toThrow('cancelled');
    expect(await scorecard(solved, {}, { budget })).toEqual(card);
    expect(await counting(() => scorecard(solved, {}, { budget }))).toEqual({ result: card, events: 0, solves: 0 });
    const unchecked = await counting(() => scorecard({ ...solved, findings: [] }, {}, { budget }));
    expect(unchecked).toMatchObject({ events: 0, result: { budget: card.budget, faults: card.faults } });
    expect(unchecked.result.firstSteps).not.toEqual(card.firstSteps);
    expect(await scorecard(solved, { seed: 2 }, { budget })).not.toEqual(card);
    // Formulas settle the load limit.
    expect(gradesOf(await scorecard(solved, {}, { budget: 1 })).slice(1)).not.toContain('good');
  }));

test('the command prints the same bytes again, and its budget caps the list', () =>
  withStore(async () => {
    const { spandrel } = workspace({ 'a.arch': TEXT.replace('400/s', '1200/s') });
    const report = (args = '') => counting(() => withoutThreads(() => spandrel(`report a.arch --no-fixes --budget 1${args}`)));
    const [cold, warm] = [await report(), await report()];
    expect(cold.result.out).toMatch(/events has left out/);
    expect(cold.events).toBeLessThan(1.2e6);
    expect([warm.result.out, warm.result.exit, warm.events]).toEqual([cold.result.out, 0, 0]);
    expect((await report(' --seed 2')).events).toBeGreaterThan(0);
  }));

test('no scaled system is tried when its caches take longer to fill than the trial to run', async () => {
  const effortsWith = async (keys: string, arrivals = 'arrivals: bursty(scv: 2)') => {
    const architecture = await design(`users u { rate: 20k/s  ${arrivals} }  app_server api { replicas: 400  time: 1ms }
      cache c { keys: ${keys}  entry_size: 100B  capacity: 64GiB  shards: 50 }
      flow f { u -> api -> c: read }  scenario s { duration: 200s  at 1s: fail api.replica(1) }`);
    return scaledEfforts(compiledOf(architecture), architecture.scenarios[0]!).map(({ isSingle }) => isSingle);
  };
  expect(await effortsWith('100k')).toContain(false);
  expect(await effortsWith('36500M')).toEqual([true]);
  // The fluid model fills no cache, and has no bursts.
  expect(await effortsWith('36500M', '')).toEqual([false, true]);
});

test('a large cache is paid for once', async () => {
  const cached = await design('users u { rate: 100/s }  cache c { keys: 100k  replicas: 2 }  flow f { u -> c: read }');
  const counted = await counting(() => scorecard(solve(cached)));
  // Four events for each entry, and a tenth of one in each run.
  expect(counted.result.budget.spent - counted.events).toBeGreaterThan(400_000);
  expect(counted.result.budget.spent - counted.events).toBeLessThan(800_000);
});
