import { describe, expect, test } from 'vitest';
import { simulateArchitecture, simulateArchitectureShare } from '../../../../src/analysis/probe/simulation/simulate.js';
import { prepareRun } from '../../../../src/analysis/measure/scenarios/prepared-run.js';
import { quickAnswer } from '../../../../src/analysis/judge/runs/quick-answer.js';
import { fullRunSize } from '../../../../src/analysis/judge/runs/run-size.js';
import { simulateWithinBudget } from '../../../../src/analysis/probe/simulation/within-budget.js';
import { verdicts, verdictsWithTurns } from '../../../../src/api/verdicts.js';
import { expectationSentence, measuredText, verdictSentence } from '../../../../src/analysis/judge/verdict-wording/index.js';
import type { RunResults } from '../../../../src/catalogue/contracts/metrics/results.js';
import { coverageText } from '../../../../src/features/report/answer.js';
import { expectationHint } from '../../../../src/features/report/expectation-hint.js';
import { runText } from '../../../../src/features/report/run.js';
import { joinedResults, sharesOfShard } from '../../../../src/features/shards/simulation.js';
import { design, simulated } from '../../../catalogue/kinds/design.js';
import { sampled } from '../../../support/sample.js';

/** The default failover of this database takes a minute. */
const CLINIC = `users patients { rate: 40/s }
app_server web { replicas: 2  cores: 2  time: 10ms }
sql_database db { engine: postgres  replication_factor: 2  backup: on }
flow slots { patients -> web -> db: read }`;
const PRIMARY_LOST = 'at 60s: fail db.primary';
const RECOVERS = `${PRIMARY_LOST}\nexpect recovery_time(slots) < 2m`;

const scenario = (body: string, text = CLINIC): string => `${text}\nscenario s {\n${body}\n}`;
const run = (body: string, text = CLINIC, duration: number | null = null): Promise<RunResults> =>
  simulated(scenario(body, text), { scenario: 's', replications: 3, duration });

describe('a scenario without a duration', () => {
  test('lasts until it has recovered, in a simulation and in a verdict', async () => {
    for (const results of [await run(RECOVERS), verdicts(await design(scenario(RECOVERS)), { scenario: 's' })]) {
      expect(results.expectations[0]).toMatchObject({ passed: true, value: expect.closeTo(60, -0.5) });
      expect(results.run).toMatchObject({ extendedFrom: 120, simulatedSeconds: 240 });
    }
  });

  test('fails after it has passed its limit, with a cause from that run', async () => {
    const body = 'at 60s: fail db\nexpect recovery_time(slots) < 5m';
    for (const results of [await run(body), verdicts(await design(scenario(body)), { scenario: 's' })]) {
      expect(results.expectations[0]).toMatchObject({ passed: false, unbounded: true, cause: { component: 'db' } });
      expect(results.run?.simulatedSeconds).toBe(360);
    }
  });

  test('does not run to a distant limit', async () => {
    const results = await run(`${PRIMARY_LOST}\nexpect recovery_time(slots) < 1h`);
    expect([results.expectations[0].passed, results.run?.simulatedSeconds]).toEqual([true, 360]);
  });

  test.each([
    ['has recovered', 'at 60s: fail db for 5s\nexpect recovery_time(slots) < 1h', true, 125],
    ['has passed its limit', `${PRIMARY_LOST}\nexpect recovery_time(slots) < 30s`, false, 120],
  ])('keeps its usual length when it %s by then', async (_, body, passed, seconds) => {
    const results = await run(body);
    expect([results.expectations[0].passed, results.run?.simulatedSeconds, results.run?.extendedFrom]).toEqual([
      passed,
      seconds,
      undefined,
    ]);
  });

  test('judges its other expectations as without the longer run', async () => {
    const others = 'expect availability(slots) >= 60%\nexpect errors(slots) < 80% after 60s';
    const [alone, beside] = [
      await run(`${PRIMARY_LOST}\n${others}`),
      await run(`${PRIMARY_LOST}\n${others}\nexpect recovery_time(slots) < 2m`),
    ];
    const outcomes = ({ expectations }: RunResults): unknown[] => expectations.slice(0, 2).map(({ passed, value }) => [passed, value]);
    expect(outcomes(beside)).toEqual(outcomes(alone));
    expect(beside.expectations.map(({ passed }) => passed)).toEqual([false, false, true]);
    expect(beside.expectations[0]).toMatchObject({ period: { from: 0, until: 120 }, why: alone.expectations[0].why });
    expect(measuredText(beside.expectations[0])).toBe('50% (outage of 1m)');
    expect(coverageText(beside.expectations[0], beside)).toBe('all requests until 2m');
    expect(runText(beside)).toContain('3 replications of 4m (extended from 2m');
  });

  test('has the same results from shards', async () => {
    const architecture = await design(scenario(RECOVERS));
    const settings = { scenario: 's', seed: 1, replications: 2 };
    const shares = await Promise.all(
      [0, 1].map((first) => sharesOfShard(architecture, settings, { first, every: 2 }, 1, () => Promise.resolve())),
    );
    const parts = shares.flat().map((share) => simulateArchitectureShare(architecture, settings, share));
    expect(joinedResults(architecture, settings, parts)).toEqual(simulateArchitecture(architecture, settings));
  });

  test('takes shortcuts for a longer run that is too large, also in a quick answer', { tags: 'release' }, async () => {
    const text = `users u { rate: 100000/s } app_server api { replicas: 200  time: 1ms } flow f { u -> api { timeout: 1s } }`;
    const architecture = await design(scenario('at 60s: fail api\nexpect recovery_time(f) < 2m', text));
    const settings = { scenario: 's', seed: 1, explains: false };
    const prepared = prepareRun(architecture, settings)!;
    const quick = quickAnswer(prepared, fullRunSize(prepared), { onProgress: () => undefined });
    const declined = simulateArchitecture(
      await design(
        scenario('at 60s: fail api\nexpect recovery_time(f) < 2m', text.replace('100000/s', '20000000/s').replace('200 ', '40000 ')),
      ),
      settings,
    );
    for (const results of [quick, verdicts(architecture, { scenario: 's', explains: false })]) {
      expect(results?.expectations[0]).toMatchObject({ passed: false, unbounded: true });
      expect(results?.run).toMatchObject({ extendedFrom: 120, shortcut: expect.anything() });
    }
    // Two scaled systems disagree here, so the seconds of their outage fail nothing.
    expect([declined.run?.extendedFrom, declined.expectations[0].passed]).toEqual([120, null]);
  });

  test('stays open when the budget lacks the longer run', async () => {
    const architecture = await design(scenario(RECOVERS));
    const settings = { scenario: 's', seed: 1, replications: 2 };
    const usual = simulateArchitecture(architecture, { ...settings, duration: 120 }).run?.events ?? 0;
    expect(simulateWithinBudget(architecture, settings, 2.5 * usual).expectations[0]).toMatchObject({
      passed: null,
      decidingDuration: 240,
    });
  });

  test('names the guess that would turn its verdict in a longer run', async () => {
    const results = verdictsWithTurns(await design(scenario(RECOVERS)), { scenario: 's' });
    expect(verdictSentence(results.expectations[0])).toMatch(/^holds if a failover of db takes at most 1m/);
  });
});

