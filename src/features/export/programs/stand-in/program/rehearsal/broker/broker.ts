// The data of an imitated broker, and the lines of its protocol. Times are in seconds.
import type { ConsumerGroup, JobOptions, TokenBucketLimiter, MessageLog } from '../../../../../../../queueing/network/index.js';
import type { Time } from '../../service.js';

export interface Broker {
  readonly id: string;
  readonly cores: number;
  /** The number of messages whose bytes move at once. */
  readonly transfers: number;
  readonly topics: readonly TopicSettings[];
}

export interface TopicSettings extends Pick<
  MessageLog,
  'partitions' | 'skew' | 'competing' | 'pushes' | 'retention' | 'capacity' | 'jobs' | 'batch' | 'acks'
> {
  readonly id: string;
  readonly hasKeys: boolean;
  readonly isTooLarge: boolean;
  /** True when a message without further attempts is lost. */
  readonly discardsDeadLetters: boolean;
  /** A crash loses the messages that are younger. Absent when all survive. */
  readonly unsafeFor?: Time | undefined;
  /** The time without a leader after a restart. */
  readonly election: number;
  readonly transfer?: Time | undefined;
  /** The rate limits of its partitions, with their shares of the messages. */
  readonly limits: readonly { readonly weight: number; readonly limiter: TokenBucketLimiter }[];
  readonly groups: readonly ConsumerGroup[];
  readonly publications: readonly Publication[];
}

/** The messages of one call of a flow. */
export interface Publication extends JobOptions {
  readonly call: string;
  readonly flow: string;
  readonly weight: number;
  readonly time: Time;
  /** The share of each group, when they divide the messages. Otherwise each gets all. */
  readonly shares?: readonly number[] | undefined;
}

/** A line from the broker to a consumer. The consumer makes the `attempts` itself; null has no limit. */
export interface Offer {
  readonly tag: number;
  readonly body: string;
  readonly attempts: number | null;
}

/** A line from a consumer. After `taken`, it can work on another message. */
export interface Receipt {
  readonly tag: number;
  readonly is: 'taken' | 'done' | 'failed';
}
