import { AstUtils, type AstNode, type CommentProvider } from 'langium';
import type { Catalogue, KindDeclaration as Lowered, MetricDeclaration, PropertyDeclaration } from '../../src/model/index.js';
import {
  isProperty,
  type KindDeclaration,
  type MetricDeclaration as AstMetric,
  type PropertyDeclaration as AstProperty,
  type Type,
  type Value,
} from '../generated/ast.js';
import type { Kinds, KindTable } from '../references/kinds.js';
import type { VisibleSymbols } from '../references/visible-symbols.js';
import type { Types } from '../types/types.js';
import { toSpan } from '../validation/report.js';
import { familyOf, isLibrary } from '../workspace/library.js';
import { sourceTextOf } from '../workspace/serialized-tree.js';
import { defaultText, keyIn } from '../references/spellings.js';

/** Describes kinds as plain data, for code that does not know the syntax tree. */
export class Catalogues {
  /** The kinds of the standard library. They never change, and extend no other kinds. */
  private readonly builtin = new WeakMap<KindDeclaration, Lowered>();

  constructor(
    private readonly kinds: Kinds,
    private readonly types: Types,
    private readonly comments: () => CommentProvider,
  ) {}

  of(symbols: VisibleSymbols): Catalogue {
    return { kinds: [...new Set([...symbols.kinds(), ...symbols.standardKinds()])].map((kind) => this.kind(kind, symbols)) };
  }

  /** The text of the comment before a declaration, without its stars. */
  doc(node: AstNode): string {
    return removeStars(this.comments().getComment(node) ?? '');
  }

  private kind(kind: KindDeclaration, symbols: VisibleSymbols): Lowered {
    const known = this.builtin.get(kind);
    if (known) return known;
    const lowered = this.lower(this.kinds.of(kind), symbols);
    if (lowered.builtin) this.builtin.set(kind, lowered);
    return lowered;
  }

  private defaultDoc(given: Value | undefined): string | null {
    const doc = given && isProperty(given.$container) ? this.doc(given.$container) : '';
    return doc === '' ? null : doc;
  }

  private lower(table: KindTable, symbols: VisibleSymbols): Lowered {
    const { kind, lineage } = table;
    const libraryKind = lineage.find((each) => isLibrary(AstUtils.getDocument(each).uri));
    const builtin = libraryKind === kind;
    const lists = once(() => this.members(table));
    const texts = once(() => ({ doc: this.doc(kind), source: toSpan({ node: kind, property: 'name' }) }));
    const lowered: Lowered = {
      name: kind.name ?? '',
      abstract: kind.abstract,
      extends: kind.base?.$refText ?? null,
      lineage: symbols.lineageNames(lineage),
      family: libraryKind ? familyOf(AstUtils.getDocument(libraryKind).uri) : '',
      get doc() {
        return texts().doc;
      },
      get properties() {
        return lists().properties;
      },
      get aliases() {
        return lists().aliases;
      },
      get metrics() {
        return lists().metrics;
      },
      operations: [...table.operations.keys()],
      parts: [...table.parts].map(([name, { count }]) => (count ? `${name}(n)` : name)),
      builtin,
      get source() {
        return texts().source;
      },
    };
    // The text of a library file is parsed when its comments or positions are first read. The tree of any other file changes with
    // its text, so these values are read now.
    if (builtin) return lowered;
    const { properties, aliases, metrics } = lowered;
    return {
      ...lowered,
      properties: properties.map((each) => ({ ...each })),
      aliases: aliases.map((each) => ({ ...each })),
      metrics: metrics.map((each) => ({ ...each })),
    };
  }

  private members(table: KindTable): Pick<Lowered, 'properties' | 'aliases' | 'metrics'> {
    const all = [...table.properties.values()].map((property) => this.property(property, table));
    return {
      properties: all.filter(({ name }) => keyIn(table, name) === name),
      aliases: all.filter(({ name }) => keyIn(table, name) !== name),
      metrics: [...table.metrics.values()].map((metric) => this.metric(metric, table)),
    };
  }

  private property(property: AstProperty, table: KindTable): PropertyDeclaration {
    const given = table.defaults.get(property.name ?? '');
    const texts = once(() => ({ defaultDoc: this.defaultDoc(given), doc: this.doc(property) }));
    return {
      name: property.name ?? '',
      type: textOf(property.type),
      default: defaultText(table, property.name ?? '', textOf) ?? null,
      get defaultDoc() {
        return texts().defaultDoc;
      },
      get doc() {
        return texts().doc;
      },
      declaredBy: declaredBy(property),
    };
  }

  private metric(metric: AstMetric, table: KindTable): MetricDeclaration {
    const texts = once(() => ({ doc: this.doc(metric) }));
    return {
      name: metric.name ?? '',
      dimension: (metric.type && this.types.of(metric.type).quantities[0]?.dimension) ?? 'number',
      get doc() {
        return texts().doc;
      },
      declaredBy: declaredBy(metric),
      ...(table.hiddenMetrics.has(metric.name ?? '') && { hidesStandard: true }),
    };
  }
}

/** A function that computes its result when it is first called. */
function once<T extends object>(compute: () => T): () => T {
  let result: T | undefined;
  return () => (result ??= compute());
}

function textOf(node: Type | Value | undefined): string {
  return node ? sourceTextOf(node).replace(/\s+/g, ' ') : '';
}

function declaredBy(node: { readonly $container: AstNode }): string {
  return 'name' in node.$container && typeof node.$container.name === 'string' ? node.$container.name : '';
}

function removeStars(comment: string): string {
  return comment
    .replace(/^\/\*+/, '')
    .replace(/\*+\/$/, '')
    .split(/\r?\n/)
    .map((line) => line.replace(/^\s*\*? ?/, '').trimEnd())
    .join('\n')
    .trim();
}
