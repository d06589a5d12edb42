// Designs whose first fix once was no cure, or differed between two views.
import { expect, test } from 'vitest';
import { applyEdits } from '../../../../language/index.js';
import { suggest } from '../../../../src/api/suggest.js';
import type { ProblemRecord } from '../../../../src/features/fixes/record/problem.js';
import { publicSuggestions } from '../../../../src/features/fixes/record/public-suggestions.js';
import { fixSummaryOf } from '../../../../src/features/fixes/record/wording.js';
import { fixSentence } from '../../../../src/features/risks/scorecard/view/index.js';
import { findings, simulated } from '../../../catalogue/kinds/design.js';
import { shareRuns } from '../../../support/shared-runs.js';
import { reported, reportedFor } from './reported.js';
import { sampled } from '../../../support/sample.js';

shareRuns();

async function problemOf(text: string, scenario: string | null = 's', isFirstOnly = false): Promise<ProblemRecord> {
  const { problems } = await suggest({ uri: 'file:///a.arch', text }, { read: () => undefined, list: () => [] }, { scenario, isFirstOnly });
  expect(problems).toHaveLength(1);
  return problems[0];
}

const shared = (call: string, fault: string): string => `users u { rate: 30/s }
  app_server site { replicas: 2  workers: 12  time: 15ms }  external_service maps { time: 200ms  availability: 99.99% }
  flow view { u -> site }  flow locate { share: 20%  u -> site -> maps ${call} }
  scenario s { duration: 3m  at 30s: ${fault}  expect p95(view) < 1s  expect mean(view) < 500ms }`;

test('a call without a timeout gets one, which also survives a much longer fault', async () => {
  const text = shared('', 'pause maps for 1m');
  const { fixes, failures } = await problemOf(text);
  expect(fixSummaryOf(fixes[0])).toMatch(
    /^[^:]*`timeout: .*: holds, p95\(view\) from .* and mean\(view\) from .*same cost.*locate fails fast/,
  );
  expect(failures.map(({ verdict }) => verdict.why)).toEqual([expect.any(String), expect.any(String)]);
  const longer = applyEdits(text, fixes[0].replacements).replace('3m', '10m').replace('for 1m', 'for 8m');
  const { expectations } = await simulated(longer, { scenario: 's', seed: 9, replications: 4, explains: false });
  expect(expectations.map(({ passed }) => passed)).toEqual([true, true]);
  expect(fixes.filter(({ title, effect }) => /^Set `workers/.test(title) && effect !== 'outlasts')).toEqual([]);
});

test('the JSON of a scenario has one item for each failure, with the same fixes', async () => {
  const [p95, mean] = publicSuggestions(await problemOf(shared('', 'pause maps for 1m'), 's', true), String);
  expect(mean.edits.map(({ title }) => title)).toEqual(p95.edits.map(({ title }) => title));
  expect(mean.edits[0].value).toBeLessThan(p95.edits[0].value!);
});

test('a timeout that is too long for a small pool gets a bulkhead, and room for it', { tags: 'release' }, async () => {
  const { fixes, advice } = await problemOf(shared('{ timeout: 5s }', 'slow maps by 30x for 1m').replace('workers: 12', 'workers: 4'));
  expect([fixes[0].effect, advice]).toEqual(['cures', null]);
  expect(fixes[0].title).toMatch(/concurrency_limit|timeout/);
  expect(fixes[0].price).toBeLessThan(1);
  expect(fixSummaryOf(fixes[0])).not.toContain('overloaded');
});

test('retries that only outlast an outage say so, and follow a cure', { tags: 'release' }, async () => {
  const { fixes } = await problemOf(`users u { rate: 10/s }  app_server api { replicas: 2 }  app_server tips { replicas: 2  queue: 200 }
    flow f { u -> api -> tips { timeout: 1s } }  scenario s { duration: 1m  at 10s: pause tips for 2s  expect errors(f) < 0.5% }`);
  const effects = fixes.map(({ effect }) => effect);
  expect(effects[0]).toBe('cures');
  expect(effects).toEqual(effects.toSorted());
});

