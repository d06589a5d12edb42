const ENTITIES: ReadonlyMap<string, string> = new Map([
  ['<', '&lt;'],
  ['>', '&gt;'],
  ['&', '&amp;'],
]);

/**
 * Escapes user text for Markdown: no markup, formulas, links, commands or line breaks. Characters that have a meaning only at the start of
 * a line are escaped only there, which keeps numbers readable in the source.
 */
export function escaped(text: string): string {
  // Control characters and line breaks would end the paragraph or the table cell.
  const line = text.replace(/[\p{Cc}\u2028\u2029]+/gu, ' ');
  return line
    .replace(/[\\`*_{}[\]()|~$@<>&]|:(?=\/\/)/g, (sign) => ENTITIES.get(sign) ?? `\\${sign}`)
    .replace(/^(\s*)([#+-])/, '$1\\$2')
    .replace(/^(\s*\d+)([.)])(?=\s)/, '$1\\$2');
}

const RULES = { left: '---', right: '---:', 'left with heading': ':---' } as const;

/** A table. The cells are Markdown and are not escaped. Some viewers centre the heading of a column that is only `left`. */
export function markdownTable(
  head: readonly string[],
  align: readonly (keyof typeof RULES)[],
  rows: readonly (readonly string[])[],
): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  const rule = head.map((_, column) => RULES[align[column] ?? 'left']);
  return [line(head), line(rule), ...rows.map(line)].join('\n');
}
