import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { open } from '../../../../src/features/export/programs/stand-in/program/rehearsal/broker/client.js';
import { startBroker } from '../../../../src/features/export/programs/stand-in/program/rehearsal/broker/index.js';
import { Topic } from '../../../../src/features/export/programs/stand-in/program/rehearsal/broker/topic.js';
import { Settings } from '../../../../src/features/export/programs/stand-in/program/settings.js';
import { brokerOf } from '../../../../src/features/rehearsal/setup/broker/index.js';
import { addressOf, sceneFor, stop } from './planned.js';

afterEach(() => vi.useRealTimers());

async function planned(settings: string, flows = 'flow f { u -> q ~> w }') {
  const scene = await sceneFor(`message_queue q { ${settings} }\nworker w { replicas: 2  concurrency: 2 }\n${flows}`);
  return JSON.parse(JSON.stringify(brokerOf(scene.find('q'), scene)));
}

async function topicOf(settings: string, flows?: string) {
  const [data] = (await planned(settings, flows)).data.topics;
  vi.useFakeTimers();
  let id = 0;
  let sent = 0;
  const topic = new Topic(data, { write: () => undefined, nextId: () => ++id });
  const publish = (count: number, flow = 0) =>
    Promise.all(Array.from({ length: count }, () => topic.publish(String(sent++), data.publications[flow])));
  /** A replica with two consumers, which need a second for a message. With `null`, they never finish. */
  const consume = (is: 'done' | 'failed' | null = 'done', group = topic.groups[0]) => {
    const got: number[] = [];
    const member = group.join(2, ({ tag, body }) => {
      got.push(Number(body));
      if (is) setTimeout(() => group.receive(member, { tag, is }), 1000);
    });
    return { got, kill: () => group.lose(member) };
  };
  const after = (seconds: number) => vi.advanceTimersByTime(1000 * seconds) && topic.report();
  return { topic, publish, consume, after };
}

test.each([
  ['engine: kafka  partitions: 1', 1],
  ['engine: kafka  partitions: 3', 3],
  ['engine: kafka  partitions: 8', 4],
  ['engine: sqs', 4],
  ['engine: sqs  consumers: { w: 3 }', 3],
  ['engine: rabbitmq  prefetch: 1', 2],
])('four consumers of "%s" process %d messages at once', async (settings, parallel) => {
  const { publish, consume, after } = await topicOf(settings);
  consume();
  consume();
  await publish(100);
  expect(after(10)).toMatchObject({ lag: 100 - 10 * parallel, oldest: 10 });
});

test('each group gets every message, and the lag is that of the one without consumers', async () => {
  const { publish, consume, after } = await topicOf('retention: 1m', 'worker v\nflow f {\nu -> q\nq ~> w\nq ~> v\n}');
  const { got } = consume();
  await publish(3);
  expect(after(30)).toMatchObject({ lag: 3, oldest: 30, lost: 0 });
  expect(got).toEqual([0, 1, 2]);
  expect(after(31)).toMatchObject({ lag: 0, lost: 3 });
});

test.each([
  ['engine: kafka  session_timeout: 10s', 10 + 3],
  ['engine: sqs  visibility_timeout: 20s', 20],
  ['engine: rabbitmq  session_timeout: 5s', 5],
])('"%s" delivers the message of a dead consumer again after %d s', async (settings, seconds) => {
  const { publish, consume, after } = await topicOf(settings);
  const first = consume(null);
  consume();
  await publish(1);
  first.kill();
  expect(after(60).deliveries).toEqual([seconds + 1]);
});

test.each([
  ['engine: sqs  max_receives: 3  dead_letter: d', 3, { deadLetters: 1, lost: 0 }],
  ['engine: redis  backoff: 1s  max_receives: 4  dead_letter: d', 4, { deadLetters: 1, lost: 0 }],
  ['delivery: at_most_once', 1, { deadLetters: 0, lost: 1 }],
])('"%s" delivers a failing message %d times', async (settings, times, counts) => {
  const { publish, consume, after } = await topicOf(settings, 'message_queue d\nflow f { u -> q ~> w }');
  const { got } = consume('failed');
  await publish(1);
  expect(after(300)).toMatchObject({ lag: 0, ...counts });
  expect(got).toHaveLength(times);
});

test('a job queue has places, priorities and awaited jobs', async () => {
  const flows = 'flow f { u -> q ~> w }\nflow g {\nu -> q { priority: high  await: on }\nq ~> w\n}';
  const { publish, consume, after } = await topicOf('engine: redis  queue: 3', flows);
  await publish(2);
  const answered = vi.fn();
  const awaited = publish(1, 1).then(answered);
  await expect(publish(1)).rejects.toThrow('q is full');
  expect(consume().got).toEqual([2, 0]);
  expect(answered).not.toHaveBeenCalled();
  after(1);
  await awaited;
});

test('a shard of Kinesis accepts 1000 messages in a second', async () => {
  const { publish, topic } = await topicOf('engine: kinesis  partitions: 1  message_size: 100B');
  await expect(publish(1100)).rejects.toThrow('The rate limit is reached');
  expect(topic.report().lag).toBe(1000);
});

test.each([
  ['engine: kafka  failover: 9s', { lag: 1, oldest: 1 }],
  ['engine: kafka  acks: 0', { lag: 0, lost: 1 }],
  ['engine: sqs', { lag: 1, oldest: 10 }],
])('a message to "%s" right after a restart gives %j ten seconds later', async (settings, report) => {
  const { publish, topic } = await topicOf(settings);
  topic.elect();
  await Promise.all([publish(1), vi.advanceTimersByTimeAsync(10_000)]);
  expect(topic.report()).toMatchObject(report);
});

test('a single Redis loses only the messages of its last second', async () => {
  const { topic } = await topicOf('engine: redis  replicas: 1  managed: off');
  for (const sent of [98.9, 100])
    topic.restore({ topic: 'q', groups: ['w'], message: { id: sent, sent, due: sent, rank: 0, partition: 0, body: '' } }, 100);
  expect(topic.report()).toMatchObject({ lag: 1, lost: 1 });
});

test('the topics of a cluster keep their unfinished messages over a restart', async () => {
  const { data, unplayed } = await planned(
    'linger: 1ms  mtbf: 30d',
    'message_queue t { runs_in: q }\nflow f { u -> q ~> w }\nflow g { u -> t ~> w }',
  );
  expect(unplayed).toEqual(['mtbf']);
  const folder = mkdtempSync(join(tmpdir(), 'broker-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'journal');
  const first = await startBroker(data, 0, file);
  const link = { id: 't', prefix: 'Q', attributes: {} };
  const client = await open(link, new Settings(link, { Q_ADDRESS: addressOf(first.server) }, 'w'));
  for (const seed of [1, 2, 3]) await client.publish(JSON.stringify({ baggage: `stand_in=g.0:${seed}:0:1` }), '');

  const stopping = new AbortController();
  const take = async (body, settle) => (body.includes('g.0:1:') ? settle(true) : stopping.abort());
  await client.consume({ slots: 2, stopped: stopping.signal, take });
  await vi.waitUntil(() => first.report()[1].lag === 2, { timeout: 10_000, interval: 5 });
  stop(first.server);
  appendFileSync(file, '\n{"ended":2,');

  const second = await startBroker(data, 0, file);
  addressOf(second.server);
  expect(second.report()).toMatchObject([
    { component: 'q', lag: 0 },
    { component: 't', lag: 2, lost: 0 },
  ]);
});
