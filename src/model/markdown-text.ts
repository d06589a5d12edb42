import { plain } from '../base/index.js';
import { webAddress } from './about.js';

const ENTITIES: ReadonlyMap<string, string> = new Map([
  ['<', '&lt;'],
  ['>', '&gt;'],
  ['&', '&amp;'],
]);

/**
 * Escapes user text for Markdown: no markup, formulas, links, commands or line breaks. Characters that have a meaning only at the start of
 * a line are escaped only there, which keeps numbers readable in the source.
 */
export function markdownText(text: string): string {
  // Control characters and line breaks would end the paragraph or the table cell.
  return plain(text)
    .replace(/[\\`*_{}[\]()|~$@<>&]|:(?=\/\/)/g, (sign) => ENTITIES.get(sign) ?? `\\${sign}`)
    .replace(/^(\s*)([#+-])/, '$1\\$2')
    .replace(/^(\s*\d+)([.)])(?=\s)/, '$1\\$2');
}

/** The address of a link in Markdown. It is shown in full, and is a hyperlink only for http and https. */
export function markdownAddress(address: string): string {
  const url = webAddress(address);
  return url === null ? markdownText(address) : `<${url}>`;
}
