import { expect, test } from 'vitest';
import { applyEdits } from '../../../../language/index.js';
import { TWO_FAULTS } from '../../../analysis/judge/diagnosis/designs.js';
import { WEAK_DESIGNS } from '../../risks/weaknesses/designs.js';
import { explained, rated, reported, reportedFor } from './reported.js';
import { sampled } from '../../../support/sample.js';
import { shareRuns } from '../../../support/shared-runs.js';

shareRuns();

const ONE_OF_EACH = `users visitors { rate: 20/s }
app_server api { time: 5ms }
sql_database db { time: 1ms }
flow buy { visitors -> api -> db: write }
expect availability(buy) > 99.999%`;

test('one server and one database each get a second machine, which saves what the next report shows', async () => {
  const { riskFixes: [api, db] = [], errorBudget } = await reported(ONE_OF_EACH);
  expect([api.title, db.title]).toEqual(['Add `replicas: 2` on api', 'Add `replication_factor: 2` on db']);
  // A machine fails every 1.8 years, for 20 minutes.
  expect(api.saved[0].secondsPerYear).toBeCloseTo(1200 / 1.8, -1);
  expect(db.price).toBeGreaterThan(0);
  const after = await rated(applyEdits(ONE_OF_EACH, db.replacements));
  expect(db.saved[0].secondsPerYear).toBeCloseTo(errorBudget[0].secondsPerYear - after.errorBudget[0].secondsPerYear, -1);
});

test('a fix that breaks the limit of the cost says so', { tags: 'release' }, async () => {
  const { riskFixes = [] } = await reported('users u { rate: 1/s }  sql_database db  flow f { u -> db: read }  expect cost() < $250/mo');
  expect(riskFixes[0]).toMatchObject({ effect: 'trades', sideEffects: ['breaks cost() < $250/mo'] });
});

test.each([
  ['provider', 'app_server api { replicas: 2 }  external_service pay { availability: 99.9% }', 'api -> pay', /second provider/],
  ['deployment', 'app_server api { replicas: 2  readiness: off }', 'api', /^Set `readiness: on` for api$/],
  ['deployment', 'app_server api { deployments: { in_place: on } }', 'api', /^Set `replicas: 2` on api$/],
  [
    'machine',
    'load_balancer lb { engine: haproxy  redundancy: active_active }  app_server api { replicas: 2 }',
    'lb -> api',
    /^Set `health_check: [^`]*` on lb$/,
  ],
  ['zone', 'region us "us-east-1"\nsql_database db { in: us }', 'db: read', /^Set `replication_factor: 2` on db$/],
  [
    'region',
    'region us "us-east-1"\napp_server api { in: us  replicas: 2 }\nexpect availability(f) >= 99.995%',
    'api',
    /warm standby of us in us-east-2/,
  ],
  ['scenario', 'app_server api { replicas: 2 }  scenario flaky { mtbf: 7d  duration: 2m  at 10s: fail 30% of api }', 'api', /retries: 1/],
])('the %s risk of `%s` gets its fix', async (type, components, calls, title) => {
  const text = `users u { rate: 5/s }\n${components}\nflow f { u -> ${calls} }\n`;
  const { riskFixes = [] } = await reportedFor(text, ({ covers }) => covers.some((id) => id.startsWith(`${type}/`)));
  const fix = riskFixes.find(({ risks }) => risks[0].type === type);
  expect(fix?.title).toMatch(title);
  expect(fix?.saved[0].secondsPerYear).toBeGreaterThan(0);
});

test('a failing scenario with a frequency has one fix, with the time that it saves', async () => {
  const { expectationFixes = [], riskFixes = [] } = await reported(TWO_FAULTS.replace('scenario both {', 'scenario both { mtbf: 30d'));
  const fix = riskFixes.find(({ risks }) => risks[0].subject === 'both');
  expect(fix?.title).toBe(expectationFixes[0].title);
  // Twelve faults of two minutes, less the three probes before the first kill.
  expect(fix?.saved[0].secondsPerYear).toBeGreaterThan(12 * (120 - 3 * 2));
});

test('lost writes get a setting that loses none', async () => {
  const { lossFixes } = await reported(WEAK_DESIGNS.find(({ id }) => id === 'data-loss/db')!.text);
  expect(lossFixes).toMatchObject([{ store: 'db', fault: 'fail db.primary', title: 'Set `acks: 2` on db' }]);
});

const OVERLOADED = `users buyers { rate: 300/s }
region eu "eu-west-1" {
  load_balancer entry { redundancy: active_active  health_check: { interval: 5s } }
  app_server api { replicas: 4  cores: 1  wait: 0s  time: 30ms }
}
flow buy { buyers -> entry { timeout: 5s } -> api }
expect p99(buy) < 400ms`;

const FIRST_FIXES = [
  ['Set `replicas: 15` on api', OVERLOADED, null],
  ['Remove the calls from the liveness probe of nodes', TWO_FAULTS, 'both'],
] as const;

test.each(sampled('first fixes', FIRST_FIXES, 1, ([title]) => title))(
  'report and explain both begin with: %s',
  { tags: 'release' },
  async (title, text, scenario) => {
    expect((await reported(text)).expectationFixes).toMatchObject([{ scenario, title }]);
    expect(await explained(text, scenario)).toBe(title);
  },
);

const REMEDIES: Record<string, RegExp> = {
  'retry-storm/api': /retry_budget/,
  'wrong-data/psp/duplicate_effects': /idempotency_key/,
  'wrong-data/db/lost_updates': /conditional/,
  'wrong-data/paid/diverged_writes': /outbox: db/,
  'wrong-data/pages/stale_reads': /read_from: primary/,
  'wrong-data/db/duplicate_effects': /idempotency_key/,
  'poison-message/q': /dead-letter.*max_receives: 3/,
  'poison-message/q/app': /max_receives/,
  'spread/web/avatars': /timeout.*web -> avatars/,
  'spread/web/tips': /timeout.*web -> tips/,
  'noisy-client/runner': /^Give flow usual a queue of its own/,
  'cold-cache/db/memo': /(?:shards|concurrency): \d+` on db|stampede/,
  'peak-overload/api': /replicas/,
  'out-of-memory/api': /timeout|queue|limit/,
  'liveness-restarts/api': /Remove the calls/,
  'startup-dependency/web': /without a call to lb/,
  'rebalances/topic/reader': /static_membership/,
  'bad-release/api': /rollback_after/,
  'full-disk/db/connector': /max_retained_log/,
  'data-loss/db': /sync/,
  'no-alert/u': /Alert on/,
};
const WEAKNESSES = sampled('fixes of weaknesses', WEAK_DESIGNS, 1, ({ id }) => id);

test.each(WEAKNESSES)('the weakness $id gets its remedy', { tags: 'release' }, async ({ id, text }) => {
  const card = await rated(text);
  const prefix = id.split('/').slice(0, 2).join('/');
  const rows = card.risks.flatMap((row) => (row.covers.some((each) => each.startsWith(`weakness/${prefix}`)) ? row.id : []));
  const { weaknesses = [] } = await reported(text, rows, card);
  const titles = weaknesses.flatMap(({ remedies }) => remedies ?? []).map(({ title }) => title);
  expect(titles).toContainEqual(expect.stringMatching(REMEDIES[id] ?? /^$/));
});
