import { escapeBars, markdownTable } from '../../../base/index.js';

/** Escapes text from a design, so that Markdown shows it as it is: no markup, no HTML, and no end of a line or table cell. */
export function plain(text: string): string {
  return escaped(text).trim();
}

function withoutControls(text: string): string {
  return text.replace(/[\p{Cc}\p{Cf}\u2028\u2029]+/gu, ' ');
}

function escaped(text: string): string {
  return withoutControls(text)
    .replace(/[\\`*_[\]|~]/g, (mark) => `\\${mark}`)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');
}

/** Converts a message about a design to Markdown: text between backticks becomes code, all other text is escaped. */
export function markdownSentence(sentence: string): string {
  const parts = sentence.split('`');
  if (parts.length % 2 === 0) return plain(sentence);
  return parts.map((part, index) => (index % 2 === 0 ? escaped(part) : `\`${withoutControls(part)}\``)).join('');
}

/** A table. The cells are Markdown; bars in them are escaped here. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const cells = rows.map((row) => row.map(escapeBars));
  return markdownTable(head.map(escapeBars), [], cells);
}
