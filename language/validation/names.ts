import { messageOf } from '../../src/model/index.js';
import { AstUtils, type AstNode, type ReferenceInfo } from 'langium';
import {
  isComponent,
  isExpectation,
  isHop,
  isKindDeclaration,
  isNameValue,
  isPartDeclaration,
  isPath,
  isProperty,
  isRemoval,
  type Expectation,
  type Hop,
  type Path,
  type Property,
  type Removal,
} from '../generated/ast.js';
import { isEmptyEnvironment } from '../references/environments.js';
import { inapplicableIn } from '../references/inapplicable-words.js';
import type { NameScope } from '../references/scope.js';
import type { ArchScopeProvider } from '../references/scope-provider.js';
import type { ArchDocument } from '../workspace/imports.js';
import { withArticle } from '../types/describe.js';
import { guessName } from '../vocabulary/names.js';
import { mostSpecific, type EntryType } from '../vocabulary/vocabulary.js';
import { wordsOf } from '../vocabulary/words.js';
import { adviseKind } from './kind-suggestions.js';
import type { Advice, Report, Where } from './report.js';
import { typoAt } from './syntax.js';
import { adviseColor, reportUnknownTag } from './tags.js';
import { adviseMetric, adviseSubject } from './unknown-metrics.js';
import { adviseProperty, listNames, type Declarations } from './unknown-properties.js';
import { adviseEndpoint } from './endpoints.js';
import { isAttributePath } from '../types/container-values.js';
import { GUESSED, SAME, differenceText, nearestWord, weakest, type Suggestion } from '../vocabulary/likeness.js';
import { adviceFor, notationFix, suggestionFix } from './exact-fixes.js';
import { capitalise } from '../../src/base/index.js';
import { isRelation } from '../references/drawn.js';

/** Everything that a name can refer to. */
interface Names extends Declarations {
  readonly scopes: ArchScopeProvider;
}

/** Reports unknown names. The evaluation of values reports those in values, because it knows the expected type. */
export function checkNames(document: ArchDocument, names: Names, report: Report): void {
  for (const reference of document.references) {
    if (report.isFull) return;
    if (reference.error) reportUnknown(document, reference.error.info, names, report);
  }
}

function reportUnknown(document: ArchDocument, info: ReferenceInfo, names: Names, report: Report): void {
  const { scopes } = names;
  const { container, property, index, reference } = info;
  if (reportUnknownTag(info, names.symbols, names.kinds.vocabulary, report)) return;
  const error = errorFor(container, reference.$refText, scopes);
  if (!error) return;
  const where = { node: container, property, ...(index === undefined ? {} : { index }) };
  // A value with unexpected words after it looks like the beginning of a component: `5/s for client`.
  // An operation without its colon looks like the beginning of a chain: `a -> q publish -> w`.
  const isStart = isComponent(container) || (isPath(container) && followsOnLine(container));
  const typo = isStart && reference.$refNode ? typoAt(document, reference.$refNode.range.start, names) : null;
  if (typo) {
    report.error('syntax', typo.message, typo.place, ...typo.fixes);
    return;
  }
  const value = isPath(container) ? AstUtils.getContainerOfType(container, isNameValue) : undefined;
  const declared = value && isProperty(value.$container) ? value.$container.declaration : undefined;
  // The value of an unknown property is not checked, and `t3.medium` is a text without its quotes.
  if (declared && !declared.ref) return;
  if (value && declared?.ref?.type && names.types.of(declared.ref.type).isText) {
    const quoted = JSON.stringify(value.$cstNode?.text);
    report.error('wrong-type', `A text needs quotation marks: \`${quoted}\``, value, notationFix(value, quoted));
    return;
  }
  // `var.peak` and `local.peak` of Terraform.
  const constant = value?.path?.receiver === container ? value.path.target?.$refText : undefined;
  if (value && constant !== undefined && names.symbols.constant(constant)) {
    report.error(error.code, `A constant is used by its name: \`${constant}\``, value, notationFix(value, constant));
    return;
  }
  const { text, fixes } = advise(error.code, info, where, names);
  if (error.code === 'unknown-kind') {
    report.unknownKind(error.message, where, { text, fixes });
    return;
  }
  const declaration = isHop(container) ? adviseEndpoint(container, text, scopes) : '';
  report.error(error.code, error.message + text + declaration, where, ...fixes);
}

