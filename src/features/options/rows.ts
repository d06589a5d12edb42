// The rows of a comparison: a pure join of its columns.
import { MAX_LOAD_FACTOR, type FlowBudget, type InputResponse } from '../../analysis/probe/index.js';
import { defersMore, comparedNumber } from '../../analysis/measure/index.js';
import { listed, sumBy } from '../../base/index.js';
import type { ExpectationResult } from '../../catalogue/contracts/metrics/results.js';
import { HIGHER_IS_BETTER, type Expectation } from '../../model/index.js';
import { withBudget } from '../risks/scorecard/error-budget.js';
import { rowKey, verdictIn, type Column, type FlowColumn } from './column.js';
import type {
  Cell,
  CompletionCell,
  CostCell,
  ErrorBudgetCell,
  Handicap,
  LoadLimitCell,
  MetricCell,
  OptionRow,
  VerdictCell,
} from './comparison.js';
import type { Criterion } from './criteria.js';
import { known, rowOf, type Score, type Table } from './row.js';
import { hasOwnFailure, isOpenInAll, lacksOwnPrices, lacksOwnRisks, uncountedRisks } from './shared-gaps.js';

const PENDING = { state: 'pending' } as const;
/** A bill is a rough forecast of an invoice. Two bills have the same prices, so their difference is closer. */
const PRICED = 'close';
const NOTABLE_DOLLARS = 5;
/** Seconds a year. The cells show no smaller difference. */
const NOTABLE_DOWNTIME = 6;
/** A share of the requests that can be the whole tail behind a p99. */
const NOTABLE_ERRORS = 0.01;

export function rowsOf(table: Table, criteria: readonly Criterion[]): OptionRow[] {
  const { columns } = table;
  const flows = [...new Set(columns.flatMap((column) => column?.solved.flows.map(({ flow }) => flow) ?? []))];
  const timed = new Set(criteria.map(({ scenario, expectation }) => (scenario === null ? timedFlow(expectation) : null)));
  const isDeferred = (flow: string): boolean => columns.some((column) => flowIn(column, flow)?.work.deferred.length);
  return [
    ...criteria.map((criterion) => verdictRow(table, criterion, criteria)),
    ...flows.flatMap((flow) => [
      ...(timed.has(flow) ? [] : [latencyRow(table, flow)]),
      ...(isDeferred(flow) ? [completionRow(table, flow)] : []),
    ]),
    costRow(table, criteria),
    ...(flows.length > 0 ? [loadLimitRow(table, criteria)] : []),
    ...flows.map((flow) => errorBudgetRow(table, flow)),
    {
      type: 'parts',
      cells: columns.map((column) => (column ? known({ parts: column.solved.parts }) : { state: 'invalid' })),
      order: { type: 'none' },
    },
  ];
}

function awaitsVerdicts({ columns }: Table, criteria: readonly Criterion[]): boolean {
  return columns.some(
    (column, option) => column && criteria.some(({ key, uses }) => typeof uses[option] === 'string' && !verdictIn(column, key)),
  );
}

function flowIn(column: Column | null, name: string): FlowColumn | undefined {
  return column?.solved.flows.find(({ flow }) => flow === name);
}

function timedFlow({ subjectKind, subject, metric }: Expectation): string | null {
  return subjectKind === 'flow' && /^(?:mean|p\d+|apdex)$/.test(metric) ? subject : null;
}

function withoutFlow(name: string): Cell<never> {
  return { state: 'not-applicable', lacks: { type: 'flow', name } };
}

function withoutValue({ solved }: Column): Cell<never> {
  return { state: 'unknown', reason: solved.error ?? 'the solver has no value' };
}

/** An overloaded component can reject requests, and answer the others quickly. */
function overloadAmong({ solved }: Column, callees: readonly string[]): Handicap | undefined {
  return solved.overloads.some(({ component }) => callees.includes(component)) ? 'overloaded' : undefined;
}

/** A timeout or a rejection removes the slowest requests from a time. */
function errorsHandicap({ columns }: Table, { flow, errors }: FlowColumn): Handicap | undefined {
  return columns.some((other) => (errors ?? 0) > (flowIn(other, flow)?.errors ?? 1) + NOTABLE_ERRORS) ? 'errors' : undefined;
}

function latencyHandicap(table: Table, column: Column, flow: string | null): Handicap | undefined {
  const own = flow === null ? undefined : flowIn(column, flow);
  return own && (overloadAmong(column, own.work.awaited) ?? errorsHandicap(table, own) ?? deferralHandicap(table, own));
}

function deferralHandicap({ columns }: Table, own: FlowColumn): Handicap | undefined {
  const others = columns.flatMap((other) => flowIn(other, own.flow) ?? []);
  return others.some(({ work }) => defersMore(own.work, work)) ? 'defers' : undefined;
}

