import { expect, test } from 'vitest';
import { applyEdits } from '../../../../language/index.js';
import { expectedMetricOf, meetsLimit } from '../../../../src/catalogue/contracts/scenarios/expectations.js';
import { withDesignText } from '../../../../src/features/edits/design-text.js';
import { problemsOfRun, type RunProblemsOptions } from '../../../../src/features/fixes/search/index.js';
import { verdictChangesOf, type TestedFix } from '../../../../src/features/fixes/record/tested-fix.js';
import type { ProblemRecord } from '../../../../src/features/fixes/record/problem.js';
import { problemAdviceText, fixSummaryOf } from '../../../../src/features/fixes/record/wording.js';
import { design, simulated, solved } from '../../../catalogue/kinds/design.js';
import { isCampaign, runs } from '../../../support/campaign.js';
import { FAILING } from './failing-designs.js';
import { shareRuns } from '../../../support/shared-runs.js';

shareRuns();

async function problemOf(text: string, options: RunProblemsOptions = {}): Promise<ProblemRecord> {
  const { problems } = await withDesignText(
    { uri: 'file:///design.arch', text },
    { read: () => undefined, list: () => [] },
    (own) => problemsOfRun(own, { ...(!isCampaign && { events: 2e6 }), ...options }),
    ([error]) => expect.fail(error?.message),
  );
  return problems[0] ?? expect.fail(`No expectation fails in\n${text}`);
}

const ERROR = { exact: 0, close: 0.02, fair: 0.1, simulated: 0 };

const afterOf = (fix: TestedFix) => verdictChangesOf(fix)[0].after;

/** The values that an edit promises. */
function promiseOf(fix: TestedFix): readonly [number, number] {
  const { value, ci, accuracy = 'exact' } = afterOf(fix);
  const [own, error] = [value ?? NaN, accuracy === 'rough' ? 1 : ERROR[accuracy]];
  return ci ?? [own / (1 + error), own * (1 + error)];
}

test(
  'each edit, applied to the text, gains what it promised, and the first one makes the expectation hold',
  { tags: 'release', timeout: 3_600_000 },
  async () => {
    let state = 7;
    const between = (low: number, high: number): number => {
      state = (state * 48_271) % 2_147_483_647;
      return low + (state % (high - low + 1));
    };
    const misses: string[] = [];
    let count = 0;
    for (let round = 0; round < runs(1, 15); round++)
      for (const make of Object.values(FAILING).slice(0, runs(3, Infinity))) {
        const text = make(between);
        // With one seed, similar designs would share the error of their runs.
        const { fixes } = await problemOf(text, { seed: 1 + count });
        expect.soft(afterOf(fixes[0]).passed, text).toBe(true);
        const cost = (await solved(text)).whole.cost?.value;
        for (const edit of fixes.slice(0, runs(1, 3))) {
          const edited = applyEdits(text, edit.replacements);
          const [expectation = expect.fail()] = (await design(edited)).expectations;
          const results = await simulated(edited, { seed: 100_000 + count++, replications: 8, ...(!isCampaign && { duration: 800 }) });
          const metric = expectedMetricOf(expectation, results);
          const [low, high] = metric?.ci ?? [metric?.value ?? NaN, metric?.value ?? NaN];
          // A quarter of the width on each side makes the interval of 95% one of about 99%.
          const [from, to] = [low - (high - low) / 4, high + (high - low) / 4];
          const [least, most] = promiseOf(edit);
          const about = `${fixSummaryOf(edit)}: ${least} to ${most}, simulated ${from} to ${to}\n${text}`;
          if (!(least <= to && from <= most)) misses.push(about);
          if (afterOf(edit).passed === true) expect.soft(meetsLimit(from, expectation.comparison, expectation.limit), about).toBe(true);
          if (typeof cost === 'number') expect(edit.price).toBeCloseTo(((await solved(edited)).whole.cost?.value ?? NaN) - cost, 1);
        }
      }
    if (isCampaign) console.log(`${count - misses.length} of ${count} edits are within the interval`, misses);
    // Two honest intervals miss each other now and then.
    expect(misses.length, misses.join('\n')).toBeLessThanOrEqual(Math.floor(0.02 * count));
  },
);

