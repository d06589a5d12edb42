// The parts of a calibration in words, for the terminal and for the editor.
import { counted, oneLine, shortList } from '../../../base/index.js';
import { formatQuantity, formatWithin, type Dimension } from '../../../model/index.js';
import { paragraph, section, type Block } from '../../report/document/blocks.js';
import { quoted } from '../../report/document/spans.js';
import type { Cell, Span, Tone } from '../../report/text.js';
import type { AccountedSource, Calibration, Comparison, ValueEdit } from '../calibration.js';
import { accountText, mainLoss } from './account.js';

interface Section {
  readonly heading: string;
  /** The first row has the headings of the columns. */
  readonly rows: readonly (readonly Cell[])[];
  readonly align: readonly ('left' | 'right')[];
  readonly paragraphs: readonly string[];
}

/** Without details, a table has at most this many rows. */
const MOST = { comparisons: 30, unmatched: 8 };

const MINOR: readonly Comparison['metric'][] = ['p50', 'p90', 'p95', 'errors'];

const DIMENSIONS: Readonly<Record<Comparison['unit'], Dimension>> = { s: 'duration', '1/s': 'rate', ratio: 'percent', '1': 'number' };

const MARKS: Readonly<Record<Comparison['verdict'], Span & { readonly tone: Tone }>> = {
  agrees: { text: '✓', tone: 'good', meaning: 'agrees' },
  drifted: { text: '✗', tone: 'bad', meaning: 'differs' },
  noisy: { text: '~', tone: 'detail', meaning: 'too noisy' },
  unknown: { text: '?', tone: 'warning', meaning: 'unknown' },
};

/** The verdict in one sentence. */
export function headline({ verdict, comparisons, gaps, sources }: Calibration): Span {
  const count = comparisons.filter((each) => each.verdict === verdict).length;
  const all = counted(comparisons.length, 'measured value');
  const text = (): string => {
    if (comparisons.length === 0) return `Nothing was compared: ${mainLoss(sources.flatMap(({ account }) => account ?? []))}`;
    if (verdict === 'drifted') return `${count} of ${all} ${count === 1 ? 'differs' : 'differ'} from the design beyond the noise`;
    if (verdict === 'agrees') {
      const noisy =
        count < comparisons.length
          ? `; ${comparisons.length - count} more ${comparisons.length - count === 1 ? 'is' : 'are'} too noisy to tell`
          : '';
      return `${counted(count, 'measured value')} ${count === 1 ? 'agrees' : 'agree'} with the design${noisy}`;
    }
    if (count === 0 && gaps.length > 0) return `The check is incomplete: it has ${counted(gaps.length, 'gap')}`;
    const noiseless = comparisons.filter((each) => each.verdict === 'unknown' && each.noise === null && each.unit === 's' && each.designed);
    const [widest] = noiseless.toSorted((a, b) => factorOf(b) - factorOf(a));
    if (widest && noiseless.length * 2 >= count) return `The noise is unknown, and the largest difference is ${differenceText(widest)}`;
    return count > 0 ? `${count} of ${all} cannot be judged` : 'The measurements have too much noise to show a drift';
  };
  return { text: `${MARKS[verdict].text} ${text()}`, tone: MARKS[verdict].tone };
}

/** The reason why a calibration changes no value. */
export function unchangedReason({ edits, comparisons, verdict }: Calibration): string {
  const obstacle = edits.find((each) => each.obstacle !== null);
  if (obstacle) return `${obstacle.subject}.${obstacle.property} must be set by hand`;
  if (verdict === 'drifted') return 'no value that can be fitted explains the differences';
  if (verdict === 'agrees') return 'the measurements agree with the design';
  return comparisons.find((each) => each.verdict === 'unknown')?.reason ?? 'the measurements show no difference beyond their noise';
}

function factorOf({ measured, designed }: Comparison): number {
  return Math.abs(Math.log(measured / (designed ?? measured)));
}

export function sectionsOf(calibration: Calibration, details: boolean): Section[] {
  const { headlines, sources, matches, gaps, fit, edits, notes } = calibration;
  const all: Section[] = [
    { heading: 'In the measurements', rows: [], align: [], paragraphs: headlines },
    { heading: 'Gaps', rows: [], align: [], paragraphs: gaps },
    { heading: 'Sources', rows: [], align: [], paragraphs: sources.flatMap(sourceLines) },
    {
      heading: 'Matched',
      rows: details
        ? table(
            ['Measured', 'In the design', 'By'],
            matches.map(({ measured, type, name, by }) => [measured, `${type} ${name}`, by]),
          )
        : [],
      align: [],
      paragraphs: [],
    },
    unmatchedSection(calibration, details),
    comparisonSection(calibration, details),
    { heading: 'Fit', rows: [], align: [], paragraphs: fit?.notes ?? [] },
    {
      heading: 'Edits',
      rows: table(['Value', 'Written', 'New', 'From'], edits.map(editRow)),
      align: [],
      paragraphs: edits.flatMap(({ subject, property, obstacle }) =>
        obstacle === null ? [] : `Set ${subject}.${property} yourself: ${obstacle}.`,
      ),
    },
    { heading: 'Notes', rows: [], align: [], paragraphs: notes },
    fittedSection(calibration),
  ];
  return all.filter(({ rows, paragraphs }) => rows.length + paragraphs.length > 0);
}

