import { sleep } from '../harness/clock.js';
import type { Server } from '../harness/server.js';
import { openChannel } from './rabbitmq.js';

export interface ConsumerOptions {
  readonly queue: string;
  readonly prefetch: number;
  /** Seconds for each message. */
  readonly time: number;
  readonly onProcessed: (content: string) => void;
}

/** A consumer with a connection of its own. It processes one message at a time, and then acknowledges it. */
export class Consumer {
  busy = false;
  private killed = false;
  private resumed: Promise<void> | undefined;
  resume: () => void = () => undefined;

  private constructor(private readonly connection: any) {}

  static async start(broker: Server, { queue, prefetch, time, onProcessed }: ConsumerOptions): Promise<Consumer> {
    const { connection, channel } = await openChannel(broker);
    const consumer = new Consumer(connection);

    async function process(message: { content: Buffer }): Promise<void> {
      await consumer.resumed;
      if (consumer.killed) return;
      consumer.busy = true;
      await sleep(time);
      consumer.busy = false;
      if (consumer.killed) return;
      onProcessed(message.content.toString());
      channel.ack(message);
    }

    let previous = Promise.resolve();
    if (prefetch > 0) await channel.prefetch(prefetch);
    await channel.consume(queue, (message: { content: Buffer }) => (previous = previous.then(() => process(message))));
    return consumer;
  }

  /** Starts no further message until `resume`. The connection stays open. */
  pause(): void {
    this.resumed = new Promise((resolve) => (this.resume = resolve));
  }

  /** Closes the socket without a handshake, as the kernel does for a killed process. */
  kill(): void {
    this.killed = true;
    this.connection.connection.stream.destroy(new Error('Killed'));
  }
}
