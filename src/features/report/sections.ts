import { escapeHtml, htmlTable, markdownTable } from '../../base/index.js';
import { markdownAddress, webAddress } from '../../model/index.js';
import { escaped } from './markdown.js';
import { NO_STYLE, plain, tableLines, textOf, wrapped, type Cell, type TextFormat } from './text.js';

/** A table before it is printed. */
export interface Section {
  readonly title: string;
  readonly head: readonly string[];
  readonly align: readonly ('left' | 'right')[];
  readonly rows: readonly (readonly Cell[])[];
  /** The index of a column with the addresses of links. */
  readonly addresses?: number;
  /** Set for a table that starts open in a format that folds its details. */
  readonly isOpen?: true;
}

/** The content of a report, independent of its format. */
export interface Report {
  readonly title: string;
  /** One sentence about the source of the metrics. */
  readonly provenance: string;
  /** Sections without rows are not printed. */
  readonly sections: readonly Section[];
  readonly notes: readonly string[];
}

/** `opening` is Markdown that follows the title. */
export function reportMarkdown({ title, provenance, sections, notes }: Report, opening?: string): string {
  const parts = [`# ${escaped(title)}`, ...(opening === undefined ? [] : [opening]), escaped(provenance), ...markdownBlocks(sections)];
  if (notes.length > 0) parts.push('## Notes', notes.map((note) => `- ${escaped(note)}`).join('\n'));
  return `${parts.join('\n\n')}\n`;
}

/** The headings and the tables of sections. */
function markdownBlocks(sections: readonly Section[]): string[] {
  const parts: string[] = [];
  for (const { title: heading, head, align, rows, addresses } of nonEmpty(sections)) {
    const cells = rows.map((row) => row.map((cell, column) => (column === addresses ? markdownAddress : escaped)(textOf(cell))));
    parts.push(`## ${escaped(heading)}`, markdownTable(head.map(escaped), align, cells));
  }
  return parts;
}

/** Formats a report for a terminal. Long lines are broken at spaces. */
export function reportText(report: Report, format: TextFormat = {}): string {
  const { width = Infinity, style = NO_STYLE } = format;
  const head = [style.heading(plain(report.title)), ...wrapped(plain(report.provenance), width).map(style.detail)];
  return `${[...head, ...bodyLines(report, format)].join('\n')}\n`;
}

/** The sections and the notes of a report for a terminal, each after an empty line. */
export function bodyLines(
  { sections, notes }: Pick<Report, 'sections' | 'notes'>,
  { width = Infinity, style = NO_STYLE }: TextFormat,
): string[] {
  const lines: string[] = [];
  for (const { title: heading, head, align, rows } of nonEmpty(sections)) {
    const titles = head.map((text) => ({ text, tone: 'detail' as const }));
    lines.push('', style.heading(plain(heading)), ...indented(tableLines([titles, ...rows], { align, width: width - INDENT, style })));
  }
  // The second and later lines of a note are indented further.
  const noteLines = notes.flatMap((note) =>
    wrapped(plain(note), width - 2 * INDENT).map((line, index) => (index === 0 ? line : `  ${line}`)),
  );
  if (notes.length > 0) lines.push('', style.heading('Notes'), ...indented(noteLines));
  return lines;
}

const INDENT = 2;

function indented(lines: readonly string[]): string[] {
  return lines.map((line) => (line === '' ? '' : ' '.repeat(INDENT) + line));
}

/** Formats a report as one HTML page without scripts. */
export function reportHtml({ title, provenance, sections, notes }: Report, opening = { html: '', style: '' }): string {
  const tables = nonEmpty(sections).map(({ title: heading, head, align, rows, addresses }) => {
    const table = htmlTable(head, rows, (content, column) => {
      const text = textOf(content);
      const url = column === addresses ? webAddress(text) : null;
      const html = url === null ? escapeHtml(plain(text)) : `<a href="${escapeHtml(url)}" rel="noreferrer">${escapeHtml(url)}</a>`;
      return { html, name: align[column] === 'right' ? 'number' : undefined };
    });
    return `<h2>${escapeHtml(plain(heading))}</h2>\n${table}`;
  });
  const noteLines =
    notes.length > 0 ? `<h2>Notes</h2>\n<ul>\n${notes.map((note) => `<li>${escapeHtml(plain(note))}</li>`).join('\n')}\n</ul>` : '';
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(plain(title))}</title>
<style>${STYLE}${opening.style}</style>
</head>
<body>
<main>
<h1>${escapeHtml(plain(title))}</h1>${opening.html}
<p>${escapeHtml(plain(provenance))}</p>
${tables.join('\n')}
${noteLines}
</main>
</body>
</html>
`;
}

const STYLE = `:root { color-scheme: light dark; font: 14px/1.45 system-ui, sans-serif }
body { margin: 2rem auto; max-width: 72rem; padding: 0 1rem }
table { border-collapse: collapse; width: 100% }
th, td { border-bottom: 1px solid color-mix(in srgb, currentcolor 20%, transparent); padding: .3rem .6rem; text-align: left; vertical-align: top }
.number { text-align: right; white-space: nowrap }`;

function nonEmpty(sections: readonly Section[]): readonly Section[] {
  return sections.filter(({ rows }) => rows.length > 0);
}
