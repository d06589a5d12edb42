// The default text of a report, which fits one screen. Its start is printed while the trials run, so no later result changes a line.
import { expectationCountText } from '../../../../analysis/judge/index.js';
import { counted, isDeepEqual, listed, sumBy } from '../../../../base/index.js';
import { withVariant } from '../../../../model/index.js';
import { priceText } from '../../../fixes/record/price-text.js';
import { fixEffectLabel } from '../../../fixes/record/wording.js';
import { list, paragraph, section, title, type Block } from '../../../report/document/blocks.js';
import { coded, marked } from '../../../report/document/spans.js';
import { documentLines } from '../../../report/document/terminal.js';
import type { TextFormat } from '../../../report/text.js';
import type { Scorecard } from '../card.js';
import { fixTargetOf } from '../fix-targets.js';
import { codeNames, sentencesOf } from '../rows/cell-words.js';
import { isFullStorage, type RankedRisk } from '../rows/ranked-risk.js';
import { gapNotes } from '../wording.js';
import { headlineSpans, tableHeading } from './blocks.js';
import { reportView } from './index.js';
import type { NumberedRisk, ReportView, ViewLine, ViewSection } from './report-view.js';
import { otherExpectationsOf } from './row-text.js';
import { foldedText, joinedRows, limitsText, shortTable } from './short-table.js';
import { legendOf } from './table-view.js';

const SCREEN = { lines: 40, columns: 100 };
/** The lines of the fixes, of the first section, and of its rows that need no run. */
const ROOM = { fixes: 4, first: 11, solved: 6 };
/** The characters of two lines of a row. A question and a spread get three, and a scenario four, because their point comes last. */
const LENGTHS = { usual: 184, long: 276, scenario: 368 };
/** The rows that a section keeps while another one has more than its own number. */
const LEAST_ROWS: Readonly<Partial<Record<ViewSection['id'], number>>> = { data: 2, faults: 5, spreads: 2, questions: 2 };
const FIXED_ROWS = 3;

function heightOf(blocks: readonly Block[]): number {
  return sumBy(blocks, (block) => documentLines([block], { width: SCREEN.columns }).length);
}

/** The first sentences of a text that fit some characters, and at least one. A question keeps the sentence after it. */
function startOf(text: string, length: number): string {
  const sentences = sentencesOf(text);
  const starts = sentences.map((_, at) => sentences.slice(0, at + 1).join(' '));
  return starts.findLast((start) => start.replaceAll('`', '').length <= length) ?? starts[0] ?? '';
}

function numbered(lines: readonly ViewLine[]): Block {
  const lengthOf = ({ question, section: id, scenarios }: RankedRisk): number =>
    question || id === 'spreads' ? LENGTHS.long : scenarios.length > 0 ? LENGTHS.scenario : LENGTHS.usual;
  // A shortened spread keeps its last sentence when that names a guess.
  const textOf = ({ text, row }: ViewLine): string => {
    const mark = row.section === 'spreads' && row.guess !== undefined ? ` ${row.guess}.` : '';
    return `${startOf(text.replace(mark, ''), lengthOf(row) - mark.length)}${mark}`;
  };
  return { type: 'numbered', items: lines.map((line) => ({ number: line.number, lines: [coded(textOf(line))] })) };
}

function rowsText(some: readonly Pick<NumberedRisk, 'number'>[]): string {
  return `${some.length > 1 ? 'rows' : 'row'} ${listed(some.map(({ number }) => String(number)))}`;
}

function notes(texts: readonly string[]): Block {
  return list('notes', texts.filter(Boolean).map(coded));
}

/** True for a row from the rules or the formulas. */
function isSolved({ row }: NumberedRisk): boolean {
  return row.id.startsWith('finding/') || (isFullStorage(row) && row.id.startsWith('full-storage/'));
}

/** The first lines that fit some room together with `before`. There is always room for one. */
function fitting(before: readonly ViewLine[], lines: readonly ViewLine[], room: number): ViewLine[] {
  const over = lines.findIndex((_, at) => at > 0 && heightOf([section('', [numbered([...before, ...lines.slice(0, at + 1)])])]) > room);
  return [...before, ...lines.slice(0, over < 0 ? undefined : over)];
}

