import { expect, test } from 'vitest';
import { runJob, type Runtime } from '../../src/api/runtime.js';
import { solve } from '../../src/api/solve.js';
import { verdictsOfRuns } from '../../src/api/verdicts-of-runs.js';
import { verdictsWithTurns } from '../../src/api/verdicts.js';
import { work } from '../../src/base/work.js';
import { simulatedVerdictLines } from '../../src/features/report/run-text.js';
import { design } from '../catalogue/kinds/design.js';
import { workspace } from '../hosts/cli/run.js';
import { counting, withStore } from '../support/store.js';

const TEXT = `region r { zones: 2 } users u { rate: 20/s } app_server api { in: r  time: 10ms } sql_database db { in: r }
flow f { u -> api -> db: write }
expect mean(f) < 20ms
expect cost() < $5000/mo
scenario outage { duration: 20s  at 5s: fail api for 10s  expect errors(f) < 1% }
scenario calm { duration: 20s  expect errors(f) < 5% }
`;
const ALL = { simulate: 'undecided', all: true } as const;

/** The results, and the calls of the listener with the kinds of work since the call before. */
async function followed(text: string, runtime: Runtime = {}) {
  const solved = solve(await design(text));
  const calls: string[] = [];
  let before = { ...work };
  const note = (call: string) => (_, index: number) => {
    const done = work.events > before.events ? 'simulate' : work.solves > before.solves ? 'solve' : null;
    calls.push(...(done ? [done] : []), `${call} ${index}`);
    before = { ...work };
  };
  return { runs: await verdictsOfRuns(solved, ALL, runtime, { onVerdicts: note('verdicts'), onRun: note('run') }), calls };
}

test('passes come before their remarks, a failure comes with them, and a stored answer needs no work', () =>
  withStore(async () => {
    const cold = await followed(TEXT);
    expect(cold.calls.join(', ')).toBe('verdicts 0, solve, run 0, simulate, verdicts 1, run 1, simulate, verdicts 2, simulate, run 2');
    expect(await followed(TEXT)).toEqual({ runs: cold.runs, calls: cold.calls.filter((call) => /\d/.test(call)) });
    const architecture = await design(TEXT);
    expect(cold.runs).toMatchObject([null, 'outage', 'calm'].map((scenario) => verdictsWithTurns(architecture, { scenario })));
  }));

test.each(['text', 'json', 'markdown', 'junit'])('the output as %s is the same without a store, cold and warm', async (format) => {
  const { spandrel } = workspace({ 'a.arch': TEXT });
  const output = async (): Promise<string> => (await spandrel(`solve a.arch --all --format ${format}`)).out;
  const plain = await output();
  expect(await withStore(async () => [await output(), await output()])).toEqual([plain, plain]);
  if (format === 'text') expect(plain).toMatch(/holds\n\nConditions\n.*\n +✓ +mean\(f\) < 20ms +holds if a write takes at most \S+ in db/);
});

test.each([
  ['seed', TEXT, { seed: 2 }, {}],
  ['scenario', TEXT, { all: false, scenario: 'calm' }, {}],
  ['mode', TEXT, { simulate: 'all' }, {}],
  ['budget', TEXT, {}, { budget: 10 }],
  ['limit', TEXT.replace('< 1%', '< 90%'), {}, {}],
] as const)('another %s has its own stored answer', async (_, text, options, runtime) => {
  const other = async () => verdictsOfRuns(solve(await design(text)), { ...ALL, ...options }, runtime);
  const [first, second] = await withStore(async () => [(await followed(TEXT)).runs, await other()]);
  expect(second).not.toEqual(first);
  expect(second).toEqual(await other());
});

test('the verdicts that formulas settle do not wait for the simulation of others', () =>
  withStore(async () => {
    const text = `users u { rate: 5/s } message_queue q { engine: sqs } worker w { time: 50ms } flow f { u -> q ~> w }
      expect oldest_age(q) < 1m  expect mean(f) < 1s`;
    const before = work.events;
    const seen: unknown[] = [];
    const onSettled = ({ expectations }) => seen.push(work.events - before, ...expectations.map((each) => each.text));
    await verdictsOfRuns(solve(await design(text)), ALL, {}, { onSettled, onVerdicts: () => undefined, onRun: () => undefined });
    expect(seen).toEqual([0, 'mean(f) < 1s']);
    const { spandrel } = workspace({ 'a.arch': text });
    const { out } = await spandrel('solve a.arch');
    expect(out).toMatch(/By\n +✓ +mean\(f\).*\n\nExpectations simulated: .*\n.*\n +✓ +oldest_age.* simulator .*\n\n/);
    expect((await spandrel('solve a.arch')).out).toBe(out);
  }));

test('a settled verdict that a simulation overrules is printed again', async () => {
  const { results } = solve(await design(TEXT));
  const [mean, cost] = results.expectations;
  const overruled = { ...mean, value: 1, passed: false, engine: 'simulator', solved: { value: mean.value, passed: true } } as const;
  const lines = simulatedVerdictLines({ ...results, expectations: [overruled, cost] }, results, {});
  expect(lines.slice(3)).toEqual([expect.stringMatching(/✗ +mean\(f\).*overrules the solved/)]);
});

test('a run that exceeds the budget passes nothing', async () => {
  const { runs } = await followed(TEXT, { budget: 10 });
  expect(runs.slice(1).flatMap(({ expectations }) => expectations)).toMatchObject(Array(2).fill({ passed: null, overBudget: true }));
});

test('only large scenarios go to threads, which change neither the results nor their order', { tags: 'release' }, () =>
  withStore(async () => {
    const ended: unknown[] = [];
    let release = (): void => undefined;
    const second = new Promise<void>((resolve) => (release = resolve));
    const runtime: Runtime = {
      threadsFor: () => 2,
      simulate: async (job) => {
        if (job.settings.scenario === 'outage') await second;
        const results = await runJob({}, job);
        ended.push(job.settings.scenario);
        setImmediate(release);
        return results;
      },
    };
    await followed(TEXT, runtime);
    expect(ended).toEqual([]);
    const large = TEXT.replaceAll('duration: 20s', 'duration: 3h');
    const { runs, calls } = await followed(large, runtime);
    expect(ended).toEqual(['calm', 'outage']);
    expect(calls.slice(-4)).toEqual(['verdicts 1', 'run 1', 'verdicts 2', 'run 2']);
    // Another budget has its own answer, and uses the stored runs.
    expect((await followed(large, { budget: 1e12 })).runs).toEqual(runs);
  }),
);

test('an edit that leaves the network as it is solves nothing', async () => {
  const solvesOf = async (text: string): Promise<number> => (await counting(async () => solve(await design(text)).findings)).solves;
  await solvesOf(TEXT);
  expect(await solvesOf(`// A comment.\n${TEXT.replace('api {', 'api "Orders" { owner: "sales" ')}`)).toBe(0);
  expect(await solvesOf(TEXT.replace('10ms', '11ms'))).toBe(1);
});
