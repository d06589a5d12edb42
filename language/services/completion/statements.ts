import { CompletionItemKind } from 'vscode-languageserver';
import {
  isKindDeclaration,
  isProperty,
  type Component,
  type Flow,
  type KindDeclaration,
  type PropertyDeclaration,
} from '../../generated/ast.js';
import { isComposite } from '../../references/composites.js';
import type { KindTable } from '../../references/kinds.js';
import type { VisibleSymbols } from '../../references/visible-symbols.js';
import type { Types } from '../../types/types.js';
import { PLACE_KIND, FACT_KIND, QUEUE_KIND, STORE_KIND, CANNOT_BE_CALLED, TRANSACTIONAL_KIND } from '../../references/well-known-kinds.js';
import { environmentOffers, withoutOffer, assignmentOffers } from './environments.js';
import { componentDetails, type Offer, type ValueOffers } from './values.js';
import { kindSnippet, type Software } from './kind-snippets.js';
import { keywordWords, kindWords, otherWordOffers, propertyWords } from './other-words.js';
import { assumedPlaceholder, choice, dependsOnProvider, holdsAssumptions, ownPlaceholderOf, usualWordOf } from './proposals.js';
import { usualProperties } from './starter-properties.js';
import { STATEMENT_WORDS } from '../../vocabulary/keywords.js';
import type { Vocabulary } from '../../vocabulary/vocabulary.js';
import { placeholder, type Samples } from '../samples.js';
import type { Body, Slot } from './site.js';
import type { SlotResolver } from '../slot-resolver.js';
import { isSystem, isSystemProperty } from '../../references/systems.js';
import { engineDefaultIn } from '../../lowering/engine-defaults.js';
import { calleeRanks, LEAST_LIKELY } from './flow-candidates.js';
import { faultTargetStop } from './fault-targets.js';
import { flowSnippet } from './flow-snippet.js';
import { likelyKinds } from './likely-references.js';
import { memoiseByObject } from '../../../src/base/index.js';
import { defaultText, keyIn } from '../../references/spellings.js';
import { inapplicableIn } from '../../references/inapplicable-words.js';
import { isBox, RELATION } from '../../references/drawn.js';
import { isStandard } from '../../workspace/library.js';

/** Kinds whose components are not part of flows. */
const NOT_IN_FLOWS = [PLACE_KIND, FACT_KIND];
/** The kinds that declare the properties of statements. A design has no components of these kinds. */
const STATEMENT_KINDS = new Set([RELATION, 'flow', 'scenario', 'view', 'architecture', 'call']);

/** Maximum number of components in a choice of a snippet. */
const MAX_CHOICES = 20;

/** The first components of each kind. */
const namesByKind = memoiseByObject((symbols: VisibleSymbols): ReadonlyMap<KindDeclaration, readonly string[]> => {
  const found = new Map<KindDeclaration, string[]>();
  for (const { kind, name } of symbols.components()) {
    if (!kind?.ref || name === undefined) continue;
    const names = found.get(kind.ref) ?? [];
    if (names.length < MAX_CHOICES) found.set(kind.ref, [...names, name]);
  }
  return found;
});

/** Offers the beginnings of statements in a body. */
export class StatementOffers {
  constructor(
    private readonly slots: SlotResolver,
    private readonly types: Types,
    private readonly values: ValueOffers,
    private readonly samples: Samples,
    private readonly vocabulary: Vocabulary,
  ) {}