describe('an error ratio whose run ends during the outage', () => {
  // The usual run has one minute of this outage in eleven, and the next one two in twelve.
  const SLOW = CLINIC.replace('40/s', '5/s').replace('backup: on', 'failover: { detect: 5m, promote: 5m }');
  const LATE = 'at 10m: fail db.primary\nexpect errors(slots) < 10%';

  test.each(sampled('broken limits of an outage', ['', 'expect recovery_time(slots) < 15m'], 1))(
    'fails when the outage has broken its limit, beside `%s`',
    async (other) => {
      const body = `${LATE}\n${other}`;
      for (const results of [await run(body, SLOW), verdicts(await design(scenario(body, SLOW)), { scenario: 's' })]) {
        expect(results.expectations[0]).toMatchObject({
          passed: false,
          value: expect.closeTo(2 / 12, 1),
          period: { from: 0, until: 720 },
          cause: { component: 'db' },
        });
        expect(coverageText(results.expectations[0], results)).toBe('all requests until 12m');
      }
    },
  );

  test('holds for a duration that is written or asked for', async () => {
    for (const results of [await run(`duration: 11m\n${LATE}`, SLOW), await run(LATE, SLOW, 650)])
      expect([results.expectations[0].passed, results.run?.extendedFrom]).toEqual([true, undefined]);
  });

  test('holds at once when the errors of the outage are within its limit', async () => {
    const results = await run('at 60s: throttle 5% of db\nexpect errors(slots) < 10%');
    expect([results.expectations[0].passed, results.expectations[0].outage?.unfinished, results.run?.extendedFrom]).toEqual([
      true,
      true,
      undefined,
    ]);
  });
});

describe('a run that is too short', () => {
  test('names the duration that decides it, whether it is written or asked for', async () => {
    for (const results of [await run(`duration: 2m\n${RECOVERS}`), await run(RECOVERS, CLINIC, 120)]) {
      const [verdict] = results.expectations;
      expect(verdict).toMatchObject({ passed: null, value: null, decidingDuration: 240 });
      expect(verdict.unbounded).toBeUndefined();
      expect(verdictSentence(verdict)).toBe('not known: the run ends at 2m, before slots has recovered, so set `duration: 4m`');
      expect(expectationHint({ expectations: [verdict], simulation: { type: 'full', seed: 1 } }, 0)?.label).toContain('duration: 4m');
    }
  });

  test.each([
    ['starts after its end', 'at 20s: fail db for 5s\nat 3m: fail db for 50s', 300],
    ['starts in its last seconds', 'at 115s: slow web by 6x', 180],
    ['outlasts it', 'at 20s: fail web.replica(1) for 5m', 420],
  ])('passes nothing when a fault %s', async (_, events, decidingDuration) => {
    const results = await run(`duration: 2m\n${events}\nexpect recovery_time(slots) < 40s`);
    expect(results.expectations[0]).toMatchObject({ passed: null, decidingDuration });
  });

  test('fails a limit that the outage has passed', async () => {
    const results = await run('duration: 2m\nat 20s: fail db\nexpect recovery_time(slots) < 30s');
    expect(results.expectations[0]).toMatchObject({ passed: false, unbounded: true });
  });
});

