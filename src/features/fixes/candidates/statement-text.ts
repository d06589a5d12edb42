// The text of new components, and of the calls to them.
import { isKind, asWritten, type CallStep, type Change, type Component, type Range } from '../../../model/index.js';
import type { PropertyTexts } from './candidate-edit.js';
import type { FixContext } from './fix-context.js';

export function textInSpan({ start, end }: Range, { text }: Pick<FixContext, 'text'>): string {
  const lines = text.split('\n').slice(start.line, end.line + 1);
  return lines
    .map((line, at) => line.slice(at === 0 ? start.character : 0, at === lines.length - 1 ? end.character : undefined))
    .join('\n');
}

export function lineBefore({ start }: Range, text: string): string {
  return textInSpan({ start: { line: start.line, character: 0 }, end: start }, { text });
}

/** The start of a new line with the indentation of a statement. */
export function lineBreak(source: Range, text: string): string {
  return `${text.includes('\r\n') ? '\r\n' : '\n'}${/^\s*/.exec(lineBefore(source, text))?.[0] ?? ''}`;
}

/** The call that continues a written chain. */
export function nextHop({ then: [next], source }: CallStep, site: Pick<FixContext, 'text'>): CallStep | null {
  if (next?.step !== 'call' || next.source.file !== source.file || next.source.start.line < source.end.line) return null;
  return /^(?:\s|\/\/.*\n)*$/.test(textInSpan({ start: source.end, end: next.source.start }, site)) ? next : null;
}

/** A new component in the place of another one. */
export function statementBeside(neighbour: Component, kind: string, name: string, values: PropertyTexts): Change {
  const place = neighbour.container !== null && isKind(neighbour, 'placed') ? { in: neighbour.container } : {};
  const properties = Object.entries({ ...place, ...values }).map((each) => each.join(': '));
  return {
    change: 'add',
    after: null,
    near: neighbour.id,
    text: `${kind} ${name}${properties.length > 0 ? ` { ${properties.join('  ')} }` : ''}`,
  };
}

/** The properties that identify one component. */
const PERSONAL: ReadonlySet<string> = new Set(['description', 'links', 'url', 'existing', 'fitted', 'consumers']);

/** A second component with the written properties of the first. */
export function componentCopyChange(original: Component, name: string, values: PropertyTexts = {}): Change {
  const written = original.written
    .filter((each) => !PERSONAL.has(each.name) && !(each.alias && each.name in values))
    .map((each) => {
      const [own, text] = asWritten(each);
      return [own, `${each.assumed ? 'assumed ' : ''}${text}`] as const;
    });
  return statementBeside(original, original.kind, name, { ...Object.fromEntries(written), ...values });
}

/** A text, a comment, an operation or a value after a colon, or a path. */
const TOKEN = /"(?:[^"\\]|\\.)*"|\/\/.*|\/\*[\s\S]*?\*\/|:\s*[\p{L}\d_.]+|[\p{L}_][\p{L}\d_.]*/gu;

/** Calls with other components at their ends. */
export function renamedCallsText(calls: string, names: ReadonlyMap<string, string>): string {
  return calls.replaceAll(TOKEN, (token) => names.get(token) ?? token);
}
