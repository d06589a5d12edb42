import {
  AstUtils,
  CstUtils,
  GrammarUtils,
  type AstNode,
  type CompositeCstNode,
  type CstNode,
  type LangiumDocument,
  type LangiumDocuments,
  URI,
} from 'langium';
import type { TextEdit, WorkspaceEdit } from 'vscode-languageserver';
import {
  withoutKind,
  declarationAt,
  writtenAs,
  type Architecture,
  type Change,
  type Component as Part,
  type Position,
  type Span,
} from '../../../src/model/index.js';
import { isComponent, isProperty, type Component } from '../../generated/ast.js';

/**
 * Converts changes to text edits at the places that they name; `planEdit` chooses those places. Null when a change refers to something that the text does
 * not contain, because the design has changed since the finding was made, and when two changes edit the same text. Without an
 * architecture (the text has errors), only replacements are possible.
 */
export function workspaceEdit(
  changes: readonly Change[],
  architecture: Architecture | null,
  documents: LangiumDocuments,
): WorkspaceEdit | null {
  const edits = new Map<string, TextEdit[]>();
  const add = (file: string, edit: TextEdit): void => {
    edits.set(file, [...(edits.get(file) ?? []), edit]);
  };
  const statements: { readonly text: string; readonly near?: string }[] = [];
  // New properties of a component are inserted together, so that a component without a body gets only one body.
  const additions = new Map<string, { readonly property: string; readonly value: string }[]>();
  const freed = new Map<string, Span>();

  for (const change of changes) {
    if (change.change === 'replace') {
      add(change.source.file, { range: { start: change.source.start, end: change.source.end }, newText: change.text });
      continue;
    }
    if (!architecture) return null;
    if (change.change === 'add' && change.after === null) {
      statements.push(change);
      continue;
    }
    const id = change.change === 'add' ? change.after : change.component;
    const part = id === null ? null : declarationAt(architecture, id);
    if (!part) return null;
    const document = documentOf(part.source.file, documents);
    if (!document) return null;
    if (change.change === 'add') {
      add(part.source.file, insertAfter(document, part, change.text));
      continue;
    }
    const written = writtenAs(part, change.property);
    if (change.change === 'remove') {
      if (!written) return null;
      // New properties take the place of a removed last one, because its removal can include their line or the braces.
      if (written === part.written.at(-1) && changes.some((each) => addsTo(part, each))) {
        freed.set(part.id, written.source);
        continue;
      }
      const next = part.written.find(({ source }) => isAfterOnLine(source, written.source));
      const isNextRemoved = changes.some((each) => each.change === 'remove' && each.component === id && each.property === next?.name);
      add(part.source.file, removalOf(document, written.source, isNextRemoved ? undefined : next?.source));
    } else if (written) {
      const { property: name, value } = change;
      // The new value is a decision, so the mark `assumed` goes. Another spelling goes too, because it can count differently.
      const isWhole = written.assumed ?? name !== (written.alias ?? written.name);
      const { file, start, end } = isWhole ? written.source : written.valueSource;
      add(file, { range: { start, end }, newText: isWhole ? `${withoutKind(name)}: ${value}` : value });
    } else {
      additions.set(part.id, [...(additions.get(part.id) ?? []), change]);
    }
  }

  for (const [id, properties] of additions) {
    const part = architecture && declarationAt(architecture, id);
    const document = part && documentOf(part.source.file, documents);
    const statement = part && document && componentAt(document, part);
    if (!part || !document || !statement) return null;
    const texts = properties.map(({ property, value }) => `${withoutKind(property)}: ${value}`);
    const place = freed.get(id);
    const separator = hasCommas(statement.members) ? ', ' : '  ';
    if (place) add(place.file, { range: { start: place.start, end: place.end }, newText: texts.join(separator) });
    else add(part.source.file, addProperties(document, statement, texts));
  }
  // New statements come last, so that they follow new properties of the last component in the file.
  for (const { text, near } of statements) {
    if (!architecture) return null;
    const source = architecture.components.find(({ id }) => id === near?.split('.')[0])?.source;
    // An edit of an imported file can refer to the new statement, and that file does not see the names of the main one.
    const file = source && edits.has(source.file) ? source.file : architecture.file;
    const document = documentOf(file, documents);
    if (!document) return null;
    const line = source?.file === file ? lineBelow(document, source) : null;
    add(
      file,
      line === null ? append(document, text) : insertion(document, document.textDocument.offsetAt({ line, character: 0 }), `${text}\n`),
    );
  }
  return [...edits.values()].some(haveOverlap) ? null : { changes: Object.fromEntries(edits) };
}

