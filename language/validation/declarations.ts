import { AstUtils, UriUtils, type AstNode } from 'langium';
import { nearest } from '../../src/base/index.js';
import {
  isComponent,
  type Component,
  type KindDeclaration,
  type NamedType,
  type Property,
  type TypeDeclaration,
} from '../generated/ast.js';
import { isEmptyEnvironment } from '../references/environments.js';
import { MAX_ANCESTORS, type Kinds } from '../references/kinds.js';
import type { ArchScopeProvider } from '../references/scope-provider.js';
import { symbolTableOf, type NamedStatement } from '../references/symbol-table.js';
import type { VisibleSymbols } from '../references/visible-symbols.js';
import { didYouMean, describeDimension } from '../types/describe.js';
import { evaluateQuantity } from '../types/quantities.js';
import { BUILTIN_TYPES, DIMENSIONS } from '../types/shape.js';
import type { ArchDocument } from '../workspace/imports.js';
import { isLibrary } from '../workspace/library.js';
import type { Report } from './report.js';
import { checkTechnology } from './technology.js';
import { keyIn } from '../references/spellings.js';
import { SAME, likenessOfSpelling } from '../vocabulary/likeness.js';
import { suggestionFix } from './exact-fixes.js';
import { checkHiddenNames } from './hidden-names.js';
import { type Types } from '../types/types.js';

const LABELS: Readonly<Record<NamedStatement['$type'], string>> = {
  Constant: 'constant',
  KindDeclaration: 'kind',
  TypeDeclaration: 'type',
  Component: 'component',
  Flow: 'flow',
  Scenario: 'scenario',
  View: 'view',
  Tag: 'tag',
};

/** Reports two declarations with the same name, in one file or in several files of a design. The error is at the later one. */
export function checkNameConflicts(documents: readonly ArchDocument[], report: Report): void {
  // A kind and a type cannot have the same name, because a type can refer to both. A component and a flow cannot either, because an
  // expectation can refer to both.
  const kinds = new Map<string, NamedStatement>();
  const components = new Map<string, NamedStatement>();
  const constants = new Map<string, NamedStatement>();
  const tags = new Map<string, NamedStatement>();
  for (const document of documents) {
    const table = symbolTableOf(document.parseResult.value);
    for (const { second, first } of table.conflicts) reportConflict(second, first, report);
    for (const [known, ...tables] of [
      [kinds, table.kinds, table.types],
      [constants, table.constants],
      [tags, table.tags],
      [components, table.components, table.flows],
    ] as const) {
      for (const own of tables) {
        for (const [name, node] of own) {
          const first = known.get(name);
          if (first && !isEmptyEnvironment(first)) reportConflict(node, first, report);
          else known.set(name, node);
        }
      }
    }
  }
}

function reportConflict(second: NamedStatement, first: NamedStatement, report: Report): void {
  if (isEmptyEnvironment(second)) return;
  const where = AstUtils.getDocument(first);
  const line = (first.$cstNode?.range.start.line ?? 0) + 1;
  const place = where === AstUtils.getDocument(second) ? `on line ${line}` : `in ${UriUtils.basename(where.uri)}, line ${line}`;
  report.error('duplicate-name', `\`${second.name ?? ''}\` is already the name of a ${LABELS[first.$type]} ${place}`, {
    node: second,
    property: 'name',
  });
}

/** Checks the kinds and types that a file declares. */
export function checkKinds(document: ArchDocument, symbols: VisibleSymbols, kinds: Kinds, types: Types, report: Report): void {
  const table = symbolTableOf(document.parseResult.value);
  for (const kind of table.kinds.values()) {
    checkMembers(kind, report);
    if (!isLibrary(document.uri)) checkHiddenNames(kind, symbols, kinds, types, report);
    const lineage = kinds.of(kind).lineage;
    const last = lineage.at(-1);
    if (last?.base?.ref && lineage.includes(last.base.ref)) {
      report.error('kind-cycle', `The kind \`${kind.name ?? ''}\` extends itself`, { node: kind, property: 'base' });
    } else if (last?.base?.ref) {
      report.error('too-deep', `The kind \`${kind.name ?? ''}\` has more than ${MAX_ANCESTORS} ancestors`, {
        node: kind,
        property: 'base',
      });
    }
  }
  for (const kind of table.kinds.values()) checkComposition(kind, kinds, report);
  for (const declared of [...table.kinds.values(), ...table.types.values()]) checkTypeNames(declared, symbols, report);
  for (const type of table.types.values()) {
    if (containsItself(type))
      report.error('type-cycle', `The type \`${type.name ?? ''}\` contains itself`, { node: type, property: 'name' });
  }
}