test('a lost primary gets a standby before reads from replicas', async () => {
  const { fixes } =
    await problemOf(`users u { rate: 10/s }  app_server api { replicas: 2 }  sql_database db  flow f { u -> api -> db: read }
    scenario s { duration: 4m  at 20s: fail db.primary  expect availability(f) > 99% after 2m }`);
  expect(fixes[0].title).toMatch(/^Set `replication_factor: 2` on db/);
  for (const { title, conditions } of fixes) if (title.includes('read_from')) expect(conditions.join()).toContain('lag');
});

test('a name with a long TTL gets a short one', async () => {
  const { fixes, failures } = await problemOf(`users u { rate: 1/s }  web_server a { replicas: 2 }  web_server b { replicas: 2 }
    dns name { ttl: 1h  routing: failover  primary: a  secondary: b  health_check: { interval: 100s, failures: 3 } }
    flow f { u -> name -> a  name -> b }  scenario s { duration: 2h  at 10m: fail a  expect recovery_time(f) < 15m }`);
  expect(failures[0].verdict.why).toMatch(/TTL|ttl/);
  expect(fixes[0]).toMatchObject({ title: expect.stringContaining('`ttl: 60s`'), effect: 'cures' });
});

test('a surge that lasts gets autoscaling before spare machines', { tags: 'release' }, async () => {
  const { fixes } =
    await problemOf(`users u { rate: 11/s }  app_server api { replicas: 2  cores: 1  wait: 0s  time: 100ms }  flow f { u -> api }
    scenario s { duration: 270s  at 20s: surge u to 2.2x  expect p95(f) < 1s after 210s }`);
  expect(fixes.map(({ title }) => title).slice(0, 2)).toEqual([expect.stringContaining('scaling'), expect.stringContaining('replicas')]);
});

test(
  'a pool that only a long run shows to be too small has the verdict of solve, and the size of its rule',
  { tags: 'release' },
  async () => {
    const text = `users u { rate: 400/s }  app_server app { cores: 4  connection_pool: 6  threads: 1000  time: 1ms }
    sql_database db { concurrency: 128  time: 5ms  connections: 2000 }
    flow f { u -> app  repeat 3 { app -> db { timeout: 30s } }  75% { app -> db { timeout: 30s } } }  expect errors(f) < 1%`;
    const [first] = (await problemOf(text, null, true)).fixes;
    const rule = (await findings(text)).find(({ code }) => code === 'load/overload')!.fixes[0];
    expect(first).toMatchObject({ effect: 'cures', changes: rule.changes });
  },
);