function costHandicap({ columns }: Table, column: Column, criteria: readonly Criterion[]): Handicap | undefined {
  if (column.solved.overloads.length > 0) return 'overloaded';
  if (lacksOwnPrices(columns, column)) return 'unpriced';
  return hasOwnFailure(columns, column, criteria) ? 'fails' : undefined;
}

function verdictRow(table: Table, criterion: Criterion, criteria: readonly Criterion[]): OptionRow {
  const { key, expectation, scenario, uses, hasOtherEvents } = criterion;
  const { metric, comparison, text } = expectation;
  const isCost = metric === 'cost';
  const isTotalCost = isCost && expectation.subject === null && scenario === null;
  const { cells, order } = rowOf<VerdictCell>(table, {
    key,
    metric,
    hasOtherEvents,
    // A requirement on the answer is met by deferring work, too.
    tolerates: 'defers',
    isPending: isCost && awaitsVerdicts(table, criteria),
    cellOf: (column, option) => {
      const use = uses[option];
      if (use && typeof use === 'object') return { state: 'not-applicable', lacks: use };
      const result = verdictIn(column, key);
      if (result === undefined) return PENDING;
      if (typeof result === 'string') return { state: 'unknown', reason: result };
      const handicap = isCost ? costHandicap(table, column, criteria) : latencyHandicap(table, column, timedFlow(expectation));
      const budgets = scenario === null ? column.simulated?.budgets : null;
      return known({ result: withBudget(result, expectation, budgets ?? []), isBorrowed: use === 'borrowed' }, handicap);
    },
    scoreOf: ({ result }, { solved }) =>
      isTotalCost && solved.cost && solved.priceGaps.length > 0
        ? costScore(solved.cost)
        : verdictScore(result, isOpenInAll(table.columns, criterion)),
  });
  // A limit against the usual direction of its metric, such as a least utilisation, names no better value.
  const wantsMore = comparison.startsWith('>') || (comparison === '==' && expectation.limit > 0);
  const row = { text, cells, order: wantsMore === HIGHER_IS_BETTER.has(metric) ? order : ({ type: 'none' } as const) };
  return scenario === null ? { type: 'expectation', ...row } : { type: 'scenario', scenario, hasOtherEvents, ...row };
}

/** An open verdict has a reliable value only when it is too near to its limit, or when all options share its gap. */
function verdictScore(result: ExpectationResult, isGapShared: boolean): Score | null {
  const { passed, unit, accuracy = 'rough', ci = null, fitRange } = result;
  const value = result.unbounded ? Infinity : result.value;
  if (value === null || (passed === null && !isGapShared && !result.withinInterval && !result.dependsOnFit)) return null;
  return { value, unit, accuracy: unit === 'USD/mo' ? PRICED : accuracy, ci, bounds: fitRange, holds: passed };
}

/** The cost of the parts with a price. */
function costScore({ metric: { value, atLeast = 0, unit } }: CostCell): Score {
  return { value: value ?? atLeast, unit, accuracy: PRICED, ci: null };
}

function timeScore({ metric }: MetricCell, flow: FlowColumn | undefined): Score | null {
  const value = comparedNumber(metric);
  if (value === null || flow?.lacksTime || (metric.doubt && value < Infinity)) return null;
  return { value, unit: 's', accuracy: metric.accuracy, ci: null, bounds: metric.fitRange };
}

function latencyRow(table: Table, flow: string): OptionRow {
  const row = rowOf<MetricCell>(table, {
    key: rowKey('latency', flow),
    metric: 'p99',
    cellOf: (column) => {
      const own = flowIn(column, flow);
      if (!own) return withoutFlow(flow);
      return own.latency ? known({ metric: own.latency }, latencyHandicap(table, column, flow)) : withoutValue(column);
    },
    scoreOf: (cell, column) => timeScore(cell, flowIn(column, flow)),
  });
  return { type: 'latency', flow, metric: 'p99', ...row };
}

function completionRow(table: Table, flow: string): OptionRow {
  const row = rowOf<CompletionCell>(table, {
    key: rowKey('completion', flow),
    metric: 'mean',
    cellOf: (column) => {
      const own = flowIn(column, flow);
      if (!own) return withoutFlow(flow);
      const { awaited, deferred, behind, polledBy } = own.work;
      if (polledBy.length > 0)
        return { state: 'unknown', reason: `${listed(polledBy)} does the rest of the work later, and the wait for a poll is not computed` };
      return own.completion
        ? known({ metric: own.completion, behind }, overloadAmong(column, [...awaited, ...deferred]) ?? errorsHandicap(table, own))
        : withoutValue(column);
    },
    scoreOf: (cell, column) => timeScore(cell, flowIn(column, flow)),
  });
  return { type: 'completion', flow, ...row };
}

