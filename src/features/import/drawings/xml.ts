import { lineAt } from '../input/disk.js';
import { checkLimit } from '../limits.js';
import { invalid, unescaped } from './drawing.js';

export interface Element {
  readonly name: string;
  readonly attributes: ReadonlyMap<string, string>;
  readonly children: Element[];
  text: string;
}

/** Markup without content, by its start and its end. */
const SKIPPED = [
  ['<!--', '-->'],
  ['<![CDATA[', ']]>'],
  ['<!', '>'],
  ['<?', '>'],
] as const;

/** The root element of an XML text. Declarations are skipped, so no entity is expanded or loaded. */
export function parseXml(content: string, path: string): Element {
  const top: Element = { name: '', attributes: new Map(), children: [], text: '' };
  const open = [top];
  let offset = 0;
  const fail = (problem: string): never => {
    throw invalid(`${path}:${lineAt(content, offset)}`, `invalid XML (${problem})`);
  };
  const take = (pattern: RegExp): RegExpExecArray | undefined => {
    pattern.lastIndex = offset;
    const match = pattern.exec(content) ?? undefined;
    if (match) offset = pattern.lastIndex;
    return match;
  };
  const attribute = (): RegExpExecArray | undefined => take(/\s+([^\s=<>/]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/y);
  for (let start = content.indexOf('<'); start >= 0; start = content.indexOf('<', offset)) {
    const parent = open.at(-1) ?? top;
    parent.text += content.slice(offset, start).trim();
    offset = start;
    const [, end] = SKIPPED.find(([each]) => content.startsWith(each, start)) ?? [];
    if (end !== undefined) {
      offset = content.includes(end, start) ? content.indexOf(end, start) + end.length : fail('a comment is not closed');
      continue;
    }
    const [, slash, name = ''] = take(/<(\/?)([^\s<>/]+)/y) ?? fail('a tag is expected');
    const attributes = new Map<string, string>();
    for (let found = attribute(); found; found = attribute()) attributes.set(found[1] ?? '', unescaped(found[2] ?? found[3] ?? ''));
    const [, isEmpty] = take(/\s*(\/?)>/y) ?? fail('a tag is not closed');
    if (slash) {
      if (open.pop()?.name !== name) fail('an end tag does not match');
      continue;
    }
    const element = { name, attributes, children: [], text: '' };
    parent.children.push(element);
    if (!isEmpty) checkLimit('nesting', open.push(element));
  }
  return (open.length === 1 ? top.children[0] : undefined) ?? fail('the file ends too early');
}
