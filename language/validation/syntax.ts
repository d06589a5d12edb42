import type { AstNode, LangiumDocument } from 'langium';
import { guessName } from '../vocabulary/names.js';
import { ANY_KIND } from '../vocabulary/vocabulary.js';
import { wordsOf } from '../vocabulary/words.js';
import type { Fix, Position, Span } from '../../src/model/index.js';
import { isComponent, type Calculation, type Component, type Document } from '../generated/ast.js';
import type { LexerError } from '../parser/lexer-error.js';
import { cannotStart } from '../parser/messages.js';
import type { ParserError } from '../parser/syntax-errors.js';
import type { Kinds } from '../references/kinds.js';
import { visitNodes } from '../references/visit.js';
import type { VisibleSymbols } from '../references/visible-symbols.js';
import { withArticle } from '../types/describe.js';
import { findUnclosedBrace } from './braces.js';
import { abandonedLines, statementAt, type ErrorPlaces } from './damage.js';
import { explainWord } from './hyphenated-words.js';
import { findCaughtFailure } from './syntax-suggestions/caught-failure.js';
import { findDetachedUnit } from './syntax-suggestions/detached-unit.js';
import { findEnvironmentMistake } from './syntax-suggestions/environment-mistakes.js';
import { hintsOf, withOperations } from './syntax-suggestions/hints.js';
import { findTypo, MAX_LENGTH, type Typo } from './syntax-suggestions/typos.js';
import { createFix, MAX_FINDINGS, replacementFix, type Report } from './report.js';
import type { Declarations } from './unknown-properties.js';
import { standbyRegionOf } from '../references/standbys.js';
import { SAME, differenceText, likenessOfSpelling, nearestWord, weakest, type Suggestion } from '../vocabulary/likeness.js';
import { suggestionFix, withLikeness } from './exact-fixes.js';
import { capitalise } from '../../src/base/index.js';

type Token = ParserError['token'];

/** Maximum number of lines that are searched for typos. A text with more errors is not written by hand. */
const MAX_EXPLAINED = 20;

/** Maximum number of lines of one mistake. */
const MAX_BLOCK = 40;

/** The words that can start a statement only inside a body. */
const ONLY_IN_BODY = new Set(['at', 'on', 'parallel', 'repeat', 'property', 'metric', 'operation', 'part']);

const STATEMENTS = [
  'import',
  'architecture',
  'let',
  'abstract',
  'kind',
  'type',
  'flow',
  'scenario',
  'expect',
  'view',
  'tag',
  'environment',
];

/**
 * Reports syntax errors, at most one per line: the first error of a line explains the others. Returns their places, or null without
 * errors. Other findings there are not certain.
 */
