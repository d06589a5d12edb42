// The first rows of a report on the usual flaws of a draft.
import { expect, test } from 'vitest';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { SkippedCandidates } from '../../../../src/base/skipped-candidates.js';
import type { VerdictCause } from '../../../../src/catalogue/contracts/scenarios/cause.js';
import { fixFacts } from '../../../../src/features/risks/scorecard/view/index.js';
import { failingExpectationOf } from '../../../../src/features/fixes/search/failing-expectation-loads.js';
import { sizingEditFor } from '../../../../src/features/fixes/search/sizing.js';
import { withText } from '../../optimize/designs.js';
import { rated, reported } from './reported.js';

test('wrong passwords spend only the budget of an objective, and hide no other errors', async () => {
  const steady = async (rest: string): Promise<boolean> => {
    const card = await rated(`users u { rate: 1/s }  identity_provider accounts { failures: 5% }  flow f { u -> accounts: login ${rest}`);
    return card.errorBudget[0].risks.some(({ type }) => type === 'steady');
  };
  expect(await steady('}')).toBe(false);
  expect(await steady('}  expect availability(f) > 99%')).toBe(true);
  expect(await steady('\nu -> api { errors: 2% } }  app_server api')).toBe(true);
});

test('a quota that returns the messages of a consumer is raised', async () => {
  const text = `users u { rate: 10/s }  external_service rating { time: 400ms  rate_limit: 8/s }
    message_queue jobs { engine: sqs }  function work { time: 20ms  timeout: 30s }
    flow f { u -> jobs: publish  jobs ~> work -> rating }  expect delivery_p99(jobs) < 1m`;
  const cause = { type: 'lag', redelivery: { component: 'rating', failure: { by: 'rate_limit' } } } as VerdictCause;
  const sizing = await withText(text, (own) => {
    const known = { solved: solveArchitecture(own.architecture), expectation: own.architecture.expectations[0], cause };
    return sizingEditFor(own, failingExpectationOf(own, known, null), 0.7, new SkippedCandidates());
  });
  expect(sizing?.option.title).toBe('Set `rate_limit: 15/s` on rating');
});

test('a single search node becomes a cluster with a replica of its index', async () => {
  const { risks } = await reported(`users u { rate: 2/s }  flow f { u -> s: query }
    search_engine s { nodes: 1  master_eligible: 1  replication_factor: 1 }`);
  expect(risks[0].fix?.title).toBe('Run 3 nodes and a replica of the index on s');
});

test('a timeout in front of an overload is blamed on the overload', async () => {
  const { risks } = await rated(`users u { rate: 5/s }  api_gateway entry  app_server api { workers: 1  time: 40ms  wait: 260ms }
    flow f { u -> entry -> api }  expect availability(f) > 99%`);
  expect(risks.filter((row) => row.class === 'failing').map(({ component }) => component)).toEqual(['api']);
});

test('a table that runs out of burst capacity is not blamed on a fault elsewhere', { tags: 'release' }, async () => {
  const { risks } = await rated(`users u { rate: 10/s }  function api  cache top
    key_value_store orders { engine: dynamodb  read_capacity: 5/s  write_capacity: 2/s }
    flow look { share: 50%  u -> api -> top: read }  flow buy { share: 50%  u -> api -> orders: write }`);
  expect(risks.filter(({ component }) => component === 'orders').map((row) => [row.id, row.class])).toEqual([
    ['aspect/scalability', 'failing'],
    ['hang/orders', 'outage'],
  ]);
});

test('reads from replicas are no fix for the objective of a flow that writes', { tags: 'release' }, async () => {
  const { riskFixes = [] } = await reported(`users u { rate: 10/s }  sql_database db { engine: mysql  replication_factor: 2  acks: all }
    flow look { share: 50%  u -> db: read }  flow save { share: 50%  u -> db: write }  expect availability(save) > 99.9%`);
  expect(riskFixes.map(({ title }) => title).join()).not.toContain('read_from');
});

test('a fix claims no negative saving', () => {
  const saved = { secondsPerYear: -0.1, secondsEach: -0.1 };
  expect(fixFacts({ title: '', isTested: true, effect: 'cures', outcome: 'holds', price: 0, saved })).toEqual(['holds', 'same cost']);
});
