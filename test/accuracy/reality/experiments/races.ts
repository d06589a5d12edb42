import { randomUUID } from 'node:crypto';
import { sleep, waitFor } from '../harness/clock.js';
import type { Experiment } from '../harness/experiment.js';
import type { Lab } from '../harness/lab.js';
import { load } from '../harness/load.js';
import { exponential, oneTo } from '../harness/random.js';
import { mean, overBatches, type Estimate } from '../harness/statistics.js';
import * as postgres from '../programs/postgres.js';
import * as rabbitmq from '../programs/rabbitmq.js';
import * as redis from '../programs/redis.js';
import { database, INCREMENT, numberOf, pair, type Variant } from './data.js';

type Outcome = 'right' | 'wrong' | 'refused';
type Run = readonly Outcome[];

const SIZE = { repetitions: 1, simulation: { replications: 6, duration: 300 } };
const WITH_QUEUE = [postgres.POSTGRES, postgres.PG, rabbitmq.RABBITMQ, rabbitmq.AMQPLIB];

const shareOf =
  (outcome: Outcome) =>
  ([run]: readonly Run[]): Estimate =>
    overBatches(
      run.map((each) => Number(each === outcome)),
      mean,
    );

/** Sends requests for three minutes, and waits until each has added its outcome. An error ends the experiment. */
async function outcomesOf(lab: Lab, outcomes: Run, request: () => Promise<unknown>): Promise<Run> {
  const { requests } = await load(lab, { seconds: 180, flows: { only: { rate: 20, send: () => request().then(() => true) } } });
  await waitFor('the last outcome', () => Promise.resolve(outcomes.length === requests.length));
  return outcomes;
}

/** Starts a queue with two consumers that process eight jobs each at once. Returns the function that publishes a job. */
async function queueOf<Job>(lab: Lab, outcomes: Outcome[], handle: (job: Job) => Promise<Outcome>): Promise<(job: Job) => void> {
  const broker = await rabbitmq.startRabbitMq(lab);
  const { channel: publisher } = await rabbitmq.openChannel(broker);
  await publisher.assertQueue('jobs');
  for (let replica = 0; replica < 2; replica++) {
    const { channel } = await rabbitmq.openChannel(broker);
    await channel.prefetch(8);
    await channel.consume('jobs', async (message: any) => {
      if (!message) return;
      outcomes.push(await handle(JSON.parse(String(message.content))));
      channel.ack(message);
    });
  }
  return (job) => publisher.sendToQueue('jobs', Buffer.from(JSON.stringify(job)));
}

const earlyJob: Variant<Run> = (isRepaired) => ({
  ...SIZE,
  software: WITH_QUEUE,
  async setUp(lab) {
    const pool = await database(lab, 20, 'create table orders (id text primary key)');
    const outcomes: Outcome[] = [];
    const publish = await queueOf(lab, outcomes, async (id: string) => {
      await sleep(exponential(0.15));
      return (await numberOf(pool, 'select count(*) n from orders where id = $1', id)) === 0 ? 'wrong' : 'right';
    });
    return () =>
      outcomesOf(lab, outcomes, async (id = randomUUID()) => {
        const client = await pool.connect();
        await client.query('begin isolation level read committed');
        await client.query('insert into orders values ($1)', [id]);
        if (!isRepaired) publish(id);
        await sleep(0.1);
        await client.query('commit');
        client.release();
        if (isRepaired) publish(id);
      });
  },
  metrics: { 'components.db.missed_own_writes': shareOf('wrong') },
});

/** A write is wrong when it replaces a newer version. */
const reorder: Variant<Run> = (isRepaired) => ({
  ...SIZE,
  software: WITH_QUEUE,
  async setUp(lab) {
    const pool = await database(lab, 10, 'create table copies as select id, n, n replaced from t where id <= 10');
    const copy = `update copies set n = $2, replaced = n where id = $1 ${isRepaired ? 'and n < $2' : ''} returning n, replaced`;
    const outcomes: Outcome[] = [];
    const publish = await queueOf(lab, outcomes, async (change: [id: number, version: number]) => {
      await sleep(exponential(0.2));
      const rows = (await pool.query(copy, change)).rows as { n: number; replaced: number }[];
      return rows.some(({ n, replaced }) => n < replaced) ? 'wrong' : 'right';
    });
    return () => outcomesOf(lab, outcomes, async (id = oneTo(10)) => publish([id, await numberOf(pool, INCREMENT, id)]));
  },
  metrics: { 'components.copy.diverged_writes': shareOf('wrong') },
});

/** Scripts of Redis. The first returns a growing token, or 0 while the lease is taken. The second releases only its own lease. */
const ACQUIRE = "local token = redis.call('incr', KEYS[2]) return redis.call('set', KEYS[1], token, 'NX', 'PX', 200) and token or 0";
const RELEASE = "return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('del', KEYS[1])";

/** `n` counts the writes of a row, so a write sees whether it has overwritten one that its read did not have. */
const lease: Variant<Run> = (isRepaired) => ({
  ...SIZE,
  software: [postgres.POSTGRES, postgres.PG, redis.REDIS, redis.IOREDIS],
  async setUp(lab) {
    const pool = await database(lab, 10, 'alter table t add token int default 0');
    const locks = await redis.openClient(lab, await redis.startRedisServer(lab, []));
    const acquire = async (id: number): Promise<number> =>
      (await locks.eval(ACQUIRE, 2, id, 'tokens')) || sleep(0.005).then(() => acquire(id));
    const credit = async (id: number, token: number): Promise<Outcome> => {
      const read = await numberOf(pool, 'update t set token = greatest(token, $2) where id = $1 returning n', id, token);
      await sleep(exponential(0.2));
      const { rows } = await pool.query('update t set n = n + 1 where id = $1 and token <= $2 returning n', [id, token]);
      if (rows.length === 0) return 'refused';
      return (rows[0] as { n: number }).n > read + 1 ? 'wrong' : 'right';
    };
    const outcomes: Outcome[] = [];
    return () =>
      outcomesOf(lab, outcomes, async (id = oneTo(10)) => {
        const token = await acquire(id);
        // Equal tokens fence nobody.
        outcomes.push(await credit(id, isRepaired ? token : 0));
        await locks.eval(RELEASE, 1, id, token);
      });
  },
  metrics: { 'components.db.lost_updates': shareOf('wrong'), ...(isRepaired && { 'flows.credit.errors': shareOf('refused') }) },
});

/** Three races between processes, each without and with its repair. */
export const RACES: readonly Experiment<Run>[] = [
  ...pair('race-early-job', 'after-commit', earlyJob),
  ...pair('race-reorder', 'newer', reorder),
  ...pair('race-lease', 'fenced', lease),
];
