// The one owner of the words of a comparison. Every format and the panel show this document.
import { counted, listed, shortList } from '../../../base/index.js';
import type { DesignAssumption } from '../../../analysis/measure/index.js';
import { likelyRangeText } from '../../../catalogue/contracts/metrics/value-text.js';
import { defaultValueName } from '../../../analysis/judge/index.js';
import type { ComparedOption, LoadDifference, OptionComparison, OptionRow } from '../comparison.js';
import { rateText, unquoted, type CellWords } from './cells.js';
import { costWords, type CostWords } from './cost-words.js';
import { factsOf, type OptionFacts } from './facts.js';
import { byOptions, defaultText, rowNotes } from './notes.js';
import { rowWordsOf } from './shared-words.js';

/** Its parts are in reading order. All texts are plain, so a backtick in one is the user's own. */
export interface OptionsDocument extends OptionFacts {
  readonly title: string;
  /** Facts to know before the table: different loads, files with errors, overloads and sizing. */
  readonly preface: readonly string[];
  /** One for each option and each row of the comparison. */
  readonly names: readonly string[];
  readonly rows: readonly DocumentRow[];
  /** Explains the signs that the table has. Empty without any. */
  readonly legend: string;
  /** Numbered from 1. */
  readonly notes: readonly string[];
  readonly cost: CostWords | null;
  readonly assumptions: readonly string[];
}

export interface DocumentRow extends Criterion {
  /** The text of a best cell ends with its mark. */
  readonly cells: readonly (CellWords & { readonly isBest: boolean })[];
  /** The number of its note. */
  readonly note: number | null;
}

interface Criterion {
  readonly criterion: string;
  /** True when `criterion` is an expectation as written. */
  readonly isCode: boolean;
  /** A line below it. */
  readonly detail: string | null;
}

export const ASSUMPTIONS_TITLE = 'Assumptions';
export const SHARED_FACTS_TITLE = 'All options';
const BEST = '★';

/** `label` turns the URI of a file into its name. */
export function optionsDocument(comparison: OptionComparison, label: (uri: string) => string): OptionsDocument {
  const { options, costOverLoad } = comparison;
  const names = options.map(({ name }) => name);
  const notes: string[] = [];
  const rows = comparison.rows.map((row): DocumentRow => {
    const { cells, target } = rowWordsOf(row);
    const criterion = criterionOf(row);
    const note = rowNotes(row, cells, names).join(' ');
    if (note !== '' && !notes.includes(note)) notes.push(note);
    const best = row.order.type === 'leads' ? row.order.best : [];
    return {
      ...criterion,
      ...(target !== null && { detail: `${criterion.detail ?? ''}; ${target}` }),
      cells: cells.map((cell, option) =>
        best.includes(option) ? { ...cell, text: `${cell.text} ${BEST}`, isBest: true } : { ...cell, isBest: false },
      ),
      note: note === '' ? null : notes.indexOf(note) + 1,
    };
  });
  return {
    title: 'Comparison of options',
    preface: prefaceOf(comparison, names, label),
    names,
    rows,
    legend: legendOf(rows),
    notes,
    cost: costOverLoad && costWords(costOverLoad, names),
    ...factsOf(options),
    assumptions: assumptionsOf(comparison, names),
  };
}

function criterionOf(row: OptionRow): Criterion {
  const named = (criterion: string, detail: string | null): Criterion => ({ criterion, isCode: false, detail });
  switch (row.type) {
    case 'expectation':
      return { criterion: row.text, isCode: true, detail: null };
    case 'scenario':
      return { criterion: row.text, isCode: true, detail: `in scenario ${row.scenario}` };
    case 'latency':
      return named(`Response time of ${row.flow}`, row.metric);
    case 'completion':
      return named(`Time until ${row.flow} is done`, 'mean');
    case 'cost':
      return named('Monthly cost', 'and largest item');
    case 'load-limit':
      return named('Highest load', 'and bottleneck');
    case 'error-budget':
      return named(`Yearly downtime of ${row.flow}`, 'and largest risk');
    case 'parts':
      return named('Parts to operate', null);
  }
}