/**
 * Reports a kind that contains itself, directly or through other kinds. The error is at each inner component that leads back to the kind.
 */
function checkComposition(kind: KindDeclaration, kinds: Kinds, report: Report): void {
  const innerComponentsOf = (each: KindDeclaration): Component[] => [...kinds.of(each).components.values()];
  for (const component of kind.members.filter(isComponent)) {
    const start = component.kind?.ref;
    if (!start) continue;
    const before = new Map<KindDeclaration, KindDeclaration | null>([[start, null]]);
    for (const [each] of before) {
      if (each === kind) {
        const path: string[] = [];
        for (let at: KindDeclaration | null = each; at; at = before.get(at) ?? null) path.unshift(at.name ?? '');
        const chain = [kind.name ?? '', ...path].map((name) => `\`${name}\``).join(', which contains ');
        report.error('kind-cycle', `A kind cannot contain itself: ${chain.replace(', which contains ', ' contains ')}`, component);
        break;
      }
      for (const { kind: inner } of innerComponentsOf(each)) if (inner?.ref && !before.has(inner.ref)) before.set(inner.ref, each);
    }
  }
}

function containsItself(type: TypeDeclaration): boolean {
  const seen = new Set([type]);
  for (const each of seen) {
    for (const option of each.type?.options ?? []) {
      const alias = option.$type === 'NamedType' ? option.word?.ref : undefined;
      if (alias === type) return true;
      if (alias?.$type === 'TypeDeclaration') seen.add(alias);
    }
  }
  return false;
}

function checkMembers(kind: KindDeclaration, report: Report): void {
  checkInnerNames(kind, report);
  const seen = new Map<string, Set<string>>();
  for (const member of kind.members) {
    if (member.$type === 'Property' || member.$type === 'Connection' || member.name === undefined) continue;
    if (member.$type === 'Component' || member.$type === 'Flow') continue;
    const names = seen.get(member.$type) ?? new Set();
    seen.set(member.$type, names);
    if (names.has(member.name)) report.error('duplicate-name', `\`${member.name}\` is declared twice`, { node: member, property: 'name' });
    names.add(member.name);
    if (member.$type === 'MetricDeclaration') {
      const [option, ...others] = member.type?.options ?? [];
      const word = option?.$type === 'NamedType' ? option.word?.$refText : undefined;
      if (member.type && (word === undefined || others.length > 0 || !METRIC_TYPES.has(word))) {
        report.error(
          'wrong-type',
          `A metric needs a numeric type: expected one of ${[...METRIC_TYPES].map((each) => `\`${each}\``).join(', ')}`,
          member.type,
        );
      }
    }
  }
}

/** Reports inner components and flows of a kind with the same name. Nesting determines the place of a component, and not its name. */
function checkInnerNames(kind: KindDeclaration, report: Report): void {
  const names = new Set<string>();
  const visit = (member: KindDeclaration['members'][number] | Component['members'][number]): void => {
    if (member.$type !== 'Component' && member.$type !== 'Flow') return;
    if (member.name !== undefined && names.has(member.name))
      report.error('duplicate-name', `\`${member.name}\` is declared twice`, { node: member, property: 'name' });
    if (member.name !== undefined) names.add(member.name);
    if (member.$type === 'Component') member.members.forEach(visit);
  };
  kind.members.forEach(visit);
}

const METRIC_TYPES = new Set(BUILTIN_TYPES.filter((word) => !['flag', 'text', 'time_of_day', 'operation', 'condition'].includes(word)));

