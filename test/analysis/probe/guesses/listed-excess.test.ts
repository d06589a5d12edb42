import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { failsOnGuess, unlessText, verdictsOf } from '../../../../src/analysis/judge/index.js';
import { mainResourceOf } from '../../../../src/analysis/judge/causes/blamed-resource.js';
import { verdictWith } from '../../../../src/catalogue/contracts/scenarios/verdict.js';
import { capacityRowsOf } from '../../../../src/analysis/measure/capacity/list/capacity-rows.js';
import { laggingSteps } from '../../../../src/analysis/measure/scenarios/consumer-lag.js';
import { withConditions } from '../../../../src/analysis/probe/guesses/conditions.js';
import { design } from '../../../catalogue/kinds/design.js';
import { workspace } from '../../../hosts/cli/run.js';
import { sampled } from '../../../support/sample.js';

async function solved(text: string): Promise<string> {
  const { out } = await workspace({ 'a.arch': text }).spandrel('solve a.arch --all');
  return out.replaceAll(/\s+/g, ' ');
}

describe('the effects of an excess that rests on a guess', () => {
  // 300/s × 30ms are 9 cores. 8 cores or 7.5ms alone are too little.
  const jobs = (facts: string): string => `users u { rate: 300/s } key_value_store redis { engine: redis  storage: 16GB }
    message_queue q { engine: redis  runs_in: redis  message_size: 1KB } worker w { threads: 200  wait: 300ms ${facts} }
    flow f { u -> q: publish ~> w } expect lag_time(q) < 10s`;

  test.each([
    ['', 'question', true],
    ['cores: 1  time: 30ms', 'exceeded', false],
  ])('with "%s", the backlog is %s', async (facts, state, isQuestion) => {
    const architecture = await design(jobs(facts));
    const results = solveArchitecture(architecture);
    expect(capacityRowsOf(architecture, results).find(({ resource }) => resource === 'memory for jobs')?.state).toBe(state);
    const [verdict] = withConditions(architecture, results).expectations;
    expect([verdict.passed, failsOnGuess(verdict)]).toEqual([false, isQuestion]);
    expect(unlessText(verdict)?.includes('at least 3 `cores`') ?? false).toBe(isQuestion);
  });

  // 20/s × 100ms keep 2 consumers busy, so 3 partitions end the excess.
  test.each([
    ['', 'fails unless q has at least 3 `partitions`'],
    ['partitions: 1', '✗ lag_time(q) < 1s'],
  ])('a scenario with "%s" says "%s"', async (facts, words) => {
    const text = `users u { rate: 20/s } message_queue q { ${facts} } worker w { replicas: 4  cores: 1  threads: 1  time: 100ms }
      flow f { u -> q: publish ~> w } scenario s { duration: 30s  expect lag_time(q) < 1s }`;
    expect(await solved(text)).toContain(words);
  });
});

describe('a group whose lag grows without a fault', () => {
  /** It gets 300 messages in each of 100 steps, and the fault starts after 10. */
  function lastStepBehind(processed: (step: number) => number): number {
    const published = Array.from({ length: 100 }, () => 300);
    let waiting = 0;
    const lag = published.map((count, step) => (waiting += count - processed(step)));
    const timeline = { log: 0, group: 0, lag, published, expectedTime: 0.005, expectedWaiting: 0, servedShare: 2 / 3 };
    return laggingSteps(timeline, 1, 3, 10, 0.5).lastIndexOf(true);
  }

  test('is no outage while it keeps its pace', () => expect(lastStepBehind(() => 200)).toBe(-1));
  test('is one while it stops', () => expect(lastStepBehind((step) => (step >= 10 && step < 40 ? 0 : 200))).toBe(39));
  test('never recovers at half its pace', () => expect(lastStepBehind((step) => (step < 10 ? 200 : 100))).toBe(99));
});

test.each([
  ['', true],
  ['for 30s', false],
])('a recovery after "restart db %s" names the start time: %s', async (duration, isNamed) => {
  const out = await solved(`users u { rate: 5/s } sql_database db { time: 1ms } flow f { u -> db: read }
    scenario s { duration: 2m  at 10s: restart db ${duration}
      expect recovery_time(f) < 5m }`);
  expect(out).toContain('✓ recovery_time(f) < 5m');
  expect(out.includes('holds if db starts in about 30s')).toBe(isNamed);
});

test('the table of metrics names the run whose saturation it shows', async () => {
  const out = await solved(`users u { rate: 10/s } schedule mails { once: on  count: 60000  jitter: 20m }
    app_server api { cores: 1  time: 10ms } flow f { u -> api } flow g { mails -> api }`);
  // (10/s + 60,000 / 1,200s) × 10ms.
  expect(out).toContain('cpu 60%');
  expect(out).toContain('The saturation of api is that while mails runs');
});

test.each(
  sampled(
    'listed excess',
    [
      ['', true],
      ['cores: 1  time: 3ms', false],
    ],
    1,
  ),
)('a large flow that is overloaded before its fault, with "%s", fails on a guess: %s', async (facts, isQuestion) => {
  // 200k/s × 3ms are 600 cores, and the replicas have 550.
  const architecture = await design(`users u { rate: 200k/s }  app_server api { replicas: 550  ${facts} }  flow f { u -> api }
    scenario s { duration: 5m  at 30s: slow api by 1.1x for 10s  expect recovery_time(f) < 2m }`);
  const results = verdictsOf(architecture, { simulate: 'all', scenario: 's', explains: true });
  // Without failed requests, the cause is the fault, and it lists the overloaded resources.
  const [failure] = results.expectations;
  const overloaded = [(failure.cause && mainResourceOf(failure.cause)) ?? expect.fail()];
  const expectations = [verdictWith(failure, { cause: { type: 'fault', overloaded } })];
  const [verdict] = withConditions(architecture, { ...results, expectations }).expectations;
  expect([verdict.passed, failsOnGuess(verdict)]).toEqual([false, isQuestion]);
});
