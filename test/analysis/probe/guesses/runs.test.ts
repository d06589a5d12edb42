import { expect, test } from 'vitest';
import { withSimulatedRemarks } from '../../../../src/analysis/probe/guesses/simulated-remarks.js';
import { simulateInProcess, simulateJob } from '../../../../src/api/simulate-in-process.js';
import { solve } from '../../../../src/api/solve.js';
import { verdictsOfRuns } from '../../../../src/api/verdicts-of-runs.js';
import { verdicts } from '../../../../src/api/verdicts.js';
import { work } from '../../../../src/base/work.js';
import { confirmationRunner } from '../../../../src/hosts/language-server/confirmation/job.js';
import { design } from '../../../catalogue/kinds/design.js';
import { shareRuns } from '../../../support/shared-runs.js';
import { sampled } from '../../../support/sample.js';

shareRuns();

const rails = (app = '', slow = '5s') => `users members { rate: 100/s }
  app_server app { replicas: 4  time: 15ms  ${app} }
  external_service payments { time: 300ms  availability: 99.99% }
  flow browse { share: 80%  members -> app }
  flow pay { members -> app  app -> payments { timeout: 30s } }
  scenario s { duration: 2m  at 20s: slow payments to ${slow} for 1m  expect p99(browse) < 1s }`;

/** The first verdict with its conditions, and the events of their runs as a multiple of those of its own. */
async function tested(text, options = {}) {
  const architecture = await design(text);
  const scenario = architecture.scenarios[0]?.name ?? null;
  const judged = verdicts(architecture, { scenario, explains: false, seed: options.seed ?? 1 });
  const before = work.charged;
  const [verdict] = withSimulatedRemarks(architecture, judged, { seed: 1, ...options }).expectations;
  return { ...verdict, added: (work.charged - before) / judged.confirmation?.events };
}

/** The last verdicts of each job of the editor. A job with `true` is cancelled after its first verdicts. */
function inEditor(architecture, ...jobs) {
  const run = confirmationRunner();
  return jobs.map(([scenarios, isCancelled]) => {
    const cancelled = new Int32Array(1);
    let last;
    run({ architecture, scenarios, seed: 1, cancelled }, (progress) => {
      if (progress.type !== 'done') return;
      last = progress;
      cancelled[0] = Number(isCancelled);
    });
    return last;
  });
}

test('a slow provider needs threads, and the scenario holds with the named number', async () => {
  const { passed, conditions } = await tested(rails());
  const threads = conditions[0].bound.value;
  expect([passed, conditions[0].text]).toEqual([true, `each replica of app has at least ${threads} threads`]);
  // 20 calls a second for 5 s hold 100 threads, with a deviation of 10.
  expect(4 * threads).toBeGreaterThan(100);
  expect(4 * threads).toBeLessThan(130);
  const answered = await tested(rails(`threads: ${threads}  routing: shared_queue`));
  expect([answered.passed, answered.conditions, answered.added]).toEqual([true, undefined, 0]);
});

test('one replication clears the guesses of a mild scenario', async () => {
  const { conditions, added } = await tested(rails('', '20ms').replace('300ms', '10ms'));
  expect(conditions).toBeUndefined();
  expect(added).toBeCloseTo(1 / 3, 1);
});

test('a spent budget names the suspect with the peak of the run', async () => {
  const { conditions, added } = await tested(rails(), { events: 0 });
  expect([conditions, added]).toMatchObject([[{ component: 'app', property: 'threads', basis: 'untested' }], 0]);
  expect(conditions[0].bound.value).toBeGreaterThan(25);
});

test('a surge needs a database whose time is not all processor time', async () => {
  // 81 writes a second of 35 ms are 2.8 statements on 2 vCPUs, so at most 70 % of the time can need one.
  const { passed, conditions } = await tested(`users u { rate: 40.5/s }
    sql_database db { engine: aurora_postgres  instance: "db.t4g.large"  time: { write: 35ms } }  flow f { u -> db: write }
    scenario s { duration: 3m  at 30s: surge u to 2x for 1m  expect p95(f) < 2.5s }`);
  expect([passed, conditions[0]]).toMatchObject([true, { component: 'db', bound: { side: 'at-most', unit: 'ratio' } }]);
  expect(conditions[0].bound.value).toBeGreaterThanOrEqual(0.5);
  expect(conditions[0].bound.value).toBeLessThan(0.75);
});

test('a failure under a surge asks for the machine', async () => {
  // 100 requests a second of 15 ms need 1.5 vCPUs.
  const { passed, conditions } = await tested(`users u { rate: 25/s }  app_server api { time: 15ms }  flow f { u -> api }
    scenario s { duration: 1m  at 5s: surge u to 4x  expect p99(f) < 1s }`);
  expect(passed).toBe(false);
  expect(conditions).toContainEqual(expect.objectContaining({ property: 'cores', bound: expect.objectContaining({ value: 2 }) }));
});

test.each([1, 2, 3, 4])('chance creates no condition beside a narrow limit, with the seed %d', { tags: 'release' }, async (seed) => {
  // The errors are 5 % with any routing and any number of threads. One replication of 1,200 requests deviates by 0.6 %.
  const { passed, conditions } = await tested(
    `users u { rate: 20/s }  app_server api { replicas: 2  time: 5ms }  external_service bank { time: 50ms  availability: 100%  rate_limit: 1000/s }
    flow f { u -> api -> bank { errors: 5% } }  scenario s { duration: 1m  at 5s: slow bank by 2x  expect errors(f) < 5.8% }`,
    { seed },
  );
  expect([passed, conditions]).toEqual([true, undefined]);
});

