import { consumerOf, isOwnResult } from './consumer.js';
import { hintsOf } from './context.js';
import type { Player } from './player.js';
import { byWeight } from './random.js';
import { answer } from './routes.js';

/** The events of API Gateway, a load balancer, SQS, Kinesis, Kafka and RabbitMQ. */
export interface LambdaEvent {
  readonly rawPath?: string;
  readonly path?: string;
  readonly httpMethod?: string;
  readonly requestContext?: { readonly http?: { readonly method: string } };
  readonly headers?: Record<string, string> | null;
  readonly Records?: { messageId?: string; body?: string; kinesis?: { data: string; sequenceNumber: string } }[];
  readonly records?: Record<string, { value?: string }[]>;
  readonly rmqMessagesByQueue?: Record<string, { data?: string }[]>;
}

function decoded(text = ''): string {
  return Buffer.from(text, 'base64').toString();
}

function messagesOf({ Records = [], records = {}, rmqMessagesByQueue = {} }: LambdaEvent): { id?: string | undefined; body: string }[] {
  return [
    ...Records.flatMap(({ messageId, body, kinesis }) =>
      kinesis ? { id: kinesis.sequenceNumber, body: decoded(kinesis.data) } : body === undefined ? [] : { id: messageId, body },
    ),
    ...Object.values(records).flatMap((all) => all.map(({ value }) => ({ body: decoded(value) }))),
    ...Object.values(rmqMessagesByQueue).flatMap((all) => all.map(({ data }) => ({ body: decoded(data) }))),
  ];
}

/** Returns false when the message has failed. Lambda repeats it. */
async function consume(player: Player, body: string): Promise<boolean> {
  const consumed = player.service.entries.filter(({ trigger = '' }) => player.callees.has(trigger));
  const entry = consumed.find(({ call }) => body.includes(`stand_in=${call}:`)) ?? byWeight(consumed);
  const link = player.callees.get(entry?.trigger ?? '')?.link;
  if (!link?.queue?.consumer) return false;
  const consumer = consumerOf(player, link.id, link.queue.consumer, new AbortController().signal);
  return new Promise((settle) => void consumer.take(body, settle, 1));
}

export async function playEvent(player: Player, event: LambdaEvent): Promise<object> {
  const path = event.rawPath ?? event.path;
  if (typeof path === 'string') {
    const method = event.requestContext?.http?.method ?? event.httpMethod ?? 'GET';
    const { status, body } = await answer(player, { method, path, headers: event.headers ?? {} });
    return { statusCode: status, headers: { 'content-type': 'application/json' }, body, isBase64Encoded: false };
  }
  const messages = messagesOf(event);
  const batchItemFailures = [];
  for (const { id, body } of messages) {
    if (await consume(player, body)) continue;
    if (id === undefined) throw new Error('A message has failed');
    batchItemFailures.push({ itemIdentifier: id });
  }
  if (messages.length > 0) return { batchItemFailures };
  if (isOwnResult(event)) return {};
  // Any other event comes from a schedule, a bucket or a real program.
  const entry = byWeight(player.service.entries.filter(({ trigger = '' }) => !player.callees.has(trigger)));
  if (!entry || (await player.play(entry, hintsOf())) !== 200) throw new Error('The invocation has failed');
  return {};
}
