// The format of stores.json: the imitated stores and providers. Numbers name the primitives of the queueing network.
import type { TokenBucketLimiter, ResourcePool, Station, CacheStore } from '../../../../../../../queueing/network/index.js';
import type { Cache, Entry, Service, Time } from '../../service.js';

export interface Store extends Service {
  readonly entries: readonly StoreEntry[];
  readonly stations: Readonly<Record<number, Station>>;
  readonly limiters: Readonly<Record<number, TokenBucketLimiter>>;
  readonly pools: Readonly<Record<number, ResourcePool>>;
  /** Takes the connection of a transaction. */
  readonly begin: readonly Work[];
  readonly cache?: Cache & Pick<CacheStore, 'entries' | 'eviction'> & { readonly persists: boolean };
}

export interface StoreEntry extends Entry {
  /** The work of the store itself, for rising sizes of a batch. The first is for one item. */
  readonly works: readonly { readonly items: number; readonly work: readonly Work[] }[];
}

export type Work =
  | { readonly do: 'serve'; readonly station: number; readonly time: Time }
  | { readonly do: 'delay'; readonly time: Time }
  | { readonly do: 'limit'; readonly limiter: number; readonly tokens: number }
  | { readonly do: 'refuse'; readonly status: number }
  | { readonly do: 'fork'; readonly need: number; readonly branches: readonly (readonly Work[])[] }
  /** With `keptBy`, that number of the request and the `name` decide, so each attempt makes the same choice. */
  | {
      readonly do: 'choose';
      readonly name: string;
      readonly keptBy?: 'seed' | 'luck' | undefined;
      readonly choices: readonly { readonly weight: number; readonly work: readonly Work[] }[];
    }
  | { readonly do: 'repeat'; readonly times: number; readonly work: readonly Work[] }
  | { readonly do: 'spawn'; readonly work: readonly Work[] }
  | { readonly do: 'timeout'; readonly seconds: number; readonly work: readonly Work[] }
  | { readonly do: 'hold'; readonly pool: number; readonly work: readonly Work[] };