function table(head: readonly string[], rows: readonly (readonly Cell[])[]): Section['rows'] {
  return rows.length === 0 ? [] : [head, ...rows];
}

export function sectionBlock({ heading, rows, align, paragraphs }: Section): Block {
  const [head = [], ...body] = rows.map((row) => row.map((cell) => (typeof cell === 'string' ? quoted(cell) : cell)));
  return section(heading, [{ type: 'table', head, align, rows: body }, ...paragraphs.map((text) => paragraph(quoted(oneLine(text))))]);
}

export function sourceLines({ source, format, load, date, periods, account, notes }: AccountedSource): string[] {
  const facts = [format, load === 'test' ? 'a load test' : 'production', counted(periods, 'period'), date ?? []].flat();
  return [
    `${source}: ${facts.join(', ')}`,
    ...(account ? [`- ${accountText(account)}.`] : []),
    ...notes.map(({ message }) => `- ${message}`),
  ];
}

function unmatchedSection({ unmatched, unmeasured }: Calibration, details: boolean): Section {
  const shown = details ? unmatched : unmatched.slice(0, MOST.unmatched);
  return {
    heading: 'Not matched',
    rows: table(
      ['Measured', 'Share', 'To match it'],
      shown.map(({ name, share, advice }) => [name, share === null ? '' : formatQuantity(share, 'percent', 2), advice]),
    ),
    align: ['left', 'right'],
    paragraphs: [
      ...(shown.length < unmatched.length ? [`More in the details: ${unmatched.length - shown.length}.`] : []),
      ...(unmeasured.length > 0 ? [`Flows without measurements: ${shortList(unmeasured, details ? Infinity : 10)}.`] : []),
    ],
  };
}

function comparisonSection({ comparisons }: Calibration, details: boolean): Section {
  const kept = new Set(details ? comparisons : byImportance(telling(comparisons)).slice(0, MOST.comparisons));
  const bySubject = Map.groupBy(comparisons, ({ source, subject, load }) => JSON.stringify([source, load && subject]));
  const shown = [...bySubject.values()].flat().filter((each) => kept.has(each));
  // A reason that many rows share is printed once.
  const reasons = shown.flatMap(({ verdict, reason, metric }) =>
    verdict === 'unknown' && reason !== null && metric !== 'call' ? reason : [],
  );
  const [common] =
    [...Map.groupBy(reasons, (reason) => reason).values()].sort((a, b) => b.length - a.length).find(({ length }) => length > 2) ?? [];
  const remarkOf = ({ reason }: Comparison): string => (reason === null || reason === common ? '' : reason);
  const columns: readonly (readonly [heading: string, align: 'left' | 'right', cell: (each: Comparison) => Cell, isShown?: boolean])[] = [
    ['Subject', 'left', ({ subject, verdict }) => [MARKS[verdict], { text: ` ${subject}`, tone: 'name' }]],
    ['Load', 'right', loadText, shown.some(({ load }) => load)],
    ['Metric', 'left', ({ metric }) => metric.replace('_', ' ')],
    ['Measured', 'right', measuredText],
    ['Designed', 'right', designedText],
    ['Difference', 'right', differenceText],
    ['Fitted', 'right', (each) => (each.fitted === undefined ? '' : valueText(each.fitted, each)), shown.some((each) => 'fitted' in each)],
    ['Source', 'left', ({ source }) => source, new Set(shown.map(({ source }) => source)).size > 1],
    ['Remark', 'left', remarkOf, shown.some((each) => remarkOf(each) !== '')],
  ];
  const used = columns.filter(([, , , isShown = true]) => isShown);
  const hidden = comparisons.filter((each) => !kept.has(each));
  const marks = [...Map.groupBy(hidden, ({ verdict }) => MARKS[verdict].text)].map(([mark, { length }]) => `${length} ${mark}`);
  return {
    heading: 'Measured against designed',
    rows: table(
      used.map(([heading]) => heading),
      shown.map((each) => used.map(([, , cell]) => cell(each))),
    ),
    align: used.map(([, align]) => align),
    paragraphs: [
      ...(shown.some(({ verdict }) => verdict === 'noisy') ? ['~ means that the noise could hide half or twice the designed value.'] : []),
      ...(common === undefined ? [] : [`? ${reasons.every((each) => each === common) ? '' : 'without a remark '}means that ${common}.`]),
      ...(hidden.length > 0 ? [`More in the details: ${marks.join(', ')}.`] : []),
    ],
  };
}

