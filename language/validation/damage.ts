// The text that the parser may have misread because of syntax errors.
import type { LangiumDocument } from 'langium';
import type { Position } from '../../src/model/index.js';
import { isComponent, type Document } from '../generated/ast.js';
import { outerBraces } from './braces.js';
import { MAX_LENGTH } from './syntax-suggestions/typos.js';

/** The positions of syntax errors, and the lines that the parser has read outside of their body. */
export interface ErrorPlaces {
  readonly places: readonly Position[];
  readonly abandoned: readonly number[];
}

/** The columns of syntax errors, by line. */
type Errors = ReadonlyMap<number, readonly number[]>;

/** A component on one line. */
const INLINE_COMPONENT = /^\w+ +[\w-]+ *(?:"[^"]*" *)?\{.*\}/;

/** Texts, brackets, and keys that are clearly apart from the words before them. */
const PIECES = /"(?:\\.|[^"\\])*"?|[[\]{}()]|(?<=[,;] *| {2})\w+:/g;

export class Damage {
  readonly rows: readonly string[];
  readonly errors: Errors;
  readonly lines = new Set<number>();
  readonly #inlineComponents = new Set<number>();

  constructor(document: LangiumDocument<Document>, { places, abandoned }: ErrorPlaces) {
    const { elements } = document.parseResult.value;
    const errors = new Map<number, number[]>(places.map(({ line }) => [line, []]));
    for (const { line, character } of places) errors.get(line)?.push(character);
    this.errors = errors;
    this.rows = document.textDocument.getText().split('\n');
    let from = 0;
    for (const element of elements) {
      const line = element.$cstNode?.range.start.line ?? from;
      this.#addStatement(from, line);
      from = line;
      const row = errors.has(line) && isComponent(element) && element.$cstNode?.range.start.character === 0 ? this.rows[line] : undefined;
      if (row !== undefined && row.length <= MAX_LENGTH && INLINE_COMPONENT.test(row)) this.#inlineComponents.add(line);
    }
    this.#addStatement(from, this.rows.length);
    for (const line of abandoned) this.lines.add(line);
  }

  covers({ line, character }: Position): boolean {
    if (!this.#inlineComponents.has(line)) return this.lines.has(line);
    const starts = propertyStarts(this.rows[line] ?? '');
    const from = starts.findLast((start) => start <= character) ?? 0;
    const to = starts.find((start) => start > character) ?? Infinity;
    return this.errors.get(line)?.some((column) => column >= from && column < to) === true;
  }

  /** An error damages one entry of a body: a line with those that are indented below it. In the head, it damages the whole statement. */
  #addStatement(from: number, to: number): void {
    let line = from;
    while (line < to && !this.errors.has(line)) line++;
    if (line >= to) return;
    const indents = this.rows.slice(from, to).map((row) => /^[ \t]*(?=[\w$(])/.exec(row)?.[0].length ?? Infinity);
    const [head = 0] = indents;
    const body = indents.slice(1).find(Number.isFinite) ?? 0;
    const hasEntries = line > from && body > head;
    let entry: number[] = [];
    for (line = from; line <= to; line++) {
      if (line === to || (hasEntries && (indents[line - from] ?? 0) <= body)) {
        if (entry.some((each) => this.errors.has(each))) for (const each of entry) this.lines.add(each);
        entry = [];
      }
      entry.push(line);
    }
  }
}

/** The columns at which the body of a component and its further properties begin. */
function propertyStarts(row: string): number[] {
  const starts: number[] = [];
  let depth = 0;
  for (const { 0: piece, index } of row.matchAll(PIECES)) {
    if (depth === 0 ? piece === '{' : depth === 1 && /^\w/.test(piece)) starts.push(index);
    if ('[{('.includes(piece)) depth++;
    else if (']})'.includes(piece)) depth--;
  }
  return starts;
}

/**
 * The lines of bodies that the parser has left before their closing brace, each with the first line of its body. The parser reads them as
 * statements of the file, so its errors there are false.
 */
export function abandonedLines({ textDocument, parseResult }: LangiumDocument<Document>): Map<number, number> {
  const lines = new Map<number, number>();
  if (parseResult.parserErrors.length === 0) return lines;
  const statements = parseResult.value.elements.flatMap(({ $cstNode }) => $cstNode ?? []);
  let next = 0;
  for (const { open, close } of outerBraces(textDocument.getText())) {
    while ((statements[next]?.offset ?? Infinity) <= open) next++;
    const left = Math.max(open, statements[next - 1]?.end ?? open);
    if (left > close) continue;
    const [first = 0, from = 0, last = 0] = [open, left, close].map((offset) => textDocument.positionAt(offset).line);
    for (let line = from + 1; line <= last; line++) lines.set(line, first);
  }
  return lines;
}

/** The last statement of a file that begins on a line or before it. */
export function statementAt({ parseResult }: LangiumDocument<Document>, line: number): Document['elements'][number] | undefined {
  return parseResult.value.elements.findLast(({ $cstNode }) => ($cstNode?.range.start.line ?? Infinity) <= line);
}
