import { readXml } from '../../../base/read-xml.js';

/** An element with its own text, without the text of its children. */
export interface ElementText {
  readonly attributes: ReadonlyMap<string, string>;
  readonly text: string;
}

/** Finds the closed elements with a local name and any namespace prefix. Elements inside a found element are skipped. */
export function elementTexts(xml: string, localName: string): ElementText[] {
  const all: ElementText[] = [];
  let found: { attributes: ReadonlyMap<string, string>; text: string; depth: number } | null = null;
  readXml(xml, {
    open({ name, attributes, isEmpty }) {
      if (isEmpty) return;
      if (found) found.depth += 1;
      else if (name.slice(name.indexOf(':') + 1) === localName)
        found = { attributes: new Map(attributes.map(([key, value]) => [key, unescaped(value)])), text: '', depth: 0 };
    },
    close() {
      if (!found) return;
      found.depth -= 1;
      if (found.depth >= 0) return;
      all.push(found);
      found = null;
    },
    text(written) {
      if (found?.depth === 0) found.text += unescaped(written);
    },
    cdata(text) {
      if (found?.depth === 0) found.text += text;
    },
  });
  return all;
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