test('a long run does not fail a limit within one step of its timeline', async () => {
  const text = CLINIC.replace('40/s', '2/s');
  const results = await run('duration: 5h\nat 60s: fail db for 35s\nexpect recovery_time(slots) < 45s', text);
  expect(verdictSentence(results.expectations[0])).toMatch(/^not known: this run measures a recovery in steps of 30s/);
});

describe('other times of a reaction', () => {
  const SEARCH = `users u { rate: 5/s } dataset d { size: 12GiB } search_engine x { holds: d  nodes: 3  shards: 6 } flow f { u -> x: query }`;
  const ETCD = 'users u { rate: 5/s } key_value_store x { engine: etcd } flow f { u -> x: write }';
  const REGIONS = `region east region west users u { rate: 5/s } app_server api { in: east } flow f { u -> api }
    disaster_recovery plan { strategy: warm_standby  primary: east  secondary: west }`;
  const BATCH = `schedule job { count: 200  concurrency: 1 } app_server api { time: constant(1s) } flow f { job -> api }`;
  const ALERT = `users u { rate: 5/s } app_server api { time: 100ms  concurrency: 16  instrument: [metrics] } flow f { u -> api }
    alertmanager m { receiver: "team" } prometheus p { scrapes: [api]  alerts_to: m }
    alert slow_api { when: mean(f) > 300ms  window: 5m  for: 2m  notify: "team" }`;

  test.each(
    sampled(
      'run length',
      [
        [
          'failover_time',
          CLINIC.replace('backup: on', 'failover: { detect: 10s, promote: 90s }'),
          PRIMARY_LOST,
          'failover_time(db) < 3m',
          true,
        ],
        ['yellow_time', SEARCH, 'at 60s: fail x.replica(1)', 'yellow_time(x) < 90s', false],
        ['red_time', SEARCH, 'at 60s: fail x', 'red_time(x) < 90s', false],
        ['leaderless_time', ETCD, 'at 60s: fail x.replica(1)\nat 60s: fail x.replica(2)', 'leaderless_time(x) < 90s', false],
        ['rto', REGIONS, 'at 60s: fail east', 'rto(plan) < 30m', true],
        ['makespan', BATCH, 'at 60s: run job', 'makespan(job) < 5m', true],
        ['detection_time', ALERT, 'at 60s: slow api by 6x', 'detection_time(slow_api) < 10m', true],
      ],
      2,
    ),
  )('%s is open in a short run, and decided without a duration', async (_, text, events, expectation, passed) => {
    const body = `${events}\nexpect ${expectation}`;
    const [short] = (await run(body, text, 120)).expectations;
    expect(short).toMatchObject({ passed: null, decidingDuration: expect.any(Number) });
    expect((await run(body, text, short.decidingDuration)).expectations[0].passed).toBe(passed);
    expect((await run(body, text)).expectations[0].passed).toBe(passed);
  });
});

describe('the outage beside an availability', () => {
  test.each([
    [PRIMARY_LOST, 'slots', '50% (outage of at least 1m)'],
    ['at 60s: fail db for 60s', 'slots', '67% (outage of 1m)'],
    ['at 60s: fail db for 60s', 'web', '67% (outage of 1m)'],
    ['at 60s: slow db by 1.1x', 'slots', '100%'],
  ])('of `%s` for %s is %s', async (event, subject, text) => {
    const results = await run(`${event}\nexpect availability(${subject}) >= 60%`);
    expect(measuredText(results.expectations[0])).toBe(text);
    expect(runText(results)).toContain(text);
    expect(expectationHint({ ...results, simulation: { type: 'full', seed: 1 } }, 0)?.label).toContain(text);
  });

  test('is a minute for a late failover too, whose run goes on until its end', async () => {
    const results = await run('at 9m: fail db.primary\nexpect availability(slots) >= 60%');
    expect([measuredText(results.expectations[0]), results.run?.simulatedSeconds]).toEqual(['91% (outage of 1m)', 660]);
  });

  test('covers only the period of its expectation', async () => {
    const [verdict] = (await run('at 60s: fail db for 60s\nexpect errors(slots) < 1% after 90s until 150s')).expectations;
    expect(expectationSentence(verdict)).toMatch(/% \(outage of 30s\), above 1%$/);
  });
});

test('a fault during the last batch of a consumer leaves its recovery open', async () => {
  const text = `users u { rate: 100/s }  message_queue topic { engine: kafka }  worker sink { time: 100us  batch: 500 }
    time_series_database db { engine: clickhouse }
    flow f { u -> topic: publish  topic ~> sink  sink -> db: write { batch: 100000, linger: 30s } }`;
  const body = 'at 75s: restart sink\nexpect recovery_time(f) < 23s';
  const [short] = (await run(body, text, 90)).expectations;
  expect(short.passed).toBeNull();
  expect((await run(body, text, short.decidingDuration)).expectations[0].passed).toBe(false);
});
