/** An element with its own text, without the text of its children. */
export interface ElementText {
  readonly attributes: ReadonlyMap<string, string>;
  readonly text: string;
}

/** XML sections other than elements: their delimiters, and whether they contain text. */
const SECTIONS = [
  { start: '<!--', end: '-->', isText: false },
  { start: '<![CDATA[', end: ']]>', isText: true },
  { start: '<?', end: '?>', isText: false },
] as const;

/**
 * Finds elements by local name, with any namespace prefix. Reads the output of XML editors in linear time and stops at the first unclosed
 * part. Elements inside a found element are skipped.
 */
export function* elementTexts(xml: string, name: string): Generator<ElementText> {
  let found: { attributes: ReadonlyMap<string, string>; text: string; depth: number } | null = null;
  for (let at = 0; at < xml.length;) {
    const start = xml.indexOf('<', at);
    if (start < 0) return;
    if (found?.depth === 0) found.text += unescaped(xml.slice(at, start));
    const section = SECTIONS.find((each) => xml.startsWith(each.start, start));
    const end = section ? xml.indexOf(section.end, start + section.start.length) : endOfTag(xml, start);
    if (end < 0) return;
    at = end + (section?.end.length ?? 1);
    if (section) {
      if (section.isText && found?.depth === 0) found.text += xml.slice(start + section.start.length, end);
      continue;
    }
    const isEnd = xml[start + 1] === '/';
    const isEmpty = xml[end - 1] === '/';
    if (found && isEnd) {
      found.depth -= 1;
      if (found.depth >= 0) continue;
      yield found;
      found = null;
    } else if (found && !isEmpty) found.depth += 1;
    else if (!found && !isEnd && !isEmpty && nameAt(xml, start) === name) {
      found = { attributes: attributesOf(xml.slice(start, end)), text: '', depth: 0 };
    }
  }
}

/** Finds the end of a tag; a `>` in a quoted attribute is skipped. */
function endOfTag(xml: string, start: number): number {
  const next = /[>"']/g;
  next.lastIndex = start;
  for (let match = next.exec(xml); match; match = next.exec(xml)) {
    if (match[0] === '>') return match.index;
    const close = xml.indexOf(match[0], match.index + 1);
    if (close < 0) return -1;
    next.lastIndex = close + 1;
  }
  return -1;
}

/** Local name of the element that starts at an offset. */
function nameAt(xml: string, start: number): string {
  const name = /<(?:[\w.-]+:)?([\w.-]*)/y;
  name.lastIndex = start;
  return name.exec(xml)?.[1] ?? '';
}

function attributesOf(tag: string): ReadonlyMap<string, string> {
  const found = tag.matchAll(/\s([^\s=]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/g);
  return new Map([...found].map(([, name = '', double, single]) => [name, unescaped(double ?? single ?? '')]));
}

const CHARACTERS: ReadonlyMap<string, string> = new Map([
  ['lt', '<'],
  ['gt', '>'],
  ['quot', '"'],
  ['apos', "'"],
  ['amp', '&'],
]);

function unescaped(text: string): string {
  return text.replace(/&(?:#(\d{1,7})|#x([\da-f]{1,6})|(\w{2,4}));/gi, (all, decimal?: string, hex?: string, name?: string) => {
    const code = decimal === undefined ? parseInt(hex ?? '', 16) : Number(decimal);
    return code <= 0x10ffff ? String.fromCodePoint(code) : (CHARACTERS.get(name ?? '') ?? all);
  });
}