/** Checks the limits of a range. They must have the type that they limit, and the lower one comes first. */
function checkRange(option: NamedType, report: Report): void {
  const word = option.word?.$refText ?? '';
  const known = DIMENSIONS.get(word);
  if (!known) {
    report.error('wrong-type', `A range needs a numeric type, and \`${word}\` is not numeric`, option);
    return;
  }
  const shapes = [{ ...known, lower: null, upper: null }];
  const [lower, upper] = [option.lower, option.upper].map(
    (limit) => limit && evaluateQuantity(limit, shapes, describeDimension(known.dimension), report),
  );
  if (lower !== undefined && upper !== undefined && lower > upper) {
    report.error('out-of-range', 'The range is empty: its upper limit is below the lower one', option);
  }
}

/** Names of types in other languages. */
const FOREIGN_TYPES: ReadonlyMap<string, string> = new Map([
  ['bool', 'flag'],
  ['boolean', 'flag'],
  ['bytes', 'size'],
  ['decimal', 'number'],
  ['double', 'number'],
  ['float', 'number'],
  ['int', 'integer'],
  ['percentage', 'percent'],
  ['str', 'text'],
  ['string', 'text'],
  ['time', 'duration'],
]);

/**
 * Reports typos in types. A word that is not a type becomes a member of an enumeration. If it is the only member and similar to a type, it
 * is probably a typo.
 */
function checkTypeNames(declared: KindDeclaration | TypeDeclaration, symbols: VisibleSymbols, report: Report): void {
  for (const node of AstUtils.streamAst(declared)) {
    if (node.$type !== 'NamedType') continue;
    const option = node as NamedType;
    const word = option.word?.$refText;
    if (option.ranged) checkRange(option, report);
    if (word === undefined || option.word?.ref !== option || BUILTIN_TYPES.includes(word)) continue;
    const alone = option.$container.options.length === 1;
    if (!alone || option.parameters.length > 0) continue;
    const names = [...BUILTIN_TYPES, ...[...symbols.types(), ...symbols.kinds()].flatMap(({ name }) => name ?? [])];
    const guess = FOREIGN_TYPES.get(word.toLowerCase()) ?? nearest(word, names);
    if (guess !== undefined && guess !== word) {
      report.warning(
        'unknown-type',
        `\`${word}\` is not a type, so it is the only value that is allowed here${didYouMean(guess)}`,
        option,
        suggestionFix(option, {
          text: guess,
          likeness: FOREIGN_TYPES.has(word.toLowerCase()) ? SAME : likenessOfSpelling(word, guess, names),
        }),
      );
    }
  }
}

/** Reports properties that are set twice in one body. */
export function checkProperties(properties: readonly Property[], scopes: ArchScopeProvider, report: Report): void {
  const seen = new Map<string, string>();
  for (const property of properties) {
    const name = property.declaration?.$refText;
    if (name === undefined) continue;
    const key = keyIn(scopes.ownerTable(property), name);
    const earlier = seen.get(key);
    if (earlier !== undefined) {
      const problem = earlier === name ? 'is set twice' : `and \`${earlier}\` are two spellings of one property: remove one`;
      report.error('duplicate-property', `\`${name}\` ${problem}`, { node: property, property: 'declaration' });
    }
    seen.set(key, name);
    if (property.assumed && !HOLD_ASSUMPTIONS.has(property.$container.$type))
      report.error('assumed-place', '`assumed` marks a value of a component, a flow or a call', { node: property, property: 'assumed' });
  }
}

const HOLD_ASSUMPTIONS: ReadonlySet<string> = new Set(['Component', 'Override', 'Flow', 'Hop']);

/** Checks the properties of every statement in a file. */
export function checkBodies(document: ArchDocument, scopes: ArchScopeProvider, kinds: Kinds, report: Report): void {
  const visit = (node: AstNode): void => {
    if (node.$type === 'Component') checkTechnology(node as Component, kinds, report);
    if ('members' in node) {
      const members = node.members as AstNode[];
      checkProperties(
        members.filter((member): member is Property => member.$type === 'Property'),
        scopes,
        report,
      );
      members.forEach(visit);
    }
    if ('properties' in node) checkProperties(node.properties as Property[], scopes, report);
    if ('options' in node && node.$type === 'Hop') checkProperties(node.options as Property[], scopes, report);
    if ('steps' in node) (node.steps as AstNode[]).forEach(visit);
    if ('hops' in node) (node.hops as AstNode[]).forEach(visit);
    if ('handlers' in node) (node.handlers as AstNode[]).forEach(visit);
  };
  document.parseResult.value.elements.forEach(visit);
}