function firstSection({ title: heading, lines, notes: own, isPending }: ViewSection): { block: Block; shown: ViewLine[] } {
  const solved = fitting([], lines.filter(isSolved), ROOM.solved);
  if (isPending) return { block: section(heading, [numbered(solved)]), shown: solved };
  // Further rows come before the cause of a scenario.
  const measured = lines.flatMap((line) =>
    isSolved(line) ? [] : lines.length > 2 ? { ...line, text: startOf(line.text, LENGTHS.usual) } : line,
  );
  const shown = fitting(solved, measured, ROOM.first - 1);
  const broken = shown.flatMap(({ number, row }) => {
    const others = otherExpectationsOf(row);
    return others.length > 0 ? `Row ${number} breaks ${codeNames(others)}.` : [];
  });
  const more = lines.length > shown.length ? [`--details has ${counted(lines.length - shown.length, 'more row')} of this section.`] : [];
  return {
    block: section(heading, [numbered(shown), notes([startOf(broken.join(' '), LENGTHS.usual), [...more, ...own].join(' ')])]),
    shown,
  };
}

/** A later section with some of its rows. */
interface Part {
  readonly least: number;
  /** The rows in the order in which they get room. */
  readonly rows: readonly NumberedRisk[];
  readonly blockWith: (count: number) => Block;
}

function partOf({ id, title: heading, table, lines, notes: own }: ViewSection): Part {
  const least = LEAST_ROWS[id] ?? 1;
  if (!table) {
    const blockWith = (count: number): Block =>
      section(tableHeading(heading, count < lines.length ? `${count} of ${lines.length}` : ''), [numbered(lines.slice(0, count))]);
    return { least, rows: lines, blockWith };
  }
  const joined = joinedRows(table);
  const hasGaps = table.rows.some(({ risk, trial }) => !risk && trial.cells.some(({ outcome }) => outcome === 'not-measured'));
  const lasting = joined.filter(([{ cells }]) => cells.some(({ grade }) => grade === 'bad'));
  const reasons = lasting.flat().flatMap(({ risk, isExplained }): ViewLine | [] => {
    const { cause = null, reserve } = risk?.row ?? {};
    const text = cause ?? (reserve === undefined ? null : `${reserve}.`);
    return risk && text !== null && !isExplained ? { ...risk, text, others: [], detail: '' } : [];
  });
  const items = [...lasting, ...lines, ...joined.slice(lasting.length), ...reasons];
  const blockWith = (count: number): Block => {
    const shown = joined.filter((each) => items.indexOf(each) < count);
    const shownLines = lines.filter((each) => items.indexOf(each) < count);
    const more = shownLines.length < lines.length ? ` --details has ${counted(lines.length - shownLines.length, 'more row')}.` : '';
    const length =
      (joined.length === 0 && hasGaps ? 3 : shown.length < joined.length || hasGaps ? 2 : 1) * (SCREEN.columns - 6) - more.length;
    const folded = `${foldedText(table, shown, length)}${more}`.trim();
    const legend = legendOf([...shown.flat(), ...(folded.includes('?') ? table.unharmed : [])]);
    const grid = shown.length > 0 ? [shortTable(table, shown, SCREEN.columns)] : [];
    const causes = reasons.flatMap((each) =>
      items.indexOf(each) < count ? `Row ${each.number}: ${startOf(each.text, LENGTHS.usual)}` : [],
    );
    const risks = shown.flatMap((same) => same.flatMap(({ risk }) => risk ?? [])).sort((a, b) => a.number - b.number);
    const guesses = [...Map.groupBy(risks, ({ row }) => row.guess)].map(([guess, same]) =>
      guess ? `? in ${rowsText(same)}: ${guess}.` : '',
    );
    return section(tableHeading(heading, legend), [
      ...grid,
      numbered(shownLines),
      notes([...causes, ...guesses, folded, limitsText(table), ...own.slice(0, 1)]),
    ]);
  };
  return { least, rows: items.flatMap((item) => ('row' in item ? item : (item[0].risk ?? []))), blockWith };
}

