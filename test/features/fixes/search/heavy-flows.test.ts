// One flow takes a shared part over, or a hung dependency takes a shared pool.
import { expect, test } from 'vitest';
import { suggest } from '../../../../src/api/suggest.js';
import { shareRuns } from '../../../support/shared-runs.js';
import { explained } from './reported.js';

shareRuns();

// An export holds one of 4 slots for 200ms, so 2/s take 10 % of db, and reads take 1 %. Exports fill it at 9.9 times their load.
const SHARED = `load_balancer lb
app_server api { replicas: 2  event_loop: on  time: 1ms }
sql_database db { concurrency: 4  time: { read: 2ms, export: query 200ms } }
flow look { u -> lb { timeout: 5s }  lb -> api -> db: read }
`;

test('a flow of the same users gets a limit on its own calls', async () => {
  const text = `users u { rate: 22/s  clients: 500 }\n${SHARED.replace('look { ', 'look { share: 91%  ')}
    flow export { share: 9%  u -> lb { timeout: 5s }  lb -> api -> db: export }
    scenario s { duration: 2m  at 20s: surge export to 20x for 40s  expect errors(look) < 1% }`;
  const [, limit] = /^Set `concurrency_limit: (\d+)` on lb -> api$/.exec((await explained(text, 's')) ?? '') ?? [];
  // The limit acts near the 4 open exports that fill db.
  expect(Number(limit)).toBeGreaterThan(1);
  expect(Number(limit)).toBeLessThanOrEqual(5);
});

test('one client gets a rate limit below the load at which its flow fills the database', async () => {
  const text = `users u { rate: 20/s  clients: 500 }  users one { rate: 2/s  clients: 1 }
    ${SHARED.replace('lb', 'lb { rate_limit: 50/s per client }')}
    flow export { one -> lb { timeout: 5s }  lb -> api -> db: export }
    scenario s { duration: 2m  at 20s: surge one to 40/s for 40s  expect errors(look) < 1% }`;
  // Half of the spare 17.8/s.
  expect(await explained(text, 's')).toBe('Set `rate_limit: 9/s per client` on lb');
});

test('the consumers of a heavy flow get fewer threads', async () => {
  const text = `users u { rate: 20/s }  users editors { rate: 2/s }
    sql_database db { concurrency: 4  time: { read: 2ms, write: 100ms } }
    message_queue q { engine: sqs }  worker w { threads: 100  time: 1ms }
    flow look { u -> db: read }
    flow import { editors -> q: publish ~> w -> db: write }
    scenario s { duration: 2m  at 20s: surge import to 30x for 40s  expect p99(look) < 500ms }`;
  expect(await explained(text, 's')).toMatch(/^Set `threads: [1-3]` on w$/);
});

const JOBS = `users u { rate: 10/s }
message_queue jobs { engine: redis }
worker sender { threads: 20  time: 2ms }
external_service sms { time: 100ms }
app_server push { time: 2ms }
flow notify { u -> jobs: publish ~> sender  10% { sender -> sms }  sender -> push }
`;

test('more consumers only outlast a hung dependency, and a timeout with a backoff holds', async () => {
  const text = `${JOBS}scenario s { duration: 2m  at 10s: pause sms for 60s  expect throughput(push) > 5/s after 40s until 70s }`;
  const { problems } = await suggest({ uri: 'file:///a.arch', text }, { read: () => undefined, list: () => [] }, { scenario: 's' });
  const [first, ...others] = problems[0].fixes;
  expect(first).toMatchObject({ effect: 'cures', title: expect.stringMatching(/`backoff: 30s` on jobs.*`timeout: .* on sender -> sms/) });
  // A pause of 180s takes 180 consumers.
  for (const { title, effect } of others) if (/`threads: \d\d`/.test(title)) expect(effect).toBe('outlasts');
});

test('jobs with one attempt get more of them, and no second queue hides their loss', { tags: 'release' }, async () => {
  const text = `${JOBS.replace('engine: redis', 'engine: redis  max_receives: 1')}
    users v { rate: 1/s }  flow other { v -> jobs: publish ~> sender }
    scenario s { duration: 3m  at 10s: fail sms for 30s  expect lost_messages(jobs) < 1 }`;
  const { problems } = await suggest({ uri: 'file:///a.arch', text }, { read: () => undefined, list: () => [] }, { scenario: 's' });
  const titles = problems[0].fixes.map(({ title }) => title);
  expect(titles[0]).toBe('Set `max_receives: 8, backoff: 30s` on jobs');
  expect(titles.join()).not.toContain('of its own');
});
