import { expect, test } from 'vitest';
import { figure, findings, solved } from '../../../catalogue/kinds/design.js';
import { BASE, expectNone, expectTheory, FAST, followed } from './run.js';

const PARTS = `users u { rate: 50/s }  app_server inner { ${FAST} }  external_service psp { time: 1ms  availability: 100% }
  sql_database db { ${FAST} }  sql_database copy { ${FAST} }`;
const WRITE = 'write { record: rows }';

test.each([
  `api -> db: ${WRITE}  api -> copy: ${WRITE}`,
  `api -> db: ${WRITE}  api -> inner -> copy: ${WRITE}`,
  `api -> inner -> db: ${WRITE}  api -> copy: ${WRITE}`,
  `api -> psp: ${WRITE}  api -> copy: ${WRITE}`,
])('an outage of 20 s in 60 s leaves a third of the first writes alone: %s', async (calls) => {
  const text = `${PARTS} flow f { u -> api  ${calls} }`;
  expectTheory(await followed(text, 60, 'at 10s: fail copy for 20s'), 'copy.diverged_writes', 1 / 3);
  expect((await findings(BASE + text)).map(({ code }) => code)).toContain('data/dual-write');
});

test('a store has the writes that a provider misses after it', async () => {
  const text = `${PARTS} flow f { u -> api -> db: ${WRITE}  api -> psp: ${WRITE} }`;
  expectTheory(await followed(text, 60, 'at 10s: fail psp for 20s'), 'db.diverged_writes', 1 / 3);
});

const copied = (queue: string, time: string): string => `${PARTS} message_queue q { ${queue} }  message_queue dead { engine: sqs }
  worker w { replicas: 2  threads: 8  concurrency: 8  time: ${time}  idempotent: on }
  flow f { u -> api -> db: ${WRITE}  api -> q: publish { record: rows, outbox: db }  q ~> w -> copy: ${WRITE} }`;

test.each(['engine: rabbitmq  delivery: at_most_once', 'engine: rabbitmq  max_receives: 1  dead_letter: dead'])(
  'messages that are given up never reach the copy: %s',
  async (queue) => {
    expectTheory(await followed(copied(queue, '1us'), 60, 'at 10s: fail copy for 20s'), 'copy.diverged_writes', 1 / 3);
  },
);

// A record changes 0.5 times a second. The next change begins within 50 ms, and ends first in half of the cases.
test('competing consumers reorder the changes of a record', async () => {
  expectTheory(await followed(copied('engine: rabbitmq', '50ms'), 200), 'copy.diverged_writes', (0.5 * 0.05) / 2);
  expect(figure(await solved(BASE + copied('engine: sqs', '50ms')), 'components.copy.diverged_writes').value).toBeNull();
});

test('a keyed log that never gives up delivers every change in order', async () => {
  expectNone(await followed(copied('partitions: 16  key: hash', '50ms'), 40, 'at 10s: fail copy for 5s'), 'copy.diverged_writes');
});

const job = (inside: string, after: string): string => `users u { rate: 20/s }  message_queue q { engine: redis  time: 1us }
  sql_database db { concurrency: 100  time: { read: 1us, write: 1us, query: constant(30ms) } }  worker w { concurrency: 50  time: 20ms  idempotent: on }
  flow f { u -> api  transaction db { api -> db: ${WRITE}  ${inside}  api -> db: query }  ${after}  q ~> w -> db: read { record: rows } }`;

test('a job that starts before the commit misses the write', async () => {
  expectTheory(await followed(job('api -> q: publish', ''), 60), 'db.missed_own_writes', 1 - Math.exp(-30 / 20));
  expect((await findings(BASE + job('api -> q: publish', ''))).map(({ code }) => code)).toContain('data/missed-own-write');
  expectNone(await followed(job('', 'api -> q: publish'), 10), 'db.missed_own_writes');
  expectNone(await followed(job('api -> q: publish { outbox: db }', ''), 10), 'db.missed_own_writes');
});

test.each([
  ['copy.diverged_writes', 'api -> db: write  api -> VIA copy: write'],
  ['db.lost_updates', 'api -> db: read  api -> VIA db: write'],
  ['db.lost_updates', 'api -> VIA db: read  api -> db: write'],
  ['db.missed_own_writes', 'api ~> VIA db: write  api -> db: read'],
  ['db.missed_own_writes', 'api ~> VIA db: read  api -> db: write'],
])('without a record, %s is not known, also behind a service: %s', async (place, calls) => {
  for (const via of ['', 'inner ->']) {
    const results = await solved(`${BASE} ${PARTS} flow f { u -> api  ${calls.replace('VIA', via)} }`);
    expect(figure(results, `components.${place}`)).toMatchObject({
      value: null,
      method: expect.stringContaining('write `record` on both'),
    });
  }
});

test.each(['cdn edge { ttl: 1d  objects: 20 }', 'api_gateway edge { cache: { ttl: 5m, objects: 20 } }'])(
  'the responses of `%s` prove nothing',
  async (edge) => {
    const [read, write] = ['read { record: rows }', WRITE].map((call) => `u -> edge -> api -> db: ${call}`);
    for (const [metric, calls] of [
      ['missed_own_writes', `${write}  ${read}`],
      ['lost_updates', `${read}  ${write}`],
    ]) {
      const run = await followed(`${PARTS} ${edge} flow f { ${calls} }`, 10);
      const found = figure(run, `components.db.${metric}`);
      expect(found).toMatchObject({ value: null, method: expect.stringContaining('cached responses of edge') });
      expect(found.bounds).toBeUndefined();
      expect(run.anomalies).toContainEqual(expect.objectContaining({ metric, component: 'db' }));
    }
  },
);
