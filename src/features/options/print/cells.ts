// The words of the cells of a comparison.
import { saturationOf } from '../../../catalogue/contracts/metrics/resource.js';
import { MAX_LOAD_FACTOR } from '../../../analysis/probe/index.js';
import { minutesText, riskName } from '../../../analysis/measure/index.js';
import { counted, shortList } from '../../../base/index.js';
import type { MetricValue, BaseUnit } from '../../../catalogue/contracts/metrics/results.js';
import { likelyRangeText } from '../../../catalogue/contracts/metrics/value-text.js';
import {
  hasValueToShow,
  OMITTED_FACT_TYPES,
  omittedFactText,
  qualifiedSentence,
  verdictRemarks,
  verdictSentence,
  verdictWording,
} from '../../../analysis/judge/index.js';
import { formatDollars, formatQuantity } from '../../../model/index.js';
import { breachText } from '../../report/limit-text.js';
import { mark, measuredBriefly, expectationValueText, toneOf } from '../../report/metric-text.js';
import { sentenceText } from '../../report/titles.js';
import { isOverspent, objectiveText } from '../../risks/scorecard/error-budget.js';
import type {
  Cell,
  CompletionCell,
  CostCell,
  Drawback,
  ErrorBudgetCell,
  Handicap,
  Lack,
  LoadLimitCell,
  OptionRow,
  PartsCell,
  VerdictCell,
} from '../comparison.js';

/** All texts are plain. The printer of a format escapes them. */
export interface CellWords {
  readonly text: string;
  /** Short lines below the text. */
  readonly details: readonly string[];
  readonly tone?: 'good' | 'warning' | 'bad' | 'detail';
  /** The `details` that qualify the value. One that all options share moves into the note of the row. */
  readonly caveats?: readonly string[];
  /** The one of the `details` that has the limit of the value. When all options share it, it moves to the name of the row. */
  readonly target?: string;
  /** Clauses that are too long for the cell, and go into a note. */
  readonly remarks?: readonly string[];
  /** The number behind the text, for programs. */
  readonly figure?: Figure;
}

export interface Figure extends Pick<MetricValue, 'value' | 'unbounded' | 'atLeast' | 'likely'> {
  readonly unit: BaseUnit;
  /** The verdict on an expectation. Null when it is not known. Absent in other rows. */
  readonly passed?: boolean | null | undefined;
}

export function cellsOf(row: OptionRow): CellWords[] {
  switch (row.type) {
    case 'expectation':
    case 'scenario':
      return row.cells.map((cell) => wordsOf(cell, verdictWords));
    case 'latency':
      return row.cells.map((cell) => wordsOf(cell, ({ metric }) => metricWords(metric)));
    case 'completion':
      return row.cells.map((cell) => wordsOf(cell, completionWords));
    case 'cost':
      return row.cells.map((cell) => wordsOf(cell, costWords));
    case 'load-limit':
      return row.cells.map((cell) => wordsOf(cell, limitWords));
    case 'error-budget':
      return row.cells.map((cell) => wordsOf(cell, budgetWords));
    case 'parts':
      return row.cells.map((cell) => wordsOf(cell, partsWords));
  }
}

/** Removes the backticks from a sentence of the program. */
export function unquoted(sentence: string): string {
  return sentenceText(undefined, sentence);
}

export function rateText(perSecond: number): string {
  return formatQuantity(perSecond, 'rate', 3);
}

/** The cell of a cost names its missing prices itself. */
const HANDICAPS: Readonly<Record<Handicap, readonly string[]>> = {
  overloaded: ['while overloaded'],
  fails: ['misses a requirement'],
  defers: ['without background work'],
  errors: ['more requests fail'],
  unpriced: [],
  uncounted: ['not all risks counted'],
};

function wordsOf<Value>(cell: Cell<Value>, known: (value: Value) => CellWords): CellWords {
  switch (cell.state) {
    case 'known': {
      const words = known(cell);
      return cell.handicap && words.tone !== 'bad' ? withCaveats(words, HANDICAPS[cell.handicap]) : words;
    }
    case 'pending':
      return { text: '…', details: [], tone: 'detail' };
    case 'invalid':
      return { text: 'has errors', details: [], tone: 'detail' };
    case 'not-applicable':
      return { text: 'does not apply', details: [lackText(cell.lacks)], tone: 'detail' };
    case 'unknown':
      return { text: 'not known', details: [], tone: 'warning', remarks: [unquoted(cell.reason)] };
  }
}

