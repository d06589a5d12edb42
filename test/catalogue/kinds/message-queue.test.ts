import { expect, test } from 'vitest';
import { backlogShare } from '../../../src/queueing/network/index.js';
import { simulated, solved, value } from './design.js';

const Q = (rate: string, more = ''): string =>
  `users u { rate: ${rate} } app_server s { time: constant(0s) } message_queue q { time: constant(0s) }
  worker w { replicas: 1  concurrency: 1  time: 100ms } flow f { u -> s  s ~> q: publish  q ~> w } ${more}`;

test('one consumer of one partition is M/M/1: 1 / (10 - 7) s from publishing to the end of processing', async () => {
  const run = await simulated(Q('7/s'), { duration: 4000, replications: 3 });
  expect(Math.abs(value(run, 'components.q.end_to_end') - 1 / 3)).toBeLessThan(0.03);
});

test('the lag of an overloaded worker grows by the message rate minus its capacity', async () => {
  const theory = await solved(Q('15/s'));
  expect(value(theory, 'components.w.capacity')).toBeCloseTo(10, 6);
  expect(value(theory, 'components.q.lag_slope')).toBeCloseTo(5, 6);
  const run = await simulated(Q('15/s', 'scenario z { duration: 200s }'), { scenario: 'z', replications: 5 });
  const lag = run.timeline?.series['components.q.lag'] ?? [];
  const step = run.timeline?.step ?? 1;
  const [from, to] = [Math.round(50 / step), Math.round(150 / step)];
  expect(Math.abs(((lag[to] ?? 0) - (lag[from] ?? 0)) / 100 - 5)).toBeLessThan(1);
});

test('partitions are assigned as a whole, so that a consumer with one more lags first', async () => {
  // 6 partitions of 15/s each for 4 consumers of 20/s: two have two partitions with 30/s, and their lag grows by 10/s each, although all
  // four together could process 80/s of 90/s.
  const lagGrowth = (members: number): number => 90 * backlogShare({ partitions: 6 }, members, 90 / 20);
  expect(lagGrowth(4)).toBeCloseTo(20, 9);
  // 5 consumers of 20/s could process 100/s. The one with two partitions gets 30/s.
  expect(lagGrowth(5)).toBeCloseTo(10, 9);
  expect(lagGrowth(6)).toBe(0);
  const text = `users u { rate: 90/s } app_server s { time: constant(0s) } message_queue q { partitions: 6  time: constant(0s) }
  worker w { replicas: 5  time: 50ms } flow f { u -> s  s ~> q: publish  q ~> w } scenario z { duration: 200s }`;
  expect(value(await solved(text), 'components.q.lag_slope')).toBeCloseTo(10, 6);
  const run = await simulated(text, { scenario: 'z', replications: 5 });
  const lag = run.timeline?.series['components.q.lag'] ?? [];
  const at = (second: number): number => lag[Math.round(second / (run.timeline?.step ?? 1))] ?? NaN;
  expect(Math.abs((at(150) - at(50)) / 100 - 10)).toBeLessThan(1.5);
});

test('a consumer is busy until its callee has answered', async () => {
  // 6 consumers of 5 + 20 ms process 240/s of 500/s. Their own work alone would allow 1200/s.
  const held = (servers: number): string => `users u { rate: 500/s } message_queue q { partitions: 6 } worker w { replicas: 6  time: 5ms }
  app_server mail { replicas: ${servers}  time: 20ms } flow f { u -> q: publish  q ~> w -> mail }`;
  const SHORT = { duration: 60, replications: 3 };
  expect(value(await solved(held(20)), 'components.q.lag_slope')).toBeCloseTo(260, 6);
  expect(Math.abs(value(await simulated(held(20), SHORT), 'components.q.lag_slope') - 260)).toBeLessThan(5);
  // The only server answers 50/s, and all consumers wait for it.
  expect(Math.abs(value(await simulated(held(1), SHORT), 'components.q.lag_slope') - 450)).toBeLessThan(10);
});

test('a worker catches up after an outage in rate × outage / (capacity − rate)', async () => {
  // 5/s for 33 s (30 s, and 3 s until the group has reassigned its partitions) give a lag of 165, which takes 165 / (10 - 5) = 33 s.
  const run = await simulated(Q('5/s', 'scenario z { duration: 200s  at 60s: fail w for 30s }'), { scenario: 'z', replications: 5 });
  const lag = run.timeline?.series['components.q.lag'] ?? [];
  const at = (second: number): number => lag[Math.round(second / (run.timeline?.step ?? 1))] ?? NaN;
  expect(Math.abs(at(92) - 160)).toBeLessThan(30);
  expect(at(150)).toBeLessThan(20);
});

test('the used storage is rate × size × retention × replicas, reduced by compression', async () => {
  // 10/s × 1000 B × 86400 s × 3 replicas = 2.592 GB. zstd compresses it by a factor of 2.887 (its own benchmark).
  const kept = async (more: string): Promise<number> =>
    value(
      await solved(`users u { rate: 10/s } message_queue q { message_size: 1000B  retention: 1d ${more} } worker w
      flow f { u -> q: publish  q ~> w }`),
      'components.q.disk_used',
    );
  expect(await kept('')).toBeCloseTo(2.592e9, 0);
  expect(await kept('compression: zstd')).toBeCloseTo(2.592e9 / 2.887, 0);
});

