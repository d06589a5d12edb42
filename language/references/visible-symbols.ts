import type { LangiumDocuments } from 'langium';
import type { Component, Constant, Flow, KindDeclaration, Scenario, Tag, TypeDeclaration } from '../generated/ast.js';
import { closureOf, type ArchDocument } from '../workspace/imports.js';
import { isStandard, isLibrary } from '../workspace/library.js';
import { isEmptyEnvironment } from './environments.js';
import { symbolTableOf, type SymbolTable } from './symbol-table.js';

/** The declarations that a file can use: its own, those of the files that it imports, and those of the standard library. Its own hide the standard ones. */
export class VisibleSymbols {
  /** The file itself, followed by its imports, direct and indirect. */
  readonly documents: readonly ArchDocument[];
  private readonly own: readonly SymbolTable[];
  private readonly tables: readonly SymbolTable[];

  constructor(document: ArchDocument, documents: LangiumDocuments) {
    this.documents = isLibrary(document.uri) ? [] : closureOf(document, documents);
    const library = (documents.all.toArray() as ArchDocument[]).filter((each) => isLibrary(each.uri));
    this.own = this.documents.map((each) => symbolTableOf(each.parseResult.value));
    this.tables = [...this.own, ...library.map((each) => symbolTableOf(each.parseResult.value))];
  }

  kind(name: string): KindDeclaration | undefined {
    return first(this.tablesFor(name, this.tables), (table) => table.kinds.get(name));
  }

  /** A kind of the standard library, also when the design has another one with its name. */
  standardKind(name: string): KindDeclaration | undefined {
    return first(this.tables.slice(this.own.length), (table) => table.kinds.get(name));
  }

  /** A type of the standard library, also when the design has another one with its name. */
  standardType(name: string): TypeDeclaration | undefined {
    return first(this.tables.slice(this.own.length), (table) => table.types.get(name));
  }

  /** The type or the kind that a word in a type refers to. */
  typeOrKind(name: string): TypeDeclaration | KindDeclaration | undefined {
    return first(this.tablesFor(name, this.tables), (table) => table.types.get(name) ?? table.kinds.get(name));
  }

  component(name: string): Component | undefined {
    return first(this.tablesFor(name, this.own), (table) => {
      const component = table.components.get(name);
      return component && isEmptyEnvironment(component) ? undefined : component;
    });
  }

  flow(name: string): Flow | undefined {
    return first(this.tablesFor(name, this.own), (table) => table.flows.get(name));
  }

  constant(name: string): Constant | undefined {
    return first(this.tablesFor(name, this.own), (table) => table.constants.get(name));
  }

  tag(name: string): Tag | undefined {
    return first(this.tablesFor(name, this.own), (table) => table.tags.get(name));
  }

  /** The scenarios of the file itself. Scenarios are not imported. */
  get scenarios(): ReadonlyMap<string, Scenario> {
    return this.own[0]?.scenarios ?? new Map();
  }

  /** The tables that can contain a name. Only the file itself can use a name that begins with an underscore. */
  private tablesFor(name: string, tables: readonly SymbolTable[]): readonly SymbolTable[] {
    return name.startsWith('_') ? this.own.slice(0, 1) : tables;
  }

  private *visibleIn<T>(table: SymbolTable, names: ReadonlyMap<string, T>): Iterable<T> {
    for (const [name, node] of names) if (table === this.own[0] || !name.startsWith('_')) yield node;
  }

  *kinds(): Iterable<KindDeclaration> {
    for (const table of this.own) yield* table.kinds.values();
    for (const kind of this.standardKinds()) if (!this.own.some(({ kinds }) => kinds.has(kind.name ?? ''))) yield kind;
  }

  /** The kinds of the standard library, with those that the design hides. */
  *standardKinds(): Iterable<KindDeclaration> {
    for (const table of this.tables.slice(this.own.length)) yield* table.kinds.values();
  }

  *types(): Iterable<TypeDeclaration> {
    for (const table of this.tables) for (const [name, type] of table.types) if (this.typeOrKind(name) === type) yield type;
  }

  /** The names of some kinds in the model, where a standard name always means the standard kind. */
  lineageNames(lineage: readonly KindDeclaration[]): string[] {
    return lineage.flatMap((each) => (each.name !== undefined && (isStandard(each) || !this.standardKind(each.name)) ? each.name : []));
  }

  *components(): Iterable<Component> {
    for (const table of this.own) for (const each of this.visibleIn(table, table.components)) if (!isEmptyEnvironment(each)) yield each;
  }

  *constants(): Iterable<Constant> {
    for (const table of this.own) yield* this.visibleIn(table, table.constants);
  }

  *tags(): Iterable<Tag> {
    for (const table of this.own) yield* this.visibleIn(table, table.tags);
  }

  *flows(): Iterable<Flow> {
    for (const table of this.own) yield* this.visibleIn(table, table.flows);
  }

  /** True if the connections form the flow `default`: there are connections, and the design declares no flow. */
  get hasDefaultFlow(): boolean {
    return this.own.every((table) => table.flows.size === 0) && this.own.some((table) => table.connections.length > 0);
  }
}

function first<T>(tables: readonly SymbolTable[], find: (table: SymbolTable) => T | undefined): T | undefined {
  for (const table of tables) {
    const found = find(table);
    if (found) return found;
  }
  return undefined;
}