export function checkSyntax(document: LangiumDocument<Document>, names: Declarations, report: Report): ErrorPlaces | null {
  const { symbols, kinds } = names;
  const file = document.uri.toString();
  const problems: Problem[] = [];
  for (const error of document.parseResult.lexerErrors as readonly LexerError[]) {
    const start = { line: (error.line ?? 1) - 1, character: (error.column ?? 1) - 1 };
    const source = { file, start, end: { line: start.line, character: start.character + error.length } };
    const meaning = error.code === 'name' && problems.length < MAX_FINDINGS ? explainWord(document, source, names) : null;
    if (meaning === 'unread') continue;
    if (meaning) {
      problems.push({ code: 'name', source, ...meaning });
      continue;
    }
    problems.push({
      code: error.code ?? 'syntax',
      message: error.message,
      source,
      ...(error.replacement === undefined ? {} : { replacement: { text: error.replacement, likeness: SAME } }),
    });
  }
  let unclosed: { readonly end: Position } | null = null;
  const { parserErrors, lexerErrors } = document.parseResult;
  const brace = parserErrors.length > 0 ? unclosedBraceOf(document, symbols) : null;
  const hasAllWords = (lexerErrors as readonly LexerError[]).every(({ code }) => code === 'name');
  for (const error of parserErrors as readonly ParserError[]) {
    const { expected, token } = error;
    const found = hasPosition(token) ? spanOfToken(token, file).start : undefined;
    // The statements after a missing brace are read as part of its body, so their errors are consequences. An unclosed text hides braces.
    const isAfterBody = brace !== null && hasAllWords && (found?.line ?? Infinity) > brace.end.line;
    const isCutOff = expected === '}' && token.tokenType.name === 'EOF';
    if (brace && (isAfterBody || isCutOff)) {
      problems.push({ code: 'syntax', message: 'This `{` is never closed', source: brace.source, fix: brace.fix });
      unclosed = brace;
      break;
    }
    const place = { source: errorSpan(error, file), ...(found && { found }) };
    // When all braces are closed, the word at which the parser misses one is the mistake.
    if (found && !brace && hasAllWords && expected === '}' && isFirstWord(document, found))
      problems.push({ code: 'syntax', message: `${cannotStart(token.image)} here`, source: spanOfToken(token, file) });
    else problems.push({ code: 'syntax', message: error.message, ...place, ...(expected === 'EOF' && { stray: token.image }) });
  }
  for (const problem of findIncomplete(document.parseResult.value, symbols, kinds, file)) {
    if (!unclosed || problem.source.start.line <= unclosed.end.line) problems.push(problem);
  }

  const text = document.textDocument.getText();
  // A file above the limit has millions of lines, and none of them explains its error.
  const rows = problems.some(({ code }) => code !== 'too-large') ? text.split('\n') : [];
  const lines = new Set<number>();
  const abandoned = abandonedLines(document);
  const places = problems.flatMap(({ source, found }) => [source.start, ...(found && found.line === source.start.line ? [found] : [])]);
  let lastReported = -1;
  let explained = 0;
  let hasTypo = false;
  problems.sort((a, b) => a.source.start.line - b.source.start.line || a.source.start.character - b.source.start.character);
  for (const { code, message, source, replacement, fix, stray = '', found = source.start } of problems) {
    const { line } = found;
    if (lines.has(source.start.line) || lines.has(line)) continue;
    const row = rows[line]?.trimEnd() ?? '';
    const isStrayEvent = /^[ \t]*at[ \t]+\d/.test(row) && (abandoned.has(line) || statementAt(document, line)?.$type !== 'Scenario');
    // An earlier error ended the body that contains the line. So this error is a consequence.
    const isConsequence: boolean = (hasTypo && stray === '}') || (lines.size > 0 && (ONLY_IN_BODY.has(stray) || isStrayEvent));
    const isExplained: boolean = code === 'syntax' && !isConsequence && explained++ < MAX_EXPLAINED;
    // The parser notices a wrong last word of a line only on the next line.
    const typo: ReturnType<typeof typoAt> = isExplained
      ? (typoAt(document, found, names) ?? (source.start.line < line ? typoAt(document, source.start, names) : null))
      : null;
    lines.add(typo?.place.start.line ?? (isConsequence ? line : source.start.line));
    hasTypo ||= typo !== null;
    for (let covered = line; typo && covered <= typo.place.end.line; covered++) lines.add(covered);
    if (typo) places.push(typo.place.start);
    if (line !== source.start.line && typo?.place.start.line !== source.start.line) places.push(found);
    const isMisread = code === 'syntax' && !typo && lastReported >= (abandoned.get(line) ?? Infinity);
    if (isConsequence || isMisread) continue;
    lastReported = line;
    if (typo) report.error(code, typo.message, typo.place, ...typo.fixes);
    else report.error(code, message, source, ...(replacement === undefined ? (fix ? [fix] : []) : [suggestionFix(source, replacement)]));
  }
  // A body without its closing brace contains the statements after it.
  const open = brace && statementAt(document, brace.source.start.line)?.$cstNode;
  if (open) places.push(open.range.start);
  return problems.length > 0 ? { places, abandoned: [...abandoned.keys()] } : null;
}

/** An editor indents all lines after an unclosed brace. Its body then ends before the first statement that it cannot contain. */
function unclosedBraceOf(document: LangiumDocument, symbols: VisibleSymbols): ReturnType<typeof findUnclosedBrace> {
  const file = document.uri.toString();
  const text = document.textDocument.getText();
  const brace = findUnclosedBrace(file, text);
  if (!brace) return null;
  const { line } = brace.source.start;
  const next = document.parseResult.parserErrors
    // In a flow, the parser takes a kind for a caller, and fails at the name after it.
    .map((error) => (error.token.tokenType.name === 'ID' && 'previousToken' in error ? (error.previousToken as Token) : error.token))
    .find((token) => {
      const { start } = spanOfToken(token, file);
      const isStatement = STATEMENTS.includes(token.tokenType.name) || symbols.kind(token.image) !== undefined;
      return isStatement && start.line > line && isFirstWord(document, start);
    });
  const shorter = next && findUnclosedBrace(file, text.slice(0, next.startOffset));
  return shorter?.source.start.line === line ? shorter : brace;
}

function isFirstWord({ textDocument }: LangiumDocument, end: Position): boolean {
  return textDocument.getText({ start: { ...end, character: 0 }, end }).trim() === '';
}