/** True when an edit starts inside the text that another one replaces. An insertion at either end of that text is outside. */
function haveOverlap(edits: readonly TextEdit[]): boolean {
  const compare = (a: Position, b: Position): number => a.line - b.line || a.character - b.character;
  const ranges = edits.map(({ range }) => range).sort((a, b) => compare(a.start, b.start) || compare(a.end, b.end));
  return ranges.some(({ end }, index) => compare(ranges[index + 1]?.start ?? end, end) < 0);
}

function addsTo(part: Part, change: Change): boolean {
  return change.change === 'set' && change.component === part.id && !writtenAs(part, change.property);
}

function documentOf(file: string, documents: LangiumDocuments): LangiumDocument | undefined {
  return documents.getDocument(URI.parse(file));
}

export function componentAt(document: LangiumDocument, part: Part): Component | null {
  const root = document.parseResult.value.$cstNode;
  if (!root) return null;
  const leaf = CstUtils.findLeafNodeAtOffset(root, document.textDocument.offsetAt(part.nameSource.start));
  return AstUtils.getContainerOfType(leaf?.astNode, isComponent) ?? null;
}

export function addProperties(document: LangiumDocument, component: Component, properties: readonly string[]): TextEdit {
  return addToBody(document, component, component.members.filter(isProperty), properties);
}

/** Inserts statements after their `siblings`, in the style of the existing body: on the same line, on lines of their own, or in a new body. */
export function addToBody(
  document: LangiumDocument,
  owner: AstNode,
  siblings: readonly AstNode[],
  properties: readonly string[],
): TextEdit {
  const { textDocument } = document;
  const cst = owner.$cstNode;
  const open = GrammarUtils.findNodeForKeyword(cst, '{');
  const close = GrammarUtils.findNodeForKeyword(cst, '}');
  if (!open) return insertion(document, cst?.end ?? 0, ` { ${properties.join('  ')} }`);

  const last = siblings.at(-1);
  const needsComma = isProperty(last) && hasCommas(siblings);
  const multiline = close ? open.range.start.line !== close.range.start.line : false;
  if (!multiline) {
    if (last?.$cstNode) return insertion(document, last.$cstNode.end, ['', ...properties].join(needsComma ? ', ' : '  '));
    if (isComponent(owner) && owner.members.length > 0) return insertion(document, open.end, ` ${properties.join('  ')} `.trimEnd());
    const end = close?.offset ?? open.end;
    return {
      range: { start: textDocument.positionAt(open.end), end: textDocument.positionAt(end) },
      newText: ` ${properties.join('  ')} ${close ? '' : '}'}`,
    };
  }

  const outer = indentation(document, open.range.start.line);
  const anchor = last?.$cstNode ?? open;
  const indent = last && startsLine(document, last) ? indentation(document, anchor.range.start.line) : `${outer}  `;
  if (needsComma && /^,?\s*$/.test(textDocument.getText().slice(anchor.end, lineEnd(document, anchor))))
    return insertion(document, anchor.end, ['', ...properties].join(`,\n${indent}`));
  const text = properties.map((property) => `\n${indent}${property}`).join('');
  // If the closing brace is on the line of the last property, the text is inserted before the brace. Otherwise it is inserted after the
  // line, so that a comment there stays with its property.
  const sameLine = close?.range.start.line === anchor.range.end.line;
  return insertion(document, sameLine ? anchor.end : lineEnd(document, anchor), text);
}

function hasCommas(statements: readonly AstNode[]): boolean {
  return statements.some(({ $cstNode: cst }) => cst?.root.fullText[cst.end] === ',');
}

