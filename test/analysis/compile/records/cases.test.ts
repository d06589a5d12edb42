// Mechanisms of public bug reports, each with its rate from theory and with its real fix. `proofs.test.ts` has further ones.
import { describe, expect, test } from 'vitest';
import { figure, value } from '../../../catalogue/kinds/design.js';
import { anomaly, exampleOf, expectNone, expectTheory, FAST, followed } from './run.js';

const STORES = `sql_database db { ${FAST} }  sql_database copy { ${FAST} }`;
const READ = 'read { record: rows }';
const write = (options = ''): string => `write { record: rows  ${options} }`;
const provider = (time: string): string => `external_service psp { time: ${time}  availability: 100% }`;

describe('oversold stock', () => {
  const shop = (options: string, other = ''): string => `users u { rate: 50/s } ${STORES} ${provider('constant(200ms)')}
    flow f { u -> api -> db: ${READ}  api -> psp  api -> db: ${write(options)} } ${other}`;

  test('comes from a write between the read and the write', async () => {
    expectTheory(await followed(shop(''), 40), 'db.lost_updates', 1 - Math.exp(-0.5 * 0.2));
  });

  test('ends with an atomic update, which a plain update of another flow still overwrites', async () => {
    expectNone(await followed(shop('atomic: on'), 5), 'db.lost_updates');
    const plain = `users v { rate: 50/s } flow g { v -> api -> db: ${READ}  api -> psp  api -> db: ${write()} }`;
    expectTheory(await followed(shop('atomic: on', plain), 30), 'db.lost_updates', 1 - Math.exp(-1 * 0.2));
  });

  // Each record is an M/D/1 queue at 50 %, whose mean wait is half of a service.
  test('atomic updates of a record wait for each other', async () => {
    const text = `users u { rate: 50/s } sql_database db { time: constant(1s)  concurrency: 1000  connections: 1000 }
      flow f { u -> api -> db: ${write('atomic: on')} }`;
    expectTheory(await followed(text, 100), 'flows.f.mean', 1.5);
  });
});

test('a job that outlasts its visibility timeout runs again', async () => {
  const jobs = (worker: string): string => `users u { rate: 20/s } ${STORES} message_queue q { engine: sqs  visibility_timeout: 3s }
    worker w { time: 1s  concurrency: 200  ${worker} }  flow f { u -> q: publish ~> w -> db: ${write()} }`;
  expectTheory(await followed(jobs(''), 100), 'db.duplicate_effects', Math.exp(-3));
  expectNone(await followed(jobs('idempotent: on'), 20), 'db.duplicate_effects');
});

// A lookup within the 100 ms stores the old value. It stays until the next write or the end of its TTL.
test('an invalidation before the commit leaves old values', async () => {
  const edits = (
    inside: string,
    after: string,
  ): string => `users r { rate: 200/s }  users u { rate: 5/s } ${STORES} ${provider('constant(100ms)')}
    cache c { content: rows  ttl: 10s  consistency: invalidate }  flow show { r -> api -> c: ${READ} on miss -> db: ${READ} }
    flow edit { u -> api  transaction db { api -> db: ${write()}  ${inside}  api -> psp }  ${after} }`;
  const removal = `api -> c: ${write()}`;
  expectTheory(await followed(edits(removal, ''), 120), 'c.stale_reads', (1 - Math.exp(-2 * 0.1)) * (1 - Math.exp(-0.05 * 10)));
  expectNone(await followed(edits('', removal), 20), 'c.stale_reads');
});