test.each(['rabbitmq', 'sqs'])('a queue of %s is its only partition', async (engine) => {
  const results = await solved(`users u { rate: 20/s } message_queue q { engine: ${engine} } worker w { replicas: 4  time: 100ms }
  flow f { u -> q: publish  q ~> w }`);
  expect(value(results, 'components.q.partition_throughput')).toBeCloseTo(20, 6);
});

test('the disks of RabbitMQ fill up when its consumers fail for good', async () => {
  // Each broker has room for 100,000 messages, and gets 10 a second.
  const text = `users u { rate: 10/s } message_queue q { engine: rabbitmq  message_size: 1000B  storage: 100MB } worker w { time: 10ms }
  flow f { u -> q: publish  q ~> w } scenario z { duration: 200s  at 1s: fail w }`;
  const run = await simulated(text, { scenario: 'z', replications: 5 });
  // The 10,000 messages of the runs give the rate within 3 % at three standard deviations.
  expect(Math.abs(value(run, 'components.q.days_to_full') / 10_000 - 1)).toBeLessThan(0.03);
});

test('a message that always fails goes to the dead-letter queue after five attempts, and the flow ends there', async () => {
  const text = `users u { rate: 2/s } message_queue dead {} message_queue q { partitions: 64  dead_letter: dead } app_server gone { replicas: 0 }
  worker w { replicas: 64  time: 1ms } flow f { u -> q: publish  q ~> w  w -> gone  q -> dead }`;
  const run = await simulated(text, { duration: 400, warmup: 0, replications: 2 });
  // 2/s for 400 s. Four pauses of a second before the last attempt leave about 8 messages unfinished.
  expect(Math.abs(value(run, 'components.q.dead_letters') - 792)).toBeLessThan(80);
  expect(run.notes.join('\n')).toMatch(/a flow calls dead after it\. This call is ignored/);
});

test('every consumer group gets every message, also when both calls are in one parallel step', async () => {
  const text = `users u { rate: 6/s } message_queue q {} worker a { time: 1ms } worker b { time: 1ms } flow f { u -> q: publish  parallel { q ~> a  q ~> b } }`;
  const run = await simulated(text, { duration: 400, replications: 2 });
  for (const id of ['a', 'b']) expect(Math.abs(value(run, `components.${id}.throughput`) - 6)).toBeLessThan(0.4);
});

test('a failed consumer is detected after the session timeout, and its partitions wait until then', async () => {
  // Two consumers with two partitions each, of which one fails for good at 60 s. Its 5/s accumulate for 30 s, and those of both for the 3 s
  // in which the group reassigns the partitions: 180 in total. The other consumer then processes 20/s, of which 10 are new.
  const text = (timeout: string): string =>
    Q('10/s', 'scenario z { duration: 200s  at 60s: fail w.replica(2) }')
      .replace('replicas: 1', 'replicas: 2')
      .replace('time: 100ms', 'time: constant(50ms)')
      .replace('queue q {', `queue q { partitions: 2  session_timeout: ${timeout} `);
  const lagOf = async (timeout: string): Promise<(second: number) => number> => {
    const run = await simulated(text(timeout), { scenario: 'z', replications: 5 });
    const lag = run.timeline?.series['components.q.lag'] ?? [];
    return (second) => lag[Math.round(second / (run.timeline?.step ?? 1))] ?? NaN;
  };
  const late = await lagOf('30s');
  expect(Math.abs(late(88) - 5 * 28)).toBeLessThan(25);
  expect(Math.abs(late(93) - 180)).toBeLessThan(30);
  expect(Math.abs(late(103) - 80)).toBeLessThan(40);
  expect(late(120)).toBeLessThan(10);
  // With immediate detection only the 3 s count: 30 messages.
  const soon = await lagOf('0s');
  expect(soon(62)).toBeLessThan(45);
  expect(soon(75)).toBeLessThan(10);
});

test('a consumer fetches a whole batch in one round trip', async () => {
  const mean = async (batch: number): Promise<number> => {
    const text = Q('1/s', 'region r "us-east-1" { zones: 1 }')
      .replace('time: 100ms', `time: constant(10ms)  in: r  batch: ${batch}`)
      .replace('queue q {', 'queue q { in: r ');
    return value(await solved(text), 'components.w.mean');
  };
  // A round trip within a zone takes 0.25 ms, shared by the ten messages.
  expect((await mean(1)) - (await mean(10))).toBeCloseTo(0.00025 * 0.9, 6);
});

test('a function processes all available messages at once, up to the number of partitions', async () => {
  const slope = async (engine: string): Promise<number | null> =>
    value(
      await solved(`users u { rate: 100/s }\nmessage_queue q { engine: ${engine} }\nfunction f { time: 30ms }\nu -> q: publish\nq ~> f`),
      'components.q.lag_slope',
    );
  expect(await slope('sqs')).toBe(0);
  // 1 / 30 ms of 100/s.
  expect(await slope('kafka  partitions: 1')).toBeCloseTo(100 - 1 / 0.03, 1);
  expect(await slope('kafka  partitions: 6')).toBe(0);
});

test('the replicas that a worker needs include the time of its calls', async () => {
  const results = await solved(`users u { rate: 100/s } message_queue q worker w { time: 1ms  concurrency: 1 }
    app_server s { time: 69ms  concurrency: 100 } flow f { u -> q ~> w -> s }`);
  // 100/s × 70 ms keep 7 consumers busy, which is 70% of 10.
  expect(value(results, 'components.w.replicas_needed')).toBe(10);
});
