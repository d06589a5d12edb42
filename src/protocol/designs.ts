/**
 * The requests and notifications that extend the language server protocol, and the messages between the extension and its panels. This file has only types
 * and names. A notification says that something has changed; the client then requests the new state.
 */
import type { FirstFinding } from '../features/checks/first-findings.js';
import type { Severities } from '../features/checks/severities.js';
import type { RunPlayback } from '../features/diagram/graph/run-playback.js';
import type { Difference } from '../features/diagram/graph/comparison.js';
import type { DiagramGraph, Routing } from '../features/diagram/graph/graph.js';
import type { FlowDetail } from '../features/diagram/flow/flow.js';
import type { Objective } from '../features/diagram/graph/objectives.js';
import type { Format } from '../features/diagram/notation/formats.js';
import type { FlowProgress } from '../catalogue/contracts/metrics/results.js';
import type { About, DesignEdit, Range } from '../model/index.js';
import type { Decisions, Exported } from '../features/export/index.js';
import type { Answer } from '../features/optimize/answer.js';
import type { Replacement } from '../features/edits/design-text.js';
import type { WhatIf, WhatIfAnswer, WhatIfRequest } from '../features/what-if/values.js';
import type { DesignSnapshot, TitledResults, TitleList } from '../features/report/index.js';
import type { Repair } from './repairs.js';
import type { MeasuredReport } from './reports.js';
import type { RehearsalAction } from './rehearsal.js';
import type { OptionsState } from './options.js';
import type { SharedFiles } from '../model/shared-files.js';
import type { ReportExtent } from '../features/risks/weaknesses/extent.js';

export interface DocumentParams {
  readonly uri: string;
}

/** Server to client: the architecture of a document has changed. */
export const CHANGED = 'arch/changed';
export interface ChangedParams extends DocumentParams {
  /** The version of the document. */
  readonly version: number;
}

/** Server to client, with `DocumentParams`: a file was deleted or renamed, or a document without a file was closed. */
export const REMOVED = 'arch/removed';

/** The URI of the main file of the design that a document belongs to. All requests about an imported file answer for that design. */
export const DESIGN = 'arch/design';

/** The diagram of a document. A text with errors is drawn as far as it is valid. During a syntax error, the diagram before it stays. */
export const DIAGRAM = 'arch/diagram';
export interface DiagramParams extends DocumentParams {
  /** The file of the design that the user edits. The default is `uri`. */
  readonly file?: string;
  readonly view: string | null;
}
export interface DiagramResult {
  readonly graph: DiagramGraph | null;
  /** True when the graph belongs to an earlier text. */
  readonly stale: boolean;
  /** True when the graph and its metrics come from the valid part of a text with errors. It has no findings and no expectations. */
  readonly partial: boolean;
  /** The errors in the current text and in its imports, by file and position. */
  readonly errors: readonly TextError[];
  /** The objectives of the drawn design. */
  readonly objectives: readonly Objective[];
  readonly firstFindings?: readonly FirstFinding[];
  /** The monthly cost of the design, as text. Null without results. */
  readonly cost: string | null;
  /** Hash of the graph. */
  readonly hash: string;
  /** The system of the edited file, when that is an imported one. */
  readonly system?: string;
  /** Views of the document. */
  readonly views: readonly Titled[];
}
export interface TextError {
  readonly message: string;
  readonly place: Place;
}
export interface Titled {
  readonly name: string;
  readonly title: string | null;
}

/** The sequence and the metrics of a flow of the drawn design. Null when it has no such flow. */
export const FLOW = 'arch/flow';
export interface FlowParams extends DocumentParams {
  readonly flow: string;
}

/** The text that belongs to the diagram. Null when there is no diagram, or a partial one. */
export const SOURCE = 'arch/source';

/** The current text of a document, followed by its imports, its accepted icons and the used columns of its measured values. */
export const DESIGN_FILES = 'arch/designFiles';
export interface DesignFilesResult extends SharedFiles {
  /** The environment that the document shows. */
  readonly environment: string | null;
  /** Null while the text has errors. The title names the environment, and the hash is that of `DESIGN_HASH`. */
  readonly design: { readonly title: string; readonly hash: string; readonly severities: Severities } | null;
}

