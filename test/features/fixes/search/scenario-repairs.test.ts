import { expect, test } from 'vitest';
import { applyEdits } from '../../../../language/index.js';
import { suggest } from '../../../../src/api/suggest.js';
import type { ProblemRecord } from '../../../../src/features/fixes/record/problem.js';
import { fixSummaryOf } from '../../../../src/features/fixes/record/wording.js';
import { findings, simulated } from '../../../catalogue/kinds/design.js';
import { RETRY_STORM } from '../../risks/weaknesses/designs.js';
import { reportedFor } from './reported.js';
import { shareRuns } from '../../../support/shared-runs.js';
import { sampled } from '../../../support/sample.js';

shareRuns();

async function problemOf(text: string, events = 1.5e6): Promise<ProblemRecord> {
  const disk = { read: () => undefined, list: () => [] };
  const { problems } = await suggest({ uri: 'file:///design.arch', text }, disk, { scenario: 's', events });
  return problems[0] ?? expect.fail('No expectation fails');
}

const during = (fault: string, expectation = 'availability(f) > 98%'): string =>
  `\nscenario s { duration: 2m  at 20s: ${fault} for 80s  expect ${expectation} }`;
const API = 'users u { rate: 10/s }  app_server api { replicas: 2 }\n';
const CACHED = `${API}cache c { ttl: 1h  keys: 100 }\n`;
const FLEET =
  'users u { rate: 20/s }  load_balancer lb { engine: alb }  app_server api { replicas: 3  time: 20ms }  flow f { u -> lb -> api }';
const MAPS = `${API}external_service maps { time: 80ms  availability: 100% }  flow f { u -> api -> maps }`;
const JOBS = `${API}message_queue q { engine: sqs }  external_service mail { time: 200ms  availability: 100% }\n`;

test('a recovery time gets its repair when the first run has too few replications for a verdict', { tags: 'release' }, async () => {
  const text = `users u { rate: 100/s }  app_server api { time: 1ms }  sql_database db { replicas: 1 }  flow f { u -> api -> db: write }
    ${during('fail db.primary', 'recovery_time(f) < 45s')}`;
  expect(fixSummaryOf((await problemOf(text)).fixes[0]!)).toMatch(/^Set `engine: aurora_postgres`/);
});