/** True for the start of a chain that follows a word on its line. */
function followsOnLine({ $container: chain, $cstNode: cst }: Path): boolean {
  return chain.$type === 'Connection' && /^\w $/.test(cst?.root.fullText.slice(cst.offset - 2, cst.offset) ?? '');
}

/** The entries of the vocabulary for each error. The messages of these errors list the valid names when none is similar. */
const ENTRIES: Readonly<Record<string, EntryType>> = {
  'unknown-metric': 'metric',
  'unknown-operation': 'operation',
  'unknown-part': 'part',
};

/** Maximum number of names that a message lists. */
const MAX_NAMES = 8;

function advise(code: string, info: ReferenceInfo, where: Where, names: Names): Advice {
  const { symbols, kinds, scopes } = names;
  const { container, reference } = info;
  const name = reference.$refText;
  if (code === 'unknown-kind') return adviseKind(name, isComponent(container) ? container : null, where, symbols, kinds);
  const table = isProperty(container) ? scopes.ownerTable(container) : null;
  if (table && isProperty(container)) return adviseColor(container, table) ?? adviseProperty(container, table, names);

  const owner = isPath(container) && container.$container.$type === 'Omission' ? container.receiver : undefined;
  if (scopes.kindTableAt(owner)?.properties.has(name))
    return { text: `; a property is removed with \`${owner?.$cstNode?.text ?? ''} { without ${name} }\``, fixes: [] };

  const hop = isPath(container) && isHop(container.$container) && !container.$container.operation ? container.$container : undefined;
  const operations = scopes.kindTableAt(hop?.to?.receiver)?.operations;
  const meanings = [{ target: name, likeness: SAME }, ...kinds.vocabulary.find(wordsOf(name), 'operation')];
  const operation = meanings.find(({ target }) => operations?.has(target) === true || scopes.endpointsAt(hop?.to?.receiver).has(target));
  if (operation) {
    const { target, likeness } = operation;
    const text = `${hop?.to?.receiver?.$cstNode?.text ?? ''}: ${target}`;
    return {
      text: `; an operation follows a colon: \`${text}\`${differenceText(likeness, '. ')}`,
      fixes: [suggestionFix(container, { text, likeness })],
    };
  }

  const scope = scopes.getScope(info);
  const type = ENTRIES[code];
  const subject = isExpectation(container) ? scopes.subjectTable(container) : null;
  const sections = subject?.standardKinds;
  const opposite = subject ? kinds.vocabulary.find(wordsOf(name), 'opposite').find(({ target }) => subject.metrics.has(target)) : undefined;
  // A fix would keep the limit, and so reverse the meaning.
  if (opposite) return { text: `; set a limit for its opposite, \`${opposite.target}\``, fixes: [] };
  const { vocabulary } = kinds;
  const entries = type === 'metric' ? vocabulary.find(wordsOf(name), 'metric', 'metric-note') : [];
  const meaning = mostSpecific(
    entries.filter((each) => each.type === 'metric-note' || subject?.metrics.has(each.target)),
    sections ?? [],
  );
  if (meaning?.type === 'metric-note') return { text: `; ${meaning.target}`, fixes: [] };
  const guess =
    suggestPart(container, name, scope) ??
    (isHop(container) ? nearestWord(name, scopes.endpointsAt(container.to).keys(), vocabulary) : undefined) ??
    (type ? guessName(name, [...scope.names()], type, kinds.vocabulary, sections) : nearestWord(name, scope.names(), vocabulary));
  if (guess !== undefined) {
    const lacking = isExpectation(container) && inapplicableIn(subject, container.subject?.target?.ref).metrics.get(guess.text);
    if (lacking) return { text: `; \`${guess.text}\` does not apply either: ${messageOf(lacking.advice)}`, fixes: [] };
    // A part that exists several times needs its number.
    const part = scope.getElement(guess.text)?.node;
    const lacksNumber = isPartDeclaration(part) && part.count && isPath(container) && !container.index;
    return adviceFor(where, lacksNumber ? { text: `${guess.text}(1)`, likeness: weakest(guess.likeness, GUESSED) } : guess);
  }
  const other = isExpectation(container) ? adviseMetric(container, names) : adviseSubject(container, symbols);
  return other ?? { text: type ? listNames([...scope.names()], MAX_NAMES) : '', fixes: [] };
}

