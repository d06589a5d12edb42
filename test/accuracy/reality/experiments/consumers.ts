import { now, sleep } from '../harness/clock.js';
import type { Experiment, Metrics } from '../harness/experiment.js';
import { load, type Faults } from '../harness/load.js';
import { mean, overRepetitions, type Estimate } from '../harness/statistics.js';
import { Consumer } from '../programs/rabbitmq-consumer.js';
import { AMQPLIB, openChannel, RABBITMQ, startRabbitMq } from '../programs/rabbitmq.js';

const QUEUE = 'jobs';
const SECONDS = 70;

/** A message, with times in seconds since the start of its run. */
interface Message {
  readonly published: number;
  processed?: number;
}

interface Consumers {
  /** Unacknowledged messages of each consumer. 0 is RabbitMQ's default: no limit. */
  readonly prefetch: number;
  /** Seconds that each consumer needs for a message. */
  readonly times: readonly number[];
  readonly faults?: (consumers: readonly Consumer[]) => Faults;
}

const consuming = (name: string, { prefetch, times, faults }: Consumers, metrics: Metrics<Message[]>): Experiment<Message[]> => ({
  name,
  software: [RABBITMQ, AMQPLIB],
  repetitions: 6,
  async setUp(lab) {
    const broker = await startRabbitMq(lab);
    return async () => {
      const { connection, channel } = await openChannel(broker);
      await channel.assertQueue(QUEUE, { durable: true });
      const messages: Message[] = [];
      const onProcessed = (content: string): void => void (messages[Number(content)].processed = now() - start);
      const consumers = await Promise.all(times.map((time) => Consumer.start(broker, { queue: QUEUE, prefetch, time, onProcessed })));
      const start = now();
      const send = async (): Promise<boolean> =>
        channel.sendToQueue(QUEUE, Buffer.from(String(messages.push({ published: now() - start }) - 1)));
      await load(lab, { seconds: SECONDS, flows: { send: { rate: 24, send } }, faults: faults?.(consumers) });
      for (const consumer of consumers) consumer.kill();
      await channel.deleteQueue(QUEUE);
      await connection.close();
      return messages;
    };
  },
  metrics,
});

/** Unprocessed messages at the end of each second. */
const lags = (messages: readonly Message[]): number[] =>
  Array.from(
    { length: SECONDS },
    (_, index) => messages.filter(({ published, processed = Infinity }) => published <= index + 1 && processed > index + 1).length,
  );

const perRun =
  (statistic: (messages: readonly Message[]) => number) =>
  (runs: readonly Message[][]): Estimate =>
    overRepetitions(runs.map(statistic));

const LAG = { 'components.jobs.lag': perRun((messages) => mean(lags(messages))) };
const PEAK_LAG = { 'peak.components.jobs.lag': perRun((messages) => Math.max(...lags(messages))) };
const END_TO_END = {
  'components.jobs.end_to_end': perRun((messages) =>
    mean(messages.flatMap(({ published, processed }) => (processed === undefined ? [] : [processed - published]))),
  ),
};

const EQUAL = [0.1, 0.1, 0.1, 0.1];
const ONE_SLOW = [0.3, 0.1, 0.1, 0.1];

const allPaused = (consumers: readonly Consumer[]): Faults => ({
  5: () => consumers.forEach((consumer) => consumer.pause()),
  25: () => consumers.forEach((consumer) => consumer.resume()),
});

/** The first consumer is killed in the middle of a message, so that the broker delivers it again. */
const oneKilled = ([first]: readonly Consumer[]): Faults => ({
  5: async () => {
    for (const end = now() + 1; !first.busy && now() < end;) await sleep(0.01);
    first.kill();
  },
});

/** One queue of RabbitMQ with four consumers. */
export const CONSUMERS: readonly Experiment<Message[]>[] = [
  consuming('rabbitmq-paused', { prefetch: 1, times: EQUAL, faults: allPaused }, { ...PEAK_LAG, ...END_TO_END }),
  consuming('rabbitmq-slow-prefetch', { prefetch: 1, times: ONE_SLOW }, LAG),
  consuming('rabbitmq-slow-unlimited', { prefetch: 0, times: ONE_SLOW }, LAG),
  consuming('rabbitmq-killed', { prefetch: 1, times: EQUAL, faults: oneKilled }, END_TO_END),
];
