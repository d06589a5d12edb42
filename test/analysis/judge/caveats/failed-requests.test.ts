import { describe, expect, test } from 'vitest';
import { failureMessage, solveArchitecture, verdictForm, verdictSentence, verdictsOf } from '../../../../src/analysis/judge/index.js';
import { withConditions } from '../../../../src/analysis/probe/guesses/conditions.js';
import { simulateArchitecture } from '../../../../src/analysis/probe/simulation/simulate.js';
import type { ExpectationResult } from '../../../../src/catalogue/contracts/metrics/results.js';
import { design } from '../../../catalogue/kinds/design.js';

/** The gateway admits 10 of 200 requests a second, and answers those quickly. */
const THROTTLED = `users buyers { rate: 200/s }
api_gateway door { rate_limit: 10/s }
app_server web { cores: 2  replicas: 2  time: 10ms }
flow buy { buyers -> door -> web }
`;

const withProvider = (availability: string): string => `users buyers { rate: 20/s }
app_server web { cores: 2  time: 10ms }
external_service bank { time: 20ms  availability: ${availability}  rate_limit: 1000/s }
flow buy { buyers -> web -> bank }
`;

const expecting = (...limits: string[]): string => limits.map((limit) => `expect ${limit}\n`).join('');

async function solve(text: string): Promise<readonly ExpectationResult[]> {
  return solveArchitecture(await design(text)).expectations;
}

const outcomesOf = (verdicts: readonly ExpectationResult[]): (boolean | null)[] => verdicts.map(({ passed }) => passed);

describe('a solved percentile', () => {
  test('fails when its request is a failed one, and names the share and the cause', async () => {
    const [verdict] = await solve(THROTTLED + expecting('p99(buy) < 500ms'));
    expect(verdict).toMatchObject({ passed: false, value: null, unbounded: true, cause: { type: 'errors', component: 'door' } });
    expect(verdict?.failedRequests?.share).toBeCloseTo(0.95, 2);
    expect(verdict?.answered).toBeLessThan(0.5);
    expect(verdict && verdictSentence(verdict)).toMatch(
      /^fails: 95% of the requests fail, more than the 1% that p99 leaves out.*`errors\(buy\)`$/,
    );
    expect(verdict && failureMessage(verdict)).toMatch(/^p99\(buy\) is above 500ms, because 95% of the requests fail: .*door/);
  });

  test.each([
    ['99.95%', [true, true, true, true]],
    ['99%', [true, true, true, false]],
    ['97%', [true, true, false, false]],
    ['80%', [true, false, false, false]],
    ['40%', [false, false, false, false]],
  ])('allows the failures of its tail, with a provider that is up %s of the time', async (availability, outcomes) => {
    const limits = ['p50', 'p95', 'p99', 'p999'].map((metric) => `${metric}(buy) < 5s`);
    expect(outcomesOf(await solve(withProvider(availability) + expecting(...limits)))).toEqual(outcomes);
  });

  test('of a component counts the failures of that component', async () => {
    expect(outcomesOf(await solve(THROTTLED + expecting('p99(door) < 500ms', 'p99(web) < 500ms')))).toEqual([false, true]);
  });

  test('with a lower limit ignores failed requests', async () => {
    expect(outcomesOf(await solve(withProvider('80%') + expecting('p99(buy) > 1ms')))).toEqual([true]);
  });

  test.each([
    ['errors(buy) < 5%', true],
    ['availability(buy) >= 95%', true],
    ['errors(buy) < 2%', false],
    ['errors(buy) > 1%', false],
    ['errors(web) < 5%', false],
    ['errors(buy) < assumed 5%', null],
  ])('with three errors in a hundred requests and `%s` has the outcome %s', async (limit, outcome) => {
    const [verdict] = await solve(withProvider('97%') + expecting('p99(buy) < 5s', limit));
    expect(verdict?.passed).toBe(outcome);
  });

  test('keeps the allowed errors when it is judged alone', async () => {
    const whole = await design(withProvider('97%') + expecting('p99(buy) < 5s', 'errors(buy) < 5%'));
    expect(outcomesOf(solveArchitecture({ ...whole, expectations: whole.expectations.slice(0, 1) }).expectations)).toEqual([true]);
  });

  test('is open when the failures rest on an assumption', async () => {
    expect(outcomesOf(await solve(withProvider('assumed 97%') + expecting('p99(buy) < 5s')))).toEqual([null]);
  });

  test('fails only on a guess when a guessed time causes the rejections', async () => {
    const guessed = await design(`users buyers { rate: 30/s }
app_server web { workers: 1  queue: 0 }
flow buy { buyers -> web }
expect p95(buy) < 5s`);
    const [verdict] = withConditions(guessed, solveArchitecture(guessed)).expectations;
    expect(verdict?.failedRequests?.share).toBeGreaterThan(0.05);
    expect(verdict && verdictForm(verdict)).toBe('fails unless');
  });
});

