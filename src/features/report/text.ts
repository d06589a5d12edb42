// `wrap-ansi` and `string-width` would add 40 to 80 ms of processor time to each start. These two have the same interface.
import stringWidth from 'fast-string-width';
import { wrapAnsi } from 'fast-wrap-ansi';
import { plain } from '../../base/index.js';

export { plain };

/** Meaning of a text. A terminal shows it as a colour or a weight. */
export type Tone = 'heading' | 'detail' | 'name' | 'good' | 'warning' | 'bad';

/** Adds the codes that show a text in its tone. */
export type Style = Readonly<Record<Tone, (text: string) => string>>;

const unstyled = (text: string): string => text;
export const NO_STYLE: Style = { heading: unstyled, detail: unstyled, name: unstyled, good: unstyled, warning: unstyled, bad: unstyled };

/** The place where text is printed. */
export interface TextFormat {
  /** Columns that fit on a line. Default: no limit. */
  readonly width?: number;
  readonly style?: Style;
}

/** Text with the same marks. */
export interface Span {
  readonly text: string;
  readonly tone?: Tone;
  /** The text of a `link` is its address, and that of a `footnote` its number. `below` is a small line below the text of a table's cell. */
  readonly form?: 'code' | 'link' | 'footnote' | 'below';
  /** Bold in Markdown and HTML. A terminal shows only the tone. */
  readonly isStrong?: true;
  /** The name of a sign with a tone, for screen readers. */
  readonly meaning?: string;
}

export type Cell = string | Span | readonly Span[];

/** The text of a cell, without its tones. */
export function textOf(cell: Cell): string {
  return spansOf(cell)
    .map(({ text }) => text)
    .join('');
}

export function spansOf(cell: Cell): readonly Span[] {
  if (typeof cell === 'string') return [{ text: cell }];
  return 'text' in cell ? [cell] : cell;
}

/** The spans of a cell as a terminal shows them: without control characters, and one for each run of a tone. */
function plainSpans(cell: Cell): Span[] {
  const runs: Span[] = [];
  for (const span of spansOf(cell)) {
    const last = runs.at(-1);
    if (last && last.tone === span.tone) runs[runs.length - 1] = { ...last, text: last.text + plain(span.text) };
    else runs.push({ ...span, text: plain(span.text) });
  }
  return runs;
}

export type Align = 'left' | 'right';

export interface TableFormat extends TextFormat {
  /** Alignment of each column. Default: left. */
  readonly align?: readonly Align[];
}

/** Spaces between two columns. */
const GAP = 2;

/**
 * The lines of a table, without trailing spaces. A row without cells is an empty line. A table that is too wide breaks texts at spaces; numbers, which are
 * aligned right, stay whole. When that is not enough, the last columns follow below, each block with the first column.
 */
export function tableLines(
  rows: readonly (readonly Cell[])[],
  { align = [], width = Infinity, style = NO_STYLE }: TableFormat = {},
): string[] {
  const cells = rows.map((row) => row.map(plainSpans));
  const texts = cells.map((row) => row.map(textOf));
  const count = Math.max(0, ...rows.map((row) => row.length));
  const natural = Array.from({ length: count }, (_, column) => Math.max(0, ...texts.map((row) => stringWidth(row[column] ?? ''))));
  const least = natural.map((longest, column) => {
    if (align[column] === 'right') return longest;
    const words = texts.flatMap((row) => (row[column] ?? '').split(' '));
    return Math.min(longest, Math.max(...words.map((word) => stringWidth(word))));
  });
  return blocksOf(least, width).flatMap((columns, index) => {
    const widths = fittedWidths(columns, natural, least, width);
    const lines = cells.flatMap((row) =>
      rowLines(
        columns.map((column) => row[column] ?? []),
        widths,
        columns.map((column) => align[column] ?? 'left'),
        style,
      ),
    );
    return index === 0 ? lines : ['', ...lines];
  });
}

/** The columns of each block. The narrowest form of a block fits the width, and the first column names the rows in every block. */
function blocksOf(least: readonly number[], width: number): number[][] {
  const blocks: number[][] = [[]];
  let used = -GAP;
  for (const [column, needed] of least.entries()) {
    const last = blocks.at(-1) ?? [];
    if (last.length > 1 && used + GAP + needed > width) {
      blocks.push([0, column]);
      used = (least[0] ?? 0) + GAP + needed;
    } else {
      last.push(column);
      used += GAP + needed;
    }
  }
  return blocks;
}

/** Widths of columns that fit the total width. The widest texts shrink first. */
function fittedWidths(columns: readonly number[], natural: readonly number[], least: readonly number[], total: number): number[] {
  const widths = columns.map((column) => natural[column] ?? 0);
  let excess = widths.reduce((sum, width) => sum + width, GAP * (widths.length - 1)) - total;
  while (excess > 0) {
    const spare = widths.map((width, index) => (width > (least[columns[index] ?? 0] ?? 0) ? width : 0));
    const widest = Math.max(...spare);
    if (!(widest > 0)) break;
    widths[spare.indexOf(widest)] = widest - 1;
    excess -= 1;
  }
  return widths;
}

/** A row as one line, or as several when a cell is wider than its column. */
function rowLines(cells: readonly (readonly Span[])[], widths: readonly number[], align: readonly Align[], style: Style): string[] {
  const broken = cells.map((spans, column) => styledLines(spans, widths[column] ?? 0, style));
  const height = Math.max(1, ...broken.map((lines) => lines.length));
  return Array.from({ length: height }, (_, line) =>
    broken
      .map((lines, column) => {
        const { text, length } = lines[line] ?? { text: '', length: 0 };
        const space = ' '.repeat(Math.max(0, (widths[column] ?? 0) - length));
        return align[column] === 'right' ? space + text : text + space;
      })
      .join(' '.repeat(GAP))
      .trimEnd(),
  );
}

/** The lines of a cell with their styles, and their widths on a terminal. */
export function styledLines(cell: Cell, width: number, style: Style): { readonly text: string; readonly length: number }[] {
  const styled = plainSpans(cell).map(({ text, tone }) =>
    // The spaces at the start stay outside the codes, where `wrapped` sees an indentation.
    tone === undefined ? text : text.replace(/[^ ].*/, style[tone]),
  );
  return wrapped(styled.join(''), width).map((text) => ({ text, length: stringWidth(text) }));
}

/** Breaks a text at spaces into lines of at most `width` columns; a longer word is a line of its own. Each line has the indentation of the text. */
export function wrapped(text: string, width: number): string[] {
  if (stringWidth(text) <= width) return [text];
  const indent = ' '.repeat(text.search(/[^ ]|$/));
  const lines = wrapAnsi(text, width - indent.length).split('\n');
  return lines.map((line) => indent + line);
}

/** The lines of a text with paragraphs, each after `indent`. */
export function paragraphLines(text: string, width: number, indent = ''): string[] {
  return text
    .split('\n')
    .flatMap((paragraph) => wrapped(paragraph.split(/\s+/).join(' ').trim(), width - indent.length))
    .map((line) => (line === '' ? '' : indent + line));
}
