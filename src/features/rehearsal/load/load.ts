// The orders for the load generator, and its samples. Times are in seconds from the end of the warm-up.
import type { RequestFailureCause, DurationDistribution, RequestSource } from '../../../queueing/network/index.js';
import type { LoadSurge } from '../../../queueing/simulator/primitives/arrivals.js';
import type { Call } from '../../export/programs/stand-in/program/service.js';

/** One call of the users. It has no host, so it can only go to loopback. */
export interface LoadRequest extends Omit<Call, 'onFailure'> {
  /** The planned port. */
  readonly port: number;
  readonly method: string;
  /** Each parameter has the form `:id`. */
  readonly path: string;
  /** The round trip of each attempt. */
  readonly distance: LoadStep;
  readonly onFailure?: LoadStep | undefined;
}

/** The part of a call that its HTTP request depends on. */
export type HttpCall = Pick<LoadRequest, 'id' | 'port' | 'method' | 'path' | 'bytes'>;

export type LoadStep =
  | LoadRequest
  | { readonly do: 'wait'; readonly time: DurationDistribution }
  | { readonly do: 'sequence' | 'parallel' | 'background'; readonly steps: readonly LoadStep[] }
  | { readonly do: 'repeat'; readonly times: number; readonly atOnce?: boolean; readonly step: LoadStep }
  /** The shares add up to at most 1. */
  | { readonly do: 'one'; readonly choices: readonly { readonly share: number; readonly step: LoadStep }[] };

export interface LoadFlow {
  readonly name: string;
  readonly share: number;
  readonly step: LoadStep;
}

export interface LoadSource {
  readonly users: string;
  /** With the `load` of the scenario. */
  readonly load: RequestSource['load'];
  readonly surges: readonly LoadSurge[];
  readonly flows: readonly LoadFlow[];
}

export interface Load {
  readonly sources: readonly LoadSource[];
  /** The flows of users that the generator cannot send. */
  readonly unsent: readonly { readonly flow: string; readonly reason: string }[];
  readonly notes: readonly string[];
}

export type Outcome = 'answered' | RequestFailureCause;

/** The requests that have started or ended since the last sample. One that never ends is unanswered. */
export interface LoadSample {
  /** All requests that were planned before this time have started. */
  readonly at: number;
  /** `at` is the planned start, and `late` the delay of the real one. */
  readonly started: readonly { readonly id: number; readonly flow: string; readonly at: number; readonly late: number }[];
  readonly ended: readonly { readonly id: number; readonly at: number; readonly outcome: Outcome }[];
  /** The attempts that have waited at the generator's limit of connections. */
  readonly held: number;
  /** The attempts for which the computer had no socket. */
  readonly starved: number;
}