/** The URIs of the other files that are read for a document: imports, measured values, icons and configuration. No output replaces them. */
export const DESIGN_INPUTS = 'arch/designInputs';

/** The hash of the last design without errors, as runs and reports have it. Null when there is none. */
export const DESIGN_HASH = 'arch/designHash';

/** The component at a position, and the position of a component. */
export const COMPONENT_AT = 'arch/componentAt';
export interface ComponentAtParams extends DocumentParams {
  readonly line: number;
  readonly character: number;
}
export type ComponentAtResult = { readonly component: string } | null;
export const LOCATE = 'arch/locate';
export interface LocateParams extends DocumentParams {
  readonly component: string;
}
export type LocateResult = Place | null;

/** A range of a file, which can be an imported one. */
export interface Place {
  readonly uri: string;
  readonly range: Range;
}

/** The text edits for a change in the diagram. Rejected while the text has errors, because the positions are then unknown. */
export const EDIT = 'arch/edit';
export interface EditParams extends DocumentParams {
  readonly change: DesignEdit;
}
export type EditResult =
  | {
      readonly ok: true;
      readonly edit: { readonly changes?: Readonly<Record<string, readonly { readonly range: Range; readonly newText: string }[]>> };
      /** The new or changed component. Null when the change deletes it. */
      readonly component: string | null;
      /** The environment, the constants and the expressions that the edit concerns, in parentheses. Absent when there are none. */
      readonly effects?: string;
    }
  | { readonly ok: false; readonly error: string };

/** The results of a design with changes that are not in its text, as a `WhatIfAnswer`. Cancelling it ends its simulation. */
export const WHAT_IF = 'arch/whatIf';
export type WhatIfParams = DocumentParams & WhatIfRequest;

/** The `EditResult` that writes the values of a what-if, or its load and faults as a scenario. `component` is the name of that scenario. */
export const WHAT_IF_EDIT = 'arch/whatIfEdit';
export interface WhatIfEditParams extends DocumentParams {
  readonly values: WhatIf;
  readonly target: 'design' | 'scenario';
}

/** The details of a component. */
export const DETAILS = 'arch/details';
export interface DetailsParams extends DocumentParams {
  readonly component: string;
}
export interface Details {
  readonly component: string;
  readonly name: string;
  readonly title: string | null;
  readonly kind: string;
  readonly about?: About;
  /** Description of the kind. */
  readonly doc: string;
  /** The composite kind that the component is a part of. A change of the part applies to all components of that kind. */
  readonly partOf: string | null;
  readonly properties: readonly {
    readonly name: string;
    readonly type: string;
    readonly doc: string;
    /** The value in the text, or null. */
    readonly written: string | null;
    readonly default: string | null;
  }[];
  /** Solved metrics, as text. */
  readonly metrics: readonly {
    readonly name: string;
    readonly text: string;
    /** Method and accuracy. */
    readonly from: string;
    /** True for an exact 0, such as the errors of a component that cannot fail. */
    readonly isNothing: boolean;
  }[];
}

/** All metrics of a component or flow. A client with `METRICS_COMMAND` sends `{ listsMetrics: true }` as its initialisation options. */
export const METRICS = 'arch/metrics';
export const METRICS_COMMAND = 'arch.listMetrics';
/** Opens the waterfalls. Its argument is `{ uri, flow, scenario }`. A client that has it sends `{ explainsLatency: true }`. */
export const LATENCY_COMMAND = 'arch.explainLatency';
export interface MetricsParams extends DocumentParams {
  readonly subject: string;
}
export type MetricsResult = readonly { readonly name: string; readonly text: string; /** Method and accuracy. */ readonly from: string }[];

/** The command that shows the statement which a quick fix has added. A client with it sends `{ revealsStatements: true }`. */
export const REVEAL_COMMAND = 'arch.revealStatement';

/** Shows the quick fixes of an expectation. Its argument is `{ uri, position }`. A client with it sends `{ suggestsEdits: true }`. */
export const EDITS_COMMAND = 'arch.suggestEdits';

/** Rehearses a scenario. Its argument is `{ uri, scenario }`. A client with it sends `{ rehearses: true }`. */
export const REHEARSE_COMMAND = 'arch.rehearse';

