import { randomUUID } from 'node:crypto';
import { SNS } from '@aws-sdk/client-sns';
import { SQS } from '@aws-sdk/client-sqs';
import type { OpenQueue } from '../client.js';
import { report } from '../failure.js';
import { sleep } from '../time.js';
import { optionsOf } from './aws.js';

/** The most long polls of a replica. */
const POLLS = 200;

export const open: OpenQueue = (link, settings) => {
  const sqs = new SQS({ ...optionsOf(link, settings), useQueueUrlAsEndpoint: false });
  // The endpoint in the variables is that of the queue.
  const sns = new SNS({ ...optionsOf(link, settings), endpoint: undefined });
  const TopicArn = settings.get('TOPIC_ARN');
  const QueueUrl = TopicArn && !link.queue.consumer ? '' : settings.need('QUEUE_URL');
  const order = (target: string, key: string): object =>
    target.endsWith('.fifo') ? { MessageGroupId: key, MessageDeduplicationId: randomUUID() } : {};
  return {
    publish: (body, key) =>
      TopicArn
        ? sns.publish({ TopicArn, Message: body, ...order(TopicArn, key) })
        : sqs.sendMessage({ QueueUrl, MessageBody: body, ...order(QueueUrl, key) }),
    backlog: async () => {
      const { Attributes } = await sqs.getQueueAttributes({ QueueUrl, AttributeNames: ['ApproximateNumberOfMessages'] });
      return Number(Attributes?.ApproximateNumberOfMessages);
    },
    consume: async ({ slots, fetch, attempts, stopped, take }) => {
      const receive = async (): Promise<void> => {
        const { Messages = [] } = await sqs.receiveMessage(
          {
            QueueUrl,
            MaxNumberOfMessages: fetch,
            WaitTimeSeconds: 20,
            VisibilityTimeout: Math.ceil(link.queue.visibility),
            MessageSystemAttributeNames: ['ApproximateReceiveCount'],
          },
          { abortSignal: stopped },
        );
        for (const { Body = '', ReceiptHandle, Attributes } of Messages) {
          // A failed message returns after its visibility timeout. A local server has a login, and no redrive policy that ends this.
          const isLast = settings.get('USER') && Number(Attributes?.ApproximateReceiveCount) >= (attempts ?? Infinity);
          await take(Body, (succeeded) => (succeeded || isLast) && sqs.deleteMessage({ QueueUrl, ReceiptHandle }), 1);
        }
      };
      const poll = async (): Promise<void> => {
        while (!stopped.aborted)
          await receive().catch((error: unknown) => {
            if (!stopped.aborted) report(link.id, error);
            return sleep(1);
          });
      };
      await Promise.all(Array.from({ length: Math.min(POLLS, slots) }, poll));
    },
  };
};
