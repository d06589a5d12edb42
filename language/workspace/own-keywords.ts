// A design's own name wins over a keyword. The lexer tells most of them apart by the adjacent words. It cannot for a kind at the start of a
// statement, a function `assumed` before its argument, and a constant `else` before a block. Their declarations can be in an imported file.
import type { LangiumCoreServices, LangiumDocuments, ParseResult } from 'langium';
import { isDeepEqual, memoiseByObject } from '../../src/base/index.js';
import { isNamedType, type Document } from '../generated/ast.js';
import { ArchLexer } from '../parser/lexer.js';
import type { OwnWord } from '../parser/word-types.js';
import { referencesIn } from '../references/visit.js';
import { closureOf, type ArchDocument } from './imports.js';
import { isLibrary } from './library.js';

const ownWords = new WeakMap<ParseResult, readonly OwnWord[]>();

/** The names of a file that the lexer could take for keywords. */
const ambiguousNamesIn = memoiseByObject(({ elements }: Document): readonly OwnWord[] =>
  elements.flatMap((each): OwnWord[] => {
    if (each.$type === 'Constant') return each.name === 'else' ? [{ is: 'constant', word: each.name }] : [];
    if (each.$type !== 'KindDeclaration' && each.$type !== 'TypeDeclaration') return [];
    const hasFunction = referencesIn(each).some(
      ({ container, reference }) => reference.$refText === 'assumed' && isNamedType(container) && container.parameters.length > 0,
    );
    const functions: OwnWord[] = hasFunction ? [{ is: 'function', word: 'assumed' }] : [];
    return each.$type === 'KindDeclaration' ? [...functions, { is: 'kind', word: each.name ?? '' }] : functions;
  }),
);

/** True for a tree in which a name of the design has replaced a keyword. */
export function hasOwnKeywords(result: ParseResult): boolean {
  return ownWords.has(result);
}

/** Parses a document again when its design gives a keyword the other meaning. True when it has a new tree. */
export function settleOwnKeywords(document: ArchDocument, documents: LangiumDocuments, { parser }: LangiumCoreServices): boolean {
  const text = isLibrary(document.uri) ? undefined : document.parseResult.value.$cstNode?.root.fullText;
  const { Lexer: lexer } = parser;
  if (text === undefined || !(lexer instanceof ArchLexer)) return false;
  const words = closureOf(document, documents)
    .flatMap(({ parseResult }) => ambiguousNamesIn(parseResult.value))
    .filter(({ word }) => Object.hasOwn(lexer.definition, word) && text.includes(word));
  if (isDeepEqual(words, ownWords.get(document.parseResult) ?? [])) return false;
  document.parseResult = lexer.withOwnWords(words, () => parser.LangiumParser.parse<Document>(text));
  Object.assign(document.parseResult.value, { $document: document });
  if (words.length > 0) ownWords.set(document.parseResult, words);
  return true;
}