const REPAIRS = [
  [
    'a lost cache',
    `${CACHED}sql_database db  flow f { u -> api -> c: read  on miss -> db: read }${during('fail c')}`,
    /^Fall back from c to db:/,
  ],
  [
    'a lost cache before a small database',
    `${CACHED}sql_database db { time: 150ms  concurrency: 1 }  flow f { u -> api -> c: read  on miss -> db: read { timeout: 1s } }
    scenario s { duration: 2m  at 20s: fail c for 80s  expect availability(f) > 98%  expect p99(f) < 900ms }`,
    /^Fall back from c to db, and set .* on db/,
  ],
  [
    'a lost database',
    `${API}sql_database db  flow f { u -> api -> db: read  api -> db: write }${during('fail db')}`,
    /new follower.*queue the failed writes/,
  ],
  [
    'a lost primary',
    `${API}sql_database db { replicas: 2 }  flow f { u -> api -> db: read }${during('fail db.primary')}`,
    /^Set `read_from: replicas`/,
  ],
  [
    'a long failover',
    `${API}sql_database db { replicas: 1 }  flow f { u -> api -> db: write }${during('fail db.primary', 'availability(f) > 65%')}`,
    /^Set `engine: aurora_postgres`/,
  ],
  [
    'a lost service within a chain',
    `${API}app_server tips  sql_database db  flow f { u -> api -> tips -> db: read }${during('fail tips')}`,
    /^Fall back from tips to stored answers/,
  ],
  [
    'a lost queue',
    `${JOBS}worker w { threads: 9 }  sql_database db  flow f { u -> api -> q ~> w  w -> mail  w -> db: write }${during('fail q')}`,
    /^Fall back from q/,
  ],
  ['a lost session store', `${CACHED}flow f { u -> api -> c: read  api -> c: write }${during('fail c')}`, /^Fall back from c/],
  ['a lost provider of a web server', MAPS.replace('app_server', 'web_server') + during('fail maps'), /second provider/],
  ['a slow provider', MAPS + during('slow maps by 10x', 'p99(f) < 1s'), /timeout.*second provider/],
  ['a provider that fails some calls', MAPS + during('fail 20% of maps'), /^Set `retries/],
  ['a lost replica', FLEET + during('fail api.replica(1)', 'availability(f) > 95%'), /health_check[\s\S]*retries.* on u -> lb/],
  ['a slow replica', FLEET + during('slow api.replica(1) by 20x', 'p90(f) < 200ms'), /least_connections/],
  [
    'a lost region',
    `users u { rate: 10/s }  region east "us-east-1" { app_server a }  region west "us-west-2" { app_server b }
    dns d { routing: failover  primary: a  secondary: b  ttl: 60s  health_check: { interval: 30s } }
    flow f { u -> d -> a  d -> b }${during('fail east', 'availability(f) > 75%')}`,
    /^Set `ttl: 10s, health_check.interval: 10s, health_check.failures: 2` on d/,
  ],
  [
    'the lost region of a database',
    `users u { rate: 10/s }  region east "us-east-1" { app_server a  sql_database db }  region west "us-west-2" { app_server b }
    dns d { routing: failover  primary: a  secondary: b  ttl: 60s  health_check: {} }
    flow f { u -> d -> a -> db: write  d -> b -> db: write }${during('fail east', 'availability(f) > 75%')}`,
    /[Qq]ueue the failed writes.*ttl/,
  ],
  [
    'consumers that scale by their processors',
    `${JOBS}worker w { replicas: 2  threads: 2  time: 1ms  scaling: { min: 2, max: 20, delay: 5s } }
    flow f { u -> api -> q ~> w -> mail }${during('slow mail by 6x', 'lag_time(q) < 20s')}`,
    /scaling.lag/,
  ],
  [
    'a queue that another flow floods',
    `${JOBS}users bulk { rate: 1/s }  worker w { replicas: 2  cores: 1  wait: 0s  time: 50ms }
    flow f { u -> api -> q ~> w }  flow g { bulk -> api -> q "to q" ~> w }${during('surge bulk to 100x', 'lag_time(q) < 2s')}`,
    /Give flow g a queue of its own: q_g and w_g/,
  ],
  [
    'a fleet that another flow blocks',
    `users u { rate: 10/s }  app_server api { replicas: 2  workers: 2 }  external_service pay { time: 100ms }
    flow f { u -> api }  flow g { u -> api -> pay }${during('pause pay', 'p99(f) < 1s')}`,
    /^Set `timeout: 1s, concurrency_limit.*\nGive flow g a fleet of its own/,
  ],
] as const;

test.each(sampled('repairs of scenarios', REPAIRS, 1, ([name]) => name))(
  'the first repair of %s holds with another seed',
  { tags: 'release' },
  async (_, text, expected) => {
    const { fixes } = await problemOf(text);
    expect(fixes.map(fixSummaryOf).join('\n')).toMatch(expected);
    const repaired = applyEdits(text, fixes[0]?.replacements ?? []);
    const { expectations } = await simulated(repaired, { scenario: 's', seed: 9, replications: 4, explains: false });
    expect(new Set(expectations.map(({ passed }) => passed))).toEqual(new Set([true]));
  },
);

test('a web server that only passes requests on gets no fix that needs code', async () => {
  expect((await problemOf(`${API}web_server web  flow f { u -> web -> api }${during('fail api')}`)).fixes).toEqual([]);
});

test('the advice for a partition does not blame the work', { tags: 'release' }, async () => {
  const lag = `${JOBS}worker w { threads: 9 }  flow f { u -> api -> q ~> w -> mail }${during('partition w from mail', 'delivery_p99(q) < 1s')}`;
  expect((await problemOf(lag, 2e5)).advice).toContain('w keeps up without the partition');
  const late = `${API}flow f { u -> api { timeout: 1s } }${during('partition u from api')}`;
  expect((await problemOf(late, 2e5)).advice).toContain('outlast the fault');
});

test('a timeout that fails the slow requests of the scenario is not offered', { tags: 'release' }, async () => {
  const { fixes } = await problemOf(MAPS + during('slow maps by 10x', 'p99(f) < 1s'));
  expect(fixes.filter(({ title }) => title.includes('timeout') && !/fall back|optional/.test(title))).toEqual([]);
});

test('capacity precedes a limit that meets a latency by rejecting requests', async () => {
  const { fixes } =
    await problemOf(`users u { rate: 20/s }  app_server api { time: 1ms }  app_server index { replicas: 2  cores: 1  wait: 0s  time: 40ms }
    flow f { u -> api { timeout: 5s } -> index }${during('slow index by 4x', 'p95(f) < 3s')}`);
  expect(fixes[0]?.title).toMatch(/^Set `replicas: \d+` on index$/);
  expect(fixes[0]?.effect).toBe('cures');
  expect(fixes.filter((fix) => fixSummaryOf(fix).includes('of the requests fail') && fix.effect !== 'trades')).toEqual([]);
});

