// The public format of a comparison. It lists its fields, so that the inner types can change.
import type { Cell, ComparedOption, CostOverLoad, OptionComparison, OptionFinding, OptionRow, RowOrder } from '../comparison.js';
import { cellsOf, type Figure } from './cells.js';
import { optionsDocument } from './document.js';

const OPTIONS_VERSION = 1;

export interface OptionsJson extends Pick<OptionComparison, 'isSized' | 'loadDifferences'> {
  /** The version of the format: 1. */
  readonly version: number;
  readonly options: readonly (Pick<ComparedOption, 'name' | 'file' | 'environment' | 'edits' | 'moreFindings'> & {
    /** The errors in the text of the option. With any, its cells are `invalid`. */
    readonly errors: readonly FindingJson[];
    /** Its most serious errors and warnings, without failing expectations and the reminders that all options have. */
    readonly findings: readonly FindingJson[];
  })[];
  /** The sentences before the table. */
  readonly preface: readonly string[];
  readonly rows: readonly RowJson[];
  /** Null without `--size`. */
  readonly costOverLoad: CostJson | null;
  /** The sentences after the table. */
  readonly assumptions: readonly string[];
}

interface FindingJson extends Omit<OptionFinding, 'advised' | 'source'> {
  readonly file: string;
  readonly line: number;
}

interface RowJson {
  readonly type: OptionRow['type'];
  /** The label of the row: an expectation as written, or the name of a metric in words. */
  readonly criterion: string;
  /** The scenario of the expectation. Only for the type `scenario`. */
  readonly scenario?: string;
  /** The flow of the row. Only for the types `latency`, `completion` and `error-budget`. */
  readonly flow?: string;
  /** By option. A `known` cell has `value` and `unit`. A load limit is a multiple of the load. */
  readonly cells: readonly (Partial<Figure> & {
    /** `invalid`: the option has errors. `not-applicable`: it lacks the flow, component, metric, fault or scenario of the row. */
    readonly state: Cell<object>['state'];
    /** The content of the cell, as the table shows it. */
    readonly text: string;
    /** The lines below `text`. */
    readonly details: readonly string[];
  })[];
  /** The ranking of the options in this row. */
  readonly order: RowOrder;
  /** The footnote of the row. Null without one. */
  readonly note: string | null;
}

interface CostJson extends Pick<CostOverLoad, 'rate' | 'cheapest'> {
  /** By option. */
  readonly curves: readonly (Pick<NonNullable<CostOverLoad['curves'][number]>, 'points' | 'isLowerBound'> | null)[];
  /** The sentences about the curves. */
  readonly notes: readonly string[];
}

export function optionsJson(comparison: OptionComparison, label: (uri: string) => string): OptionsJson {
  const { options, isSized, loadDifferences, costOverLoad } = comparison;
  const { preface, rows, notes, cost, assumptions } = optionsDocument(comparison, label);
  const placed = ({ code, severity, message, source }: OptionFinding): FindingJson => ({
    code,
    severity,
    message,
    file: label(source.file),
    line: source.start.line + 1,
  });
  return {
    version: OPTIONS_VERSION,
    options: options.map(({ name, file, environment, errors, edits, findings, moreFindings }) => ({
      name,
      file: label(file),
      environment,
      errors: errors.map(placed),
      edits,
      findings: findings.map(placed),
      moreFindings,
    })),
    isSized,
    loadDifferences,
    preface,
    rows: comparison.rows.map((row, index) => ({
      type: row.type,
      criterion: rows[index]?.criterion ?? '',
      ...('scenario' in row && { scenario: row.scenario }),
      ...('flow' in row && { flow: row.flow }),
      cells: cellsOf(row).map(({ text, details, figure }, option) => ({
        state: row.cells[option]?.state ?? 'unknown',
        text,
        details,
        ...figure,
      })),
      order: row.order,
      note: notes[(rows[index]?.note ?? 0) - 1] ?? null,
    })),
    costOverLoad: costOverLoad && {
      rate: costOverLoad.rate,
      curves: costOverLoad.curves.map((curve) => curve && { points: curve.points, isLowerBound: curve.isLowerBound }),
      cheapest: costOverLoad.cheapest,
      notes: cost?.sentences ?? [],
    },
    assumptions,
  };
}
