/** The content of the scorecard and of the recovery comparison, and the messages of their panel. This file has only types. */
import type { PlanComparison, Scorecard, Titles } from '../report/index.js';

export type ReportContent = {
  /** Name and title of the architecture. */
  readonly name: string;
  readonly title: string | null;
  readonly titles: Titles;
} & ({ readonly about: 'scorecard'; readonly card: Scorecard } | { readonly about: 'recovery'; readonly plans: readonly PlanComparison[] });

export interface MeasuredReport {
  /** The report as Markdown. */
  readonly report: string;
  /** The report as a page without scripts. */
  readonly html: string;
  readonly content: ReportContent;
}

/** From the extension to a report panel: its complete state. */
export interface ReportState {
  readonly type: 'report';
  readonly about: ReportContent['about'];
  /** The file and the time of the measurement: `shop.arch · 17:56`. */
  readonly origin: string;
  /** Null before the first measurement has ended. */
  readonly content: ReportContent | null;
  /** Progress from 0 to 1 while a measurement runs. */
  readonly ratio: number | null;
  readonly error: string | null;
  /** True when the text has changed since the measurement. */
  readonly isOutdated: boolean;
}

/** From a report panel to the extension, which validates each message. */
export type FromReport =
  | { readonly type: 'ready' | 'again' | 'stop' | 'share' | 'copy' }
  | { readonly type: 'reveal'; readonly component: string }
  | { readonly type: 'line'; readonly file: string; readonly line: number }
  /** Write a strategy into a recovery plan. */
  | { readonly type: 'strategy'; readonly plan: string; readonly strategy: string };