  of(body: Body, written: readonly string[], symbols: VisibleSymbols): Offer[] {
    const properties = this.properties(this.slots.table(body, symbols), written, symbols, body);
    switch (body.of) {
      case 'file':
        return [
          ...this.kinds(symbols, 1, body),
          keyword('flow', flowSnippet(symbols, this.slots), 'call tree of a request', 2),
          keyword('expect', `expect \${1:p99}(${this.subject(2, symbols)}) < \${3:250ms}`, 'limit of a metric', 2),
          ...FILE,
          ...this.starts(symbols, 4),
        ];
      case 'component':
        return [...properties, ...(isContainer(this.slots.table(body, symbols)) ? this.kinds(symbols, 6, body) : [])];
      case 'environment':
        return symbols.kind('environment')
          ? this.of({ of: 'component', kind: 'environment', name: body.name }, written, symbols)
          : environmentOffers(symbols);
      case 'override':
        return [...properties, withoutOffer('gives a property its default again', 4)];
      case 'kind':
        return [...KIND, ...properties.map((offer) => ({ ...offer, rank: offer.rank + 3 }))];
      case 'flow':
        return [...properties, ...this.starts(symbols, 2), ...STEPS];
      case 'steps':
        return [...this.starts(symbols, 2), ...STEPS];
      case 'scenario':
        return [...properties, ...this.scenario(symbols), ...assignmentOffers(symbols, 2)];
      case 'view':
        return properties;
    }
  }

  /** The offers of a body under the words of other tools. */
  otherWords(typed: string, body: Body, offers: readonly Offer[], symbols: VisibleSymbols): Offer[] {
    const table = this.slots.table(body, symbols);
    const tables = [...symbols.kinds()].map((kind) => this.slots.declared(kind));
    const words = [
      ...keywordWords(STATEMENT_WORDS),
      ...(table?.properties.has('replicas') ? [] : kindWords(tables, this.types, this.vocabulary)),
      ...(table ? propertyWords(table, this.vocabulary) : []),
    ];
    return otherWordOffers(typed, words, offers, ({ node, snippet }, software) =>
      isKindDeclaration(node) ? this.component(node, symbols, body, software) : snippet,
    );
  }

  /** The properties that are not set yet: the usual ones, those of the kind itself, then inherited ones. `system` needs a system to name. */
  properties(table: KindTable | null, written: readonly string[], symbols: VisibleSymbols, body: Slot['body']): Offer[] {
    if (!table) return [];
    const offers: Offer[] = [];
    const component = body.of === 'component' ? symbols.component(body.name) : undefined;
    const usual = usualProperties(table).map((name) => keyIn(table, name));
    const inapplicable = inapplicableIn(table, component).properties;
    for (const name of new Set([...usual, ...table.properties.keys()])) {
      const declaration = table.properties.get(name);
      if (!declaration || keyIn(table, name) !== name || inapplicable.has(name)) continue;
      if (
        written.some((each) => keyIn(table, each) === name) ||
        (isSystemProperty(declaration) && ![...symbols.components()].some(isSystem))
      )
        continue;
      const distance = table.lineage.findIndex((kind) => kind === declaration.$container);
      const type = declaration.type?.$cstNode?.text.replace(/\s+/g, ' ') ?? '';
      const ofEngine = engineDefaultIn(component, table, name);
      const setting = table.defaults.get(name)?.$container;
      const given = ofEngine ?? defaultText(table, name);
      offers.push({
        label: name,
        kind: CompletionItemKind.Property,
        snippet: `${name}: ${this.placeholder(declaration, given, symbols, { body, property: name, into: [] })}`,
        detail: given === undefined ? type : `${type} = ${given}`,
        node: declaration,
        ...(ofEngine === undefined && isProperty(setting) && { setting }),
        rank: distance <= 0 || usual.includes(name) ? 0 : Math.min(distance, 3),
      });
    }
    return offers;
  }

  /** The components that can be called: those that serve requests, and composites. */
  callees(symbols: VisibleSymbols): Offer[] {
    const excluded = CANNOT_BE_CALLED.flatMap((name) => symbols.kind(name) ?? []);
    return [...symbols.components()]
      .filter((component) => !this.slots.is(component, excluded) && !isSystem(component) && !isBox(component))
      .map((component) => componentOffer(component, 0));
  }