/** The initialisation options of a client. Each flag names a command that the client has, or a notification that it sends. */
export interface ClientOptions {
  readonly explainsLatency?: boolean;
  readonly listsMetrics?: boolean;
  readonly revealsStatements?: boolean;
  readonly previewsFixes?: boolean;
  readonly suggestsEdits?: boolean;
  readonly rehearses?: boolean;
  readonly reportsVisibility?: boolean;
  /** The command that opens the list of completions. An item that leaves a value empty runs it. */
  readonly suggestCommand?: string;
  /** The client answers the requests of `file-protocol.ts`. A server on Node sends them only for schemes other than `file`. */
  readonly readsFiles?: boolean;
  /** The texts of all files by their URI, in place of those requests. */
  readonly files?: Readonly<Record<string, string>>;
  /** The environment that is chosen at the start. */
  readonly environment?: string | null;
}

/** The kinds that can be added to a design, and the flows that can be extended. */
export const PALETTE = 'arch/palette';
export interface PaletteResult {
  readonly kinds: readonly PaletteKind[];
  readonly flows: readonly string[];
}
export interface PaletteKind {
  readonly name: string;
  readonly family: string;
  readonly icon: string;
  readonly doc: string;
}

/** The scenarios, views and expectations of a document. */
export const OUTLINE = 'arch/outline';
export interface OutlineResult {
  readonly name: string;
  readonly scenarios: readonly { readonly name: string; readonly title: string | null; readonly place: Place }[];
  readonly flows: readonly Titled[];
  readonly views: readonly Titled[];
  /** In the order of the text, with those of scenarios. */
  readonly expectations: readonly { readonly text: string; readonly scenario: string | null; readonly place: Place }[];
  /** Number of errors in the text. Simulations need 0. */
  readonly errors: number;
}

/** Runs a simulation in a worker thread. The protocol's cancellation ends it. */
export const SIMULATE = 'arch/simulate';
export interface SimulateParams extends DocumentParams {
  readonly scenario: string | null;
  readonly seed: number;
  readonly replications: number;
  /** Seconds of simulated time; null lets the simulator choose. */
  readonly duration: number | null;
  /** Id of the run in progress notifications. */
  readonly run: string;
  /** True allows a quicker method in place of a long run. The results then have `quick`. */
  readonly quick?: boolean;
}
export interface SimulatedDesign {
  readonly results: TitledResults;
  readonly design: DesignSnapshot;
}
export type SimulateResult = ({ readonly ok: true } & SimulatedDesign) | { readonly ok: false; readonly error: string };

/** Measures the scorecard, the recovery or the latency. Its progress covers all simulations of the report. Cancelled in the same way. */
export const REPORT = 'arch/report';
export interface ReportParams extends DocumentParams {
  readonly about: 'scorecard' | 'recovery' | 'latency';
  /** The scenario of a latency report. */
  readonly scenario?: string | null;
  /** The extent of a scorecard. Default: `summary`. */
  readonly extent?: ReportExtent;
  readonly seed: number;
  /** Id of the run in progress notifications. */
  readonly run: string;
}
export type ReportResult = ({ readonly ok: true; readonly hash: string } & MeasuredReport) | { readonly ok: false; readonly error: string };

/** Compares a design with an earlier version. While the text has errors, the last design without is compared. */
export const COMPARE = 'arch/compare';
export interface CompareParams extends DiagramParams {
  readonly base: Base;
  /** Simulates the objectives that formulas do not settle, after a pause. The next comparison of the file cancels that. */
  readonly simulate?: true;
}
/** A Git commit, branch or tag, or the URI of another file. */
export type Base = { readonly commit: string } | { readonly file: string };
export type CompareResult =
  | { readonly graph: DiagramGraph; readonly hash: string; readonly review: ReviewTables; readonly needsSimulation: boolean }
  | { readonly error: string };

/** The verdict on a change, with its tables. Names and code are between backticks. */
export interface ReviewTables {
  readonly outcome: 'breaking' | 'worse' | 'better' | 'neutral';
  readonly verdict: string;
  readonly consequence: string | null;
  readonly tables: readonly {
    readonly title: string;
    readonly head: readonly string[];
    readonly align: readonly ('left' | 'right')[];
    readonly rows: readonly (readonly string[])[];
  }[];
}
export interface ShownReview {
  /** The name of the old version. */
  readonly against: string;
  readonly review: ReviewTables;
}

