// The check of the user's commands before the warm-up. Times are in seconds.
import type { HttpCall, LoadStep } from '../load/load.js';

/** A call that a command makes for each request of a flow. */
export interface RequiredCall {
  readonly from: string;
  readonly to: string;
  /** True when only a statement that changes data counts. */
  readonly isWrite: boolean;
  /** The planned ports of the taps that see it. */
  readonly taps: readonly number[];
  /** 0 when it precedes the answer. Otherwise the time for which it may follow the last request. */
  readonly wait: number;
}

export type Probe = {
  readonly flow: string;
  /** The first command on the path. */
  readonly component: string;
  readonly calls: readonly RequiredCall[];
  /** The time after which a request hangs. */
  readonly patience: number;
} & (
  | {
      /** The request goes straight to the command, so that no cache, limit or retry of a proxy hides its answer. */
      readonly type: 'server';
      readonly request: HttpCall;
      /** The stand-in that makes this request under load. Null when the users do. */
      readonly standIn: string | null;
      /** An upper bound of the share of these requests that fail by design. */
      readonly failing: number;
      /** True when requests in quick succession can exceed a designed rate limit. */
      readonly isLimited: boolean;
    }
  /** Stand-ins bring the messages to a worker. */
  | { readonly type: 'worker'; readonly step: LoadStep }
);

export interface ProbeAnswer {
  /** The HTTP status. */
  readonly status: number;
  /** The `Location` header. Null without one. */
  readonly location: string | null;
  /** Its start. */
  readonly body: string;
}

export type ProbeProblem =
  /** `expected` is null without a declared status. */
  | {
      readonly type: 'status';
      readonly expected: number | null;
      /** The number of requests of the probe that failed. */
      readonly failed: number;
      /** The number of requests that the probe sent. */
      readonly sent: number;
    }
  | {
      readonly type: 'timeout';
      /** The time that the probe waited for the answer. */
      readonly seconds: number;
    }
  /** `code` is that of the connection's error, such as `ECONNRESET`. */
  | { readonly type: 'no-answer'; readonly code: string }
  | {
      readonly type: 'missing-call';
      readonly from: string;
      readonly to: string;
      readonly isWrite: boolean;
      /** The number of answered requests for which the call was seen. */
      readonly seen: number;
      /** The number of answered requests. */
      readonly answered: number;
    }
  /** The JSON of an answer with a good status reports an error. */
  | { readonly type: 'error-field'; readonly field: string }
  /** The body lacks the text of `@includes`. */
  | { readonly type: 'missing-text'; readonly text: string }
  /** The answer to a set-up request lacks the value of `{{reference}}`. */
  | { readonly type: 'missing-value'; readonly reference: string };

/** A request of the probe that has failed. It has no secret. */
export interface FailedProbe {
  readonly flow: string;
  /** The command that is at fault. */
  readonly component: string;
  /** The name of the set-up request that has failed. Null for a request of the flow. */
  readonly setup: string | null;
  /** The method and the target, as written for a sample. Null for the messages of a worker. */
  readonly request: string | null;
  /** The start of the body of the request, as it was sent. Null without one. */
  readonly sentBody: string | null;
  /** True when the request is a sample from the file of `--requests`. */
  readonly isSample: boolean;
  /** The stand-in that makes this request, which then cannot have a sample. */
  readonly standIn: string | null;
  /** The answer to the request. Null without one. */
  readonly answer: ProbeAnswer | null;
  readonly problem: ProbeProblem;
  /** The last lines of the command. */
  readonly log: string;
}

/** The answers that end a probe. */
export const WANTED_ANSWERS = 5;
/** A flow that fails by design gets more requests. */
export const MOST_REQUESTS = 20;
/** No further request of a probe starts after this time. */
export const PROBE_SECONDS = 15;
/** The further time for the first request of a flow, which can load code and open connections. */
export const COLD_START = 15;
export const SETUP_SECONDS = 30;

/** The longest time of the set-up requests and the probes. */
export function checkSeconds(setupRequests: number, probes: readonly Probe[]): number {
  const longest = ({ patience, calls }: Probe): number =>
    COLD_START + PROBE_SECONDS + patience + Math.max(0, ...calls.map(({ wait }) => wait));
  return probes.reduce((total, probe) => total + longest(probe), setupRequests * SETUP_SECONDS);
}
