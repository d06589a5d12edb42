import { describe, expect, test } from 'vitest';
import { anomaly, exampleOf, expectNone, expectTheory, FAST, followed } from './run.js';
import { sampled } from '../../../support/sample.js';

const PSP = 'users u { rate: 50/s } external_service psp { time: exponential(1s) }\n';
const RETRY = 'timeout: 2s, retries: 2';
const KEY = 'idempotency_key: on';
/** The chance that a try outlasts its timeout. */
const LATE = Math.exp(-2);

describe('duplicate effects', () => {
  test.each(
    sampled(
      'late tries',
      [
        [`u -> api -> psp: write { ${RETRY} }`, LATE + LATE ** 2],
        [`u -> api { ${RETRY} } -> psp: write`, LATE + LATE ** 2],
        ['u -> api -> psp: write { hedge_after: 2s }', LATE],
        [`u -> api  repeat 3 { api -> psp: write { ${RETRY} } }`, LATE + LATE ** 2],
        [`u -> api  parallel { repeat 3 { api -> psp: write { ${RETRY} } } }`, LATE + LATE ** 2],
        [`u -> api { ${KEY} } -> psp: write { ${RETRY} }`, LATE + LATE ** 2],
        // Two calls together take longer than 2 s with the chance 3 e⁻² (Erlang).
        ['u -> api { timeout: 2s, retries: 1 }  repeat 2 { api -> psp: write }', 3 * LATE],
      ],
      3,
    ),
  )('follow the late tries of `%s`', async (flow, ratio) => {
    expectTheory(await followed(`${PSP} flow f { ${flow} }`, 200), 'psp.duplicate_effects', ratio);
  });

  test.each([
    `u -> api -> psp: write { ${RETRY}, ${KEY} }`,
    `u -> api { ${RETRY} } -> psp: write { ${KEY} }`,
    `u -> api { ${RETRY}, ${KEY} } -> psp: write`,
    'u -> api  repeat 3 { api -> psp: write }',
  ])('do not occur in `%s`', async (flow) => {
    expectNone(await followed(`${PSP} flow f { ${flow} }`, 20), 'psp.duplicate_effects');
  });

  // 10 s is ln 10 / ln 9 × 2.326 = 2.438 standard deviations above the median.
  test('are 0.74 % of the charges whose p99 is just below their timeout', async () => {
    const psp = PSP.replace('exponential(1s)', 'lognormal(median: 1s, p99: 9s)');
    const results = await followed(`${psp} flow f { u -> api -> psp: write { timeout: 10s, retries: 2, backoff: 1s } }`, 1000);
    expectTheory(results, 'psp.duplicate_effects', 0.00739 * 1.00739);
    expect(anomaly(results, 'psp.duplicate_effects')?.rate).toBeCloseTo(50 * 0.00744, 1);
    expect(exampleOf(results, 'psp.duplicate_effects')).toEqual([
      '1 psp: sends the call',
      '1 psp: times out or fails, and is sent again',
      '1 psp: the write takes effect',
      '1 psp: the repeated write takes effect too',
    ]);
    const [sent, retried] = anomaly(results, 'psp.duplicate_effects')?.example ?? [];
    expect((retried?.at ?? 0) - (sent?.at ?? 0)).toBeCloseTo(10);
  });

  test('name their cause in the verdict', async () => {
    const results = await followed(`${PSP} flow f { u -> api -> psp: write { ${RETRY} } } expect duplicate_effects(psp) == 0%`, 20);
    expect(results.expectations[0]?.why).toMatch(
      /^in one case, api retries its call to psp, and the write of api to psp takes effect again after \S+$/,
    );
  });

  const consumer = (engine: string, worker: string, work: string): string => `users u { rate: 2/s } sql_database db { ${FAST} }
    external_service mail { time: 1ms } message_queue q { engine: ${engine} } worker w { time: 1ms  ${worker} }
    flow f { u -> api -> q: publish ~> w  ${work} }`;
  const FAULT = 'at 0s: fail 10% of mail';

  // The failed attempts before a success are geometric.
  test.each(sampled('redeliveries', ['sqs', 'kafka', 'rabbitmq', 'sqs  delivery: exactly_once', 'kafka  delivery: exactly_once'], 2))(
    'follow the redeliveries of %s',
    async (engine) => {
      expectTheory(await followed(consumer(engine, '', 'w -> db: write  w -> mail'), 3000, FAULT), 'db.duplicate_effects', 0.1 / 0.9);
    },
  );

  test('do not occur at an idempotent worker, or in a transaction that is rolled back', async () => {
    expectNone(await followed(consumer('sqs', 'idempotent: on', 'w -> db: write  w -> mail'), 300, FAULT), 'db.duplicate_effects');
    const results = await followed(consumer('sqs', '', 'transaction db { w -> db: write  w -> mail }'), 300, FAULT);
    expect(anomaly(results, 'db.duplicate_effects')).toMatchObject({ count: 0, chances: expect.closeTo(4800, -3) });
  });

  test('do not come from a backlog', async () => {
    const results = await followed(consumer('kafka', '', 'w -> db: write').replace('2/s', '50/s'), 200, 'at 10s: pause db for 100s');
    expect(anomaly(results, 'db.duplicate_effects')).toMatchObject({ count: 0, chances: expect.closeTo(80_000, -4) });
  });
});

describe('diverged writes', () => {
  const dual = (second: string): string => `users u { rate: 50/s } sql_database db message_queue q { engine: sqs } worker w { time: 1ms }
    flow f { u -> api -> db: write { record: rows }  ${second} }`;

  test.each([
    ['api -> q: publish { record: rows } ~> w', 0.2],
    ['api -> q: publish { record: rows }', 0.2],
    ['api ~> q: publish { record: rows } ~> w', 0.2],
    ['api -> q: publish { record: rows, retries: 1 } ~> w', 0.04],
    ['50% { api -> q: publish { record: rows } ~> w }', 0.2],
  ])('are the failures of `%s`', async (second, ratio) => {
    const results = await followed(dual(second), 100, 'at 0s: fail 20% of q');
    expectTheory(results, 'q.diverged_writes', ratio);
    expect(exampleOf(results, 'q.diverged_writes')).toEqual(['1 db: the write takes effect', '1 q: the write never takes effect']);
  });

  test('do not occur with an outbox', async () => {
    expectNone(
      await followed(dual('api -> q: publish { record: rows, outbox: db } ~> w'), 20, 'at 0s: fail 20% of q'),
      'q.diverged_writes',
    );
  });
});
