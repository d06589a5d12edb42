// Reads and writes a text in quotes.

/** The character that each escape stands for. Any other backslash is a part of the text. */
export const ESCAPES: ReadonlyMap<string, string> = new Map([
  ['\\\\', '\\'],
  ['\\"', '"'],
  ["\\'", "'"],
  ['\\/', '/'],
  ['\\n', '\n'],
  ['\\r', '\r'],
  ['\\t', '\t'],
  ['\\b', '\b'],
  ['\\f', '\f'],
  ['\\v', '\v'],
  ['\\0', '\0'],
]);

const ESCAPE_OF = new Map([...ESCAPES].map(([escape, character]) => [character, escape]));

export function unquoteText(quoted: string): string {
  return quoted.slice(1, -1).replace(/\\./g, (pair) => ESCAPES.get(pair) ?? pair);
}

/** Unlike JSON, the language has no `\u`. */
export function quoteText(text: string): string {
  return `"${text.replace(/["\\\p{Cc}]/gu, (character) => ESCAPE_OF.get(character) ?? character)}"`;
}
