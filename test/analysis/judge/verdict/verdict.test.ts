import { describe, expect, test } from 'vitest';
import { confirmationOf } from '../../../../src/analysis/judge/runs/confirmation-status.js';
import { plannedEvents, verdictsOf, type VerdictOptions } from '../../../../src/analysis/judge/verdicts.js';
import { simulateArchitecture } from '../../../../src/analysis/probe/simulation/simulate.js';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { verdictKey } from '../../../../src/analysis/judge/verdict/verdict-key.js';
import type { ExpectationResult, RunResults } from '../../../../src/catalogue/contracts/metrics/results.js';
import { regressionsOf } from '../../../../src/analysis/probe/regressions.js';
import { design } from '../../../catalogue/kinds/design.js';

/** M/M/1 at 50 %: the mean is 20 ms, and p99 is ln 100 / 50 s = 92.1 ms. */
const QUEUE = 'users u { rate: 50/s }\napp_server s { time: exponential(10ms) }\nflow f { u -> s }\n';

async function judged(text: string, options: Partial<VerdictOptions> = {}): Promise<RunResults> {
  return verdictsOf(await design(text), { simulate: 'all', ...options });
}

/** The verdict of the first expectation, when the solver's answer is replaced. */
async function against(text: string, answer: Partial<ExpectationResult>, options: Partial<VerdictOptions> = {}) {
  const architecture = await design(text);
  const results = solveArchitecture(architecture);
  const solved = { ...results, expectations: results.expectations.map((each, index) => (index === 0 ? { ...each, ...answer } : each)) };
  return verdictsOf(architecture, { simulate: 'all', solved, ...options }).expectations[0]!;
}
const OPEN = { passed: null, needsSimulation: true } as const;

describe('the engine of a verdict', () => {
  test('is the solver where a formula settles it', async () => {
    const results = await judged(`${QUEUE}expect mean(f) < 21ms\nexpect mean(f) < 19ms`, { simulate: 'undecided' });
    expect(results.expectations).toMatchObject([
      { passed: true, engine: 'solver' },
      { passed: false, engine: 'solver' },
    ]);
    expect(results.confirmation).toBeUndefined();
  });

  test('is the simulator where the solver has none, unless simulations are off', async () => {
    const text = `${QUEUE}expect p99(f) < 120ms`;
    const verdict = await against(text, OPEN, { simulate: 'undecided' });
    expect(verdict).toMatchObject({ passed: true, engine: 'simulator', solved: { passed: null } });
    expect(verdict.needsSimulation).toBeUndefined();
    expect(confirmationOf(verdict)).toBe('decided');
    expect(Math.abs(verdict.value! - Math.log(100) / 50)).toBeLessThan(verdict.ci![1] - verdict.ci![0]);
    expect(await against(text, OPEN, { simulate: 'never' })).toMatchObject({ passed: null, engine: 'solver' });
  });

  test('is the simulator for a failure within the margin of the solver', async () => {
    const text = QUEUE.replace('exponential(10ms)', 'lognormal(median: 20ms, p99: 150ms)  concurrency: 2');
    const mean = solveArchitecture(await design(text)).flows['f']!['mean']!;
    const narrow = `${text}expect mean(f) < ${((1000 * mean.value!) / 1.005).toFixed(3)}ms\nexpect mean(f) < 5ms`;
    const [near, far] = (await judged(narrow, { simulate: 'never' })).expectations;
    expect(near).toMatchObject({ passed: false, provisional: true });
    expect(far?.provisional).toBeUndefined();
    expect((await judged(narrow, { simulate: 'undecided', events: 5e5 })).confirmation?.events).toBeGreaterThan(0);
  });
});