function startsLine(document: LangiumDocument, { $cstNode: cst }: AstNode): boolean {
  return cst ? indentation(document, cst.range.start.line).length === cst.range.start.character : false;
}

function isAfterOnLine({ file, start }: Span, { file: other, end }: Span): boolean {
  return file === other && start.line === end.line && start.character >= end.character;
}

type Place = Pick<Span, 'start' | 'end'>;

/**
 * Removes a property: with its line if there is nothing else on it, otherwise with the space before it. The first property of a line is
 * removed with the space after it, up to the property `next`.
 */
function removalOf(document: LangiumDocument, source: Place, next: Place | undefined): TextEdit {
  const { textDocument } = document;
  const text = textDocument.getText();
  let start = textDocument.offsetAt(source.start);
  let end = textDocument.offsetAt(source.end);
  if (text[end] === ',') end += 1;
  while (start > 0 && /[ \t]/.test(text[start - 1] ?? '')) start -= 1;
  const begins = start === 0 || text[start - 1] === '\n';
  // A comment between the two properties stays.
  const isNextAdjacent = next !== undefined && text.slice(end, textDocument.offsetAt(next.start)).trim() === '';
  if (isNextAdjacent && text[start - 1] === '{') return { range: { start: source.start, end: next.start }, newText: '' };
  // If the braces would be empty, they are removed as well.
  const opened = /[ \t]*\{\s*$/.exec(text.slice(0, start));
  const closed = /^\s*\}/.exec(text.slice(end));
  if (opened && closed)
    return { range: { start: textDocument.positionAt(opened.index), end: textDocument.positionAt(end + closed[0].length) }, newText: '' };
  const rest = /^[ \t]*(\r?\n|$)/.exec(text.slice(end));
  if (begins && rest) end += rest[0].length;
  return { range: { start: textDocument.positionAt(start), end: textDocument.positionAt(end) }, newText: '' };
}

/** Inserts a statement on the line after a component, with the same indentation. */
function insertAfter(document: LangiumDocument, part: Part, text: string): TextEdit {
  const indent = indentation(document, part.source.start.line);
  const line = part.source.end.line;
  const offset = document.textDocument.offsetAt({ line: line + 1, character: 0 });
  const content = document.textDocument.getText();
  // The last line of a file can be without a newline. Then `offsetAt` returns the end of the text.
  const terminated = content[offset - 1] === '\n' && offset > 0 && document.textDocument.positionAt(offset).line === line + 1;
  const statement = text
    .split('\n')
    .map((each) => (each === '' ? each : indent + each))
    .join('\n');
  return insertion(document, offset, terminated ? `${statement}\n` : `\n${statement}`);
}

/** The first line after the top-level statement that contains a span. Null when no statement follows. */
function lineBelow(document: LangiumDocument, source: Span): number | null {
  let { line } = source.end;
  // Statements and comments that begin on the last line of another one must not be cut.
  for (const { range } of (document.parseResult.value.$cstNode as CompositeCstNode | undefined)?.content ?? []) {
    if (range.start.line > line) return line + 1;
    line = Math.max(line, range.end.line);
  }
  return null;
}

function append(document: LangiumDocument, text: string): TextEdit {
  const content = document.textDocument.getText();
  const separator = content === '' || content.endsWith('\n') ? '' : '\n';
  return insertion(document, content.length, `${separator}${text}\n`);
}

function indentation(document: LangiumDocument, line: number): string {
  const text = document.textDocument.getText({ start: { line, character: 0 }, end: { line: line + 1, character: 0 } });
  return /^[ \t]*/.exec(text)?.[0] ?? '';
}

function lineEnd(document: LangiumDocument, node: CstNode): number {
  const rest = document.textDocument.getText().slice(node.end);
  return node.end + (/^[^\r\n]*/.exec(rest)?.[0].length ?? 0);
}

/** Inserts text with the line ends of the file. */
function insertion(document: LangiumDocument, offset: number, text: string): TextEdit {
  const newText = document.textDocument.getText().includes('\r\n') ? text.replaceAll('\n', '\r\n') : text;
  const position = document.textDocument.positionAt(offset);
  return { range: { start: position, end: position }, newText };
}