  /** The callees after an arrow. A store or a queue comes with its operation, unless the line has one already. */
  calls(symbols: VisibleSymbols, caller = ''): Offer[] {
    const from = symbols.component(caller);
    const rankOf = calleeRanks(from ? this.slots.of(from) : null);
    return this.callees(symbols).map((listed) => {
      const component = symbols.component(listed.label);
      const offer = { ...listed, rank: component === from ? LEAST_LIKELY : rankOf(component ? this.slots.of(component) : null) };
      const operations = usualOperations(component ? this.slots.of(component) : null);
      const operation = operations.length > 1 ? choice(1, operations) : operations[0];
      return operation === undefined ? offer : { ...offer, snippet: `${offer.label}: ${operation}` };
    });
  }

  /** The arrows after a component. */
  arrows(path: readonly string[], symbols: VisibleSymbols): Offer[] {
    const component = this.slots.component(path, symbols);
    if (!component) return [];
    if (isBox(component) || isSystem(component) || isOf(this.slots.of(component), PLACE_KIND)) return RELATIONS;
    return [...(isOf(this.slots.of(component), QUEUE_KIND) ? [keyword('~>', '~> ', 'delivery to a consumer', 0)] : ARROWS), ...RELATIONS];
  }

  /** The databases that a transaction can name. The word can also be a component that starts a call. */
  databases(symbols: VisibleSymbols): Offer[] {
    const kind = symbols.standardKind(TRANSACTIONAL_KIND);
    const databases = [...symbols.components()].filter((component) => kind !== undefined && this.slots.is(component, [kind]));
    return [...databases.map((component) => componentOffer(component, 0)), ...(symbols.component('transaction') ? ARROWS : [])];
  }

  /** Continuations after a call, on its line: the next call, options and handlers. */
  afterCall(callee: readonly string[], hasOptions: boolean, symbols: VisibleSymbols): Offer[] {
    const component = this.slots.component(callee, symbols);
    if (!component) return [];
    const canMiss = this.slots.of(component)?.metrics.has('hit_ratio') === true;
    const options = keyword('{ … }', '{ ${1|timeout,retries,backoff,hedge_after|}: $0 }', 'call options', 1);
    return [
      ...this.arrows(callee, symbols),
      ...(hasOptions ? [] : [options]),
      ...HANDLERS.filter(({ label }) => canMiss || label !== 'on miss'),
    ];
  }

  /** The kinds that a component can have, each with the snippet of a component. */
  kinds(symbols: VisibleSymbols, rank: number, body: Body): Offer[] {
    const offers: Offer[] = [];
    for (const kind of symbols.kinds()) {
      if (kind.abstract) continue;
      offers.push({ ...kindName(kind, rank), snippet: this.component(kind, symbols, body) });
    }
    return offers;
  }

  /**
   * The names of kinds, abstract ones last. Without those that are `written` already, and without those that the kind `extending` cannot
   * extend: itself and its descendants.
   */
  kindNames(
    symbols: VisibleSymbols,
    { written = [], extending }: { readonly written?: readonly string[]; readonly extending?: string },
  ): Offer[] {
    const extended = extending === undefined ? undefined : symbols.kind(extending);
    const offers: Offer[] = [];
    for (const kind of symbols.kinds()) {
      const { name = '' } = kind;
      if ((STATEMENT_KINDS.has(name) && isStandard(kind)) || written.includes(name) || (extended && this.slots.isOf(kind, extended)))
        continue;
      offers.push(kindName(kind, kind.abstract ? 1 : 0));
    }
    return offers;
  }

  /** The snippet of a component, with the properties that most components of its kind set. */
  component(kind: KindDeclaration, symbols: VisibleSymbols, body?: Body, software?: Software): string {
    const table = this.slots.declared(kind);
    const firstOf = (wanted: KindDeclaration | undefined): string[] =>
      [...namesByKind(symbols)].flatMap(([each, names]) => (wanted && this.slots.isOf(each, wanted) ? names : []));
    const fitting = (kinds: readonly KindDeclaration[], property = ''): string[] => {
      const likely = likelyKinds(table, property)?.map((name) => symbols.kind(name)) ?? kinds;
      return [...new Set(likely.flatMap(firstOf))].slice(0, MAX_CHOICES);
    };
    const region = body?.of === 'file' ? symbols.kind('region') : undefined;
    const available = { components: fitting, flow: flowNames(symbols)[0], regions: region ? fitting([region]) : [] };
    return kindSnippet(table, this.types, this.samples, available, software);
  }

