import { AstUtils, type AstNode, type ReferenceInfo, type ScopeProvider } from 'langium';
import {
  isComponent,
  type ArchAstType,
  isKindDeclaration,
  isOverride,
  type Component,
  type Entry,
  type Expectation,
  type KindDeclaration,
  type NamedType,
  type NameValue,
  type Path,
  type Property,
  type PropertyDeclaration,
  type Removal,
  type Override,
} from '../generated/ast.js';
import type { ExpectedTypes } from '../types/expected-types.js';
import { fieldsOf, isBuiltin, type Shape } from '../types/shape.js';
import { presumedKind } from '../validation/kind-suggestions.js';
import { isAssignable, entryFlows } from './composites.js';
import { canBeComponent, hidesConstant } from './constants.js';
import { isChangedByEnvironment } from './environments.js';
import type { Kinds, KindTable } from './kinds.js';
import { Placement } from './placement.js';
import { NameScope, scopeOf, type Descriptions } from './scope.js';
import type { VisibleSymbols } from './visible-symbols.js';
import type { SymbolProvider } from './symbol-provider.js';
import { endpointsOf } from './endpoints.js';
import { USERS_KIND } from './well-known-kinds.js';
import { originalsFor, plansFor } from './standbys.js';
import { isTagName } from './tags.js';
import { isRelation, RELATION } from './drawn.js';
import { isStandard } from '../workspace/library.js';

/** Determines which names are valid at a position. Every lookup reads a map. Lists are created only for completion. */
export class ArchScopeProvider implements ScopeProvider {
  constructor(
    private readonly symbolProvider: SymbolProvider,
    private readonly kinds: Kinds,
    private readonly expected: ExpectedTypes,
    private readonly descriptions: Descriptions,
  ) {}

  getScope({ container, property }: ReferenceInfo): NameScope {
    const node = container as ReferenceNode;
    switch (node.$type) {
      case 'KindDeclaration':
      case 'Component':
      case 'KindSelector':
        return this.kindNames(node);
      case 'TagSelector':
        return this.tagNames(node);
      case 'NamedType':
        return this.typeNames(node);
      case 'Property':
      case 'Removal':
        return scopeOf(this.descriptions, this.ownerTable(node)?.properties);
      case 'PartDeclaration':
        return scopeOf(this.descriptions, isKindDeclaration(node.$container) ? this.kinds.of(node.$container).properties : undefined);
      case 'Hop': {
        if (isRelation(node)) return scopeOf(this.descriptions);
        const table = this.kindTableAt(node.to);
        return scopeOf(this.descriptions, table?.operations, table ? mapByName(entryFlows(table)) : undefined, this.endpointsAt(node.to));
      }
      case 'Call':
        return scopeOf(this.descriptions, this.expected.at(node)?.calls);
      case 'Argument':
        return scopeOf(this.descriptions, mapByName(node.$container.function?.ref?.parameters ?? []));
      case 'Entry':
        return property === 'operation' ? scopeOf(this.descriptions, this.around(node).table?.operations) : this.keyNames(node);
      case 'Expectation':
        return scopeOf(this.descriptions, this.subjectTable(node)?.metrics);
      case 'Assignment':
        return this.constantNames(node);
      case 'Path':
        return this.pathNames(node);
    }
  }

  /**
   * The kind that declares the properties of a statement: the kind of a component, or the library's kind for flows, scenarios, views or
   * calls.
   */
  ownerTable(property: Property | Removal): KindTable | null {
    const owner = property.$container;
    if (owner.$type === 'KindDeclaration') return this.kinds.of(owner);
    if (owner.$type === 'Component') return this.tableOf(owner);
    if (owner.$type === 'Override') return this.overriddenTable(owner);
    return this.libraryKind(owner.$type === 'Hop' && isRelation(owner) ? RELATION : STATEMENT_KINDS[owner.$type], property);
  }

  /** The kind that declares the properties of the statement which an environment changes. */
  private overriddenTable(override: Override): KindTable | null {
    const target = override.target?.target?.ref;
    if (target?.$type === 'Flow' || target?.$type === 'Scenario') return this.libraryKind(STATEMENT_KINDS[target.$type], override);
    return this.kindTableAt(override.target);
  }