function withCaveats(words: CellWords, caveats: readonly string[]): CellWords {
  return { ...words, details: [...words.details, ...caveats], caveats: [...(words.caveats ?? []), ...caveats] };
}

function lackText({ type, name }: Lack): string {
  if (type === 'fault') return `cannot ${name}`;
  return type === 'flow' || type === 'scenario' ? `has no ${type} ${name}` : `has no ${name}`;
}

function figureOf({ value, unit, unbounded, atLeast, likely, passed }: Figure): Figure {
  return {
    value,
    unit,
    ...(unbounded && { unbounded }),
    ...(atLeast !== undefined && { atLeast }),
    ...(likely && { likely }),
    passed,
  };
}

/** A range whose ends round to one number says nothing. */
function likelyLines({ likely, unit }: Figure): string[] {
  if (!likely) return [];
  const range = likelyRangeText(likely, unit);
  return range === likelyRangeText([likely[0], likely[0]], unit) ? [] : [`likely ${range}`];
}

function verdictWords({ result }: VerdictCell): CellWords {
  const { passed } = result;
  // The cell has the range, and the reader of a document needs no advice on exports or on the language.
  const remarks =
    passed === null ? [...openRemarks(result), ...verdictRemarks(result, ['scope'])] : verdictWording(result, ['scope', 'faults']).details;
  const condition = qualifiedSentence(result);
  const omissions = OMITTED_FACT_TYPES.flatMap((omission) => omittedFactText(result, omission) ?? []);
  const words: CellWords = {
    text: `${mark(result)} ${hasValueToShow(result) ? expectationValueText(result) : passed === null ? 'not known' : passed ? 'holds' : 'fails'}`,
    details: likelyLines(result),
    tone: toneOf(result),
    remarks: [...omissions, ...remarks].map(unquoted),
    figure: figureOf(result),
  };
  return withCaveats(words, condition === null ? [] : [unquoted(condition)]);
}

/** The sentence that all views show for an open verdict. */
function openRemarks(result: VerdictCell['result']): string[] {
  return result.reason === null ? [] : [verdictSentence(result)];
}

function metricWords(metric: MetricValue): CellWords {
  if (metric.value === null && metric.lacks === 'simulation' && metric.atLeast === undefined)
    return { text: 'not known', details: [], tone: 'warning', remarks: ['no formula gives the value'], figure: figureOf(metric) };
  const { value, half } = measuredBriefly(metric);
  return {
    text: half === null ? value : `${value} ± ${half}`,
    details: likelyLines(metric),
    ...(metric.ignores !== undefined && { remarks: [`the value ignores ${unquoted(metric.ignores)}`] }),
    figure: figureOf(metric),
  };
}

function completionWords({ metric, behind }: CompletionCell): CellWords {
  const words = metricWords(metric);
  return behind.length === 0 ? words : { ...words, details: [...words.details, `through ${shortList(behind, 2)}`] };
}

function costWords({ metric, largest, differing, unpriced }: CostCell): CellWords {
  const words = metricWords(metric);
  const itemised: CellWords = {
    ...words,
    details: [
      ...words.details,
      ...(largest ? [`${largest.component}: ${formatDollars(largest.amount)}`] : []),
      ...(differing && differing.component !== largest?.component ? [`${differing.component}: ${formatDollars(differing.amount)}`] : []),
    ],
  };
  return withCaveats(itemised, unpriced.length > 0 ? [`no price for ${shortList(unpriced, 2)}`] : []);
}

function limitWords({ limit, rate, isConfirmed }: LoadLimitCell): CellWords {
  const { load, isLowerBound } = limit;
  if (load === null)
    return {
      text: `over ${MAX_LOAD_FACTOR.toLocaleString('en-US')}× the load`,
      details: [],
      figure: { value: null, unit: '1', atLeast: MAX_LOAD_FACTOR },
    };
  const prefix = isLowerBound ? 'at least ' : isConfirmed ? '' : 'about ';
  const factor = factorText(load);
  return {
    text: prefix + (rate === null ? `${factor} the load` : `${rateText(rate)} (${factor})`),
    details: bottleneckLines(limit),
    ...(load < 1 && !isLowerBound && { tone: 'bad' }),
    figure: isLowerBound ? { value: null, unit: '1', atLeast: load } : { value: load, unit: '1' },
  };
}

