import { AstUtils, type LangiumDocuments } from 'langium';
import {
  inOwnSpelling,
  declarationAt,
  fieldText,
  isBefore,
  parseQuantity,
  setField,
  isInherited,
  modelName,
  writtenAs,
  type Architecture,
  type Change,
  type Span,
} from '../../../src/model/index.js';
import { isConstant, isKindDeclaration, type Constant, type Document, type Quantity, type Value } from '../../generated/ast.js';
import { changesIn } from '../../references/environments.js';
import { referencesOf } from '../../references/visit.js';
import { fileOf, spanOf } from '../../validation/report.js';
import { isLibrary } from '../../workspace/library.js';
import { blockOf } from './environment-changes.js';
import { lostExpressions } from './expressions.js';

/** Changes, and the names of the constants that they edit. */
export interface ConstantChanges {
  readonly changes: readonly Change[];
  readonly constants: readonly string[];
}

/** Edits a constant in place of its use, when the constant is a single quantity and has no other use. */
export function throughConstants(change: Change, architecture: Architecture, documents: LangiumDocuments): ConstantChanges {
  const unchanged = { changes: [change], constants: [] };
  if (!architecture.constants || (change.change !== 'set' && change.change !== 'replace')) return unchanged;
  const part = change.change === 'set' ? declarationAt(architecture, change.component) : null;
  // The constant of an inherited value belongs to the primary region.
  if (part && change.change === 'set' && isInherited(part, modelName(part.lineage, change.property))) return unchanged;
  const written = part && change.change === 'set' ? writtenAs(part, change.property) : undefined;
  // The constant is a value of the spelling in the text.
  const [name, ownText] = part && change.change === 'set' ? inOwnSpelling(part, change.property, change.value) : [];
  if (written && name !== (written.alias ?? written.name)) return unchanged;
  const range = change.change === 'replace' ? change.source : written?.valueSource;
  if (!range) return unchanged;
  let text = change.change === 'set' ? (ownText ?? change.value) : change.text;
  let isDone = false;
  const changes: Change[] = [];
  const constants: string[] = [];
  for (const use of lostExpressions(range, text, documents)) {
    const constant = use.$type === 'NameValue' ? use.path?.target?.ref : undefined;
    const record = use.$container.$type === 'Entry' ? use.$container.$container : undefined;
    if (!isConstant(constant) || !covers(range, record ?? use)) continue;
    const field = use.$container.$type === 'Entry' ? use.$container.key?.$refText : undefined;
    const value = field === undefined ? text : fieldText(text, field);
    // A new value for one environment becomes an override, unless that environment has the constant or the property.
    const isShared = written !== undefined && written.environment !== architecture.environment;
    const definition = definitionOf(constant, isShared, architecture, documents);
    if (value === undefined || !definition || !haveSameDimension(definition, value) || !isOnlyUse(use, definition, constant, documents))
      continue;
    changes.push({ change: 'replace', source: spanOf(definition), text: value });
    constants.push(constant.name ?? '');
    text = field === undefined ? (constant.name ?? '') : setField(text, field, constant.name ?? '');
    isDone = text === (record ?? use).$cstNode?.text;
  }
  if (constants.length === 0) return unchanged;
  if (!isDone) changes.push(change.change === 'set' ? { ...change, value: text } : { ...change, text });
  return { changes, constants };
}

/** True if a range has nothing but a node. */
function covers({ start, end }: Span, node: Value): boolean {
  const own = spanOf(node);
  return !isBefore(start, own.start) && !isBefore(own.end, end);
}

/** The quantity that gives a constant its value in the architecture. With `inEnvironment`, only one in the block of its environment. */
function definitionOf(
  constant: Constant,
  inEnvironment: boolean,
  architecture: Architecture,
  documents: LangiumDocuments,
): Quantity | undefined {
  const block = blockOf(architecture, documents);
  const assigned = block && changesIn(block).find((each) => each.$type === 'Assignment' && each.constant?.ref === constant);
  const value = assigned?.$type === 'Assignment' ? assigned.value : inEnvironment ? undefined : constant.value;
  // The variant or an imported file can give the constant another value.
  const isCurrent =
    !architecture.set?.some(({ name }) => name === constant.name) &&
    architecture.constants?.find(({ name }) => name === constant.name)?.text === value?.$cstNode?.text;
  return isCurrent && value?.$type === 'Quantity' ? value : undefined;
}

function haveSameDimension({ literal = '' }: Quantity, text: string): boolean {
  const [before, after] = [parseQuantity(literal), parseQuantity(text)];
  return !('error' in before) && !('error' in after) && before.dimension === after.dimension;
}

/** A use in a kind counts for each of its components. A `let` in another file can serve designs that are not loaded. */
function isOnlyUse(use: Value, definition: Quantity, constant: Constant, documents: LangiumDocuments): boolean {
  if (AstUtils.hasContainerOfType(use, isKindDeclaration)) return false;
  if (definition === constant.value && fileOf(constant) !== fileOf(use)) return false;
  const paths = documents.all
    .filter(({ uri }) => !isLibrary(uri))
    .flatMap(({ parseResult }) => referencesOf(parseResult.value as Document))
    .filter(
      ({ container, reference }) =>
        container.$type === 'Path' && reference.$refText === constant.name && 'ref' in reference && reference.ref === constant,
    );
  return paths.count() === 1;
}