describe('reordered changes', () => {
  const OUTBOX = `api -> db: ${write()}  api -> q: publish { record: rows, outbox: db }`;
  const copied = (queue: string, options = '', start = OUTBOX): string => `users u { rate: 50/s } ${STORES} message_queue q { ${queue} }
    worker w { threads: 32  concurrency: 32  time: 50ms  idempotent: on }  flow f { u -> api  ${start}  q ~> w -> copy: ${write(options)} }`;
  const POOL = 'partitions: 1  key: hash  partition_threads: 32';
  // The next change of a record begins within 50 ms, and ends first in half of the cases.
  const OVERTAKEN = (0.5 * 0.05) / 2;

  test.each([
    OUTBOX,
    `transaction db { api -> q: publish { record: rows, outbox: db }  api -> db: ${write()} }`,
    'api -> q: publish { record: rows }',
  ])('come from a thread pool behind a partition: %s', { tags: 'release' }, async (start) => {
    expectTheory(await followed(copied(POOL, '', start), 150), 'copy.diverged_writes', OVERTAKEN);
    expectNone(await followed(copied(POOL, 'conditional: newer', start), 20), 'copy.diverged_writes');
  });

  test('do not matter to deltas, unless the store drops the late ones', async () => {
    expectNone(await followed(copied(POOL, 'atomic: on'), 20), 'copy.diverged_writes');
    expectTheory(await followed(copied(POOL, 'atomic: on  conditional: newer'), 150), 'copy.diverged_writes', OVERTAKEN);
  });

  test('a version does not replace a lost message', async () => {
    const text = copied('engine: rabbitmq  delivery: at_most_once', 'conditional: newer');
    expectTheory(await followed(text, 20, 'at 0s: fail 10% of copy'), 'copy.diverged_writes', 0.1);
  });

  test.each([`db: ${write()}  api -> w { outbox: db }`, `db: ${write()} ~> w`, `kv: ${write()} ~> w`])(
    'do not come from a relay that repeats its calls: %s',
    async (start) => {
      const text = `users u { rate: 50/s } ${STORES} key_value_store kv  app_server w { time: 50ms  concurrency: 100 }
      flow f { u -> api -> ${start} -> copy: ${write()} }`;
      expectNone(await followed(text, 15, 'at 0s: fail 30% of copy'), 'copy.diverged_writes');
    },
  );

  test('one consumer for each key loses no update', async () => {
    const posted = (key: string): string => `users u { rate: 50/s } ${STORES} ${provider('constant(100ms)')}
      message_queue q { partitions: 32  key: ${key} }  worker w { replicas: 32  time: 1us }
      flow f { u -> q: publish { record: rows } ~> w -> db: ${READ}  w -> psp  w -> db: ${write()} }`;
    expectNone(await followed(posted('hash'), 20), 'db.lost_updates');
    expectTheory(await followed(posted('none'), 40), 'db.lost_updates', 1 - Math.exp(-0.5 * 0.1));
  });
});

