// The comparison of options as plain data. Criteria are the rows, and a number that names an option is an index of `options`.
import type { LoadLimit, BudgetRisk, FlowBudget } from '../../analysis/probe/index.js';
import type { DesignAssumption } from '../../analysis/measure/index.js';
import type { Resource } from '../../catalogue/contracts/metrics/resource.js';
import type { DefaultValue, ExpectationResult, MetricValue } from '../../catalogue/contracts/metrics/results.js';
import type { RangedDefault } from '../../catalogue/kinds/default-values.js';
import type { Finding } from '../../model/index.js';

/** The most options of one comparison. A wider table fits no page. */
export const MAX_OPTIONS = 8;

/** It names no overall winner, because only its reader can weigh the criteria. */
export interface OptionComparison {
  readonly options: readonly ComparedOption[];
  /** False while a cell, an order or the chart is pending. */
  readonly isComplete: boolean;
  /** True when each option was sized for its load first, as with `--size`. */
  readonly isSized: boolean;
  /** Empty when all options have the same load. Otherwise it comes before the table. */
  readonly loadDifferences: readonly LoadDifference[];
  readonly rows: readonly OptionRow[];
  /** Null without sizing, and until all options have their curves. */
  readonly costOverLoad: CostOverLoad | null;
}

export interface ComparedOption {
  /** Unique among the options. */
  readonly name: string;
  /** The URI of its file. JSON has its name. */
  readonly file: string;
  /** The environment of the option. Null for the base design. */
  readonly environment: string | null;
  /** The errors of its text. With any, its cells are `invalid` and the lists below are empty. */
  readonly errors: readonly OptionFinding[];
  /** The fullest first. */
  readonly overloads: readonly Resource[];
  /** The edits of `--size`. Null without sizing. */
  readonly edits: readonly SizeEdit[] | null;
  /** The values that are marked `assumed`. */
  readonly assumed: readonly DesignAssumption[];
  /** The guesses that move a cell, with their likely ranges. A design that is too large to vary lists all its default times and sizes. */
  readonly defaults: readonly ComparedGuess[];
  /** Its most serious errors and warnings, without failing expectations and the reminders that all options have. */
  readonly findings: readonly OptionFinding[];
  /** The number of its other errors and warnings, without the reminders that all options have. */
  readonly moreFindings: number;
}

export interface ComparedGuess extends RangedDefault {
  /** The assumed value as a clause. Set when the figure need not be the value of its property, so for all but default times and sizes. */
  readonly clause?: string;
  /** The question whose answer gives the value. Absent for a default time or size. */
  readonly question?: string;
}

export type OptionFinding = Pick<Finding, 'code' | 'severity' | 'message' | 'advised' | 'source'>;

/** `from` is null for a default. */
export interface SizeEdit {
  readonly component: string;
  readonly property: string;
  readonly from: string | null;
  readonly to: string;
}

export interface LoadDifference {
  /** Null for the sum of all flows. */
  readonly flow: string | null;
  /** By option. Null for one with errors or without the flow. */
  readonly loads: readonly (OfferedLoad | null)[];
}

/** Requests per second. */
export interface OfferedLoad {
  readonly mean: number;
  readonly peak: number;
}

export type OptionRow =
  /** `text` is the expectation without `expect`. */
  | (Row<'expectation', VerdictCell> & { readonly text: string })
  /** One expectation of a scenario. `hasOtherEvents` is set when the options give that name to different faults or loads. */
  | (Row<'scenario', VerdictCell> & { readonly scenario: string; readonly text: string; readonly hasOtherEvents: boolean })
  /** The time until the answer, for a flow without an expectation on its latency. */
  | (Row<'latency', MetricCell> & { readonly flow: string; readonly metric: 'p99' })
  /** The mean time until all work of a request is done, when an option answers before that. */
  | (Row<'completion', CompletionCell> & { readonly flow: string })
  | Row<'cost', CostCell>
  | Row<'load-limit', LoadLimitCell>
  | (Row<'error-budget', ErrorBudgetCell> & { readonly flow: string })
  | Row<'parts', PartsCell>;

interface Row<Type, Value> {
  readonly type: Type;
  /** One for each option. */
  readonly cells: readonly Cell<Value>[];
  readonly order: RowOrder;
}

export type Cell<Value> =
  | ({ readonly state: 'known'; readonly handicap?: Handicap } & Value)
  | { readonly state: 'pending' }
  /** The text of the option has errors. */
  | { readonly state: 'invalid' }
  | { readonly state: 'not-applicable'; readonly lacks: Lack }
  /** Its owner has no value. `reason` is the owner's text. */
  | { readonly state: 'unknown'; readonly reason: string };

/** The thing that an option does not have. A `metric` is named as `lag(jobs)`, and a `fault` as `fail db.primary`. */
export interface Lack {
  readonly type: 'flow' | 'component' | 'metric' | 'fault' | 'scenario';
  readonly name: string;
}

/**
 * The reason why a value cannot lead its row: the option is `overloaded` or `fails` an expectation, the value lacks prices (`unpriced`) or
 * risks (`uncounted`), the option `defers` work that another one does before it answers, or its flow has more `errors`.
 * A failure, a missing price or a missing risk that all options share is no handicap.
 */
