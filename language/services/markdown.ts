// Converts text of users to Markdown that shows it literally, without active content. Editors do not trust hovers, so a link to a command
// would not work. It must not look like one either.

/** Inline code. The fence is longer than any run of backticks inside. */
export function code(text: string): string {
  const line = text.replace(/\s+/g, ' ');
  const longest = Math.max(0, ...[...line.matchAll(/`+/g)].map((run) => run[0].length));
  const fence = '`'.repeat(longest + 1);
  return longest === 0 ? `${fence}${line}${fence}` : `${fence} ${line} ${fence}`;
}

/** A code block in Arch, with syntax highlighting. */
export function block(text: string): string {
  const longest = Math.max(2, ...[...text.matchAll(/`+/g)].map((run) => run[0].length));
  const fence = '`'.repeat(longest + 1);
  return `${fence}arch\n${text}\n${fence}`;
}

/**
 * A documentation comment as Markdown. Comments in the standard library can use emphasis and code. Comments of users can contain HTML or
 * links to commands, which are shown as text.
 */
export function doc(text: string): string {
  return text
    .replace(/&/g, '&amp;')
    .replace(/</g, '&lt;')
    .replace(/\]\(\s*(?!https?:\/\/)/gi, ']\\(')
    .replace(/\]\s*:/g, ']\\:')
    .replace(/!\[/g, '!\\[');
}

/** Parts of a hover, with a line between them. */
export function sections(...parts: readonly (string | null)[]): string {
  return parts.filter((part) => part !== null && part !== '').join('\n\n---\n\n');
}

/** A link that runs a command of the client. */
export function commandLink(label: string, command: string, argument: object): string {
  // VS Code decodes the address twice, and a parenthesis would end the link.
  const query = encodeURIComponent(JSON.stringify([argument]).replaceAll('%', '\\u0025'));
  return `[${label}](command:${command}?${query.replaceAll('(', '%28').replaceAll(')', '%29')})`;
}

const MARKUP = new RegExp(
  [
    '^(?<fence>`{3,})\\w*\\n(?<lines>[\\s\\S]*?)\\n\\k<fence>$',
    '(?<!`)(?<ticks>`+)(?!`)(?<span>.*?[^`\\n])\\k<ticks>(?!`)',
    '\\\\(?<escaped>[^\\s\\p{L}\\p{N}])',
    '&(?<entity>amp|lt|gt|nbsp);',
    '\\[(?<label>[^[\\]\\n]*)\\]\\((?<address>[^()\\s]+)\\)',
    '(?<![\\w*])(?<mark>\\*\\*?|_)(?<stressed>[^\\s*_][^*\\n]{0,500}?)(?<!\\s)\\k<mark>(?!\\w)',
    // The line below the head of a table.
    '^\\| ?:?-[-:| ]*\\n',
  ].join('|'),
  'gmu',
);
const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', nbsp: ' ' };

/** The Markdown of this server as plain text. Code stays as it is, and a link keeps its web address. */
export function plainText(markdown: string): string {
  return markdown.replace(MARKUP, (...match: unknown[]) => {
    const { lines, span, escaped, entity = '', label, address = '', stressed } = match.at(-1) as Partial<Record<string, string>>;
    if (label !== undefined) return plainText(label) + (address.startsWith('http') ? ` (${address})` : '');
    if (stressed !== undefined) return plainText(stressed);
    return lines ?? span?.trim() ?? escaped ?? ENTITIES[entity] ?? '';
  });
}