test('a row whose scenario still fails with its fix says so', { tags: 'release' }, async () => {
  const { risks } = await reportedFor(
    `users u { rate: 50/s }  message_queue q { partitions: 2 }  worker w { replicas: 2  concurrency: 2  time: 20ms }
    sql_database db { backup: on }  flow f { u -> q: publish  q ~> w -> db: write }
    scenario s { duration: 3m  at 20s: pause db for 1m  expect oldest_age(q) < 5s after 85s }`,
    ({ scenarios }) => scenarios.includes('s'),
  );
  const row = risks.find(({ scenarios }) => scenarios.includes('s'))!;
  expect(fixSentence(row)).toMatch(/\(only helps, oldest_age\(q\) after 85s from .*still fails/);
});

test('a row without a fix has the advice of its search, and promises no other', async () => {
  const { risks } = await reported(`users u { rate: 100/s }  cdn edge { hit_ratio: 90% }  object_storage bucket
    flow f { u -> edge -> bucket: read }  expect throughput(bucket) < 5/s`);
  expect(fixSentence(risks[0])).toMatch(/^No tested fix\. \w/);
  expect(fixSentence(risks[0])).not.toContain('explain');
});

test.each(
  sampled(
    'reports with safe fixes',
    [
      [
        'a balancer of layer 4',
        `users people { rate: 4/s }  users apps { rate: 30/s }
    region eu "eu-west-1" { load_balancer lb { engine: nlb }  app_server auth { replicas: 2  time: { login: 100ms, refresh: 10ms } } }
    flow login { people -> lb { timeout: 10s } -> auth: login }  flow refresh { apps -> lb { timeout: 10s } -> auth: refresh }
    expect p95(refresh) < 1s`,
      ],
      [
        'a balancer without a health check',
        `users u { rate: 60/s }  load_balancer lb { engine: generic  redundancy: active_active }  app_server api { replicas: 4  time: 40ms }
    flow f { u -> lb { timeout: 10s } -> api }  expect availability(f) >= 99.9%
    scenario s { duration: 2m  at 10s: fail api.replica(1)  expect availability(f) >= 99% }`,
      ],
    ],
    1,
    ([name]) => name,
  ),
)('no fix in the report of %s adds an error or a retry storm', { tags: 'release' }, async (_, text) => {
  const report = await reported(text);
  const fixes = [
    ...report.risks.flatMap(({ fix }) => (fix?.isTested ? fix : [])),
    ...report.weaknesses!.flatMap(({ remedies }) => remedies ?? []),
  ];
  expect(fixes.length).toBeGreaterThan(0);
  for (const { title, replacements } of fixes) {
    const found = await findings(applyEdits(text, replacements));
    const grave = found.filter(
      ({ severity, code }) => (severity === 'error' && code !== 'expectation/fails') || code === 'flows/retry-storm',
    );
    expect(grave, title).toEqual([]);
  }
});

test('the report mends a single balancer as its rule does', async () => {
  const text = 'users u { rate: 5/s }  load_balancer lb { engine: nginx }  app_server api { replicas: 2 }  flow f { u -> lb -> api }';
  const rule = (await findings(text)).find(({ code }) => code === 'lb/no-redundancy')!.fixes[0];
  expect((await reportedFor(text, ({ id }) => id === 'machine/lb')).risks.find(({ id }) => id === 'machine/lb')?.fix?.title).toBe(
    rule.title,
  );
});

test.each(
  sampled(
    'settings before purchases',
    [
      [
        'a key that expires under load gets a lock',
        `users a { rate: 4/s }  users b { rate: 10/s }  app_server web { replicas: 2  cores: 4  workers: 4  threads: 5  time: 20ms }
    cache c { keys: 1  popularity: uniform  ttl: 1m }  sql_database db { cores: 2  time: { row: read 5ms, sum: read constant(4s) } }
    flow total { a -> web -> c: read on miss -> db: sum }  flow page { b -> web -> db: row }  expect p95(page) < 500ms`,
        null,
        'Set `stampede: lock` on c',
      ],
      [
        'a target that takes twice the time gets half the weight',
        `users u { rate: 84/s }  load_balancer lb { engine: haproxy  redundancy: active_passive  targets: [fast, slow] }
    app_server fast { replicas: 2  cores: 2  time: 50ms }  app_server slow { replicas: 2  cores: 2  time: 100ms }
    flow f { u -> lb { timeout: 60s }  lb -> fast  lb -> slow }  expect p99(f) < 2s`,
        null,
        'Set `algorithm: weighted_round_robin, weights: [10, 10, 5, 5]` on lb',
      ],
      [
        'jobs that fail in an outage return later',
        `users u { rate: 8/s }  app_server api { replicas: 2  time: 10ms }  worker w { cores: 4  workers: 4  time: 200ms }
    message_queue events { engine: redis  backoff: 2s  max_receives: 21 }  message_queue mails { runs_in: events }  sql_database db
    flow ingest { share: 50%  u -> api -> events: publish  events ~> w -> db: write }
    flow mail { share: 50%  u -> api -> mails: publish  mails ~> w }
    scenario s { duration: 5m  at 30s: fail db for 3m  expect delivery_p95(mails) < 5s }`,
        's',
        'Set `backoff: 30s` on events',
      ],
      [
        'a query that overloads its store gets an index',
        `users u { rate: 1/s }  app_server app  sql_database db { cores: 2  time: { query: 100ms, scan: 12s }  indexes: { query: off } }
    flow f { u -> app -> db: query }  expect p95(f) < 1s`,
        null,
        'Add an index for `query` on db',
      ],
      [
        'retries without a pause get one',
        `users u { rate: 10/s }  app_server app { event_loop: on }  external_service api { time: 500ms  availability: 100% }
    flow f { u -> app -> api { retries: 5 } }  scenario s { duration: 30s  at 10s: fail api for 1s  expect errors(f) < 1% }`,
        's',
        'Set `backoff: 1s` on app -> api',
      ],
      [
        'a run is spread to three quarters of a quota',
        `schedule weekly { every: 7d  count: 180 }  app_server app { threads: 10 }
    external_service mail { time: 200ms  availability: 100%  rate_limit: 2/s  burst: 10 }
    flow f { weekly -> app -> mail }  scenario s { duration: 3m  at 10s: run weekly  expect errors(f) < 5% }`,
        's',
        'Set `jitter: 2m` on weekly',
      ],
      [
        'a table that throttles a surge changes to capacity on demand',
        `users u { rate: 2/s }  app_server app { time: 10ms }  key_value_store kv { engine: dynamodb  read_capacity: 5/s  write_capacity: 5/s }
    flow f { u -> app  app -> kv: read  app -> kv: write }
    scenario s { duration: 4m  at 10s: surge u to 30/s for 3m  expect errors(f) < 1% }`,
        's',
        'Change kv to capacity on demand',
      ],
      [
        'a worker gets the threads that fit its memory',
        `users u { rate: 3/s }  schedule batch { every: 1h  count: 300 }  message_queue q { engine: sqs  visibility_timeout: 60s }
    worker w { cores: 2  threads: 32  time: 20ms  memory: 2000MB  idle_memory: 400MB  memory_per_request: 64MB }
    external_service api { time: constant(2s)  availability: 100% }
    flow live { u -> q: publish  q ~> w -> api }  flow bulk { batch -> q: publish  q ~> w -> api }
    scenario s { duration: 5m  at 1m: run batch  expect delivery_p95(q) < 60s }`,
        's',
        'Set `threads: 22` on w',
      ],
    ],
    1,
    ([name]) => name,
  ),
)('a setting comes before a purchase: %s', async (_, text, scenario, title) => {
  const [first] = (await problemOf(text, scenario, true)).fixes;
  expect(first).toMatchObject({ title, effect: 'cures' });
  expect(first.price).toBeLessThan(5);
});

test('a message that outlasts its visibility timeout gets a longer one among its fixes', { tags: 'release' }, async () => {
  const text = `users u { rate: 0.5/s }  message_queue q { engine: sqs  visibility_timeout: 30s }  worker w { replicas: 2  threads: 10 }
    external_service api { time: lognormal(median: 12s, p99: 45s)  availability: 100% }
    flow f { u -> q: publish  q ~> w -> api: write }  expect duplicate_effects(api) < 1%`;
  expect((await problemOf(text, null)).fixes.map(({ title }) => title)).toContain('Set `visibility_timeout: 60s` on q');
});

test('the requests that meet a lost replica make no trade-off of its replacement', { tags: 'release' }, async () => {
  const text = `users u { rate: 70/s }  load_balancer lb { health_check: { interval: 5s, failures: 2 } }
    app_server api { replicas: 4  cores: 1  wait: 0s  time: 40ms }  flow f { u -> lb -> api }
    scenario s { duration: 3m  at 20s: fail api.replica(1)  at 40s: fail api.replica(2)  expect p95(f) < 600ms }`;
  expect((await problemOf(text, 's', true)).fixes[0]).toMatchObject({ title: expect.stringContaining('`replicas: '), effect: 'cures' });
});