  /**
   * The stop for the value of a property. A choice begins with the default, which is `given`. A figure or any other word is `assumed`, and
   * the stop is empty where a value can have no mark.
   */
  private placeholder(declaration: PropertyDeclaration, given: string | undefined, symbols: VisibleSymbols, slot: Slot): string {
    const shape = declaration.type && this.types.of(declaration.type);
    if (!shape) return '$0';
    const own = ownPlaceholderOf(declaration);
    if (own !== undefined) return own;
    const canAssume = holdsAssumptions(slot.body);
    const words = [...shape.members.keys(), ...(shape.flag ? ['on', 'off'] : [])];
    const choices = [...words, ...this.values.components(shape, symbols, slot).flatMap(({ name }) => name ?? [])];
    const first = choices.find((each) => each === (given ?? usualWordOf(declaration, this.slots.table(slot.body, symbols)))) ?? words[0];
    if (first !== undefined) {
      const ordered = [first, ...choices.filter((each) => each !== first)];
      if (first === given && !dependsOnProvider(declaration)) return choice(1, ordered);
      return canAssume ? choice(1, [`assumed ${first}`, ...ordered]) : '$1';
    }
    if (choices.length > 0) return choice(1, choices);
    const [bracketed] = shape.quantities.length === 0 ? this.values.bracketed(shape, symbols, slot) : [];
    if (bracketed) return bracketed.snippet;
    const text = given ?? this.samples.property(declaration);
    if (text.startsWith('"')) return text === given ? placeholder(1, text) : '"$1"';
    return canAssume ? assumedPlaceholder(1, text) : '$1';
  }

  /** The components at which a chain can start. */
  private starts(symbols: VisibleSymbols, rank: number): Offer[] {
    const excluded = NOT_IN_FLOWS.flatMap((name) => symbols.kind(name) ?? []);
    const components = [...symbols.components()].filter((component) => !this.slots.is(component, excluded) && !isSystem(component));
    return components.map((component) => ({
      ...componentOffer(component, rank),
      snippet: `${component.name ?? ''} ${isBox(component) ? '..>' : isOf(this.slots.of(component), QUEUE_KIND) ? '~>' : '->'} `,
    }));
  }

  /** The placeholder for the subject of an expectation: the first flow. */
  private subject(index: number, symbols: VisibleSymbols): string {
    return placeholder(index, flowNames(symbols)[0] ?? 'flow');
  }

  private scenario(symbols: VisibleSymbols): Offer[] {
    const target = faultTargetStop(2, 'fail', this.slots, symbols);
    return [
      keyword('at', `at \${1:60s}: fail ${target} for \${3:60s}`, 'fault at a given time', 1),
      keyword('expect', `expect availability(${this.subject(1, symbols)}) >= \${2:99%}`, 'limit of a metric during the scenario', 1),
    ];
  }
}

/** True for places, systems and composites. Other components seldom contain any. */
export function isContainer(table: KindTable | null): boolean {
  return table !== null && (isComposite(table) || isOf(table, PLACE_KIND) || isOf(table, 'system'));
}

function isOf(table: KindTable | null, kind: string): boolean {
  return table?.standardKinds.includes(kind) === true;
}

/** The operations that most calls of a kind name. */
function usualOperations(table: KindTable | null): string[] {
  if (isOf(table, QUEUE_KIND)) return ['publish'];
  return isOf(table, STORE_KIND) || isOf(table, 'cache') ? ['read', 'write'] : [];
}

/** The names of the flows that an expectation can refer to, including the default flow. */
export function flowNames(symbols: VisibleSymbols): string[] {
  const names = [...symbols.flows()].flatMap((flow: Flow) => flow.name ?? []);
  return symbols.hasDefaultFlow ? [...names, 'default'] : names;
}

