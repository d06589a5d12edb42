// The verdicts of scenarios that are too large for every request.
import { expect, test } from 'vitest';
import { shortReason } from '../../../../src/analysis/judge/verdict-wording/reason.js';
import { simulateArchitecture, simulateArchitectureShared } from '../../../../src/analysis/probe/simulation/simulate.js';
import { verdictsOf, type VerdictOptions } from '../../../../src/analysis/judge/verdicts.js';
import { verdictRemarks } from '../../../../src/analysis/judge/verdict-wording/index.js';
import { resultsText } from '../../../../src/features/report/run-text.js';
import { provenanceOf } from '../../../../src/features/report/run.js';
import { joinedResults } from '../../../../src/features/shards/simulation.js';
import { design } from '../../../features/export/design.js';
import { nodeStore } from '../../../../src/platform/store/node-store.js';
import { withStore } from '../../../support/store.js';

const system = (scenario: string, { database = '', call = '' } = {}) =>
  design(`users u { rate: 100k/s }
app_server api { replicas: 300  concurrency: 8  time: 12ms }
sql_database db { shards: 10  replicas: 1  concurrency: 32  time: 1ms  failover: { detect: 30s, promote: 30s } ${database} }
flow put { u -> api ${call}\n api -> db: write }
scenario s { ${scenario} }`);
/** Verdicts about the same system share their runs. */
const store = nodeStore(null, 'test');
const judged = (of: ReturnType<typeof system>, options: Partial<VerdictOptions> = {}) =>
  withStore(async () => verdictsOf(await of, { simulate: 'all', scenario: 's', ...options }).expectations, store);
const DAY = 'duration: 24h  at 12h: fail db.primary for 10m';

test('a day with a failover gets its verdicts, its cause and the name of the shortcut', { tags: 'release' }, async () => {
  const [holds, fails] = await judged(system(`${DAY}  expect availability(put) > 99.9%  expect availability(put) > 99.999%`), {
    explains: true,
  });
  expect([holds.passed, fails.passed]).toEqual([true, false]);
  // One of ten shards is down for a minute.
  expect(holds.ci?.[0]).toBeLessThan(1 - 6 / 86_400);
  expect(holds.ci?.[1]).toBeGreaterThan(1 - 6 / 86_400);
  expect(verdictRemarks(holds, ['scope']).join()).toBe('estimated from rates, without simulating each request');
  expect(fails.why).toContain('fail db.primary');
});

test('a dead primary is not called overloaded', async () => {
  const single = design(`users u { rate: 500/s }  sql_database db { replicas: 1  failover: { detect: 30s, promote: 90s } }
    flow put { u -> db: write }  scenario s { ${DAY}  expect availability(put) > 99.99% }`);
  expect((await judged(single, { explains: true }))[0].why).toMatch(/"fail db.primary"$/);
});

test('a run that did not happen prints no bill', async () => {
  const results = verdictsOf(await system(`${DAY}  expect errors(put) < 1%`), { simulate: 'all', scenario: 's', events: 1 });
  expect(resultsText(results, { problems: [], details: true, width: 120, colour: false })).not.toContain('$');
});

test('a limit within the interval stays open', { tags: 'release' }, async () => {
  const [verdict] = await judged(system(`${DAY}  expect availability(put) > 99.99306%`), { events: 4e6 });
  expect(verdict).toMatchObject({ passed: null, overBudget: true, shortcut: {} });
  expect(verdictRemarks(verdict, ['scope']).join()).toMatch(/^estimated from a run of 1\/[\d,]+ of the system for 0\.\d+% of the time$/);
});

test('a part of the requests does not prove that none is lost, unless none can be', { tags: 'release' }, async () => {
  const lossWith = async (database: string) =>
    (await judged(system(`${DAY}  expect lost_writes(db) == 0`, { database }), { events: 4e6 }))[0];
  expect(await lossWith('lag: 1us')).toMatchObject({ value: null, passed: null });
  expect(await lossWith('lag: 1s')).toMatchObject({ passed: false });
  expect(await lossWith('replication: sync')).toMatchObject({ value: 0, passed: true });
});

// Shortcuts come first only when the full run has 20 million events.
test('the full run decides what shortcuts leave open', { tags: 'release' }, async () => {
  const small = design(`users u { rate: 1000/s } app_server api { replicas: 4  time: 1ms } flow f { u -> api }
    scenario s { duration: 50m  at 10m: fail api for 5m  expect availability(f) > 89.85% }`);
  const [verdict] = await judged(small);
  expect(verdict.passed).toBe(true);
  expect(verdict.shortcut).toBeUndefined();
});

test('a scaled system rejects no requests that the real queue holds', { tags: 'release' }, async () => {
  const limited =
    design(`users u { rate: 20k/s } app_server api { replicas: 1  concurrency: 2  time: 50us  queue: 30 } app_server slow { replicas: 500  concurrency: 8  time: 100ms }
    flow f { u -> slow -> api } scenario s { duration: 1h  at 10m: slow api by 1.1x  expect errors(f) < 1% }`);
  expect(await judged(limited)).toMatchObject([{ passed: true }]);
});

test('the short reason of a run beyond the budget names the obstacle to an estimate', async () => {
  const text = `users u { rate: 1M/s }  schedule job { once: on  count: 10 }  app_server a { replicas: 500  cores: 8  time: 1ms }
    flow f { u -> a }  flow g { job -> a }  scenario s { duration: 10m  at 1m: run job  expect errors(f) < 1% }`;
  const [verdict] = await judged(design(text));
  expect(shortReason(verdict).text).toMatch(
    /more than the budget of .*; no faster estimate is possible, because only a full run has the started run/,
  );
});

// Every tier has a smaller retry collapse in test/accuracy/shortcuts.
test('a retry collapse has no verdict from a scaled system', { tags: 'release' }, async () => {
  // The fluid model has no packet loss.
  const storm = system('duration: 3m  at 1m: lose 1% of u -> api for 1s  at 2m: surge u to 3x for 10s  expect availability(put) > 1%', {
    call: '{ timeout: 200ms, retries: 3 }',
  });
  const [verdict] = await judged(storm, { events: 12e6 });
  expect(verdict).toMatchObject({ passed: null, value: null, overBudget: true });
  expect(verdict.reason).toContain('no faster estimate is possible, because the calls to api are near a retry collapse');
});

test('simulate takes shortcuts only beyond its limit, with the same results from threads and shards', { tags: 'release' }, async () => {
  const architecture = await system(DAY);
  const settings = { scenario: 's', seed: 3, replications: 3 };
  const results = simulateArchitecture(architecture, settings);
  expect(provenanceOf(results)).toMatch(/^Simulated \(estimated from .*3 replications of 1d/);
  expect(
    await simulateArchitectureShared(
      architecture,
      settings,
      () => undefined,
      2,
      () => [],
    ),
  ).toEqual(results);
  expect(joinedResults(architecture, settings, [])).toEqual(results);
  expect(simulateArchitecture(architecture, { ...settings, duration: 0.5 }).run).not.toHaveProperty('shortcut');
});
