// The data of an imitated proxy. Times are in seconds. Numbers name the primitives of the queueing network.
import type { TokenBucketLimiter, ResourcePool, ReplicaRouter } from '../../../../../../../queueing/network/index.js';
import type { Call, Entry, Time } from '../../service.js';

export interface Front {
  readonly id: string;
  /** Absent for the address of the replicas of a program, which is no component. */
  readonly machine?: { readonly cores: number; readonly queue?: number | undefined };
  readonly routes: readonly Route[];
  readonly upstreams: readonly UpstreamSettings[];
  readonly limiters: Readonly<Record<number, TokenBucketLimiter>>;
  readonly pools: Readonly<Record<number, Pick<ResourcePool, 'size' | 'waiting'>>>;
}

/** The work for one call of a flow. */
export interface Route extends Pick<Entry, 'call' | 'flow' | 'method' | 'path' | 'endpoint' | 'isFirst' | 'weight' | 'response'> {
  readonly timeout?: number | undefined;
  /** True when its calls end as soon as the caller leaves. */
  readonly relaysAbort: boolean;
  readonly steps: readonly FrontStep[];
}

export type FrontStep =
  | Forward
  | { readonly do: 'work' | 'wait'; readonly time: Time }
  | { readonly do: 'limit'; readonly limiter: number }
  /** With a `draw`, all attempts of a request get the same result. */
  | { readonly do: 'refuse'; readonly probability: number; readonly status: number; readonly draw?: string | undefined }
  /** The choice of a balancer among its healthy targets: by their weights with `keepsShares`, and otherwise by its policy. */
  | { readonly do: 'balance'; readonly targets: readonly (Choice & { readonly id: string })[]; readonly keepsShares: boolean }
  | { readonly do: 'choose'; readonly choices: readonly Choice[]; readonly draw?: string | undefined }
  /** `answers` has the shares of the targets for each set of unhealthy ones, which are the bits of its index. */
  | { readonly do: 'resolve'; readonly targets: readonly Target[]; readonly answers: readonly (readonly number[])[]; readonly ttl: number }
  | { readonly do: 'lookup'; readonly hitRatio: number; readonly steps: readonly FrontStep[] }
  | { readonly do: 'hold'; readonly pool: number; readonly steps: readonly FrontStep[] }
  | { readonly do: 'catch'; readonly steps: readonly FrontStep[]; readonly onFailure: readonly FrontStep[] }
  | { readonly do: 'repeat'; readonly times: number; readonly steps: readonly FrontStep[] }
  | { readonly do: 'background'; readonly steps: readonly FrontStep[] }
  | { readonly do: 'parallel'; readonly branches: readonly (readonly FrontStep[])[] };

interface Choice {
  readonly weight: number;
  readonly steps: readonly FrontStep[];
}

interface Target {
  readonly id: string;
  readonly steps: readonly FrontStep[];
}

/** Sends the request on. `id` is the name of the call in the header `baggage`. */
export interface Forward extends Call {
  /** The steps of each attempt before the request leaves. */
  readonly way: readonly FrontStep[];
  readonly isSentOnce?: true | undefined;
}

/** The replicas of a callee, and the choice among them. */
export interface UpstreamSettings extends Pick<
  ReplicaRouter,
  'policy' | 'weights' | 'check' | 'passive' | 'retry' | 'panicBelow' | 'clients' | 'rotations'
> {
  readonly id: string;
  /** Each has the form `127.0.0.1:PORT`. */
  readonly addresses: readonly string[];
  /** Null for a store, where a check only opens a connection. */
  readonly checkPath: string | null;
  /** True when a dead replica gets no requests, without any check. */
  readonly skipsDead: boolean;
}