describe('a simulation', () => {
  test('confirms clear verdicts with a small part of the events of `simulate`', async () => {
    const text = `${QUEUE}expect p99(f) < 200ms\nexpect mean(f) < 10ms`;
    const { expectations, confirmation } = await judged(text);
    expect(expectations.map(({ passed }) => passed)).toEqual([true, false]);
    expect(expectations.map(confirmationOf)).toEqual(['confirmed', 'confirmed']);
    expect(confirmation?.events).toBeLessThan(500_000);
    expect(await judged(text)).toEqual(await judged(text));
  });

  test.each([
    ['< 60ms', { passed: true, value: 0.05 }],
    ['< 120ms', { passed: false, value: 0.2 }],
  ])('overrules a wrong verdict on p99 %s', async (limit, wrong) => {
    const verdict = await against(`${QUEUE}expect p99(f) ${limit}`, wrong, { events: 5e5 });
    expect(verdict).toMatchObject({ passed: !wrong.passed, engine: 'simulator', solved: wrong });
    expect(confirmationOf(verdict)).toBe('overruled');
  });

  test('for one expectation overrules a wrong verdict of another', async () => {
    const architecture = await design(`${QUEUE}expect p99(f) < 60ms\nexpect mean(f) < 30ms\nexpect mean(f) < 40ms`);
    const results = solveArchitecture(architecture);
    const [wrong, open, right] = results.expectations as [ExpectationResult, ExpectationResult, ExpectationResult];
    const solved = { ...results, expectations: [{ ...wrong, passed: true, value: 0.05 }, { ...open, ...OPEN }, right] };
    expect(verdictsOf(architecture, { simulate: 'undecided', solved, events: 5e5 }).expectations).toMatchObject([
      { passed: false, engine: 'simulator' },
      { passed: true, engine: 'simulator' },
      { passed: true, engine: 'solver' },
    ]);
  });

  test('leaves a limit at the true value unknown, after the run that `simulate` makes', { tags: 'release' }, async () => {
    const text = `${QUEUE}expect mean(f) < 20ms`;
    const verdict = await against(text, OPEN);
    expect(verdict).toMatchObject({ passed: null, reason: expect.stringContaining('within the confidence interval') as string });
    expect(verdict.value).toBe(simulateArchitecture(await design(text), { scenario: null, seed: 1 }).expectations[0]?.value);
  });

  test('fails a retry storm that only some replications reach', { tags: 'release' }, async () => {
    const text = QUEUE.replace('50/s', '85/s').replace('u -> s', 'u -> s { timeout: 600ms  retries: 3 }');
    const [verdict] = (await judged(`${text}expect errors(f) < 1%`)).expectations;
    expect(verdict).toMatchObject({ passed: false, engine: 'simulator' });
  });

  test('keeps an exact verdict that is too near to its limit for a run', async () => {
    const [verdict] = (await judged(`${QUEUE}expect mean(f) < 20.001ms`, { events: 5e5 })).expectations;
    expect(verdict).toMatchObject({ passed: true, engine: 'solver' });
  });
});

describe('a short run passes nothing that it cannot show', () => {
  test('a queue that grows', { tags: 'release' }, async () => {
    const text = `${QUEUE.replace('50/s', '110/s')}expect mean(f) < 10h`;
    expect((await judged(text)).expectations[0]).toMatchObject({ passed: false, unbounded: true });
    expect(await against(text, OPEN, { events: 2e6 })).toMatchObject({
      passed: null,
      reason: expect.stringContaining('moves towards the limit') as string,
    });
  });

  test('machines that fail once a month', async () => {
    // The machine is down for 1 of 721 hours, so 0.14 % of the requests fail.
    const text = QUEUE.replace('10ms)', '10ms)  mtbf: 30d  mttr: 1h');
    const { expectations } = await judged(`${text}expect availability(f) >= 99.9%\nexpect availability(f) >= 99%`, { events: 5e5 });
    expect(expectations).toMatchObject([
      { passed: false, value: expect.closeTo(720 / 721, 6) as number },
      { passed: true, engine: 'simulator' },
    ]);
  });

  test('a flow with too few requests for an interval', { tags: 'release' }, async () => {
    // M/M/1 at 2 %: p99 is ln 100 / 0.49 s = 9.4 s.
    const rare = 'users few { rate: 0.01/s } app_server b { time: 2s } flow g { few -> b } expect p99(g) < 8s';
    expect((await judged(`${QUEUE.replace('50/s', '90/s')}${rare}`)).expectations[0]?.passed).toBe(false);
  });

  test('a burst once a week', async () => {
    const text = `${QUEUE}schedule weekly { every: 7d  count: 5000 }\nflow batch { weekly -> s }\nexpect p99(f) < 1s`;
    expect((await against(text, OPEN, { events: 5e5 })).passed).toBeNull();
  });

  test('the peak of a day', async () => {
    // The peak is 1.6 times the mean: M/M/1 at 80 %, with a p99 of 230 ms.
    const text = QUEUE.replace('50/s', '50/s  shape: diurnal(peak: 20:00, ratio: 4)');
    const { expectations } = await judged(`${text}expect p99(f) < 150ms\nexpect p99(f) < 500ms`);
    expect(expectations).toMatchObject([
      { passed: false, load: 'peak', solved: { value: expect.closeTo(0.23, 2) as number } },
      { passed: true, load: 'peak', engine: 'simulator' },
    ]);
  });
});