function closingOf(card: Scorecard, { headline, sections }: ReportView): Block[] {
  const { table } = card;
  const expectations = [card, ...card.scenarios].flatMap((each) => each.expectations);
  const verdicts = expectations.length > 0 ? `${expectationCountText(expectations)}. ` : '';
  const trials = table ? `${table.rows.length > 1 ? 'all ' : ''}${counted(table.rows.length, 'trial')}, ` : '';
  return [
    // The line of the assumptions needs the whole width.
    ...(sections.find(({ id }) => id === 'questions')?.notes ?? []).map((text) => paragraph(text)),
    notes(gapNotes(card).slice(0, 2)),
    // Any other headline repeats the sections.
    ...(headline.grade === 'good' || headline.grade === 'unrated' ? [paragraph(headlineSpans(headline))] : []),
    paragraph({ text: `${verdicts}--details adds ${trials}causes, advice and metrics.`, tone: 'detail' }),
  ];
}

interface Layout {
  /** The groups of blocks that an empty line separates. */
  readonly groups: readonly (readonly Block[])[];
  /** The first shown row of each section. */
  readonly leads: readonly (readonly NumberedRisk[])[];
}

function layoutOf(card: Scorecard): Layout {
  const view = reportView(card);
  const [faultless, ...others] = view.sections.filter(({ id }) => id !== 'advice');
  const first = faultless && firstSection(faultless);
  const start = [title(`${withVariant(card.architecture, card)}: risks`), ...(first ? [first.block] : [])];
  if (card.pending) return { groups: [start], leads: [] };
  const closing = closingOf(card, view);
  const room = SCREEN.lines - ROOM.fixes - heightOf([...start, ...closing]);
  const parts = others.map(partOf).map((part) => {
    const count = Math.min(part.rows.length, room);
    return { ...part, count, block: part.blockWith(count) };
  });
  const height = (): number => heightOf(parts.map(({ block }) => block));
  const isSpaced = height() + parts.length + 2 <= room;
  while (height() > room) {
    const [longest] = parts.filter(({ count }) => count > 1).sort((a, b) => b.count / b.least - a.count / a.least);
    if (!longest) break;
    longest.block = longest.blockWith(--longest.count);
  }
  const blocks = parts.map(({ block }) => block);
  return {
    groups: isSpaced ? [start, ...blocks.map((block) => [block]), closing] : [[...start, ...blocks, ...closing]],
    leads: [first?.shown ?? [], ...parts.map(({ rows, count }) => rows.slice(0, count))],
  };
}

function linesOfGroups(groups: Layout['groups'], format: TextFormat): string[] {
  const width = Math.min(format.width ?? Infinity, SCREEN.columns);
  return groups
    .map((blocks) => blocks.flatMap((block) => documentLines([block], { ...format, width })))
    .filter(({ length }) => length > 0)
    .flatMap((lines, at) => (at === 0 ? lines : ['', ...lines]));
}

/** The lines before the fixes. While the card is pending, they are the start of those of the finished card. */
export function sectionLines(card: Scorecard, format: TextFormat = {}): string[] {
  return linesOfGroups(layoutOf(card).groups, format);
}

/** The rows whose fixes end the text: the first of each section in turn. A loss from which the design recovers comes last. */
export function firstFixRows(card: Scorecard): NumberedRisk[] {
  const all = layoutOf(card).leads.map((rows) =>
    rows.filter(
      ({ row }, at) => rows.findIndex((each) => each.row === row) === at && row.section !== 'questions' && fixTargetOf(card, row) !== null,
    ),
  );
  const isMinor = ({ row }: NumberedRisk): boolean => row.priority === 'low';
  const serious = all.map((rows) => rows.filter((each) => !isMinor(each)));
  const turns = Array.from({ length: FIXED_ROWS }, (_, turn) => serious.flatMap((rows) => rows[turn] ?? []));
  const chosen = [...turns.flat(), ...all.flat().filter(isMinor).slice(0, 1)];
  return chosen.slice(0, Math.max(FIXED_ROWS, turns[0]?.length ?? 0)).sort((a, b) => a.number - b.number);
}

