import { counted, escapeBars, markdownTable } from '../../../base/index.js';
import { escaped } from '../../report/markdown.js';
import type { Section } from '../../report/sections.js';
import { plain, textOf } from '../../report/text.js';
import { isRelevant, type Review } from '../review.js';
import { notesOf, sectionsOf } from '../sections.js';
import { summaryOf, worstFirst, type Summary } from '../summary.js';

/** A review with the picture of its change, in the notation of the output. */
export interface Illustrated {
  readonly review: Review;
  readonly picture: string | null;
}

const SIGNS: Readonly<Record<Summary['outcome'], string>> = { breaking: '❌', worse: '⚠️', better: '✅', neutral: 'ℹ️' };

/** GitHub accepts 65,536 characters in a comment. The rest is for the text that the host adds. */
const LONGEST = 60_000;
/** Rows of a table in a comment. */
const ROWS = 15;

/** The comment on a change. Its first three lines are the verdict, the edits and their effects. Empty when nothing relevant changed. */
export function reviewsMarkdown(all: readonly Illustrated[]): string {
  const relevant = worstFirst(all.filter(({ review }) => isRelevant(review)));
  const heads = relevant.map(({ review }) => head(review));
  // Every file gets its summary before any gets its tables.
  let room = LONGEST;
  const shown = heads.filter((text) => (room -= text.length + 2) >= 0);
  let isCut = shown.length < heads.length;
  const parts: string[] = [];
  for (const [index, each] of relevant.slice(0, shown.length).entries()) {
    parts.push(shown[index] ?? '');
    for (const part of body(each)) {
      if (part.length + 2 > room) isCut = true;
      else {
        room -= part.length + 2;
        parts.push(part);
      }
    }
  }
  if (isCut) parts.push(cut(heads.length - shown.length));
  return parts.length === 0 ? '' : `${parts.join('\n\n')}\n`;
}

function cut(files: number): string {
  return `Details${files > 0 ? ` and ${counted(files, 'more file')}` : ''} do not fit into a comment. \`spandrel diff\` prints everything.`;
}

function head(review: Review): string {
  const { outcome, verdict, change, consequence } = summaryOf(review);
  return [
    `### ${SIGNS[outcome]} ${inline(verdict)}`,
    ...(change === null ? [] : [`- **Change:** ${inline(change)}`]),
    ...(consequence === null ? [] : [`- **${review.status === 'invalid' ? 'Errors' : 'Effect'}:** ${inline(consequence)}`]),
  ].join('\n');
}

function body({ review, picture }: Illustrated): string[] {
  const { verdicts, details } = sectionsOf(review);
  const { comparison } = review;
  return [
    ...verdicts.map((section) => `**${section.title}**\n\n${table(section)}`),
    ...details.map((section) => folded(`${section.title} (${section.rows.length})`, table(section), section.isOpen ?? false)),
    ...(picture === null ? [] : [folded('Diagram', `\`\`\`mermaid\n${picture}\`\`\``, true)]),
    ...(comparison ? [`<sub>${notesOf(review).map(inline).join(' ')}</sub>`] : []),
  ];
}

function folded(title: string, content: string, isOpen: boolean): string {
  return `<details${isOpen ? ' open' : ''}><summary>${title}</summary>\n\n${content}\n\n</details>`;
}

function table({ head: titles, align, rows }: Section): string {
  const cells = rows.slice(0, ROWS).map((row) => row.map((cell) => escapeBars(inline(textOf(cell)))));
  const more = rows.length > ROWS ? `\n\nand ${rows.length - ROWS} more` : '';
  return markdownTable(titles, align, cells) + more;
}

/** Text between backticks becomes code, and everything else is escaped. Nothing in it mentions a person or refers to an issue. */
function inline(text: string): string {
  return plain(text)
    .split(/(`[^`]+`)/)
    .map((part, index) => (index % 2 === 1 ? part : escaped(part).replace(/(?<=[@#!])\b/g, '&#8288;')))
    .join('');
}