/** Each flow at its highest load, after the fit. */
function fittedSection({ comparisons, matches }: Calibration): Section {
  const components = new Set(matches.flatMap(({ type, name }) => (type === 'component' ? name : [])));
  const fitted = comparisons.filter((each) => each.fitted !== undefined && !components.has(each.subject));
  const metrics = (['errors', 'mean', 'p99'] as const).filter((metric) => fitted.some((each) => each.metric === metric));
  const rows = [...Map.groupBy(fitted, ({ subject }) => subject)].flatMap(([subject, own]) => {
    const highest = own.reduce((a, b) => ((b.load?.value ?? 0) > (a.load?.value ?? 0) ? b : a));
    const cells = metrics.map((metric) => {
      const pair = own.find((each) => each.metric === metric && loadText(each) === loadText(highest));
      return pair ? `${valueText(pair.measured, pair)} → ${valueText(pair.fitted ?? null, pair)}` : '';
    });
    return cells.some(Boolean) ? [[subject, loadText(highest), ...cells]] : [];
  });
  const head = ['Flow', 'Load', ...metrics];
  return {
    heading: 'Measured → fitted',
    rows: table(head, rows),
    align: head.map((_, index) => (index === 0 ? 'left' : 'right')),
    paragraphs: [],
  };
}

/** Leaves out the minor metrics of a subject, unless they are its only ones or have a verdict of their own. */
function telling(comparisons: readonly Comparison[]): Comparison[] {
  return [...Map.groupBy(comparisons, ({ source, subject, load }) => JSON.stringify([source, subject, load])).values()].flatMap((own) => {
    const major = own.filter(({ metric, measured }) => !MINOR.includes(metric) || (metric === 'errors' && measured >= 0.01));
    const isTold = ({ verdict, unit }: Comparison): boolean =>
      major.some(
        (each) => each.unit === 's' && (verdict === 'agrees' || verdict === 'noisy' || (unit === 's' && each.verdict === verdict)),
      );
    return own.filter((each) => major.includes(each) || !isTold(each));
  });
}

/** Values of a whole source come first, then drifts, and among them the mean and p99 at the highest loads. */
export function byImportance(comparisons: readonly Comparison[]): Comparison[] {
  const rank = ({ verdict, load, metric }: Comparison): number =>
    (verdict === 'agrees' ? 10 : verdict === 'noisy' ? 11 : verdict === 'unknown' ? 5 : 0) +
    (load === null ? 0 : MINOR.includes(metric) ? 4 : 1);
  return comparisons.toSorted((a, b) => rank(a) - rank(b) || (b.load?.value ?? 0) - (a.load?.value ?? 0));
}

export function loadText({ load }: Comparison): string {
  if (!load) return '';
  const amount = load.unit === 'rate' ? formatQuantity(load.value, 'rate', 3) : counted(load.value, 'user');
  return [amount, ...Object.entries(load.settings ?? {}).map((setting) => setting.join(' '))].join(', ');
}

function valueText(value: number | null, { unit, metric }: Comparison): string {
  if (metric === 'call') return value === 1 ? 'yes' : 'no';
  // The solver gives rare failures such as 1e-12.
  return value === null ? '–' : formatQuantity(unit === 'ratio' && value < 1e-6 ? 0 : value, DIMENSIONS[unit], 3);
}

export function measuredText(comparison: Comparison): string {
  const { measured, noise, unit } = comparison;
  return noise === null || noise < 1e-9 ? valueText(measured, comparison) : formatWithin(measured, noise, DIMENSIONS[unit]).join(' ± ');
}

export function designedText(comparison: Comparison): string {
  return comparison.unbounded ? 'infinite' : valueText(comparison.designed, comparison);
}

/** The measured value relative to the designed one. Shares differ by percentage points. */
function differenceText({ measured, designed, unit }: Comparison): string {
  if (designed === null || unit === '1' || (designed === 0 && unit !== 'ratio')) return '';
  if (unit !== 'ratio' && measured >= 3 * designed) return formatQuantity(measured / designed, 'factor', 2);
  const difference = unit === 'ratio' ? Number((100 * (measured - designed)).toFixed(1)) : Math.round(100 * (measured / designed - 1));
  return `${difference > 0 ? '+' : ''}${difference}${unit === 'ratio' ? ' pp' : '%'}`;
}

function editRow({ subject, property, before, after, evidence, obstacle }: ValueEdit): Cell[] {
  return [
    { text: `${subject}.${property}`, tone: obstacle === null ? 'name' : 'warning' },
    before === null ? '–' : oneLine(before).replace(/(?<=^.{59}).{2,}/, '…'),
    after || 'removed',
    evidence,
  ];
}