test('a missing health check is that of its rule when the scenario has the time for it', async () => {
  const { fixes } = await problemOf(FLEET.replace('{ engine: alb }', '') + during('fail api.replica(1)', 'availability(f) > 85%'));
  expect(fixes[0]?.title).toBe('Set `health_check: { interval: 10s, failures: 3 }` on lb');
});

test('a retry storm gets the same first repair from its rule, its scenario and its weakness', { tags: 'release' }, async () => {
  const scenario = 'scenario s { duration: 4m  at 20s: pause api for 15s  expect recovery_time(page) < 90s }';
  const title = (await findings(RETRY_STORM)).find(({ code }) => code === 'flows/retry-storm')?.fixes[0]?.title;
  expect(title).toContain('retry_budget: 10%');
  expect((await problemOf(RETRY_STORM + scenario)).fixes[0]?.title).toBe(title);
  const { weaknesses } = await reportedFor(RETRY_STORM, ({ covers }) => covers.some((id) => id.startsWith('weakness/retry-storm')));
  expect(weaknesses?.find(({ mechanism }) => mechanism === 'retry-storm')?.remedies?.[0]?.title).toBe(title);
});

test('the fix of a surge also sizes the consumers that the bottleneck has shielded', { tags: 'release' }, async () => {
  const { fixes } = await problemOf(`users u { rate: 40/s }  app_server api { replicas: 3  cores: 1  wait: 0s  time: 50ms }
    message_queue q { partitions: 48 }  worker w { replicas: 6  time: 100ms  threads: 8 }  flow f { u -> api { timeout: 10s } -> q: publish ~> w }
    ${during('surge u to 3x', 'errors(f) < 1%  expect oldest_age(q) < 30s')}`);
  expect(fixes[0]).toMatchObject({
    title: expect.stringMatching(/on api.*on w|on w.*on api/),
    effect: 'cures',
    breaks: [],
    sideEffects: [],
  });
});

test('instances without a connection get a pooler', { tags: 'release' }, async () => {
  const { fixes } = await problemOf(`users u { rate: 40/s }  function api { time: constant(500ms) }
    sql_database db { connections: 15  time: 1ms }  flow f { u -> api -> db: read }  scenario s { duration: 1m  expect errors(f) < 1% }`);
  expect(fixes[0]?.title).toContain('pooler: on');
});

test('a function that exceeds its default timeout gets a longer one', async () => {
  const { fixes, failures } = await problemOf(`users u { rate: 10/s }  message_queue q { engine: sqs }  function w { time: exponential(1s) }
    flow f { u -> q: publish ~> w }  scenario s { duration: 2m  expect errors(w) < 1% }`);
  expect(failures[0].verdict.why).toContain('the default `timeout` of 3s of w');
  // The errors fall from e⁻³ to e⁻⁶.
  expect(fixSummaryOf(fixes[0]!)).toMatch(/^Set `timeout: 6s` on w: holds/);
});

test('functions that wait for each other get their longer timeouts in one fix', { tags: 'release' }, async () => {
  const text = `users u { rate: 1/s }  object_storage source  function trigger  function info { time: 2.5s }
    flow f { u -> source: write  source ~> trigger -> info }  expect completion_p95(f) < 20m`;
  const { problems } = await suggest({ uri: 'file:///design.arch', text }, { read: () => undefined, list: () => [] }, {});
  const [fix] = problems[0]?.fixes ?? [];
  expect(fix && fixSummaryOf(fix)).toMatch(/`timeout: \d+s` on (?:info|trigger).* (?:info|trigger).*: holds/);
});

test('the advice names the longer timeouts that no run of the search can measure', { tags: 'release' }, async () => {
  const text = `users u { rate: 1/s }  users v { rate: 900/s }  object_storage source  function trigger  function info { time: 2.5s }
    external_service coder { time: 7m }  flow f { u -> source: write  source ~> trigger -> info ~> coder }
    flow g { v -> source: read }  expect completion_p95(f) < 20m`;
  const { problems } = await suggest({ uri: 'file:///design.arch', text }, { read: () => undefined, list: () => [] }, { events: 1.5e6 });
  expect(problems[0]?.advice).toMatch(/^Set `timeout: 15s` on \w+, and set `timeout: 15s` on \w+\. The search could not confirm/);
});