/** Suggests `zone(1)` for `zone1`. */
function suggestPart(container: AstNode, name: string, scope: NameScope): Suggestion | undefined {
  if (!isPath(container) || !container.receiver) return undefined;
  const [, part = '', index = ''] = /^([a-z_]+?)_?(\d+)$/i.exec(name) ?? [];
  const declared = part === '' ? undefined : scope.getElement(part)?.node;
  return isPartDeclaration(declared) && declared.count ? { text: `${part}(${index})`, likeness: SAME } : undefined;
}

/** The error for an unknown name. Null when another check reports it, or when another unknown name is the cause. */
function errorFor(container: AstNode, name: string, scopes: ArchScopeProvider): { code: string; message: string } | null {
  if (isEmptyEnvironment(container) || isAttributePath(container, scopes)) return null;
  if (isComponent(container) || isKindDeclaration(container) || container.$type === 'KindSelector') {
    return { code: 'unknown-kind', message: `Unknown kind \`${name}\`` };
  }
  if (isProperty(container) || isRemoval(container)) return unknownProperty(container, name, scopes);
  if (container.$type === 'PartDeclaration')
    return { code: 'unknown-property', message: `Unknown property \`${name}\`: expected the property with the number of parts` };
  if (container.$type === 'Assignment') return { code: 'unknown-name', message: `The design has no constant \`${name}\`` };
  if (isHop(container)) return unknownOperation(container, name, scopes);
  if (isExpectation(container)) return unknownMetric(container, name, scopes);
  if (isPath(container)) return unknownPath(container, name, scopes);
  return null;
}

function unknownProperty(property: Property | Removal, name: string, scopes: ArchScopeProvider): { code: string; message: string } | null {
  const table = scopes.ownerTable(property);
  if (!table) return null;
  const owner = property.$container;
  if (owner.$type === 'Hop')
    return { code: 'unknown-property', message: `A ${isRelation(owner) ? 'relation' : 'call'} has no option \`${name}\`` };
  return { code: 'unknown-property', message: `${capitalise(withArticle(table.kind.name ?? ''))} has no property \`${name}\`` };
}

function unknownOperation(hop: Hop, name: string, scopes: ArchScopeProvider): { code: string; message: string } | null {
  if (isRelation(hop))
    return { code: 'unknown-operation', message: `A relation has no operation: write its label in quotes, as in \`"${name}"\`` };
  const target = hop.to?.target?.ref;
  const kind = scopes.kindTableAt(hop.to)?.kind.name;
  if (!isComponent(target) || kind === undefined) return null;
  return {
    code: 'unknown-operation',
    message: `The ${kind} \`${target.name ?? ''}\` has no operation \`${name}\``,
  };
}

function unknownMetric(expectation: Expectation, name: string, scopes: ArchScopeProvider): { code: string; message: string } | null {
  const table = scopes.subjectTable(expectation);
  if (!table) return null;
  const subject = expectation.subject?.target;
  if (!subject) return { code: 'unknown-metric', message: `The architecture has no metric \`${name}\`` };
  const kind = isComponent(subject.ref) ? (table.kind.name ?? '') : table.kind.name === 'call' ? 'endpoint' : 'flow';
  return { code: 'unknown-metric', message: `The ${kind} \`${subject.$refText}\` has no metric \`${name}\`` };
}

function unknownPath(path: Path, name: string, scopes: ArchScopeProvider): { code: string; message: string } | null {
  if (path.receiver) {
    const receiver = path.receiver.target?.ref;
    if (!receiver) return null;
    if (!isComponent(receiver)) return { code: 'unknown-part', message: `\`${path.receiver.$cstNode?.text ?? ''}\` has no parts` };
    const kind = scopes.kindTableAt(path.receiver)?.kind.name;
    if (kind === undefined) return null;
    return { code: 'unknown-part', message: `The ${kind} \`${receiver.name ?? ''}\` has no part \`${name}\`` };
  }
  if (path.$container.$type === 'NameValue') return null;
  const advice = namesZoneOfFault(path) ? '; a zone is a part of a region, as in `fail home.zone(1)` for `region home`' : '';
  return { code: 'unknown-name', message: `Unknown name \`${name}\`${advice}` };
}

/** True for the target of `fail zone`. A new component of that name would not be the zone. */
export function namesZoneOfFault({ $container, target }: Path): boolean {
  return $container.$type === 'Fault' && /^(?:availability_)?zones?$|^az$/.test(target?.$refText ?? '');
}