function differingCost({ columns }: Table, { solved }: Column): Pick<CostCell, 'differing'> {
  const spreads = solved.costs.map((own) => {
    const amounts = columns.flatMap((each) =>
      each ? (each.solved.costs.find(({ component }) => component === own.component)?.amount ?? 0) : [],
    );
    return { own, spread: Math.max(...amounts) - Math.min(...amounts) };
  });
  const [widest] = spreads.sort((a, b) => b.spread - a.spread);
  return widest && widest.spread >= NOTABLE_DOLLARS ? { differing: widest.own } : {};
}

function costRow(table: Table, criteria: readonly Criterion[]): OptionRow {
  const row = rowOf<CostCell>(table, {
    key: rowKey('cost'),
    metric: 'cost',
    isPending: awaitsVerdicts(table, criteria),
    cellOf: (column) =>
      column.solved.cost
        ? known({ ...column.solved.cost, ...differingCost(table, column) }, costHandicap(table, column, criteria))
        : withoutValue(column),
    scoreOf: costScore,
  });
  return { type: 'cost', ...row };
}

function loadLimitRow(table: Table, criteria: readonly Criterion[]): OptionRow {
  const openInAll = criteria.filter((each) => each.scenario === null && isOpenInAll(table.columns, each));
  const row = rowOf<LoadLimitCell>(table, {
    key: rowKey('load-limit'),
    metric: 'capacity',
    cellOf: (column) => {
      if (column.solved.error !== null || column.solved.flows.length === 0) return withoutValue(column);
      if (!column.simulated?.limit) return PENDING;
      return known(column.simulated.limit, hasOwnFailure(table.columns, column, criteria) ? 'fails' : undefined);
    },
    scoreOf: ({ limit: { load, isLowerBound, failure, unknown } }, column) => {
      const value = load ?? MAX_LOAD_FACTOR;
      const shared = openInAll.map(({ key }) => verdictIn(column, key)).map((result) => typeof result === 'object' && result.text);
      const hasOwnGap = unknown.some((text) => !shared.includes(text));
      const bounds = isLowerBound || hasOwnGap ? ([hasOwnGap ? 0 : value, failure?.load ?? null] as const) : undefined;
      return { value, unit: '1', accuracy: 'fair', ci: null, bounds };
    },
  });
  return { type: 'load-limit', ...row };
}

function errorBudgetRow(table: Table, flow: string): OptionRow {
  const hasRegions = table.columns.some((column) => flowIn(column, flow)?.lacksRegion === false);
  const row = rowOf<ErrorBudgetCell>(table, {
    key: flow,
    metric: 'downtime',
    cellOf: (column) => {
      const own = flowIn(column, flow);
      if (!own) return withoutFlow(flow);
      if (!column.simulated?.budgets) return PENDING;
      const budget = column.simulated.budgets.find((each) => each.flow === flow);
      if (!budget) return withoutValue(column);
      const uncounted = uncountedRisks(budget).length;
      const { lacksRegion } = own;
      const lacksRisks = lacksOwnRisks(table.columns, budget) || (hasRegions && lacksRegion);
      // The budget has only the failures that a request sees.
      return known(
        { budget, worst: budget.risks.find(({ secondsPerYear }) => secondsPerYear !== null) ?? null, uncounted, lacksRegion },
        lacksRisks ? 'uncounted' : (overloadAmong(column, own.work.awaited) ?? deferralHandicap(table, own)),
      );
    },
    scoreOf: ({ budget }) => {
      const value = budget.secondsPerYear;
      const ci = [value - NOTABLE_DOWNTIME / 2, value + NOTABLE_DOWNTIME / 2] as const;
      return { value, unit: 's', accuracy: 'fair', ci, sensitivity: { usual: value, responses: frequencyResponses(budget) } };
    },
  });
  return { type: 'error-budget', flow, ...row };
}

/** The typical frequency of each type of risk is a guess that all options share. The inputs only stand for the ends of its range. */
function frequencyResponses({ risks, secondsPerYear: total }: FlowBudget): InputResponse[] {
  return [...Map.groupBy(risks, ({ type }) => type)].map(([key, own]) => {
    const at = (end: 0 | 1): number => total + sumBy(own, ({ range, secondsPerYear }) => (range?.[end] ?? 0) - (secondsPerYear ?? 0));
    return {
      key,
      input: 1,
      samples: [
        [0.5, at(0)],
        [2, at(1)],
      ],
    };
  });
}