/** The resource is the one at the printed load. Another one can fill up at the upper end of a range. */
function bottleneckLines({ isLowerBound, breach, failure }: LoadLimitCell['limit']): string[] {
  if (!isLowerBound) return failure ? [failure.bottleneck?.name ?? unquoted(breachText(failure)), ...excessWords(failure)] : [];
  return [...(breach?.bottleneck ? [breach.bottleneck.name] : []), ...(failure ? [`the limit is below ${factorText(failure.load)}`] : [])];
}

/** A fallback, or an expectation that allows errors, lets a load exceed a rate limit. */
function excessWords({ bottleneck }: NonNullable<LoadLimitCell['limit']['failure']>): string[] {
  const excess = bottleneck?.type === 'rate limit' ? saturationOf(bottleneck) : 0;
  return excess > 2 ? [`which gets ${factorText(excess)} its limit by then`] : [];
}

/** A limit just below the load must not round to it. */
function factorText(load: number): string {
  return `${Number(load.toPrecision(Math.abs(load - 1) < 0.05 ? 3 : 2)).toLocaleString('en-US')}×`;
}

/** Below this, the minutes of a year are too many to read. */
const LOW_AVAILABILITY = 0.9;

function budgetWords({ budget, worst, uncounted, lacksRegion }: ErrorBudgetCell): CellWords {
  const { objective, secondsPerYear, range, risks, ceiling } = budget;
  const figure: Figure = { value: secondsPerYear, unit: 's', likely: range };
  if (worst?.type === 'steady' && ceiling < LOW_AVAILABILITY)
    return { text: `${formatQuantity(1 - ceiling, 'percent', 2)} of the year`, details: [riskName(worst)], tone: 'bad', figure };
  const missing = risks.filter((risk) => risk.secondsPerYear === null).map((risk) => riskName(risk));
  const remark =
    missing.length > 0 ? `the downtime leaves out ${shortList(missing, 3)}` : 'some outages are estimated without a simulation';
  const [low, high] = [minutesText(range[0]), minutesText(range[1])];
  const allowed = objective && `${objectiveText(objective)} allows ${minutesText(objective.allowedSeconds)}`;
  const words: CellWords = {
    text: lacksRegion && worst === null ? 'none from lost machines' : minutesText(secondsPerYear),
    ...(isOverspent(budget) && { tone: 'warning' }),
    details: [
      ...(allowed ? [isOverspent(budget) ? `too much: ${allowed}` : allowed] : []),
      ...(low === high ? [] : [`likely ${low.replace(' min', '')} to ${high}`]),
      ...(worst ? [worst.type === 'zone' || worst.type === 'region' ? `${worst.type} outage` : riskName(worst)] : []),
    ],
    ...(allowed && !isOverspent(budget) && { target: allowed }),
    ...(uncounted > 0 && { remarks: [remark] }),
    figure,
  };
  return withCaveats(words, lacksRegion ? ['without zone and region outages'] : []);
}

const DRAWBACKS: Readonly<Record<Drawback, (names: string) => string>> = {
  'self-hosted': (names) => `the team operates ${names} itself`,
  single: (names) => `there is only one instance of ${names}`,
  spot: (names) => `the provider can interrupt the Spot instances of ${names}`,
  'early-acknowledgement': (names) => `a failover of ${names} can lose accepted messages`,
  'at-most-once': (names) => `a message of ${names} is lost when its consumer fails`,
};

function partsWords({ parts }: PartsCell): CellWords {
  const machines = Math.round(parts.reduce((sum, part) => sum + (part.machines ?? 0), 0));
  const all = parts.flatMap(({ component, drawbacks }) => drawbacks.map((drawback) => ({ component, drawback })));
  const remarks = [...Map.groupBy(all, ({ drawback }) => drawback)].map(([drawback, own]) =>
    DRAWBACKS[drawback](
      shortList(
        own.map(({ component }) => component),
        3,
      ),
    ),
  );
  return {
    remarks,
    text: String(parts.length),
    details: [machines === 0 ? 'no instances' : counted(machines, 'instance')],
    figure: { value: parts.length, unit: '1' },
  };
}
