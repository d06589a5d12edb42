import { AstUtils } from 'langium';
import type { Finding, Position } from '../../src/model/index.js';
import { isComponent, isFlow } from '../generated/ast.js';
import { DEFAULT_FLOW } from '../references/scope-provider.js';
import type { ArchDocument } from '../workspace/imports.js';

/**
 * Errors that concern only the statement itself. Unknown names are not among them, because a broken or incomplete statement may declare the
 * name.
 */
const LOCAL_ERRORS: ReadonlySet<string> = new Set([
  'duplicate-property',
  'missing-argument',
  'not-an-option',
  'out-of-order',
  'out-of-range',
  'unknown-argument',
  'unknown-metric',
  'unknown-operation',
  'unknown-property',
  'unknown-unit',
  'wrong-dimension',
  'wrong-type',
]);

/** The positions of syntax errors, by file. */
export type SyntaxErrorPositions = ReadonlyMap<ArchDocument, readonly Position[]>;

/** A range of lines. The last line is not included. */
interface LineRange {
  readonly from: number;
  readonly to: number;
}

/** A document with syntax errors. */
interface BrokenDocument {
  readonly rows: readonly string[];
  /** The lines with a syntax error. */
  readonly lines: ReadonlySet<number>;
  readonly statements: readonly LineRange[];
}

/** An import, also a misspelt one. */
const IMPORT = /\bimport\b|\.arch\b|["']\.\.?\//i;

/**
 * Selects the findings that are certain in spite of syntax errors. They concern complete statements or complete calls, and they do not
 * depend on a name that a broken statement may declare. `documents` are the files of the findings.
 */
export function findingsOfCompleteStatements(
  findings: readonly Finding[],
  broken: SyntaxErrorPositions,
  documents: readonly ArchDocument[],
): Finding[] {
  const texts = new Map(documents.map(({ uri, textDocument }) => [uri.toString(), textDocument]));
  const brokenByFile = new Map([...broken].map(([document, places]) => [document.uri.toString(), brokenDocument(document, places)]));
  const rows = [...brokenByFile.values()].flatMap((each) => each.statements.flatMap(({ from, to }) => each.rows.slice(from, to)));
  const errorRows = [...brokenByFile.values()].flatMap((each) => [...each.lines].map((line) => each.rows[line] ?? ''));
  // A declaration that the parser has skipped has its name after its kind. A line with an error can have it anywhere.
  const declared = new Set([...errorRows.flatMap(wordsIn), ...rows.flatMap(wordsAfterWords), DEFAULT_FLOW]);
  const mayDeclareAnyName = errorRows.some((row) => IMPORT.test(row)) || [...broken.keys()].some(lacksName);
  return findings.filter(({ code, source }) => {
    const { line } = source.start;
    const own = brokenByFile.get(source.file);
    const isCall = code === 'unknown-name' && !own?.lines.has(line) && /[-~]>/.test(own?.rows[line] ?? '');
    if (!isCall && own?.statements.some(({ from, to }) => line >= from && line < to)) return false;
    if (code !== 'unknown-kind' && (code !== 'unknown-name' || mayDeclareAnyName)) return LOCAL_ERRORS.has(code);
    return !wordsIn(texts.get(source.file)?.getText(source) ?? '').some((word) => declared.has(word));
  });
}

function brokenDocument(document: ArchDocument, places: readonly Position[]): BrokenDocument {
  return {
    rows: document.textDocument.getText().split('\n'),
    lines: new Set(places.map(({ line }) => line)),
    statements: affectedLines(document, places),
  };
}

function wordsIn(text: string): string[] {
  return text.match(/\w+/g) ?? [];
}

function wordsAfterWords(row: string): string[] {
  return [...row.matchAll(/\b[ \t]+(\w+)/g)].map(([, word = '']) => word);
}

/** True if a component or a flow has no name yet. */
function lacksName(document: ArchDocument): boolean {
  return AstUtils.streamAst(document.parseResult.value).some(
    (node) => (isFlow(node) || (isComponent(node) && node.kind?.ref !== undefined)) && node.name === undefined,
  );
}

/** The lines of each statement with a syntax error inside or directly after it, up to the next statement. */
function affectedLines(document: ArchDocument, places: readonly Position[]): LineRange[] {
  const starts = [0, ...document.parseResult.value.elements.flatMap(({ $cstNode }) => $cstNode?.range.start.line ?? [])];
  const lines = places.map(({ line }) => line).sort((a, b) => a - b);
  const ranges: LineRange[] = [];
  let next = 0;
  for (const line of lines) {
    while ((starts[next] ?? Infinity) <= line) next++;
    const [from, to] = [starts[next - 1] ?? 0, starts[next] ?? Infinity];
    const last = ranges.at(-1);
    // Adjacent statements share a range, so that a file with an error in every line has only one.
    if (last && last.to >= from) ranges[ranges.length - 1] = { from: last.from, to };
    else ranges.push({ from, to });
  }
  return ranges;
}
