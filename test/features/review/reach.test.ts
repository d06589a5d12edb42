import { expect, test } from 'vitest';
import { compare } from '../../../src/api/compare/index.js';
import { compareDesigns, readPolicy, violations, type Condition } from '../../../src/features/review/index.js';
import { reachedTriggers } from '../../../src/features/review/reach.js';
import { counting } from '../../support/store.js';
import { RETRY_STORM } from '../risks/weaknesses/designs.js';
import { design, edited } from './designs.js';

/** The search lets an entry hang only if its callers retry. */
const ORDERS = `region eu "eu-west-1" { zones: 3 }
users buyers { rate: 10/s }
app_server api { in: eu  replicas: 3  time: 15ms }
sql_database db { in: eu  replicas: 1 }
message_queue events { in: eu  engine: sqs }
worker mailer { in: eu  time: 50ms }
worker ledger { in: eu  time: 20ms }
flow buy { buyers -> api { retries: 1 }  api -> db: write  api -> events: publish  events ~> mailer  events ~> ledger }
users staff { rate: 1/s }
app_server wiki { in: eu  time: 5ms }
flow edit { staff -> wiki { retries: 1 } }
`;

/** The components that the search lets hang. */
async function reached(text: string, find: string, replace: string): Promise<string | null> {
  const [before, after] = [await design(text), await design(edited(text, find, replace))];
  const triggers = reachedTriggers(before, after, compareDesigns(before, after).edits);
  const paused = triggers?.flatMap(({ events: [{ fault, target }] }) => (fault === 'pause' ? target.component : []));
  return paused ? [...new Set(paused)].sort().join(' ') : null;
}

test.each([
  ['replicas: 3', 'replicas: 4', 'api db events'],
  ['time: 5ms', 'time: 6ms', 'wiki'],
  ['50ms', '60ms', 'api db events mailer'],
  ['10/s', '11/s', 'api db events ledger mailer'],
  ['15ms', '1s', 'api db events ledger mailer'],
  ['sqs', 'kafka', 'api db events ledger mailer'],
  ['zones: 3', 'zones: 2', 'api db events ledger mailer wiki'],
  ['15ms', '15ms  cost: $90/mo', null],
])('the change from `%s` to `%s` reaches %s', async (find, replace, components) => {
  expect(await reached(ORDERS, find, replace)).toBe(components);
});

test.each([
  ['shares a database', '~> ledger', '~> ledger -> db: write', 'api db events ledger'],
  ['calls it at its start', '5ms }\nflow edit', '5ms  startup: 5s  startup_calls: [db] }\nflow edit', 'api db events wiki'],
  ['can fill the queue', 'sqs', 'redis', 'api db events ledger mailer'],
])('a change reaches a component that %s', async (_, find, replace, components) => {
  expect(await reached(edited(ORDERS, find, replace), 'replicas: 3', 'replicas: 4')).toBe(components);
});

const STORM = `${RETRY_STORM}users staff { rate: 1/s }  app_server wiki  flow edit { staff -> wiki }\n`;
const CALM = edited(STORM, 'retries: 3', 'retries: 0');
const SCENARIO = 'scenario lost { duration: 30s  at 5s: fail wiki for 1s  expect availability(page) > 50% }';

test('the search finds a new weakness without the faults of other parts', async () => {
  const { comparison, gaps } = (await compare(await design(CALM), await design(STORM), { scenarios: true })).review;
  expect(comparison?.weaknesses).toMatchObject([{ id: 'retry-storm/api', change: 'added' }]);
  expect(comparison?.search?.tried.join()).not.toContain('wiki');
  expect(gaps).toEqual([]);
});

test.each(['image: "shop/api:2"', 'owner: "payments"', 'env: { MODE: "fast" }'])('`%s` needs no simulation', async (property) => {
  const text = `${STORM}${SCENARIO} expect p99(page) < 9s`;
  const [before, after] = [await design(text), await design(edited(text, '200ms', `200ms  ${property}`))];
  const counted = await counting(() => compare(before, after, { scenarios: true, simulate: 'all' }));
  expect(counted).toMatchObject({ events: 0, result: { review: { gaps: [] } } });
});

test.each([
  ['the search', '', 'unsearched', ['worse']],
  ['a scenario', SCENARIO, 'budget', ['breaking', 'worse']],
])('a budget that leaves out %s fails the gates that need it', async (_, more, cause, failed) => {
  const { review } = await compare(await design(STORM + more), await design(CALM + more), { scenarios: true }, { budget: 100 });
  expect(review.gaps.map((gap) => gap.cause)).toContain(cause);
  expect(review.gaps.map((gap) => gap.cause)).not.toContain('not-simulated');
  expect(violations(readPolicy('breaking,worse,cost=10%') as Condition[], [{ ...review, comparison: null }])).toEqual(failed);
});