describe('a lease', () => {
  const leased = (
    lock: string,
    time: string,
    options = '',
    release = `api -> locks: ${write()}`,
  ): string => `users u { rate: 10/s } ${STORES}
    cache locks { ttl: 60s } ${provider(time)}
    flow f { u -> api -> locks: ${write(`lock: ${lock}`)}  api -> db: ${READ}  api -> psp  api -> db: ${write(options)}  ${release} }`;
  // A request collides when it arrives during a hold H that outlasts the lease L: λ E[H; H > L] = λ (L + m) exp(−L / m).
  const COLLISIONS = 0.1 * (0.4 + 0.2) * Math.exp(-2);

  test('expires under a slow holder', async () => {
    const results = await followed(leased('400ms', 'exponential(200ms)'), 1000);
    expectTheory(results, 'db.lost_updates', COLLISIONS);
    expect(exampleOf(results, 'db.lost_updates').slice(0, 4)).toEqual([
      '1 locks: takes the lease',
      '1 db: reads the old value',
      '- locks: the lease expires or is lost',
      '2 locks: takes the lease',
    ]);
  });

  test('with fencing fails the slow holder instead', async () => {
    const results = await followed(leased('400ms', 'exponential(200ms)', 'conditional: fenced'), 1000);
    expectNone(results, 'db.lost_updates');
    expectTheory(results, 'flows.f.errors', COLLISIONS);
  });

  // Each record is an M/D/1 queue at 20 %.
  test.each([undefined, ''])('that is long enough costs a wait, and proves nothing', async (release) => {
    const results = await followed(leased('on', 'constant(2s)', '', release), 200);
    expectTheory(results, 'flows.f.mean', 2 + (0.2 * 2) / (2 * 0.8));
    expect(figure(results, 'components.db.lost_updates')).toMatchObject({ value: null, bounds: { high: expect.closeTo(3 / 16_000, 4) } });
  });

  test('is lost with the data of its store, which is no lost write', async () => {
    const results = await followed(leased('on', 'constant(2s)'), 20, 'at 10s: flush locks');
    expect(exampleOf(results, 'db.lost_updates')).toContain('- locks: the lease expires or is lost');
    expect(value(results, 'components.locks.lost_writes')).toBe(0);
  });

  // Half of the 10 holders are paused. Within 20 s, the other replica changes the record of each with the chance 1 − exp(−0.1/s × 20 s).
  test('expires during a pause of its holder', async () => {
    const run = (options: string): ReturnType<typeof followed> =>
      followed(
        `app_server web { replicas: 2  ${FAST} } ${leased('2s', 'constant(1s)', options).replaceAll('api', 'web')}`,
        30,
        'at 5s: pause web.replica(1) for 20s',
      );
    const expected = 8 * 5 * (1 - Math.exp(-2));
    expect(Math.abs((anomaly(await run(''), 'db.lost_updates')?.count ?? 0) - expected)).toBeLessThan(4 * Math.sqrt(expected));
    expectNone(await run('conditional: fenced'), 'db.lost_updates');
  });

  test('is released after a failure, but not after a crash', async () => {
    const slowest = async (fault: string): Promise<number> =>
      value(await followed(leased('30s', 'constant(1s)'), 60, fault), 'flows.f.p99');
    expect(await slowest('at 5s: fail db for 1s')).toBeLessThan(4);
    expect(await slowest('at 5s: fail api for 1s')).toBeGreaterThan(15);
  });
});

describe('a charge without an order', () => {
  const REFUND = `on failure -> psp: ${write()}`;
  const buy = (rest: string, time = '1us'): string => `users u { rate: 50/s } ${provider('1ms')} app_server inner { ${FAST} }
    sql_database db { time: ${time}  concurrency: 1000 }  message_queue q  worker w { time: 1ms }
    flow f { u -> api -> psp: ${write()}  api -> db: ${rest} }`;
  const FAULT = 'at 0s: fail 30% of db';

  test.each([REFUND, `on failure -> inner -> psp: ${write()}`, `on failure -> q: publish ~> w -> psp: ${write()}`])(
    'is undone, and its request fails: %s',
    async (refund) => {
      const results = await followed(buy(`${write()} ${refund}`), 20, FAULT);
      expect(anomaly(results, 'db.diverged_writes')).toMatchObject({ count: 0, atMost: expect.anything() });
      expectTheory(results, 'flows.f.errors', 0.3);
    },
  );

  test('stays when the refund fails too', async () => {
    const results = await followed(buy(`${write()} ${REFUND}`), 40, `${FAULT}  at 0s: fail 20% of psp`);
    expectTheory(results, 'db.diverged_writes', 0.3 * 0.2);
    expect(exampleOf(results, 'db.diverged_writes')).toEqual([
      '1 psp: the write takes effect',
      '1 db: the write never takes effect',
      '1 psp: the write never takes effect',
    ]);
  });

  test('becomes an order without a charge after a timeout', async () => {
    const results = await followed(buy(`${write('timeout: 400ms')} ${REFUND}`, '200ms'), 40);
    expectTheory(results, 'db.diverged_writes', Math.exp(-2));
    expect(exampleOf(results, 'db.diverged_writes')).toContain('1 psp: undoes the write');
  });
});
