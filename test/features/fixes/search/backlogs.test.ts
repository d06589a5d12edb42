import { expect, test } from 'vitest';
import { applyEdits } from '../../../../language/index.js';
import { suggest } from '../../../../src/api/suggest.js';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import type { CauseResource } from '../../../../src/catalogue/contracts/scenarios/cause.js';
import { adviceForCause } from '../../../../src/features/fixes/search/advice.js';
import { outageAdvice } from '../../../../src/features/fixes/search/outages.js';
import { failingExpectationOf } from '../../../../src/features/fixes/search/failing-expectation-loads.js';
import type { ProblemRecord } from '../../../../src/features/fixes/record/problem.js';
import { fixSummaryOf } from '../../../../src/features/fixes/record/wording.js';
import { withText } from '../../optimize/designs.js';
import { reportedFor } from './reported.js';
import { shareRuns } from '../../../support/shared-runs.js';

shareRuns();

async function recordOf(text: string, events = 1.5e6): Promise<ProblemRecord> {
  const disk = { read: () => undefined, list: () => [] };
  const { problems } = await suggest({ uri: 'file:///design.arch', text }, disk, { scenario: 's', events });
  return problems[0] ?? expect.fail('No expectation fails');
}

const outage = (expectation: string, call = ''): string => `users u { rate: 20/s }  message_queue q { engine: rabbitmq  prefetch: 4 }
  worker w { replicas: 3  threads: 4  time: 100ms }  app_server store { replicas: 3  time: 100ms }
  flow f { u -> q ~> w -> store ${call} }  scenario s { duration: 4m  at 20s: fail store for 60s  expect ${expectation} }`;

test('a slow recovery gets capacity for its backlog, in the consumers and their callee at once', { tags: 'release' }, async () => {
  const { fixes } = await recordOf(outage('recovery_time(f) < 120s'));
  expect(fixSummaryOf(fixes[0]!)).toMatch(/^Set .* on (?:w|store) and .* on (?:w|store): holds/);
});

test.each([
  ['oldest_age(q) < 30s', '', true],
  ['recovery_time(f) < 30s', '', true],
  ['oldest_age(q) < 90s', '', false],
  ['oldest_age(q) < 30s', '{ optional: on }', false],
])('the advice for %s %s names the length of the fault: %s', async (expectation, call, isNamed) => {
  await withText(outage(expectation, call), (text) => {
    const scenario = text.architecture.scenarios[0]!;
    const known = { solved: solveArchitecture(text.architecture), expectation: scenario.expectations[0]!, cause: undefined };
    const advice = 'shorter than the fault: messages wait in q while store is down for 1m';
    expect(outageAdvice(failingExpectationOf(text, known, scenario))).toEqual(isNamed ? expect.stringContaining(advice) : null);
  });
});

test('a fix with which most attempts of the consumer fail follows a longer visibility timeout', async () => {
  const { fixes, failures } = await recordOf(`users u { rate: 3/s }  message_queue q { engine: sqs  visibility_timeout: 5s }
    worker w { replicas: 2  cores: 2  threads: 25  time: 20ms }  external_service lookup { time: lognormal(median: 1s, p99: 2s) }
    flow f { u -> q: publish ~> w -> lookup { timeout: 20s } }
    scenario s { duration: 2m  at 20s: slow lookup by 6x for 40s  expect duplicates(q) < 1 }`);
  expect(fixes[0]?.title).toMatch(/^Set `visibility_timeout: \d+s` on q$/);
  expect(fixes[0]?.sideEffects).toEqual([]);
  expect(failures[0]?.verdict.why).toMatch(
    /w takes \d\.?\d*s for a message on average, mostly in lookup, and a message is delivered again after the visibility timeout of 5s$/,
  );
});

test('the advice for a lag names keys only when they are uneven', () => {
  const cause = { type: 'lag', resource: { component: 'w' } as CauseResource } as const;
  expect(adviceForCause(cause)).not.toContain('key');
  expect(adviceForCause({ ...cause, limit: { by: 'skew', skew: 3 } })).toContain('Choose a key');
});

const RUNNERS = `users hooks { rate: 20/s }
api_gateway gate
function webhook { time: 80ms, memory: 256MB }
message_queue builds { engine: sqs }
function scale_up { time: 500ms, concurrency_limit: 81, timeout: 30s }
external_service github { time: 300ms, rate_limit: 50/s, availability: 99.9% }
external_service ec2 { time: 2s }
schedule tick { every: 5m }
function scale_down { time: 3s }
flow launch {
  hooks -> gate -> webhook -> builds ~> scale_up
  scale_up -> github
  scale_up -> ec2
}
flow reap {
  tick -> scale_down -> github
  scale_down -> ec2
}
scenario s { duration: 10m  at 1m: slow github by 10x for 2m  expect lag(builds) < 130 }`;

test('the chance failure of a rare flow rejects no fix', { tags: 'release' }, async () => {
  const { fixes } = await recordOf(RUNNERS, 2e6);
  expect(fixes[0]?.title).toMatch(/^Set `concurrency_limit: \d+` on scale_up$/);
});

test('a message that waits for the visibility timeout gets a backoff', async () => {
  const { fixes } = await recordOf(
    `users u { rate: 5/s }  message_queue q { engine: sqs }  function w { time: 50ms  timeout: 10s }
    external_service x { availability: 99% }  flow f { u -> q ~> w -> x }  scenario s { duration: 4m  expect oldest_age(q) < 30s }`,
    5e5,
  );
  expect(fixSummaryOf(fixes[0]!)).toMatch(/^Set `backoff: \ds` on q: holds/);
});

test('the report has a tested timeout for a function that fails without a fault', async () => {
  const { risks } = await reportedFor('users u { rate: 1/s }  function w { time: exponential(2s) }  flow f { u -> w }', ({ id }) =>
    id.includes('steady'),
  );
  // With 9s, 1.1% of the runs are still too long, and with 15s 0.06%.
  expect(risks.find(({ id }) => id.includes('steady'))?.fix).toMatchObject({ title: 'Set `timeout: 15s` on w', isTested: true });
});

test('a fallback within a chain starts a new line, and names the reason for an open verdict', async () => {
  const text = `users u { rate: 10/s }  app_server a  cache c { hit_ratio: 90% }  key_value_store db { read_capacity: 5/s }
flow f {
  u -> a -> c -> db
}
scenario s { duration: 2m  at 20s: fail c for 60s  expect errors(f) < 1% }`;
  const [edit] = (await recordOf(text)).fixes;
  expect(applyEdits(text, edit!.replacements)).toContain('  u -> a -> c on failure -> db\n  c -> db\n');
  expect(fixSummaryOf(edit!)).toMatch(/may hold.*not known: .*read_capacity/);
});