  /** The kind whose metrics an expectation can use: that of its subject, that of flows, or that of the architecture. */
  subjectTable(expectation: Expectation): KindTable | null {
    if (!expectation.subject) return this.libraryKind('architecture', expectation);
    const subject = expectation.subject.target?.ref;
    if (isComponent(subject) || subject?.$type === 'PropertyDeclaration') return this.kindTableAt(expectation.subject);
    if (subject?.$type === 'Entry' || subject?.$type === 'OperationDeclaration') return this.libraryKind('call', expectation);
    if (subject?.$type === 'Flow' || subject?.$type === 'Document') return this.libraryKind('flow', expectation);
    return null;
  }

  private tableOf(component: Component): KindTable | null {
    const kind = component.kind?.ref ?? presumedKind(component, this.symbolProvider.atNode(component), this.kinds);
    return kind ? this.kinds.of(kind) : null;
  }

  /** The kind of the component that a path names. The path can also name a property of a composite that contains a component. */
  kindTableAt(path: Path | undefined): KindTable | null {
    const target = path?.target?.ref;
    if (isComponent(target)) return this.tableOf(target);
    const [kind] = target?.$type === 'PropertyDeclaration' ? (this.expected.of(target)?.kinds ?? []) : [];
    return kind ? this.kinds.of(kind) : null;
  }

  private libraryKind(name: string, at: AstNode): KindTable | null {
    const kind = this.symbolProvider.atNode(at).standardKind(name);
    return kind ? this.kinds.of(kind) : null;
  }

  private kindNames(node: AstNode): NameScope {
    const symbols = this.symbolProvider.atNode(node);
    return new NameScope(
      this.descriptions,
      (name) => symbols.kind(name),
      () => entriesByName(symbols.kinds()),
    );
  }

  private constantNames(node: AstNode): NameScope {
    const symbols = this.symbolProvider.atNode(node);
    return new NameScope(
      this.descriptions,
      (name) => symbols.constant(name),
      () => entriesByName(symbols.constants()),
    );
  }

  private tagNames(node: AstNode): NameScope {
    const symbols = this.symbolProvider.atNode(node);
    return new NameScope(
      this.descriptions,
      (name) => symbols.tag(name),
      () => entriesByName(symbols.tags()),
    );
  }

  private typeNames(option: NamedType): NameScope {
    const symbols = this.symbolProvider.atNode(option);
    return new NameScope(
      this.descriptions,
      (name) => (isBuiltin(name) || option.parameters.length > 0 ? option : (symbols.typeOrKind(name) ?? option)),
      () => [...entriesByName(symbols.types()), ...entriesByName(symbols.kinds())],
    );
  }

  private keyNames(entry: Entry): NameScope {
    const shape = this.expected.at(entry.$container);
    if (!shape) return scopeOf(this.descriptions);
    const symbols = this.symbolProvider.atNode(entry);
    const fields = mapByName(shape.records.flatMap(fieldsOf));
    const keys = shape.maps.map((map) => map.key);
    const owner = keys.some((key) => key.operation) ? this.around(entry) : null;
    const tables = [fields, ...keys.map((key) => key.members), owner?.table?.operations, owner?.endpoints];
    const components = keys.some((key) => key.kinds.length > 0);
    const allowsText = keys.some((key) => key.isText);
    return new NameScope(
      this.descriptions,
      (name) => {
        for (const table of tables) {
          const node = table?.get(name);
          if (node) return node;
        }
        const component = components ? symbols.component(name) : undefined;
        const map = shape.maps.find(({ field }) => field?.name === name);
        return (map && !this.fits(component, map.key) ? map.field : component) ?? (allowsText ? entry : undefined);
      },
      function* () {
        for (const table of tables) if (table) yield* table;
        if (components) yield* entriesByName(symbols.components());
      },
    );
  }

  /** The kind and the endpoints of the component or kind whose property contains a node. */
  around(node: AstNode): { readonly table: KindTable | null; readonly endpoints: ReadonlyMap<string, Entry> } {
    const owner = AstUtils.getContainerOfType(node, isComponentOrKind);
    if (!owner || AstUtils.hasContainerOfType(node, isOverride)) {
      const target = AstUtils.getContainerOfType(node, isOverride)?.target;
      return { table: this.kindTableAt(target), endpoints: this.endpointsAt(target) };
    }
    const table = isComponent(owner) ? this.tableOf(owner) : this.kinds.of(owner);
    return { table, endpoints: endpointsOf(table, isComponent(owner) ? owner : undefined) };
  }