const BUSY = 'users u { rate: 46/s }\napp_server api { cores: 1  wait: 0s  time: 20ms }\nflow f { u -> api }\n';

test('the mildest size that holds comes first, with its price', async () => {
  const { fixes, advice } = await problemOf(`${BUSY}expect utilisation(api) < 40%`);
  expect(fixes.map(fixSummaryOf)[0]).toMatch(/^Set `replicas: 3` on api: holds, utilisation\(api\) from 92% to 30.7%, \+\$\d+\/mo$/);
  expect(advice).toBeNull();
});

test('an overloaded draft gets the size with a reserve first, and a smaller one only for its budget', async () => {
  const text = `region r "us-east-1"  users u { rate: 250/s }  app_server web { in: r  replicas: 2  time: 10ms  concurrency: 1 }
    flow f { u -> web }  expect mean(f) < 1s\n`;
  const countsIn = async (own: string): Promise<string[]> =>
    (await problemOf(own)).fixes.flatMap(({ title }) => /replicas: (\d+)/.exec(title)?.[1] ?? []);
  // The load keeps 2.5 replicas busy, and a lost zone leaves three of five.
  expect(await countsIn(text)).toEqual(['5']);
  const budget = Math.ceil((await solved(text.replace('replicas: 2', 'replicas: 4'))).whole.cost?.value ?? 0);
  expect(await countsIn(`${text}expect cost() < $${budget}/mo`)).toEqual(['5', '3']);
});

test('an edit names the expectation that it breaks, and follows those that break none', { tags: 'release' }, async () => {
  const text = `users u { rate: 44/s }\napp_server app { concurrency: 4  time: 1ms  connection_pool: 2 }
    sql_database db { time: 40ms  concurrency: 32 }\nflow f { u -> app -> db: read }\nexpect mean(f) < 80ms\n`;
  const { fixes } = await problemOf(`${text}expect cost() < $${Math.ceil((await solved(text)).whole.cost?.value ?? 0) + 5}/mo`);
  expect(fixes.map(fixSummaryOf).slice(0, 2)).toEqual([
    expect.stringMatching(/^Set `connection_pool: 3` on app: holds, .*same cost$/),
    expect.stringMatching(/^Set `replicas: 2` on app: trade-off, .*; breaks cost\(\) < /),
  ]);
});

test('a call that only reads does not become asynchronous', async () => {
  const suggestion = await problemOf(`users u { rate: 20/s }\napp_server api { replicas: 2  time: constant(5ms) }  sql_database db
    app_server forms { replicas: 9  time: constant(900ms) }\nflow f { u -> api\n 3% { api -> forms -> db: read } }\nexpect p99(f) < 400ms`);
  expect(suggestion.fixes.map(fixSummaryOf).join()).not.toContain('asynchronously');
});

test('a timeout that cuts off usual answers is not offered, and the advice names the work that no size shortens', async () => {
  const suggestion = await problemOf(`users u { rate: 20/s }\napp_server api { replicas: 2  time: constant(5ms) }
    app_server fraud { replicas: 9  time: constant(900ms) }\nflow f { u -> api\n 3% { api -> fraud } }\nexpect p99(f) < 400ms`);
  expect(suggestion.fixes.map(fixSummaryOf)).toEqual([
    expect.stringMatching(/^Call fraud asynchronously from api: holds, .*; only if api does not need the answer of fraud$/),
  ]);
  expect(problemAdviceText(suggestion)).toMatch(/more machines do not shorten the work of fraud/);
});

