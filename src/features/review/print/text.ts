import { reportText, type Section } from '../../report/sections.js';
import { NO_STYLE, plain, wrapped, type Cell, type TextFormat } from '../../report/text.js';
import type { Review } from '../review.js';
import { notesOf, sectionsOf } from '../sections.js';
import { summaryOf, type Summary } from '../summary.js';

export const OUTCOME_SIGNS: Readonly<Record<Summary['outcome'], string>> = { breaking: '✗', worse: '!', better: '✓', neutral: '·' };

/** Removes the backticks around names and code. */
export function bare(text: string): string {
  return plain(text).replaceAll('`', '');
}

/** A review for a terminal. Long lines are broken at spaces. */
export function reviewText(review: Review, { width = Infinity, style = NO_STYLE }: TextFormat = {}): string {
  const { outcome, verdict, change, consequence } = summaryOf(review);
  const tone = ({ breaking: 'bad', worse: 'warning', better: 'good', neutral: 'detail' } as const)[outcome];
  const paragraph = (name: string, text: string | null): string[] =>
    text === null ? [] : wrapped(`${name}: ${bare(text)}`, width - 2).map((line) => `  ${line}`);
  const head = [
    ...wrapped(bare(verdict), width - 2).map(
      (line, index) => `${index === 0 ? style[tone](OUTCOME_SIGNS[outcome]) : ' '} ${style.heading(line)}`,
    ),
    ...paragraph('Change', change),
    // The table below has the errors of an invalid file.
    ...paragraph('Effect', review.comparison && consequence),
  ];
  const { verdicts, details } = sectionsOf(review);
  const cell = (each: Cell): Cell => (typeof each === 'string' ? bare(each) : each);
  const sections = [...verdicts, ...details].map((each): Section => ({ ...each, rows: each.rows.map((row) => row.map(cell)) }));
  const { comparison } = review;
  const notes = comparison && (comparison.edits.length > 0 || comparison.moves) ? notesOf(review).map(bare) : [];
  // The first two lines of a report are its title and its provenance.
  const tables = reportText({ title: '', provenance: '', sections, notes }, { width, style }).split('\n').slice(2);
  return [...head, ...tables].join('\n');
}
