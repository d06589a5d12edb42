// The interface of the files in clients/. Each exports `open`.
import type { ConsumerSettings, Link, Queue } from './service.js';
import type { Settings } from './settings.js';

/** The program repeats it until the server accepts it. */
export type Open<L = Link> = (link: L, settings: Settings) => Client | Promise<Client>;
export type QueueLink = Link & { readonly queue: Queue };
export type OpenQueue = Open<QueueLink>;

export interface Client {
  /** A connection to the shard of a number. */
  connect?(shard: number, onReplica: boolean): Connection | Promise<Connection>;
  /** The number of replicas of this service that use the store. */
  replicas?(): Promise<number>;
  /** Returns the status of the answer. */
  request?(request: Request): Promise<number>;
  publish?(body: string, key: string): Promise<unknown>;
  /** Ends when the consumer stops or the connection fails. */
  consume?(consumer: Consumer): Promise<void>;
  /** The number of messages that wait at the broker. */
  backlog?(group: string, replicas: number): Promise<number>;
  /** Sends the last acknowledgements. */
  close?(): Promise<unknown>;
}

export interface Connection {
  /** Returns the length of the value, or null without one. Only caches need a result. */
  read(key: string): Promise<unknown>;
  write(keys: readonly string[], value: string, ttl?: number): Promise<unknown>;
  delete(key: string): Promise<unknown>;
  transact?(statement: 'BEGIN' | 'COMMIT' | 'ROLLBACK'): Promise<unknown>;
  release?(): void;
}

export interface Request {
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  readonly signal?: AbortSignal | undefined;
}

export interface Consumer extends ConsumerSettings {
  readonly stopped: AbortSignal;
  /** Ends when the consumer can take another message. `settle` follows later for a message in a batch. */
  take(body: string, settle: (succeeded: boolean) => unknown, attempts?: number): Promise<void>;
}
