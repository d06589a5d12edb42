// The comparison of a user's code with its design. Times are in seconds.

export type CodeAspect = 'calls' | 'attempts' | 'timeout' | 'connections';

export interface CodeLink {
  readonly component: string;
  readonly callee: string;
}

export type Deviation =
  /** `calls` has means for each request, and `connections` those of one replica. */
  | { readonly type: 'attempts' | 'calls' | 'connections'; readonly seen: number; readonly written: number }
  /** The retries as a share of the first tries. */
  | { readonly type: 'retry-budget'; readonly seen: number; readonly written: number }
  | {
      readonly type: 'timeout';
      /** The timeout of the program, in seconds. */
      readonly seen: number;
      /** The timeout in the design, in seconds. Null without one. */
      readonly written: number | null;
    }
  | {
      readonly type: 'no-timeout';
      /** The longest time that a call waited, in seconds. */
      readonly waited: number;
      /** The timeout in the design, in seconds. */
      readonly written: number;
    }
  | {
      readonly type: 'never-called';
      /** The number of answered requests in which the call was not seen. */
      readonly requests: number;
    };

export type UntestedReason =
  | 'never-failed'
  | 'never-hung'
  | 'pool-not-full'
  | 'protocol'
  | 'requests-unseen'
  | 'unreachable'
  | 'inconclusive';

/** The result for one aspect of one link. */
export type Assessment = Deviation | { readonly type: 'match' } | { readonly type: 'untested'; readonly reason: UntestedReason };

export type CodeDifference = CodeLink & Deviation;

/** All lists are empty until the end, and without a command of the user. */
export interface CodeComparison {
  /** The differences between the calls of your program and the design. */
  readonly differences: readonly CodeDifference[];
  /** The aspects of its calls that agree with the design. */
  readonly matches: readonly (CodeLink & { readonly aspect: CodeAspect })[];
  /** The aspects of its calls without enough evidence. */
  readonly untested: readonly (CodeLink & { readonly aspect: CodeAspect; readonly reason: UntestedReason })[];
}
