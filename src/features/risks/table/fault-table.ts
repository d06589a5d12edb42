// The table of fault against flow, as in the JSON of `spandrel report`. Units are SI.

/** The types of the fixed list of trials, in the order of the table. */
export const TRIAL_TYPES = ['machine', 'zone', 'region', 'hang', 'surge', 'flush', 'restart'] as const;
export type TrialType = (typeof TRIAL_TYPES)[number];

export interface FaultTable {
  /** The columns, the busiest flow first. */
  readonly flows: readonly FlowColumn[];
  /** One row for each trial, by type. */
  readonly rows: readonly FaultRow[];
}

export interface FlowColumn {
  readonly name: string;
  /** Requests per second without a fault. */
  readonly rate: number;
}

export interface FaultRow {
  /** The type and the subject: `hang/db`. It stays the same when the numbers of the design change. */
  readonly id: string;
  readonly type: TrialType;
  /** The component that has the fault. For a surge, the flow, or the users when their arrivals do not divide into flows. */
  readonly subject: string;
  /** The fault in the syntax of the language: `pause db for 60s`. */
  readonly fault: string;
  /** The length of the fault. Null for a permanent loss, and for an event without a length. */
  readonly seconds: number | null;
  /** For a surge: the multiple of its load at which the flow fills its first resource, by the capacity table. */
  readonly fills?: { readonly component: string; readonly resource: string; readonly factor: number };
  /** The ratio of the peak load at which the trial ran. Set when the design does not carry its peak. */
  readonly load?: number;
  /** One cell for each column. */
  readonly cells: readonly FaultCell[];
  /** The counted writes and messages that the fault has lost. Absent without any. */
  readonly losses?: readonly LostWork[];
}

export interface LostWork {
  readonly component: string;
  /** `lost_writes`, `lost_messages`, or `lost_requests` for the run of a schedule. */
  readonly metric: string;
  readonly count: number;
  /** Set when the count grows with the length of the run. */
  readonly isAtLeast?: true;
  /** For the run of a schedule: its requests in one flow, and that flow. */
  readonly of?: number;
  readonly flow?: string;
  /** Text that can be appended to the design, and then fails for this loss. */
  readonly scenario: string;
}

export type FaultCell = UnharmedCell | UnmeasuredCell | HarmfulCell;

/** The run has served the flow, apart from the requests in progress at a loss, or the fault cannot reach it. */
export interface UnharmedCell {
  readonly flow: string;
  readonly outcome: 'ok';
}

export interface UnmeasuredCell {
  readonly flow: string;
  /** `pending` while the trial has not ended. */
  readonly outcome: 'not-measured' | 'pending';
  readonly reason: string;
}

export interface HarmfulCell {
  readonly flow: string;
  /** `down`: requests fail, or nearly none gets an answer. `slow`: they are answered late. `late`: the flow's messages wait. */
  readonly outcome: 'down' | 'slow' | 'late';
  /** The time until the flow has recovered. Null for a lasting outage. */
  readonly seconds: number | null;
  /** Set when the harm ends after the run, or a milder one follows it. */
  readonly isAtLeast?: true;
  /** Set for a schedule, whose run at that time is served again. */
  readonly isAtMost?: true;
  /** For `down`: the share of the requests that fail or get no answer. For a lasting outage, that at the end of the run. */
  readonly share?: number;
  /** Set when an overload fails more than its excess, or has failed no request by the end of the run. That share varies with time. */
  readonly isOverloaded?: true;
  /** For `slow` and `late`: the longest delay. */
  readonly delay?: number;
  /** Set when the flow does not need the faulty component, or is not the flow that surges. */
  readonly spreads?: true;
  /** Text that can be appended to the design, and then fails for this harm. */
  readonly scenario: string;
}

export function isHarmfulCell(cell: FaultCell): cell is HarmfulCell {
  return 'scenario' in cell;
}

/** A time with the precision of one run. A lower bound is rounded down. */
export function roughSeconds(seconds: number, isAtLeast = false): number {
  const unit = seconds < 30 ? Math.min(1, seconds) : seconds < 120 ? 5 : seconds < 600 ? 30 : 60;
  return unit * (isAtLeast ? Math.floor : Math.round)(seconds / unit) || 0;
}