function prefaceOf(
  { options, loadDifferences, isSized }: OptionComparison,
  names: readonly string[],
  label: (uri: string) => string,
): string[] {
  const errors = options.flatMap(({ name, errors: all }) =>
    all.slice(0, 1).map(({ source, message }) => {
      const place = `${label(source.file)}:${source.start.line + 1}`;
      return `${name} has ${counted(all.length, 'error')} and is not compared. ${place}: ${unquoted(message)}`;
    }),
  );
  const overloads = options.map(({ overloads: own }) => own.slice(0, 1).map(({ name }) => `${name} is overloaded`));
  return [
    ...loadDifferences.map((each) => loadSentence(each, names)),
    ...errors,
    ...byOptions(overloads, names),
    ...(isSized ? ['Each option was sized for its load before it was compared.'] : []),
  ];
}

function loadSentence({ flow, loads }: LoadDifference, names: readonly string[]): string {
  const each = loads.flatMap((load, option) => {
    if (!load) return [];
    const [mean, peak] = [rateText(load.mean), rateText(load.peak)];
    return [`${mean}${peak === mean ? '' : ` (peak ${peak})`} in ${names[option] ?? ''}`];
  });
  return `The options have different loads${flow === null ? '' : ` on ${flow}`}: ${listed(each)}.`;
}

function legendOf(rows: readonly DocumentRow[]): string {
  const cells = rows.flatMap((row) => row.cells);
  const sign = (passed: boolean | null, text: string): string[] => (cells.some(({ figure }) => figure?.passed === passed) ? [text] : []);
  return [
    ...sign(true, '✓ meets the requirement.'),
    ...sign(false, '✗ misses the requirement.'),
    ...sign(null, '? is undecided.'),
    ...(cells.some(({ isBest }) => isBest) ? [`${BEST} marks a lead that holds over the likely ranges of the assumptions.`] : []),
  ].join(' ');
}

/** One clause for each value. It names all components that have it. */
function defaultClauses({ defaults }: ComparedOption): string[] {
  const alike = Map.groupBy(defaults, ({ clause, property, value, low, high, unit }) =>
    JSON.stringify([clause === undefined ? null : property, value, low, high, unit]),
  );
  return [...alike.values()].flatMap(([first, ...others]) => {
    if (!first) return [];
    const range = first.low < first.high ? ` (likely ${likelyRangeText([first.low, first.high], first.unit ?? 's')})` : '';
    if (first.clause === undefined)
      return `${defaultText(first, first.value)}${range} for ${shortList([first, ...others].map(defaultValueName))}`;
    const likewise = others.length > 0 ? `, and likewise for ${shortList(others.map(({ component }) => component))}` : '';
    return unquoted(first.clause) + range + likewise;
  });
}

function assumptionsOf({ options, rows }: OptionComparison, names: readonly string[]): string[] {
  const assumed = options.map((option) => (option.assumed.length > 0 ? [shortList(option.assumed.map(assumedName))] : []));
  return [
    'The figures come from models, not from measurements. Costs use list prices or stated ones, without labour.',
    ...(rows.some(({ type }) => type === 'error-budget')
      ? ['Downtime counts failed requests at typical or stated failure rates, without bugs and human error.']
      : []),
    ...byOptions(options.map(defaultClauses), names, 'Typical values in'),
    ...byOptions(assumed, names, 'Unconfirmed in'),
  ];
}

function assumedName({ type, subject, property, alias = property }: DesignAssumption): string {
  if (type === 'defaults') return 'all values that are not stated';
  if (type === 'limit') return `the limit of ${subject}`;
  return alias === undefined ? subject : `${alias} of ${subject}`;
}
