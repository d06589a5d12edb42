// A design of the first release can declare a function `assumed`, and call it as `sampling: assumed 10%`. That looks like the mark of an
// assumption, and the declaration can be in an imported file.
import type { LangiumCoreServices, LangiumDocuments, ParseResult } from 'langium';
import { memoiseByObject } from '../../src/base/index.js';
import { isNamedType, type Document } from '../generated/ast.js';
import { ArchLexer } from '../parser/lexer.js';
import { referencesIn } from '../references/visit.js';
import { closureOf, type ArchDocument } from './imports.js';
import { isLibrary } from './library.js';

const withOwnFunction = new WeakSet<ParseResult>();

const declaresFunction = memoiseByObject(({ elements }: Document): boolean =>
  elements
    .filter(({ $type }) => $type === 'KindDeclaration' || $type === 'TypeDeclaration')
    .flatMap((each) => referencesIn(each))
    .some(({ container, reference }) => reference.$refText === 'assumed' && isNamedType(container) && container.parameters.length > 0),
);

/** True for a tree in which `assumed` before the value of a property is the function of the design. */
export function hasOwnFunction(result: ParseResult): boolean {
  return withOwnFunction.has(result);
}

/** Parses a document again when its imports give `assumed` the other meaning. True when it has a new tree. */
export function settleOwnFunction(document: ArchDocument, documents: LangiumDocuments, { parser }: LangiumCoreServices): boolean {
  const text = isLibrary(document.uri) ? undefined : document.parseResult.value.$cstNode?.root.fullText;
  if (!text?.includes('assumed') || !(parser.Lexer instanceof ArchLexer)) return false;
  const isOwn = closureOf(document, documents).some(({ parseResult }) => declaresFunction(parseResult.value));
  if (isOwn === hasOwnFunction(document.parseResult)) return false;
  const parse = (): ParseResult<Document> => parser.LangiumParser.parse<Document>(text);
  document.parseResult = isOwn ? parser.Lexer.withoutMarksOfValues(parse) : parse();
  Object.assign(document.parseResult.value, { $document: document });
  if (isOwn) withOwnFunction.add(document.parseResult);
  return true;
}