/** One line about the objectives that broke since the last commit, and a cost that moved by more than 10 %. Null without either. */
export const CHANGE_ALERT = 'arch/changeAlert';

/** The last commit, the branches and tags, and the commits of a document. Empty outside of a repository. */
export const COMMITS = 'arch/commits';
export interface NamedCommit {
  readonly type: 'last' | 'branch' | 'commit';
  readonly name: string;
  /** The age in words. */
  readonly date: string;
  readonly subject: string;
}

/** Server to client, while a simulation runs. */
export const PROGRESS = 'arch/progress';
export interface ProgressParams {
  /** The current step of a search. `ratio` is then the progress of that step. */
  readonly step?: string;
  readonly run: string;
  /** 0 to 1. */
  readonly ratio: number;
  /** Current metrics of the flows, for a simulation. */
  readonly flows?: readonly FlowProgress[];
  /** True while `ratio` is that of a quick answer. */
  readonly isQuick?: boolean;
  /** The charts of a first replication, or the final verdicts without their causes and likely ranges. */
  readonly early?: SimulatedDesign & { readonly stage: 'charts' | 'verdicts' };
  /** The rows so far, for a scorecard. */
  readonly content?: MeasuredReport['content'];
  /** The best repairs so far, for a search of repairs. */
  readonly repairs?: readonly Repair[];
  /** The reason why no size helps, when that is known before the end of that search. */
  readonly advice?: string | null;
  /** The current state, for a comparison of options. */
  readonly options?: OptionsState;
}

/** The files of an export; the client writes them. */
export const EXPORT = 'arch/export';
export interface ExportParams extends DocumentParams {
  readonly target: string;
  /** The manifest of the last export to the folder, or null. */
  readonly previous: string | null;
  readonly decisions?: Decisions;
  readonly system?: string | undefined;
  /** Leaves out the judgement, which can take some seconds. */
  readonly isDraft?: boolean;
  /** Names the request in `PROGRESS`. */
  readonly run?: string;
}
export type ExportResult =
  | ({ readonly ok: true; readonly systems?: readonly string[] } & Exported)
  | { readonly ok: false; readonly error: string };

/** The text of a standard library file, for read-only documents of the scheme `arch-library`. */
export const LIBRARY_TEXT = 'arch/libraryText';
export const LIBRARY_SCHEME = 'arch-library';

export interface ErrorLine {
  readonly message: string;
  readonly file: string;
  /** From 1. */
  readonly line: number;
  /** The name of the file when it is an imported one; otherwise null. */
  readonly imported: string | null;
}

/** From the extension to the diagram panel. */
export type ToPanel =
  | {
      readonly type: 'diagram';
      readonly graph: DiagramGraph;
      readonly stale: boolean;
      readonly uri: string;
      readonly hash: string;
      readonly views: readonly Titled[];
      /** The system of the edited file. The page enters it when it changes. */
      readonly system?: string | undefined;
      /** The view that is drawn; null is everything. */
      readonly view: string | null;
    }
  /** The timeline of the latest run of the document, for playback on the diagram. Null removes it. A new run opens, at the second `at`. */
  | { readonly type: 'course'; readonly course: RunPlayback | null; readonly isNew?: boolean; readonly at?: number }
  /** The run of the last `course` is outdated while the design differs from the simulated one. */
  | { readonly type: 'outdated'; readonly isOutdated: boolean }
  /** The verdict on the change that the diagram shows. Null ends the comparison. */
  | { readonly type: 'review'; readonly shown: ShownReview | null }
  /** Differences between the components of two runs. Null ends the comparison. `runs` are their timelines, the other run first. */
  | {
      readonly type: 'differences';
      readonly against: string;
      readonly differences: readonly Difference[] | null;
      readonly runs?: readonly [RunPlayback, RunPlayback];
    }
  /** The errors in the text, and the objectives of the drawn design. */
  | {
      readonly type: 'status';
      readonly errors: readonly ErrorLine[];
      readonly objectives: readonly Objective[];
      readonly cost?: string | null;
      readonly firstFindings?: readonly FirstFinding[];
    }
  /** The sequence and the metrics of the followed flow. */
  | { readonly type: 'flow'; readonly detail: FlowDetail }
  | { readonly type: 'whatIf'; readonly id: number; readonly answer: WhatIfAnswer }
  /** The end of `writeWhatIf`. */
  | { readonly type: 'whatIfWritten'; readonly failed: boolean; readonly text: string }
  /** The what-if that the page had before it was hidden. */
  | { readonly type: 'whatIfRestored'; readonly values: WhatIf }
  /** Line style of connections. */
  | { readonly type: 'edges'; readonly edges: Routing }
  | { readonly type: 'present' }
  | { readonly type: 'empty'; readonly message: string }
  | { readonly type: 'select'; readonly component: string | null }
  /** A component that the user created or changed in the panel. It gets the focus when it is drawn. */
  | { readonly type: 'made'; readonly component: string }
  /** The end of an undo or a redo, for which the page has lent the focus to the editor. */
  | { readonly type: 'refocus' }
  /** The result of a change, for screen readers. */
  | { readonly type: 'said'; readonly text: string; readonly failed: boolean }
  | { readonly type: 'details'; readonly details: Details | null }
  | { readonly type: 'palette'; readonly kinds: readonly PaletteKind[] };