/** Finds the typo that explains a syntax error at a position, with its message, its range and the fixes. */
export function typoAt(
  document: LangiumDocument<Document>,
  { line, character }: Position,
  names: Declarations,
): { readonly message: string; readonly place: Span; readonly fixes: readonly Fix[] } | null {
  const row = document.textDocument.getText({ start: { line, character: 0 }, end: { line: line + 1, character: 0 } }).trimEnd();
  const above = (): string => document.textDocument.getText({ start: { line: 0, character: 0 }, end: { line, character: 0 } });
  const { textDocument, parseResult } = document;
  const offset = textDocument.offsetAt({ line, character: 0 });
  const below = textDocument.getText({ start: { line, character: 0 }, end: { line: line + MAX_BLOCK, character: 0 } });
  const block = below.length > MAX_BLOCK * MAX_LENGTH ? row : below;
  const hints = hintsOf(parseResult.value, row, above, names);
  const typo: Typo | null =
    findEnvironmentMistake(row, above, names.symbols) ??
    findCaughtFailure(row, above, hints.isSubject) ??
    findTypo(row, block, character, hints) ??
    findDetachedUnit(parseResult.value, row, offset, character, names);
  if (!typo) return null;
  const place = {
    file: document.uri.toString(),
    start: textDocument.positionAt(offset + typo.start),
    end: textDocument.positionAt(offset + typo.end),
  };
  const replacement = typo.replacement && withOperations(typo.replacement, names).replace(/\r?\n/g, block.includes('\r\n') ? '\r\n' : '\n');
  return {
    message: withOperations(typo.message, names),
    place,
    fixes: fixesFor({ ...typo, replacement }, place, row.slice(typo.start, typo.end)).map((fix) => withLikeness(typo.likeness, fix)),
  };
}

function fixesFor({ replacement, title, alternative }: Typo, place: Span, found: string): Fix[] {
  if (replacement === null) return [];
  if (title !== undefined) return [replacementFix(place, replacement, title)];
  return [
    replacement.trim() === '' && !replacement.includes('\n')
      ? createFix(`Remove \`${found.trim()}\``, { change: 'replace', source: place, text: replacement })
      : replacementFix(
          place,
          replacement,
          replacement.includes('\n') ? 'Split into separate lines' : `Replace with \`${replacement.trim()}\``,
        ),
    ...(alternative === undefined ? [] : [replacementFix(place, alternative)]),
  ];
}

interface Problem {
  readonly code: string;
  readonly message: string;
  readonly source: Span;
  readonly replacement?: Suggestion;
  readonly fix?: Fix;
  /** The word that does not fit, when the error is reported at another position. */
  readonly found?: Position;
  /** The word outside any body at which no statement begins. */
  readonly stray?: string;
}

/** The range of the word that does not fit. When that word is missing or on a later line, the range of the last word before it. */
function errorSpan(error: ParserError, file: string): Span {
  const { token } = error;
  const previous = 'previousToken' in error ? (error.previousToken as Token | undefined) : undefined;
  const isTokenInText = hasPosition(token);
  if (previous && hasPosition(previous) && (!isTokenInText || (token.startLine ?? 0) > (previous.endLine ?? 0)))
    return spanOfToken(previous, file);
  if (isTokenInText) return spanOfToken(token, file);
  return { file, start: { line: 0, character: 0 }, end: { line: 0, character: 0 } };
}

function hasPosition(token: Token): boolean {
  return token.startOffset >= 0 && (token.startLine ?? NaN) > 0;
}

function spanOfToken(token: Token, file: string): Span {
  return {
    file,
    start: { line: (token.startLine ?? 1) - 1, character: (token.startColumn ?? 1) - 1 },
    end: { line: (token.endLine ?? 1) - 1, character: token.endColumn ?? 0 },
  };
}

/** Statements without an incomplete node. Their trees do not change. */
const completeStatements = new WeakSet<AstNode>();

/** The errors about incomplete statements. The grammar accepts such statements, so that they do not damage the next line. */
function findIncomplete(root: Document, symbols: VisibleSymbols, kinds: Kinds, file: string): Problem[] {
  const problems: Problem[] = [];
  const check = (node: AstNode): void => {
    const message = incompleteError(node, symbols, kinds);
    const cst = node.$cstNode;
    if (message === null || !cst) return;
    const { start } = cst.range;
    const line = cst.text.split('\n', 1)[0] ?? '';
    const guess = isComponent(node) ? correctWord(node, symbols, kinds) : undefined;
    const length = isComponent(node) ? (node.kind?.$refText.length ?? line.length) : line.length;
    problems.push({
      code: 'syntax',
      message,
      source: { file, start, end: { line: start.line, character: start.character + length } },
      // The text after the word best explains the error.
      found: { line: start.line, character: start.character + length },
      ...(guess === undefined ? {} : { replacement: guess }),
    });
  };
  for (const statement of root.elements) {
    if (completeStatements.has(statement)) continue;
    const before = problems.length;
    visitNodes(statement, check);
    if (problems.length === before) completeStatements.add(statement);
  }
  return problems;
}