  /** The endpoints of the component that a path names. */
  endpointsAt(path: Path | undefined): ReadonlyMap<string, Entry> {
    const target = path?.target?.ref;
    return endpointsOf(this.kindTableAt(path), isComponent(target) ? target : undefined);
  }

  private pathNames(path: Path): NameScope {
    const symbols = this.symbolProvider.atNode(path);
    if (path.receiver) {
      const table = this.kindTableAt(path.receiver);
      return table ? this.memberNames(path, path.receiver.target?.ref, table, symbols) : scopeOf(this.descriptions);
    }
    let outermost: Path = path;
    while (outermost.$container.$type === 'Path') outermost = outermost.$container;
    const place = outermost.$container;
    if (place.$type === 'NameValue') {
      if (outermost === path && isTagName(place)) return this.tagNames(path);
      const shape = this.expected.at(place);
      return outermost === path ? this.componentNames(path, symbols, shape, place) : this.componentNames(path, symbols, null);
    }
    if (place.$type === 'Expectation') return this.subjectNames(path, symbols);
    if (place.$type === 'Fault' && place.action === 'surge') return this.surgeNames(symbols);
    if (isChangedByEnvironment(path)) return this.statementNames(symbols);
    return this.componentNames(path, symbols, null);
  }

  /**
   * Names of components. Those in the kind around the path hide those of the file. Members of an enumeration hide those that the
   * shape does not allow. A path that is a `value` can also name a constant.
   */
  private componentNames(path: Path, symbols: VisibleSymbols, shape: Shape | null, value?: NameValue): NameScope {
    const kind = AstUtils.getContainerOfType(path, isKindDeclaration);
    const table = kind && this.kinds.of(kind);
    const inner = table?.components;
    const fitting = table && [...table.properties].filter(([, property]) => this.isAllowed(property, shape));
    return new NameScope(
      this.descriptions,
      (name) => {
        const component = inner?.get(name) ?? symbols.component(name);
        const word = shape?.members.get(name) ?? shape?.standardNames.get(name);
        const isTaken = component !== undefined && (!value || canBeComponent(value, shape));
        const other = word && !this.fits(component, shape) ? word : (inner?.get(name) ?? propertyNamed(name, table, isTaken) ?? component);
        const constant = value && symbols.constant(name);
        return constant && !(other && hidesConstant(other, constant, value, shape)) ? constant : other;
      },
      function* () {
        if (shape) yield* shape.members;
        if (fitting) yield* fitting;
        if (shape?.kinds.length === 0 && shape.lists.length === 0) return;
        if (inner) yield* inner;
        yield* entriesByName(symbols.components());
      },
    );
  }

  private fits(component: Component | undefined, shape: Shape | null): boolean {
    const kind = shape?.kinds.length ? component?.kind?.ref : undefined;
    return kind !== undefined && isAssignable(kind, shape?.kinds ?? [], this.kinds);
  }

  private surgeNames(symbols: VisibleSymbols): NameScope {
    return new NameScope(
      this.descriptions,
      (name) => symbols.component(name) ?? symbols.flow(name),
      () => entriesByName([...symbols.components(), ...symbols.flows()]),
    );
  }

  /** The statements that an environment can change or leave out. */
  private statementNames(symbols: VisibleSymbols): NameScope {
    return new NameScope(
      this.descriptions,
      (name) => symbols.component(name) ?? symbols.flow(name) ?? symbols.scenarios.get(name),
      () => entriesByName([...symbols.components(), ...symbols.flows(), ...symbols.scenarios.values()]),
    );
  }

  private subjectNames(path: Path, symbols: VisibleSymbols): NameScope {
    const document = AstUtils.findRootNode(path);
    const kind = AstUtils.getContainerOfType(path, isKindDeclaration);
    const table = kind && this.kinds.of(kind);
    const flows = table && mapByName(table.flows);
    return new NameScope(
      this.descriptions,
      (name) =>
        flows?.get(name) ??
        table?.components.get(name) ??
        propertyNamed(name, table, (symbols.flow(name) ?? symbols.component(name)) !== undefined) ??
        symbols.flow(name) ??
        symbols.component(name) ??
        (name === DEFAULT_FLOW && symbols.hasDefaultFlow ? document : undefined),
      function* () {
        if (flows) yield* flows;
        if (table) yield* table.components;
        yield* entriesByName(symbols.flows());
        yield* entriesByName(symbols.components());
        if (symbols.hasDefaultFlow) yield [DEFAULT_FLOW, document];
      },
    );
  }