export function componentOffer(component: Component, rank: number): Offer {
  const name = component.name ?? '';
  return { label: name, kind: CompletionItemKind.Variable, snippet: name, rank, ...componentDetails(component) };
}

export function keyword(label: string, snippet: string, detail: string, rank: number): Offer {
  return { label, kind: CompletionItemKind.Keyword, snippet, detail, rank };
}

const FILE: readonly Offer[] = [
  keyword('scenario', 'scenario ${1:name} "${2:Title}" {\n  at ${3:60s}: $0\n}', 'faults over time, with expectations', 2),
  keyword('let', 'let ${1:name} = ${2:1}', 'named constant', 2),
  keyword('view', 'view ${1:name} "${2:Title}" { include: ${3:*} }', 'diagram of selected components', 2),
  keyword('tag', 'tag ${1:name} "${2:Title}" { color: ${3:blue} }', 'tag for views, with a colour', 2),
  keyword('environment', 'environment ${1:staging} {\n  $0\n}', 'changes of constants and properties', 2),
  keyword('architecture', 'architecture ${1:name} "${2:Title}"', 'name of the architecture', 3),
  keyword('defaults', 'defaults: assumed', 'unstated properties are not known', 3),
  keyword('import', 'import "./${1:other}.arch"', 'import of another file', 3),
  keyword('kind', 'kind ${1:name} extends ${2:app_server} {\n  $0\n}', 'custom component kind', 3),
  keyword('type', 'type ${1:name} = ${2:one} | ${3:other}', 'custom type', 3),
];

function kindName(kind: KindDeclaration, rank: number): Offer {
  const { name = '', base } = kind;
  const detail = base ? `extends ${base.$refText}` : 'kind';
  return { label: name, kind: CompletionItemKind.Class, snippet: name, detail, node: kind, rank };
}

/** The arrows of synchronous and asynchronous calls. */
const ARROWS: Offer[] = [keyword('->', '-> ', 'synchronous call', 0), keyword('~>', '~> ', 'asynchronous call', 0)];

const RELATIONS: Offer[] = [keyword('..>', '..> ', 'relation without load', 1), keyword('<..>', '<..> ', 'relation in both directions', 1)];

/** Continuations after a relation, on its line. */
export function afterRelation(hasOptions: boolean): Offer[] {
  return [...RELATIONS, ...(hasOptions ? [] : [keyword('{ … }', '{ ${1|technology,description|}: "$2" }', 'options of the relation', 1)])];
}

const HANDLERS: readonly Offer[] = [
  keyword('on miss', 'on miss -> $0', 'after a cache miss', 3),
  keyword('on failure', 'on failure -> $0', 'after the call and its retries failed', 3),
];

const STEPS: readonly Offer[] = [
  keyword('parallel', 'parallel {\n  $0\n}', 'concurrent calls', 3),
  keyword('repeat', 'repeat $1 {\n  $0\n}', 'repeated calls, in sequence', 3),
  keyword('parallel repeat', 'parallel { repeat $1 { $0 } }', 'repeated calls, all at once', 3),
  keyword('transaction', 'transaction ${1:database} {\n  $0\n}', 'calls that hold one connection', 3),
  keyword('assumed', 'assumed ${1:caller} -> ${2:callee}', 'a call that is not known', 3),
  keyword('30% { … }', '${1:30%} { $0 }', 'calls for a share of the requests', 3),
  keyword('70% { … } else { … }', '${1:70%} { $2 } else { $0 }', 'one of two ways for each request', 3),
  keyword('else', 'else { $0 }', 'the other requests, after a percentage block', 3),
  ...HANDLERS,
];

const KIND: readonly Offer[] = [
  keyword('property', 'property ${1:name}: ${2:duration} = ${3:5s}', 'property declaration', 0),
  keyword('metric', 'metric ${1:name}: ${2:duration}', 'metric declaration', 0),
  keyword('operation', 'operation ${1:name}', 'operation declaration', 0),
  keyword('part', 'part ${1:name}', 'declaration of an addressable part', 0),
];