/** From the diagram panel to the extension, which validates each message. */
export type FromPanel =
  | { readonly type: 'ready' }
  /** Put the cursor on the component. */
  | { readonly type: 'reveal'; readonly component: string }
  /** Put the cursor on a line, counted from 1. */
  | { readonly type: 'line'; readonly file: string; readonly line: number }
  /** Draw a view, or the whole design for null. */
  | { readonly type: 'view'; readonly view: string | null }
  /** Send the detail of a flow, now and after each change. Null ends that. */
  | { readonly type: 'flow'; readonly flow: string | null }
  /** Change the line style of connections, also for later diagrams. */
  | { readonly type: 'edges'; readonly edges: Routing }
  /** Let the user choose a scenario to simulate. */
  | { readonly type: 'simulate' }
  /** Open the waterfalls of a flow. Null lets the report choose the flow. */
  | { readonly type: 'explain'; readonly flow: string | null; readonly scenario?: string | null }
  /** Change the text. The user chooses the flow of a new arrow. */
  | { readonly type: 'edit'; readonly change: DesignEdit }
  /** Let the user enter another name, and change it everywhere. */
  | { readonly type: 'rename'; readonly component: string }
  | { readonly type: 'undo' | 'redo' }
  /** Send the answer with the same id. The request before it is cancelled. */
  | { readonly type: 'whatIf'; readonly id: number; readonly request: WhatIfRequest }
  | ({ readonly type: 'writeWhatIf' } & Omit<WhatIfEditParams, 'uri'>)
  /** End the comparison with another run or with an earlier version. */
  | { readonly type: 'endComparison' }
  /** Send the details of a component, now and after each change. Null ends that. */
  | { readonly type: 'details'; readonly component: string | null }
  | { readonly type: 'palette' }
  /** Give the whole window to the panel, or restore it. */
  | { readonly type: 'present'; readonly isOn: boolean }
  /** Save an interactive page. `picture` is an SVG, and `start` the part of the stored state that selects it. */
  | { readonly type: 'share'; readonly picture: string | null; readonly start: object; readonly edges: Routing }
  /** With `embedsSource`, the user has asked for an SVG with the whole text of the design. */
  | { readonly type: 'save'; readonly format: Format | 'png'; readonly data: string; readonly embedsSource?: true | undefined };

/** A run in the results panel, a saved file or a shared page. */
export interface StoredRun {
  readonly id: string;
  /** `shop, primary_lost`. */
  readonly title: string;
  /** Counts the runs of a document in a window. A run from a file has neither a number nor a design. */
  readonly number?: number;
  readonly design?: DesignSnapshot;
  /** The file and the time of the run: `shop.arch · 17:56`. */
  readonly origin?: string;
  /** True until the search for causes has ended. */
  readonly isEarly?: boolean;
  /** URI of the document. Empty for a run from another machine. */
  readonly uri: string;
  readonly results: TitledResults;
}

/** A run that the list can show. */
export interface RunEntry {
  readonly id: string;
  /** `Run 2`, or the title of a run from a file. */
  readonly label: string;
  readonly scenario: string | null;
  readonly isSaved: boolean;
  /** Null when a verdict is open, or the run has no expectation. */
  readonly passed: boolean | null;
}