function incompleteError(node: AstNode, symbols: VisibleSymbols, kinds: Kinds): string | null {
  switch (node.$type) {
    case 'Component': {
      const component = node as Component;
      // The outermost block of another language stands for those inside it.
      const owner = component.$container;
      if (isComponent(owner) && owner.name === undefined && !owner.kind?.ref) return null;
      return component.name === undefined ? namelessError(component, symbols, kinds) : null;
    }
    case 'Calculation': {
      const { operands, operators } = node as Calculation;
      return operands.length > operators.length ? null : `Expected a value after \`${operators.at(-1) ?? ''}\``;
    }
    case 'Flow':
    case 'Scenario':
    case 'View':
    case 'Override':
    case 'Parallel':
    case 'Chance':
    case 'Repeat':
    case 'Transaction':
      return 'body' in node && node.body === false ? 'Expected a body in braces: `{ … }`' : null;
    default:
      return null;
  }
}

function namelessError(component: Component, symbols: VisibleSymbols, kinds: Kinds): string {
  const word = component.kind?.$refText ?? '';
  if (symbols.kind(word) ?? word === 'environment') return `${capitalise(withArticle(word))} needs a name`;
  if (isPropertyOf(component, kinds)) return `\`${word}\` needs a colon and a value`;
  const standby = isComponent(component.$container) ? standbyRegionOf(component.$container, kinds) : undefined;
  if (standby !== undefined && symbols.component(word)) return `An override names the derived component: write \`${standby}.${word}\``;
  const guess = suggestWord(component, symbols, kinds);
  const note = guess === undefined ? noteAbout(component, kinds) : undefined;
  if (note !== undefined) return `\`${word}\` is not a property; ${note}`;
  return `\`${word}\` is not a statement${guess === undefined ? '' : `; did you mean \`${guess.text}\`?${differenceText(guess.likeness)}`}`;
}

/** True if the word in place of a kind is a property of the component around it. */
function isPropertyOf(component: Component, kinds: Kinds): boolean {
  const owner = component.$container;
  const kind = isComponent(owner) ? owner.kind?.ref : undefined;
  return kind !== undefined && kinds.of(kind).properties.has(component.kind?.$refText ?? '');
}

/** The advice of the vocabulary for a block of another tool inside a component, such as `resources { … }`. */
function noteAbout({ $container: owner, kind: word }: Component, kinds: Kinds): string | undefined {
  if (!isComponent(owner) || !owner.kind?.ref) return undefined;
  const notes = kinds.vocabulary.find(wordsOf(word?.$refText ?? ''), 'note');
  const sections = [...kinds.of(owner.kind.ref).standardKinds, ANY_KIND];
  return sections.flatMap((section) => notes.filter(({ kind }) => kind === section))[0]?.target.replaceAll('NAME', owner.name ?? 'NAME');
}

/** The word to write in place of a kind. A property gets its colon when a value follows: `ttl:` for `ttl 5m` and for `expiry 5m`. */
function correctWord(component: Component, symbols: VisibleSymbols, kinds: Kinds): Suggestion | undefined {
  const { $cstNode: cst, $container: owner, kind } = component;
  const word = kind?.$refText ?? '';
  const guess = suggestWord(component, symbols, kinds);
  if (!cst || symbols.kind(word) || !isComponent(owner) || !owner.kind?.ref) return guess;
  const property = isPropertyOf(component, kinds) ? { text: word, likeness: SAME } : guess;
  const hasValue = /^[ \t]+["\d$[{]/.test(cst.root.fullText.slice(cst.offset + word.length, cst.offset + word.length + 20));
  if (!property) return undefined;
  // The meaning of another tool's word depends on its value and its unit, which the parser has not read.
  const likeness = weakest(property.likeness, likenessOfSpelling(word, property.text, []));
  return hasValue ? { text: `${property.text}:`, likeness } : guess && { ...guess, likeness };
}

function suggestWord(component: Component, symbols: VisibleSymbols, kinds: Kinds): Suggestion | undefined {
  const word = component.kind?.$refText ?? '';
  if (symbols.kind(word)) return undefined;
  const owner = component.$container;
  const kind = isComponent(owner) ? owner.kind?.ref : undefined;
  if (kind) {
    const { properties, standardKinds: sections } = kinds.of(kind);
    return properties.has(word) ? undefined : guessName(word, [...properties.keys()], 'property', kinds.vocabulary, sections);
  }
  return nearestWord(word, [...STATEMENTS, ...[...symbols.kinds()].flatMap(({ name }) => name ?? [])], kinds.vocabulary);
}