  /**
   * Names after a dot: `virginia.zone(1)`, `orders.primary`, `us.web`, and components in a container: `virginia.web`. Only an expectation
   * and an environment can name a flow, and only an expectation an endpoint.
   */
  private memberNames(path: Path, receiver: AstNode | undefined, table: KindTable, symbols: VisibleSymbols): NameScope {
    const place = isComponent(receiver) ? new Placement(symbols, this.siblings(receiver)) : null;
    const measured = path.$container.$type === 'Expectation' || isChangedByEnvironment(path) ? mapByName(table.flows) : undefined;
    const { kinds } = this;
    const endpoints = path.$container.$type === 'Expectation' ? this.endpointsAt(path.receiver) : undefined;
    return new NameScope(
      this.descriptions,
      (name) =>
        endpoints?.get(name) ??
        (path.index ? table.parts.get(name) : undefined) ??
        table.components.get(name) ??
        table.parts.get(name) ??
        measured?.get(name) ??
        (isComponent(receiver) ? (place?.inside(receiver, name) ?? this.original(path, receiver, name, symbols)) : undefined) ??
        (endpoints && (endpoints.size > 0 || table.standardKinds.includes(USERS_KIND)) ? table.operations.get(name) : undefined),
      function* () {
        if (endpoints) yield* endpoints;
        yield* table.parts;
        yield* table.components;
        if (measured) yield* measured;
        if (place && isComponent(receiver)) yield* entriesByName([...place.within(receiver), ...originalsFor(receiver, symbols, kinds)]);
      },
    );
  }

  /** The original that the name of a derived component refers to. Lowering checks that the plan derives it. */
  private original(path: Path, region: Component, name: string, symbols: VisibleSymbols): Component | undefined {
    return !path.receiver?.receiver && plansFor(region, symbols, this.kinds).length > 0 ? symbols.component(name) : undefined;
  }

  /** The inner components of the kind that contains a component. Null for a component of a file. */
  private siblings(component: Component): KindTable['components'] | null {
    const kind = AstUtils.getContainerOfType(component, isKindDeclaration);
    return kind ? this.kinds.of(kind).components : null;
  }

  /** True if the value of a property is allowed where a shape is expected. Without a shape, a component is expected. */
  private isAllowed(property: PropertyDeclaration, shape: Shape | null): boolean {
    const own = this.expected.of(property);
    if (!own) return false;
    return shape ? this.kinds.covers(shape, own) : own.kinds.length > 0;
  }
}

/** The name of the flow that the connections form when a design declares no flow. */
export const DEFAULT_FLOW = 'default';

/** The kinds in the standard library that declare the properties of statements. */
const STATEMENT_KINDS = { Flow: 'flow', Scenario: 'scenario', View: 'view', Tag: 'tag', Hop: 'call' } as const;

/** The nodes that contain references. */
type ReferenceNode = ArchAstType[
  | 'KindDeclaration'
  | 'Component'
  | 'KindSelector'
  | 'TagSelector'
  | 'NamedType'
  | 'Property'
  | 'Removal'
  | 'Assignment'
  | 'PartDeclaration'
  | 'Hop'
  | 'Call'
  | 'Argument'
  | 'Entry'
  | 'Expectation'
  | 'Path'];

/** A property of the kind around a path. A standard one gives way when the design has taken its name. */
function propertyNamed(name: string, table: KindTable | undefined, isTaken: boolean): PropertyDeclaration | undefined {
  const property = table?.properties.get(name);
  return isTaken && isStandard(property) ? undefined : property;
}

function isComponentOrKind(node: unknown): node is Component | KindDeclaration {
  return isComponent(node) || isKindDeclaration(node);
}

function* entriesByName<T extends { readonly name?: string }>(nodes: Iterable<T>): Iterable<readonly [string, T]> {
  for (const node of nodes) if (node.name !== undefined) yield [node.name, node];
}

function mapByName<T extends { readonly name?: string }>(nodes: readonly T[]): Map<string, T> {
  return new Map(entriesByName(nodes));
}