test('calls on consecutive lines become a parallel block', { tags: 'release' }, async () => {
  const parts =
    'users u { rate: 1/s }\napp_server api { time: 1ms }\napp_server a { time: constant(50ms) }\napp_server b { time: constant(50ms) }\n';
  const text = `${parts}flow f {\n  u -> api\n  api -> a // first\n  api -> b\n}\nexpect mean(f) < 80ms`;
  const [first] = (await problemOf(text)).fixes;
  expect(applyEdits(text, first?.replacements ?? [])).toContain('  u -> api\n  parallel {\n    api -> a // first\n    api -> b\n  }\n}');
});

test('a region moves to its users', { tags: 'release' }, async () => {
  const text = `region r "eu-west-1"\nusers u { rate: 5/s  from: { oceania: 100% } }\napp_server api { in: r  time: 5ms }
    flow f { u -> api }\nexpect p50(f) < 100ms`;
  const [first] = (await problemOf(text)).fixes;
  expect(applyEdits(text, first?.replacements ?? [])).toContain('region r "ap-southeast-2"\n');
});

test('a budget is met by a smaller size that keeps the other expectations', async () => {
  const text = BUSY.replace('time:', 'replicas: 30  time:');
  const [first] = (await problemOf(`${text}expect cost() < $300/mo\nexpect utilisation(api) < 50%`)).fixes;
  expect(first).toMatchObject({
    title: expect.stringMatching(/^Set `replicas: [2-7]` on api$/) as string,
    breaks: [],
    effect: 'cures',
  });
  expect(first?.price).toBeLessThan(-700);
});

test('an expectation of a scenario gets edits that are simulated in it', async () => {
  const text = `users u { rate: 5/s }\napp_server api { cores: 1  wait: 0s  time: 100ms }\nflow f { u -> api }
    scenario rush { load: u * 3  duration: 60s\n expect p95(f) < 600ms }`;
  const [first] = (await problemOf(text, { scenario: 'rush' })).fixes;
  expect(first).toMatchObject({
    title: expect.stringMatching(/^Set `replicas: \d` on api$/) as string,
    outcome: { verdicts: [{ after: { passed: true, engine: 'simulator' } }] },
  });
});

test('the first edit for a surge adds capacity, and no waiting time', { tags: 'release' }, async () => {
  const { fixes } = await problemOf(
    `users fans { rate: 6/s }
    app_server api { replicas: 2  cores: 1  wait: 0s  time: 100ms }
    flow buy { fans -> api { timeout: 5s } }
    scenario rush {
      duration: 2m
      at 30s: surge fans to 5x for 40s
      expect availability(buy) >= 99%
    }`,
    { scenario: 'rush' },
  );
  expect(fixes[0]).toMatchObject({ title: expect.stringMatching(/`(replicas|cores): \d+` on api/), effect: 'cures' });
  expect(fixes.map(fixSummaryOf).join()).not.toContain('timeout');
});

test('a spike that comes before autoscaling gets a higher minimum', async () => {
  const { fixes } = await problemOf(`users u { rate: 8/s  shape: spike(to: 4x, at: 1m, lasts: 1m) }
    app_server shop { cores: 1  wait: 0s  time: 100ms  scaling: { min: 2, max: 12 } }
    flow f { u -> shop }
    expect p99(f) < 4s`);
  // The spike needs 3.2 replicas.
  expect(fixes[0]).toMatchObject({ title: 'Set `scaling.min: 4` on shop', effect: 'cures' });
});

const searchIn = (text: string): Promise<ProblemRecord> => problemOf(text, { scenario: 's', events: 5e5 });

test('the first repair sizes every overloaded component that the requests wait for', { tags: 'release' }, async () => {
  const last = await searchIn(`users u { rate: 2/s } app_server a { time: 200ms } app_server b { time: 400ms }
    message_queue q { engine: sqs } worker w { time: 1s } flow f { u -> a -> b  a ~> q -> w }
    scenario s { duration: 60s  at 9s: surge u to 5x for 30s  expect p90(f) < 4s }`);
  // The surge keeps 2 and 4 replicas busy.
  expect(last.fixes[0]).toMatchObject({
    title: expect.stringMatching(/^Set `replicas: 3` on a and `replicas: [56]` on b$/),
    effect: 'cures',
    sideEffects: [],
  });
});

