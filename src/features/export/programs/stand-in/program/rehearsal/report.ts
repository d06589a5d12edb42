// The message that each stand-in and imitation sends to the runner once a second. Times are in seconds.

/** The requests or messages of one flow that have ended since the last report. */
export interface FlowCount {
  /** Empty for the request of a real program that names no flow. */
  readonly flow: string;
  /** True when a schedule in this process has started them, so the load generator has not seen them. */
  readonly isScheduled?: boolean;
  readonly succeeded: number;
  readonly failed: number;
  /** The time of each success in the component, with its waits and calls. */
  readonly latencies: readonly number[];
}

/** The part of a component that one process has seen. Counts cover the time since its last report, and add up over processes. */
export interface ComponentReport {
  readonly component: string;
  readonly flows?: readonly FlowCount[];
  /** The played seconds of work, and the cores of this process for them. */
  readonly busy?: number;
  readonly cores?: number;
  /** The requests that wait for a core or a thread now. */
  readonly waiting?: number;
  readonly hits?: number;
  readonly misses?: number;
  /** The unfinished messages of a queue now, and the age of the oldest. Each report is about a whole group: take the largest. */
  readonly lag?: number;
  readonly oldest?: number;
  /** Only an imitated broker has these. A delivery is the time from a publication until the last group has processed it. */
  readonly deadLetters?: number;
  readonly lost?: number;
  readonly deliveries?: readonly number[];
}

export interface ProcessReport {
  /** The component that the process plays. */
  readonly component: string;
  /** The time since its last report. A pause makes it longer. */
  readonly seconds: number;
  /** The lateness of its timers in that time. A pause counts too. */
  readonly loopDelay: { readonly mean: number; readonly max: number };
  /** The share of that time in which its event loop was not idle. */
  readonly loopUtilisation: number;
  /** Its own component, and the real queues that it uses. */
  readonly components: readonly ComponentReport[];
}