/** The messages about runs, from the extension to the list. */
export type ToResults =
  | {
      readonly type: 'running';
      /** True when the verdicts are shown, and their causes and ranges are still missing. */
      readonly isExplaining?: boolean;
      readonly scenario: string | null;
      readonly title: string;
      readonly ratio: number;
      readonly flows: readonly FlowProgress[];
      /** The titles of the flows. */ readonly titles: TitleList;
    }
  /** The first charts of the running simulation. */
  | { readonly type: 'preview'; readonly results: TitledResults }
  /** True when the design has changed since the shown run. */
  | { readonly type: 'outdated'; readonly isOutdated: boolean }
  /** The run ended without results. `error` is null when the user stopped it. */
  | { readonly type: 'ended'; readonly error: string | null }
  /** Show a run, and compare it with `base` if there is one. */
  | {
      readonly type: 'run';
      readonly run: StoredRun;
      readonly base: StoredRun | null;
      /** Other runs of the design, newest first. Their titles name their differences from `run`. */
      readonly others: readonly { readonly id: string; readonly title: string }[];
      /** The runs of this file and those from files, newest first. */
      readonly runs: readonly RunEntry[];
    };

/** The messages about runs, from the list to the extension. */
export type FromResults =
  | { readonly type: 'ready' }
  | { readonly type: 'again' }
  | { readonly type: 'full' }
  /** Repeat the shown run in full, with more replications. */
  | { readonly type: 'more' }
  | { readonly type: 'stop' }
  | { readonly type: 'save' | 'share' | 'copy' }
  /** Show a run of the current text, and simulate when there is none. */
  | { readonly type: 'simulate'; readonly scenario: string | null }
  | { readonly type: 'select'; readonly id: string }
  | { readonly type: 'rehearsal'; readonly action: RehearsalAction }
  | { readonly type: 'compare'; readonly id: string | null }
  /** Show the diagram at the moment at which the expectation with this index goes wrong. */
  | { readonly type: 'replay'; readonly expectation: number }
  /** Move the cursor to a component, or to a line of a file (the first line is 1). */
  | { readonly type: 'reveal'; readonly component: string }
  | { readonly type: 'line'; readonly file: string; readonly line: number };

/** The sizes that the search for the cheapest design may change, with their values. */
export const SIZES = 'arch/sizes';
export type SizesResult =
  | { readonly ok: true; readonly sizes: readonly { readonly id: string; readonly value: string }[] }
  | { readonly ok: false; readonly error: string };

/** Searches for the cheapest design. The request can be cancelled, and reports its progress under the id `run`. */
export const OPTIMIZE = 'arch/optimize';
export interface OptimizeParams extends DocumentParams {
  readonly run: string;
  readonly headroom: number;
  /** The ids of the sizes that stay as written. */
  readonly keep: readonly string[];
  readonly seed: number;
  /** Texts that replace those of imported files on the disk. */
  readonly unsaved: readonly { readonly uri: string; readonly text: string }[];
}
export type OptimizeResult = ({ readonly ok: true } & Optimization) | { readonly ok: false; readonly error: string };
export interface Optimization {
  readonly answer: Answer;
  /** The titles of the components and flows that have one, by their ids. */
  readonly titles: readonly (readonly [id: string, title: string])[];
  /** The flow that fails or limits the savings. Null when no expectation names one. */
  readonly flow: string | null;
  /** The text that the search started from, and its replacements for each edit and for each design of the answer. */
  readonly text: string;
  readonly edits: readonly (readonly Replacement[])[];
  readonly designs: readonly (readonly Replacement[])[];
  /** The replacements that keep the sizes of environments. They go with the edits. */
  readonly overrides: readonly Replacement[];
  /** True when the text imports other files or reads measured values from them. */
  readonly readsFiles: boolean;
}

/** Messages to and from the panel that shows the cheapest design. */
export interface ToCheapest extends Pick<Optimization, 'answer' | 'titles' | 'flow'> {
  readonly type: 'answer';
}
export type FromCheapest = { readonly type: 'ready' | 'preview' } | { readonly type: 'open'; readonly design: number };
