import type { Dimension } from './quantity.js';
import type { Span } from './source.js';
import type { Value } from './value.js';

/** The kinds that an architecture can use, as declared in the standard library and in the user's own files. An own kind comes before a standard one with its name. */
export interface Catalogue {
  readonly kinds: readonly KindDeclaration[];
}

export interface KindDeclaration {
  readonly name: string;
  /** True for a kind that only other kinds can extend. */
  readonly abstract: boolean;
  /** The parent kind. Null without one. */
  readonly extends: string | null;
  /** The kind and its ancestors, nearest first: `['cache', 'placed', 'component']`. */
  readonly lineage: readonly string[];
  /** `edge`, `compute`, `data`, …; a user's kind belongs to the family of the kind it extends. */
  readonly family: string;
  readonly doc: string;
  /** Own and inherited. */
  readonly properties: readonly PropertyDeclaration[];
  /** The other spellings of `properties`. No component has a value for one. */
  readonly aliases: readonly PropertyDeclaration[];
  /** Own and inherited. */
  readonly metrics: readonly MetricDeclaration[];
  /** The operations that a call can name after its colon, such as `read`. */
  readonly operations: readonly string[];
  /** The parts that a fault can name: `primary`, `replica(n)`. */
  readonly parts: readonly string[];
  /** True for kinds of the standard library, false for kinds of the user's files. */
  readonly builtin: boolean;
  readonly source: Span;
}

export interface PropertyDeclaration {
  readonly name: string;
  /** The type as written, e.g. `lru | lfu | fifo`. */
  readonly type: string;
  /** The default as written, or null. */
  readonly default: string | null;
  /** The reason for the new default, where a kind changes an inherited one. Null for a property as it was declared. */
  readonly defaultDoc: string | null;
  readonly doc: string;
  /** The kind that declares it. */
  readonly declaredBy: string;
}

export interface MetricDeclaration {
  readonly name: string;
  readonly dimension: Dimension;
  readonly doc: string;
  readonly declaredBy: string;
  /** Set for a design's own metric with the name of a standard one, whose value it does not get. */
  readonly hidesStandard?: true;
}

/** The value of a property that the file does not set. */
export type Default = Value | undefined;

/** A sweep over `hops` replaces these. */
const RETIRED_METRICS: ReadonlySet<string> = new Set(['p99_one_hop', 'p99_two_hops', 'p99_three_hops']);

/** False for a retired metric. An expectation can name it, but no list and no JSON output has it. */
export function isOfferedMetric(name: string): boolean {
  return !RETIRED_METRICS.has(name);
}

/** The properties of a kind for a reader: its own, then those of each ancestor, the nearest first. */
export function ownPropertiesFirst({ properties, lineage }: KindDeclaration): PropertyDeclaration[] {
  return properties.toSorted((a, b) => lineage.indexOf(a.declaredBy) - lineage.indexOf(b.declaredBy));
}