test('runs test the dead letters of a steady state, which the solver lacks', { tags: 'release' }, async () => {
  const { passed, engine, conditions, added } = await tested(`schedule dispatcher { every: 1h }
    message_queue jobs { engine: sqs  max_receives: 1  existing: on  dead_letter: dlq }
    message_queue dlq { engine: sqs }
    function audit { time: 30s  timeout: 15m  concurrency_limit: 10  existing: on }
    flow audits {
      repeat 40 { dispatcher -> jobs }
      jobs -> audit
    }
    expect dead_letters(jobs) == 0
    expect throttled(audit) < 1%`);
  expect([passed, engine, conditions[0].property]).toEqual([true, 'simulator', 'maximum_concurrency']);
  expect(added).toBeGreaterThan(0);
});

test.each(
  sampled(
    'conditions in each host',
    [
      ['a scenario', rails(), 's'],
      ['a steady state', `${rails().replace('300ms', '2s')} expect p99(browse) < 1s`, null],
    ],
    1,
    ([name]) => name,
  ),
)('solve, simulate, a report and the editor give %s the same conditions', async (_, text, scenario) => {
  const architecture = await design(text);
  const job = { architecture, settings: { scenario, seed: 1 }, judges: 'design', events: 30_000_000 };
  const [solved, ...others] = [
    ...(await verdictsOfRuns(solve(architecture), { scenario, simulate: 'undecided' })),
    simulateInProcess(architecture, { scenario, ...(scenario === null && { duration: 120 }) }),
    simulateJob({ ...job, findsConditions: true }, () => undefined),
    ...inEditor(architecture, [[scenario], false]),
  ].map(({ expectations }) => expectations[0].conditions);
  expect(solved[0].property).toBe('threads');
  expect(others).toEqual([solved, solved, solved]);
  expect(simulateJob(job, () => undefined).expectations[0].conditions).toBeUndefined();
});

test('the editor finds the conditions of a cancelled job in its next one', async () => {
  const jobs = inEditor(await design(rails()), [['s'], true], [[], false]);
  expect(jobs.map(({ expectations }) => expectations[0].conditions?.[0].property)).toEqual([undefined, 'threads']);
});

test('the solver names a guess beside the path when no run is left', async () => {
  // 20 calls a second hold 4 of the 12 threads at the default time, and need 20 at 1 s.
  const text = `users members { rate: 40/s }  app_server app { cores: 2  threads: 12  time: 1ms }  external_service payments
    flow browse { share: 50%  members -> app }  flow pay { members -> app -> payments }
    scenario s { duration: 1m  expect p95(browse) < 500ms }`;
  const { conditions } = await tested(text, { events: 0 });
  expect(conditions.map(({ component, property, basis }) => [component, property, basis])).toEqual([['payments', 'time', undefined]]);
});

test.each(
  sampled(
    'slow refills',
    [
      ['', '1m', 96],
      ['warm_up: 20s', '20s', 85],
    ],
    1,
  ),
)('a hit ratio that ends a slow refill is named with its warm-up (%#)', { tags: 'release' }, async (own, warmUp, enough) => {
  const cold = (cache) => `users u { rate: 120/s }  app_server api { replicas: 3  time: 4ms }
    cache hot { ${cache} }  sql_database db { time: 40ms  concurrency: 2 }
    flow f { u -> api { timeout: 2s }  api -> hot: read  on miss -> db: read }
    scenario s { duration: 3m  at 20s: flush hot  expect recovery_time(f) < 90s }`;
  const { passed, conditions } = await tested(cold(own));
  const { text } = conditions.find(({ property }) => property === 'hit_ratio');
  expect([passed, text]).toEqual([false, expect.stringContaining(`of the reads and warms up in at most ${warmUp}`)]);
  const percent = Number(/([\d.]+)%/.exec(text)[1]);
  expect(percent).toBeLessThanOrEqual(enough);
  expect((await tested(cold(`hit_ratio: ${percent}%  warm_up: ${warmUp}`), { events: 0 })).passed).toBe(true);
});

test('simulated errors that exceed the solved ones end with their overload, so the failure asks', { tags: 'release' }, async () => {
  // The origin serves 100/s. Its failed misses load no entry, so the simulated ratio falls below the solved one.
  const { passed, value, solved, conditions } = await tested(`users visitors { rate: 300/s }  cdn edge { ttl: 1h }
    app_server resize { replicas: 2  cores: 2  time: 40ms  wait: 0ms }
    visitors -> edge: read -> resize  expect errors(default) < 1%`);
  expect([passed, value > solved.value + 0.01]).toEqual([false, true]);
  expect(conditions[0]).toMatchObject({ property: 'hit_ratio', bound: { side: 'at-least' } });
  expect(conditions[0].bound.value).toSatisfy((ratio) => ratio >= 2 / 3 && ratio < 0.75);
});

test('a threshold may lie where only a simulation gives the verdict', { tags: 'release' }, async () => {
  const shop = (threads = '') => `users buyers { rate: 30/s }  load_balancer lb
    app_server rails { replicas: 2  cores: 2  time: 20ms  ${threads} }  sql_database orders { time: 3ms }
    external_service bank { time: constant(400ms)  availability: 99.99% }
    flow pay { buyers -> lb -> rails  rails -> bank { timeout: 5s }  rails -> orders: write }
    expect p99(pay) < 1500ms`;
  const threads = (await tested(shop())).conditions[0].bound.value;
  // Each replica holds 15/s × 423ms = 6.3 requests.
  expect(threads).toSatisfy((count) => count > 6.3 && count < 1.5 * 6.3);
  expect(await tested(shop(`threads: ${threads}`))).toMatchObject({ passed: true, engine: 'simulator' });
});
