import { randomUUID } from 'node:crypto';
import { sleep, waitFor } from '../harness/clock.js';
import type { Experiment } from '../harness/experiment.js';
import type { Lab } from '../harness/lab.js';
import { load, succeeds, within, type Flow } from '../harness/load.js';
import { exponential, oneTo } from '../harness/random.js';
import { mean, overBatches, overRepetitions, sum } from '../harness/statistics.js';
import * as postgres from '../programs/postgres.js';
import * as rabbitmq from '../programs/rabbitmq.js';
import * as redis from '../programs/redis.js';
import { database, INCREMENT, numberOf, pair, type Variant } from './data.js';

/** The number of anomalies of each request. */
type Run = readonly number[];

const POSTGRES = [postgres.POSTGRES, postgres.PG];
const REDIS = [redis.REDIS, redis.IOREDIS];
const STEADY = { replications: 6, duration: 300 };

const READ = 'select n from t where id = $1';

/** A flow that records the anomalies of each request. An error ends the experiment. */
const counting = (rate: number, counts: number[], request: () => Promise<number | boolean>): Flow => ({
  rate,
  async send() {
    counts.push(Number(await request()));
    return true;
  },
});

async function minuteOf(lab: Lab, rate: number, request: () => Promise<number | boolean>): Promise<Run> {
  const counts: number[] = [];
  await load(lab, { seconds: 60, flows: { only: counting(rate, counts, request) } });
  return counts;
}

async function replicated(lab: Lab, lag: number): Promise<Record<'primary' | 'replica', postgres.Pool>> {
  const source = await postgres.startPostgres(lab);
  const [primary, replica] = [source, await postgres.startDelayedReplica(lab, source, lag)].map((server) =>
    postgres.openPool(lab, server, { max: 5 }),
  );
  await Promise.all([postgres.fill(primary, 5), postgres.fill(replica, 5)]);
  return { primary, replica };
}

/** A lookup is stale when its answer lacks a write that was complete, with its invalidation, before the lookup began. */
const staleFill: Variant<Run> = (isRepaired) => ({
  software: [...POSTGRES, ...REDIS],
  repetitions: 1,
  simulation: STEADY,
  async setUp(lab) {
    const { primary, replica } = await replicated(lab, 500);
    const cache = await redis.openClient(lab, await redis.startRedisServer(lab, []));
    const written = new Map<number, number>();
    const edit = async (id = oneTo(100)): Promise<boolean> => {
      const version = await numberOf(primary, INCREMENT, id);
      await cache.del(id);
      written.set(id, Math.max(version, written.get(id) ?? 0));
      return true;
    };
    const show = async (id = oneTo(100)): Promise<boolean> => {
      const newest = written.get(id) ?? 0;
      const cached: string | null = await cache.get(id);
      if (cached !== null) return Number(cached) < newest;
      const loaded = await numberOf(isRepaired ? primary : replica, READ, id);
      await cache.set(id, loaded, 'EX', 5);
      return loaded < newest;
    };
    return async () => {
      const counts: number[] = [];
      // The first two TTLs are the warm-up.
      const faults = { 10: () => counts.splice(0) };
      await load(lab, { seconds: 70, flows: { show: counting(120, counts, show), edit: { rate: 10, send: edit } }, faults });
      return counts;
    };
  },
  metrics: { 'components.pages.stale_reads': ([run]) => overBatches(run, mean) },
});

const ownWrite: Variant<Run> = (isRepaired) => ({
  software: POSTGRES,
  repetitions: 1,
  simulation: STEADY,
  async setUp(lab) {
    const { primary, replica } = await replicated(lab, 200);
    return () =>
      minuteOf(lab, 25, async () => {
        const id = oneTo(postgres.ROWS);
        const version = await numberOf(primary, INCREMENT, id);
        await sleep(exponential(0.4));
        return (await numberOf(isRepaired ? primary : replica, READ, id)) < version;
      });
  },
  metrics: { 'components.db.missed_own_writes': ([run]) => overBatches(run, mean) },
});

/** `n` counts the writes of a row, so a write sees whether it has overwritten one that its read did not have. */
const lostUpdate: Variant<Run> = (isRepaired) => ({
  software: POSTGRES,
  repetitions: 1,
  simulation: STEADY,
  async setUp(lab) {
    const pool = await database(lab, 20, 'alter table t add balance int default 0');
    return () =>
      minuteOf(lab, 25, async () => {
        const id = oneTo(10);
        const client = await pool.connect();
        await client.query('begin isolation level read committed');
        const { rows } = await client.query(`select n, balance from t where id = $1 ${isRepaired ? 'for update' : ''}`, [id]);
        const read = rows[0] as { n: number; balance: number };
        await sleep(0.1);
        const version = await numberOf(client, 'update t set balance = $2, n = n + 1 where id = $1 returning n', id, read.balance + 1);
        await client.query('commit');
        client.release();
        return version > read.n + 1;
      });
  },
  metrics: { 'components.db.lost_updates': ([run]) => overBatches(run, mean) },
});

