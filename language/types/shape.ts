import type { Dimension } from '../../src/model/index.js';
import type { FieldType, KindDeclaration, NamedType, RecordType, Type } from '../generated/ast.js';

/** The values that a type allows: its options with all aliases resolved, grouped by their syntax. */
export interface Shape {
  /** The type as written, for messages. */
  readonly text: string;
  readonly quantities: readonly QuantityShape[];
  /** `rate per client`. */
  readonly per: readonly PerShape[];
  readonly flag: boolean;
  readonly isText: boolean;
  readonly timeOfDay: boolean;
  readonly operation: boolean;
  /** `p99(checkout) > 800ms`: an expectation as a value. */
  readonly condition: boolean;
  /** Members of enumerations. */
  readonly members: ReadonlyMap<string, NamedType>;
  readonly calls: ReadonlyMap<string, NamedType>;
  /** Components of these kinds, or of kinds that extend them. */
  readonly kinds: readonly KindDeclaration[];
  /** The standard kinds and types in a choice of the design. Their names are also words there, as in `user | system`. */
  readonly standardNames: ReadonlyMap<string, NamedType>;
  readonly lists: readonly Type[];
  readonly records: readonly RecordType[];
  readonly maps: readonly MapShape[];
}

export interface QuantityShape {
  readonly dimension: Dimension;
  /** True for integers. */
  readonly whole: boolean;
  /** Limits in the base unit, and as written. */
  readonly lower: Limit | null;
  readonly upper: Limit | null;
}

export interface Limit {
  readonly value: number;
  readonly text: string;
}

export interface PerShape {
  readonly dimension: Dimension;
  readonly per: string;
}

export interface MapShape {
  /** The shape of the keys. */
  readonly key: Shape;
  readonly value: Type | undefined;
  /** Set when a type of the design has a standard kind or type as its key. That name is also a key itself, as in `{ system: text }`. */
  readonly field?: FieldType;
}

/** Built-in types whose values are quantities. */
export const DIMENSIONS: ReadonlyMap<string, { readonly dimension: Dimension; readonly whole: boolean }> = new Map([
  ['number', { dimension: 'number', whole: false }],
  ['integer', { dimension: 'number', whole: true }],
  ['duration', { dimension: 'duration', whole: false }],
  ['rate', { dimension: 'rate', whole: false }],
  ['size', { dimension: 'size', whole: false }],
  ['bandwidth', { dimension: 'bandwidth', whole: false }],
  ['percent', { dimension: 'percent', whole: false }],
  ['factor', { dimension: 'factor', whole: false }],
  ['money', { dimension: 'money', whole: false }],
  ['price', { dimension: 'price', whole: false }],
] as const);

const OTHER_TYPES = ['flag', 'text', 'time_of_day', 'operation', 'condition'] as const;

/** All built-in types. */
export const BUILTIN_TYPES: readonly string[] = [...DIMENSIONS.keys(), ...OTHER_TYPES];

export function isBuiltin(word: string): boolean {
  return BUILTIN_TYPES.includes(word);
}

/** True if two shapes may have a value in common. */
export function overlaps(one: Shape, other: Shape): boolean {
  const forms = ({ quantities, per, members, calls, kinds, lists, records, maps, flag, isText, timeOfDay }: Shape): string[] => [
    ...[...quantities, ...per].map(({ dimension }) => dimension),
    ...[...members.keys(), ...calls.keys()].map((word) => `word ${word}`),
    ...Object.entries({ flag, isText, timeOfDay, kinds: kinds.length, lists: lists.length, entries: records.length + maps.length }).flatMap(
      ([form, isAllowed]) => (isAllowed ? form : []),
    ),
  ];
  return forms(one).some((form) => forms(other).includes(form));
}

/** The words that can follow `per` in a value of a shape, each once. */
export function perWordsOf(shape: Shape | null | undefined): string[] {
  return [...new Set(shape?.per.map(({ per }) => per))];
}

/** The parameters of a call, or the fields of a record. */
export function fieldsOf(option: NamedType | RecordType): readonly FieldType[] {
  return option.$type === 'RecordType' ? option.fields : option.parameters;
}
