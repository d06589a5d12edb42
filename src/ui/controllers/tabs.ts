import * as v from 'valibot';
import type { StoredRun } from '../../protocol/designs.js';

export const TABS = {
  diagram: { label: 'Diagram', bundle: 'panel', title: 'Architecture diagram' },
  results: { label: 'Results', bundle: 'results', title: 'Simulation results' },
  latency: { label: 'Latency', bundle: 'report', title: 'Latency report' },
  scorecard: { label: 'Scorecard', bundle: 'report', title: 'Scorecard' },
  recovery: { label: 'Recovery', bundle: 'report', title: 'Recovery strategies' },
} as const;
export type Tab = keyof typeof TABS;

/** The tabs of every design. The comparison of recovery strategies adds its own. */
export const MAIN_TABS: readonly Tab[] = ['diagram', 'results', 'latency', 'scorecard'];

/** The runs among which the bar lets the user choose. */
export interface RunList {
  readonly all: readonly { readonly id: string; readonly label: string }[];
  readonly shown: string;
}

export function runList(runs: readonly StoredRun[], shown: StoredRun | null): RunList {
  return { all: runs.map((run) => ({ id: run.id, label: labelOf(run) })), shown: shown?.id ?? '' };
}

function labelOf({ number, uri, title, results: { scenario, titles, quick } }: StoredRun): string {
  if (uri === '') return title;
  const name = scenario === null ? 'Steady state' : (titles?.scenarios.find(([id]) => id === scenario)?.[1] ?? scenario);
  const label = quick ? `${name} (quick)` : name;
  return number === undefined ? label : `Run ${number}: ${label}`;
}

/** Messages of the extension to the webview that contains the tabs. */
export type ToTabs =
  | { readonly type: 'show'; readonly tab: Tab; readonly tabs: readonly Tab[] }
  | { readonly type: 'runs'; readonly runs: RunList; readonly percent: number | null }
  | { readonly type: 'page'; readonly tab: Tab; readonly message: object };

const TabName = v.picklist(Object.keys(TABS) as Tab[]);
const Text = v.pipe(v.string(), v.maxLength(10_000));

const Message = v.variant('type', [
  v.strictObject({ type: v.picklist(['ready', 'simulate', 'stop']) }),
  v.strictObject({ type: v.literal('open'), tab: TabName }),
  v.strictObject({ type: v.literal('run'), id: Text }),
  v.strictObject({ type: v.literal('link'), address: v.pipe(Text, v.regex(/^https?:\/\//)) }),
  v.strictObject({ type: v.literal('page'), tab: TabName, message: v.unknown() }),
]);
export type FromTabs = v.InferOutput<typeof Message>;

/** Parses a message of the webview; null for an unknown message. The client of a tab parses the message of its page. */
export function readTabsMessage(message: unknown): FromTabs | null {
  const read = v.safeParse(Message, message);
  return read.success ? read.output : null;
}

export interface TabsState {
  readonly uri: string;
  readonly tab: Tab;
  /** The stored state of each page. */
  readonly pages: Partial<Record<Tab, unknown>>;
}

const State = v.object({ uri: Text, tab: v.fallback(TabName, 'diagram'), pages: v.optional(v.record(TabName, v.unknown())) });

/** Parses the stored state of the webview; null when it names no document. Earlier versions stored only the state of the diagram. */
export function readTabsState(state: unknown): TabsState | null {
  const read = v.safeParse(State, state);
  return read.success ? { ...read.output, pages: read.output.pages ?? { diagram: state } } : null;
}