export type Handicap = 'overloaded' | 'fails' | 'unpriced' | 'uncounted' | 'defers' | 'errors';

export type RowOrder =
  /** The row is not ranked, or has fewer than two values. */
  | { readonly type: 'none' }
  | { readonly type: 'pending' }
  /** No difference exceeds the accuracy of the formulas or the noise of the simulations. */
  | { readonly type: 'same' }
  /** These options are equal, and better than the others without a handicap, over all likely ranges. */
  | {
      readonly type: 'leads';
      /** Indices of `options`. */
      readonly best: readonly number[];
    }
  /** `ahead` has the better value, and `other` passes it within the likely ranges. */
  | {
      readonly type: 'depends';
      /** An index of `options`. */
      readonly ahead: number;
      /** An index of `options`. */
      readonly other: number;
      readonly measure: ValueToMeasure;
    }
  /** `frequencies`: the order turns within the ranges of typical failure rates. `ranges`: the solver cannot vary the defaults: the design is too large, or only a simulation has the metric. */
  | { readonly type: 'open'; readonly reason: Handicap | 'loads' | 'events' | 'assumed' | 'frequencies' | 'ranges' | 'unknown' };

/** The default with the largest effect on an order. */
export interface ValueToMeasure extends DefaultValue, Pick<ComparedGuess, 'question'> {
  /** The options that have it. It varies in them together. */
  readonly options: readonly number[];
  /** The order turns at about this value. Null when it takes several defaults to turn it. */
  readonly turnsAt: number | null;
}

export interface VerdictCell {
  readonly result: ExpectationResult;
  /** True when only other options write the expectation. */
  readonly isBorrowed: boolean;
}

export interface MetricCell {
  readonly metric: MetricValue;
}

export interface CompletionCell extends MetricCell {
  /** The queues and the callees of asynchronous calls behind which work goes on. Empty when all of it precedes the answer. */
  readonly behind: readonly string[];
}

export interface ComponentCost {
  readonly component: string;
  readonly amount: number;
}

/** `metric` has US dollars a month, or `atLeast` when prices are missing. */
export interface CostCell extends MetricCell {
  /** The component with the highest cost, and its largest line of the bill. */
  readonly largest: (ComponentCost & { readonly what: string | null }) | null;
  /** Its component whose cost differs most between the options. */
  readonly differing?: ComponentCost;
  /** The components without a price. */
  readonly unpriced: readonly string[];
}

export interface LoadLimitCell {
  /** Its `breach` has the bottleneck. */
  readonly limit: LoadLimit;
  /** Requests per second of all users at the limit. Null without a limit. */
  readonly rate: number | null;
  /** False when the limit rests on formulas that a simulation could overrule. */
  readonly isConfirmed: boolean;
}

export interface ErrorBudgetCell {
  readonly budget: FlowBudget;
  readonly worst: BudgetRisk | null;
  /** The number of risks without a frequency or a run. */
  readonly uncounted: number;
  /** True when the flow runs in no region, so that the budget has no outages of zones and regions. */
  readonly lacksRegion: boolean;
}

export interface PartsCell {
  /** `machines` is null for a service without machines of its own. */
  readonly parts: readonly {
    readonly component: string;
    readonly kind: string;
    readonly machines: number | null;
    readonly drawbacks: readonly Drawback[];
  }[];
}

export type Drawback = 'self-hosted' | 'single' | 'spot' | 'early-acknowledgement' | 'at-most-once';

/** Each option is sized for each load. */
export interface CostOverLoad {
  /** Requests per second of all users at the load 1, which is the written load of the first option without errors. */
  readonly rate: number;
  /** By option. Null for one with errors. */
  readonly curves: readonly (CostCurve | null)[];
  /** The ranges of load in ascending order, each with its cheapest option. `option` is null where missing prices leave that open. */
  readonly cheapest: readonly {
    /** The lowest load of the range, as a multiple of `rate`. */
    readonly from: number;
    /** The highest load of the range, as a multiple of `rate`. */
    readonly until: number;
    readonly option: number | null;
  }[];
}

export interface CostCurve {
  /** Ascending multiples of `rate`, with US dollars a month. */
  readonly points: readonly { readonly load: number; readonly cost: number }[];
  /** True when the costs lack prices. */
  readonly isLowerBound: boolean;
  /** Set when it misses a requirement in a simulation, and so is never the cheapest. */
  readonly isExcluded?: true;
  /** A mechanism that the formulas of some costs ignore. */
  readonly ignores?: string;
  /** The first load that needs a higher `concurrency_limit`, which can be a quota of the provider. */
  readonly raisedLimit?: { readonly load: number; readonly component: string };
  /** The first load that no sizes carry, with the overloaded resource or the failing expectation. */
  readonly end: {
    readonly load: number;
    readonly bottleneck: Resource | null;
    readonly expectation: string | null;
    /** A component that kept its sizes, because its written `cost` is for those. Other sizes may carry the load. */
    readonly writtenCost?: string;
  } | null;
}
