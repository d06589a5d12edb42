import { readXml } from '../../../base/read-xml.js';
import { lineAt } from '../input/disk.js';
import { checkLimit } from '../limits.js';
import { invalid, unescaped } from './drawing.js';

export interface Element {
  readonly name: string;
  readonly attributes: ReadonlyMap<string, string>;
  readonly children: Element[];
  text: string;
}

/** The root element of an XML text. */
export function parseXml(content: string, path: string): Element {
  const top: Element = { name: '', attributes: new Map(), children: [], text: '' };
  const open = [top];
  const fail = (problem: string, offset: number): never => {
    throw invalid(`${path}:${lineAt(content, offset)}`, `invalid XML (${problem})`);
  };
  readXml(content, {
    open({ name, attributes, isEmpty }) {
      const element = { name, attributes: new Map(attributes.map(([key, value]) => [key, unescaped(value)])), children: [], text: '' };
      (open.at(-1) ?? top).children.push(element);
      if (!isEmpty) checkLimit('nesting', open.push(element));
    },
    close(name, offset) {
      if (open.pop()?.name !== name) fail('an end tag does not match', offset);
    },
    text(written) {
      (open.at(-1) ?? top).text += written.trim();
    },
    malformed: (offset) => fail('a tag is malformed', offset),
  });
  return (open.length === 1 ? top.children[0] : undefined) ?? fail('the file ends too early', content.trimEnd().length);
}