test('the best repair leaves no overload, also when a lax limit would allow one', async () => {
  const last = await searchIn(`users u { rate: 5/s } app_server a { cores: 1  wait: 0s  time: 100ms } flow f { u -> a }
    scenario s { duration: 60s  at 9s: surge u to 7x for 10s  expect p90(f) < 12s }`);
  // The surge keeps 3.5 processors busy.
  expect(last.fixes[0]?.title).toMatch(/^Set `\w+: [45]` on a$/);
});

const outage = (database: string, fault: string, limit: string): string => `region r "eu-west-1" users u { rate: 1/s }
  sql_database db { in: r  ${database} } flow f { u -> db: write }
  scenario s { duration: 5m  at 30s: fail ${fault}  expect availability(f) > ${limit} }`;

test('the loss of a zone needs other zones and a standby', { tags: 'release' }, async () => {
  const last = await searchIn(outage('zone: 1  replication_factor: 1', 'r.zone(1)', '70%'));
  expect(last.fixes[0]).toMatchObject({ title: 'Spread db over all zones, and set `replication_factor: 2` on db', effect: 'cures' });
});

test('no replica outlasts the loss of all machines', async () => {
  const last = await searchIn(outage('replicas: 1', 'db', '70%'));
  expect(last.fixes).toEqual([]);
  expect(last.advice).toMatch(/no replica helps.*`fail db.primary`/);
});

test('a failover gets no shorter than that of the managed service', { tags: 'release' }, async () => {
  const last = await searchIn(outage('replicas: 1  failover: { detect: 100s, promote: 20s }', 'db.primary', '95%'));
  const times = [
    ...last.fixes
      .filter(({ title }) => !title.includes('aurora'))
      .map(fixSummaryOf)
      .join()
      .matchAll(/detect: (\d+)s/g),
  ].map(([, seconds]) => Number(seconds));
  expect(Math.min(...times)).toBe(40);
  expect(last.advice).toContain('needs about 1m');
});

test('the lag during the outage of its consumer leads to a window', { tags: 'release' }, async () => {
  const last = await searchIn(`users u { rate: 5/s } message_queue q { engine: sqs } worker w { time: 50ms } flow f { u ~> q -> w }
    scenario s { duration: 60s  at 9s: fail w for 30s  expect lag(q) < 5 }`);
  expect(last.advice).toMatch(/while w is down.*`after`/);
});

for (const [metric, option, calls] of [
  ['duplicate_effects', 'idempotency_key: on', 'api -> db: write { timeout: 10ms, retries: 2 }'],
  ['lost_updates', 'conditional: on', 'api -> db: read { record: rows }  api -> db: write { record: rows }'],
  ['missed_own_writes', 'read_from: primary', 'api -> db: write { record: rows }  api -> db: read { record: rows }'],
])
  test(`\`${metric} == 0\` gets the edit \`${option}\` in every flow`, { tags: metric === 'lost_updates' ? [] : 'release' }, async () => {
    const { fixes } = await problemOf(`dataset rows { objects: 20 } users u { rate: 20/s } app_server api
    sql_database db { holds: rows  replicas: 1  read_from: replicas }
    flow f { u -> api  ${calls} } flow g { u -> api  ${calls} } expect ${metric}(db) == 0%`);
    expect(fixes.find(({ title }) => title.includes(option))).toMatchObject({
      outcome: { verdicts: [{ after: { passed: true } }] },
      changes: { length: 2 },
    });
  });

test.each([
  ['mail', false],
  ['mail: read', true],
])('a cache for the background call to %s is offered: %s', async (call, isOffered) => {
  const { fixes } = await problemOf(`users u { rate: 20/s }  message_queue q { engine: sqs }  worker w { threads: 20 }
    external_service mail { time: 100ms  price: $0.01 per request }  flow f { u -> q ~> w -> ${call} }  expect cost() < $400000/mo`);
  expect(fixes.some(({ title }) => title.startsWith('Cache'))).toBe(isOffered);
});