describe('a simulated percentile', () => {
  /** `bank` is down for a twentieth of the run. */
  const outage = (...limits: string[]): string =>
    `${withProvider('100%')}scenario outage {\nduration: 200s\nat 100s: fail bank for 10s\n${expecting(...limits)}}`;

  test('counts the failures of its period, or of its worst window', async () => {
    const limits = ['p99(buy) < 5s', 'p90(buy) < 5s', 'p99(buy) < 5s until 90s', 'p90(buy) < 5s in any 40s', 'p50(buy) < 5s in any 40s'];
    const { expectations } = verdictsOf(await design(outage(...limits)), { simulate: 'all', scenario: 'outage', explains: true });
    expect(outcomesOf(expectations)).toEqual([false, true, true, false, true]);
    const [whole, , , window] = expectations;
    expect(whole?.failedRequests?.share).toBeCloseTo(10 / 200, 1);
    expect(whole?.why).toMatch(/^from 1m 40s to 1m 50s, .* fail at bank/);
    expect(window?.failedRequests?.share).toBeCloseTo(10 / 40, 1);
  });

  test('takes only a limit on the errors of the same time', { tags: 'release' }, async () => {
    const limits = ['p99(buy) < 5s', 'p99(buy) < 5s after 50s', 'p99(buy) < 5s in any 1m', 'errors(buy) < 30%'];
    const { expectations } = verdictsOf(await design(outage(...limits)), { simulate: 'all', scenario: 'outage' });
    expect(outcomesOf(expectations)).toEqual([true, false, false, true]);
  });

  test('is open when the interval of the failed share contains the tail', async () => {
    const { expectations } = simulateArchitecture(await design(outage('p95(buy) < 5s')), { scenario: 'outage', seed: 1, replications: 3 });
    expect(expectations).toMatchObject([{ passed: null, caveats: ['failed-requests'], failedRequests: { allowed: 0.05 } }]);
  });

  test('confirms a failure of the solver', async () => {
    const { expectations } = verdictsOf(await design(THROTTLED + expecting('p99(buy) < 500ms')), { simulate: 'all' });
    expect(expectations).toMatchObject([{ passed: false, engine: 'simulator', solved: { passed: false } }]);
  });
});

describe('availability during a pause of four minutes', () => {
  async function judgePause(options: string): Promise<ExpectationResult | undefined> {
    const paused = await design(`users buyers { rate: 20/s }
app_server web { cores: 2  time: 10ms }
flow buy { buyers -> web ${options} }
scenario stuck { duration: 6m  at 10s: pause web for 4m  expect availability(buy) > 99.9% }`);
    return verdictsOf(paused, { simulate: 'all', scenario: 'stuck' }).expectations[0];
  }

  test('is not known without a timeout, and names the call that needs one', async () => {
    const verdict = await judgePause('');
    expect(verdict && verdictSentence(verdict)).toMatch(/^not known: .*write the real `timeout` on `buyers -> web`$/);
  });

  test.each([
    ['10s', false],
    ['10m', true],
  ])('is decided by a timeout of %s', async (timeout, outcome) => {
    expect((await judgePause(`{ timeout: ${timeout} }`))?.passed).toBe(outcome);
  });
});