/** The first of the `earlier` rows whose fix makes the same edit. */
function rowWithSameEdit({ row: { fix } }: NumberedRisk, earlier: readonly NumberedRisk[]): NumberedRisk | undefined {
  if (!fix || fix.replacements.length === 0) return undefined;
  return earlier.find(({ row }) => row.fix?.isTested && isDeepEqual(row.fix.replacements, fix.replacements));
}

/**
 * The forms of a fix, the longest first. Each keeps its label, its price and the notice of its remarks. An edit that the row `same` has
 * too is paid once, so it names that row and has no price.
 */
function fixForms({ number, row: { fix } }: NumberedRisk, same: NumberedRisk | undefined): string[] {
  if (!fix?.isTested) return [];
  const [edit, price] = same ? [`The same edit as fix ${same.number}`, []] : [fix.title, [priceText(fix)]];
  const label = fixEffectLabel(fix.effect);
  const hint = fix.remarks.length > 0 ? [`--fix ${number} has ${counted(fix.remarks.length, 'caution')}`] : [];
  const forms = [
    [fix.outcome, ...price, ...fix.remarks],
    [fix.outcome, ...price, ...hint],
    [...(label === null ? [] : [label]), ...price, ...hint],
  ];
  // The cautions of a partial fix or a trade-off decide about it.
  const isWhole = fix.effect === 'cures' || fix.effect === 'may-cure' || hint.length === 0;
  return forms
    .slice(0, isWhole ? undefined : 1)
    .map((facts) => `Fix ${number}: ${edit}${facts.length > 0 ? ` (${facts.join('; ')})` : ''}.`);
}

/** The fixes of `rows`, in the part of the screen that the lines `before` leave. */
export function fixLines(card: Scorecard, rows: readonly NumberedRisk[], before: readonly string[], format: TextFormat = {}): string[] {
  if (rows.length === 0) return [];
  const isSpaced = before.includes('');
  const room = SCREEN.lines - before.length - Number(isSpaced);
  const fixed = rows.map((each) => ({ ...each, row: card.risks[each.number - 1] ?? each.row }));
  const all = fixed.map((each, at) => {
    const same = rowWithSameEdit(each, fixed.slice(0, at));
    return { number: each.number, same: same?.number, forms: fixForms(each, same), form: 0 };
  });
  const blocks = (): Block[] => {
    const unfixed = all.filter(({ forms }) => forms.length === 0);
    const hidden = all.filter(({ forms, form }) => forms.length > 0 && form === forms.length);
    const end = [
      unfixed.length > 0 && `--fix searches further for ${rowsText(unfixed)}.`,
      hidden.length > 0 && `--fix prints the fix of ${rowsText(hidden)}.`,
    ].filter(Boolean);
    const fixes = all.flatMap(({ forms, form }) => forms[form] ?? []).map((text) => marked({ tone: 'name' }, coded(text)));
    const hint = end.length === 0 && heightOf([list('notes', fixes)]) < room ? '--fix <row> searches the fix of any row.' : end.join(' ');
    return [list('notes', fixes), paragraph({ text: hint, tone: 'detail' })];
  };
  const lengthOf = ({ forms, form }: (typeof all)[number]): number => forms[form]?.length ?? 0;
  while (heightOf(blocks()) > room) {
    const shown = all.filter(({ forms, form }) => form < forms.length).sort((a, b) => lengthOf(b) - lengthOf(a));
    const next = shown.find(({ forms, form }) => form < forms.length - 1) ?? shown[0];
    if (!next) break;
    next.form++;
    // A fix that names a hidden one would show neither its edit nor its price.
    if (next.form === next.forms.length) for (const each of all) if (each.same === next.number) each.form = each.forms.length;
  }
  return [...(isSpaced ? [''] : []), ...linesOfGroups([blocks()], format)];
}