const duplicate: Variant<Run> = (isRepaired) => ({
  software: POSTGRES,
  repetitions: 1,
  simulation: STEADY,
  async setUp(lab) {
    const pool = await database(lab, 10, `create table charges (key text); create ${isRepaired ? 'unique' : ''} index on charges (key)`);
    const charge = async (key: string): Promise<boolean> => {
      await sleep(exponential(0.2));
      await pool.query('insert into charges values ($1) on conflict do nothing', [key]);
      return true;
    };
    return () =>
      minuteOf(lab, 25, async () => {
        const key = randomUUID();
        const attempts = [charge(key)];
        while (attempts.length < 3 && !(await within(0.3, attempts.at(-1)!))) attempts.push(charge(key));
        await Promise.all(attempts);
        return (await numberOf(pool, 'select count(*) n from charges where key = $1', key)) - 1;
      });
  },
  metrics: { 'components.db.duplicate_effects': ([run]) => overBatches(run, mean) },
});

/** The broker returns after the load, so that the time of its start does not count. An order has diverged when its message never arrives. */
const dualWrite: Variant<Run> = (isRepaired) => ({
  software: [...POSTGRES, rabbitmq.RABBITMQ, rabbitmq.AMQPLIB],
  repetitions: 3,
  async setUp(lab) {
    const pool = await database(lab, 5, 'create table orders (id text); create table outbox (id text)');
    const broker = await rabbitmq.startRabbitMq(lab);
    const received = new Set<string>();
    const connect = async (): Promise<any> => {
      const { connection, channel } = await rabbitmq.openChannel(broker);
      await channel.assertQueue('placed', { durable: true });
      await channel.consume('placed', (message: any) => {
        if (!message) return;
        received.add(String(message.content));
        channel.ack(message);
      });
      return connection.createConfirmChannel();
    };
    let publisher = await connect();
    const publish = (id: string): Promise<boolean> =>
      new Promise<boolean>((resolve) =>
        publisher.sendToQueue('placed', Buffer.from(id), { persistent: true }, (error: unknown) => resolve(!error)),
      ).catch(() => false);
    const idsOf = async (sql: string): Promise<string[]> => ((await pool.query(sql)).rows as { id: string }[]).map(({ id }) => id);
    const relay = async (): Promise<number> => {
      const ids = await idsOf('select id from outbox limit 100');
      const sent = await Promise.all(ids.map(publish));
      await pool.query('delete from outbox where id = any($1)', [ids.filter((_, index) => sent[index])]);
      return ids.length;
    };
    const order = async (id = randomUUID()): Promise<boolean> => {
      await pool.query(`${isRepaired ? 'with message as (insert into outbox values ($1))' : ''} insert into orders values ($1)`, [id]);
      return isRepaired || publish(id);
    };
    return async () => {
      const run = { isOver: false };
      const relaying = (async () => {
        while (!run.isOver) await Promise.all([relay(), sleep(0.5)]);
      })();
      await load(lab, { seconds: 20, flows: { order: { rate: 25, send: order } }, faults: { 13: broker.kill } });
      await broker.restart();
      publisher = await connect();
      run.isOver = true;
      await relaying;
      await waitFor('an empty outbox', async () => (await relay()) === 0);
      // A queue delivers in order.
      const last = randomUUID();
      await publish(last);
      await waitFor('the last message', () => Promise.resolve(received.has(last)));
      return (await idsOf('delete from orders returning id')).map((id) => Number(!received.has(id)));
    };
  },
  metrics: { 'components.placed.diverged_writes': (runs) => overRepetitions(runs.map(mean)) },
});

const crash: Variant<Run> = (isRepaired) => ({
  software: REDIS,
  repetitions: 4,
  async setUp(lab) {
    const server = await redis.startRedisServer(lab, ['--appendonly', isRepaired ? 'yes' : 'no']);
    const client = await redis.openClient(lab, server);
    return async () => {
      await client.flushall();
      const acknowledged: string[] = [];
      const save = (key = randomUUID()): Promise<boolean> => succeeds(client.set(key, 'cart').then(() => acknowledged.push(key)));
      await load(lab, { seconds: 15, flows: { save: { rate: 40, send: save } }, faults: { 10: server.kill, 12: server.restart } });
      await waitFor('Redis', () => succeeds(client.ping()));
      return ((await client.mget(acknowledged)) as (string | null)[]).map((value) => Number(value === null));
    };
  },
  metrics: { 'components.carts.lost_writes': (runs) => overRepetitions(runs.map(sum)) },
});

/** Six anomalies, each without and with its repair. */
export const ANOMALIES: readonly Experiment<Run>[] = [
  ...pair('stale-fill', 'primary', staleFill),
  ...pair('own-write', 'primary', ownWrite),
  ...pair('lost-update', 'lock', lostUpdate),
  ...pair('duplicate', 'key', duplicate),
  ...pair('dual-write', 'outbox', dualWrite),
  ...pair('crash', 'persistence', crash),
];