describe('a scenario', () => {
  const OUTAGE = `${QUEUE}scenario down { duration: 100s  at 20s: fail s for 10s\nexpect availability(f) >= 80%\nexpect availability(f) >= 97% }`;

  test('stops after the replications that its verdicts need', async () => {
    // A tenth of the requests arrives during the outage.
    const results = await judged(OUTAGE, { scenario: 'down' });
    expect(results.expectations.map(({ passed }) => passed)).toEqual([true, false]);
    expect(results).toMatchObject({ engine: 'simulator', scenario: 'down', confirmation: { replications: 3 } });
    expect(plannedEvents(await design(OUTAGE), 'down') / results.confirmation!.events).toBeGreaterThan(0.5);
  });

  test('beyond the budget is not started, and names the budget', async () => {
    const { expectations, confirmation } = await judged(OUTAGE.replace('50/s', '1M/s  arrivals: bursty(scv: 2)'), { scenario: 'down' });
    expect(confirmation).toBeUndefined();
    expect(expectations[0]).toMatchObject({ passed: null, overBudget: true, reason: expect.stringContaining('60 million') as string });
  });

  test('that does not exist, and a cancelled one, give an error', async () => {
    expect((await judged(OUTAGE, { scenario: 'up' })).error).toContain('up');
    const cancelled = await judged(OUTAGE, { scenario: 'down', signal: { aborted: true } });
    expect(cancelled.error).toContain('cancelled');
    expect(cancelled.expectations.map(({ passed }) => passed)).toEqual([null, null]);
  });

  test('has a key that ignores comments, lines and the other expectations', async () => {
    const key = async (text: string, scenario: string | null) => verdictKey(await design(text), scenario);
    const before = await key(OUTAGE, 'down');
    expect(await key(`// A comment.\n\n${OUTAGE}\nexpect p99(f) < 1s`, 'down')).toBe(before);
    expect(await key(OUTAGE.replace('for 10s', 'for 11s'), null)).toBe(await key(OUTAGE, null));
    for (const [from, to] of [
      ['for 10s', 'for 11s'],
      ['10ms', '11ms'],
      ['80%', '81%'],
    ] as const)
      expect(await key(OUTAGE.replace(from, to), 'down')).not.toBe(before);
  });

  test('has a key that ignores the port and the command of a program, which change no result', async () => {
    const text = (properties: string) => `users u { rate: 50/s }  load_balancer lb  app_server a { time: 10ms  ${properties} }
      function g { command: ["${properties.length}"] }  flow f { u -> lb -> a -> g }  expect p99(f) < 1s  expect cost() < $1k/mo`;
    const [plain, started] = [await design(text('')), await design(text('port: 3000  command: ["node", "main.js"]'))];
    expect(verdictKey(started, null)).toBe(verdictKey(plain, null));
    expect(solveArchitecture(started)).toEqual(solveArchitecture(plain));
  });

  test("has a key with the port of a design's own kind", async () => {
    const key = async (port: number) =>
      verdictKey(await design(`kind store extends cache { property port: integer }  store s { port: ${port} }`), null);
    expect(await key(1)).not.toBe(await key(2));
  });
});

describe('the regressions of an edit', () => {
  const text = (replicas: number): string => `users u { rate: 50/s } app_server a { replicas: ${replicas}  time: 10ms } flow f { u -> a }
    expect utilisation(a) < 40%
    scenario crash { duration: 20s  at 5s: fail a.replica(1)\nexpect availability(f) > 90% }`;

  test('are the expectations that fail only after it', async () => {
    const [two, one] = [await design(text(2)), await design(text(1))];
    expect(regressionsOf(two, one).map(({ scenario, after }) => [scenario, after.passed])).toEqual([
      [null, false],
      ['crash', false],
    ]);
    expect(regressionsOf(one, two)).toEqual([]);
  });

  test('include a scenario that is too large for the budget, as not known', async () => {
    const found = regressionsOf(await design(text(2)), await design(text(3)), 100);
    expect(found).toMatchObject([{ scenario: 'crash', after: { passed: null, overBudget: true } }]);
  });
});
