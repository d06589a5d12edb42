import { plain } from './one-line.js';

const ENTITIES: ReadonlyMap<string, string> = new Map([
  ['&', '&amp;'],
  ['<', '&lt;'],
  ['>', '&gt;'],
  ['"', '&quot;'],
  ["'", '&#39;'],
]);

// XML 1.0 allows tab, line feed, carriage return and everything from U+0020 except surrogates and U+FFFE, U+FFFF.
// eslint-disable-next-line no-control-regex
const FORBIDDEN = /[\u0000-\u0008\v\f\u000E-\u001F\u007F-\u009F\uFFFE\uFFFF\p{Surrogate}]/gu;

/** Escapes text for an XML element or a quoted attribute. */
export function escapeXml(text: string): string {
  return text.replace(FORBIDDEN, '').replace(/[&<>"']/g, (character) => ENTITIES.get(character) ?? '');
}

/** Escapes user text for HTML, also within attributes. */
export function escapeHtml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');
}

/** Escapes text for XML or HTML, on one line. */
export function escapeXmlLine(text: string): string {
  return plain(text).replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}

/** Escapes text for a regular expression, outside of a character class. */
export function escapeRegExp(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}

/** Breaks each link of the form `[label](address)`, for a notification of an editor. Its text has no escapes. */
export function withoutLinks(text: string): string {
  return text.replaceAll('](', '] (');
}
