// The proxies around a command of the user. Times are in seconds from the end of the warm-up.
import type { Store, Work } from '../../export/programs/stand-in/program/rehearsal/store/store.js';

/** `until` is Infinity when it lasts. */
export interface Period {
  readonly from: number;
  readonly until: number;
}

/** The designed time of a real store or provider. All taps to it delay its answers, and share its cores. */
export interface Timing extends Pick<Store, 'id' | 'stations' | 'pools'> {
  readonly calls: readonly {
    readonly from: string;
    readonly isChange: boolean;
    readonly weight: number;
    readonly work: readonly Work[];
  }[];
}

export interface PlayedTiming extends Timing {
  /** Each factor holds until the next one. */
  readonly slowdowns: readonly { readonly at: number; readonly factor: number }[];
  readonly pauses: readonly Period[];
}

/** A proxy for one replica and one port. Both ports are planned ones, which the runner moves. */
export interface Tap {
  readonly component: string;
  readonly process: string;
  /** The components at the target. Empty for the tap that passes requests to the replica. */
  readonly callees: readonly string[];
  readonly protocol: 'http' | 'amqp' | 'postgres' | 'redis';
  readonly port: number;
  readonly target: number;
  readonly timing?: PlayedTiming | undefined;
  /** The planned outages of a replica. It gets no request in them, also when it has restarted early. */
  readonly outages?: readonly Period[];
}

/** A request or a statement with its answer, or the delivery of a message with its acknowledgement. */
export interface Exchange {
  readonly start: number;
  readonly end: number;
  /** `failed` is a lost connection, or the status 429 or 5xx. `abandoned` means that the caller has closed its connection. */
  readonly outcome: 'answered' | 'failed' | 'abandoned' | 'waiting';
  /** The designed call that the header `baggage` names. */
  readonly call?: string | undefined;
  /** The trace that the header `traceparent` names. */
  readonly trace?: string | undefined;
}

export interface TapRecord {
  /** The planned port of the tap. */
  readonly port: number;
  /** The HTTP requests or the SQL statements, in the order of their starts. */
  readonly requests: readonly Exchange[];
  /** The messages that a broker has delivered. */
  readonly messages: readonly Exchange[];
  /** True when a connection had another protocol than the planned one. The lists are then incomplete. */
  readonly isUnreadable: boolean;
  /** True when a caller has sent anything since the warm-up began. */
  readonly isUsed: boolean;
  /** The last time at which a caller has sent anything. */
  readonly lastUsed: number;
  /** The most connections that were open at two successive counts. */
  readonly connections: number;
}
