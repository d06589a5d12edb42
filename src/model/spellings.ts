// Other spellings of properties. The language translates them when it builds a component, so no other code reads an alias.
// An edit writes the name that it is given, in place of either spelling.
import type { Component, WrittenProperty } from './architecture.js';
import { parseQuantity } from './quantity.js';
import type { Value } from './value.js';
import { withoutKind } from './redeclared.js';

/** Undefined when the other spelling has no such value. */
type Convert = (value: Value) => Value | undefined;

export interface Spelling {
  /** The standard kind that has both names. */
  readonly kind: string;
  readonly alias: string;
  /** The name in the model. Completion, the manual and new texts use it. */
  readonly property: string;
  /** Absent when a value stays as it is. */
  readonly toProperty?: Convert;
  readonly toAlias?: Convert;
}

/** The rounding makes the rest of 90% equal to 10%. */
export function restOf(share: number): number {
  return Number((1 - share).toFixed(14));
}

const rest: Convert = (share) => (typeof share === 'number' ? restOf(share) : undefined);

const COPIES = { alias: 'replicas', property: 'replication_factor' } as const;
const WITHOUT_PRIMARY: Omit<Spelling, 'kind'> = {
  ...COPIES,
  toProperty: (replicas) => (typeof replicas === 'number' ? replicas + 1 : undefined),
  toAlias: (copies) => (typeof copies === 'number' ? copies - 1 : undefined),
};

/** `acks` for the modes of `replication`. */
function modes(acks: Readonly<Record<string, Value>>): Omit<Spelling, 'kind'> {
  const pairs = Object.entries(acks);
  return {
    alias: 'replication',
    property: 'acks',
    toProperty: (value) => pairs.find(([mode]) => mode === value)?.[1],
    toAlias: (value) => pairs.find(([, each]) => each === value)?.[0],
  };
}

export const SPELLINGS: readonly Spelling[] = [
  { kind: 'cache', alias: 'content', property: 'holds' },
  { kind: 'cdn', alias: 'content', property: 'holds' },
  { kind: 'cache', alias: 'takeover', property: 'failover' },
  { kind: 'load_balancer', alias: 'takeover', property: 'failover' },
  { kind: 'cdn', alias: 'compress', property: 'compression', toAlias: (value) => (typeof value === 'boolean' ? value : undefined) },
  { kind: 'loki', alias: 'compressed_to', property: 'compression', toProperty: rest, toAlias: rest },
  { kind: 'trace_store', alias: 'compressed_to', property: 'compression', toProperty: rest, toAlias: rest },
  { kind: 'document_database', alias: 'write_concern', property: 'acks' },
  { kind: 'wide_column_database', alias: 'W', property: 'acks', toAlias: (value) => (typeof value === 'number' ? value : undefined) },
  { kind: 'wide_column_database', alias: 'N', property: 'replication_factor' },
  { kind: 'message_queue', alias: 'replication', property: 'replication_factor' },
  { kind: 'analytics_cluster', alias: 'replication', property: 'replication_factor' },
  { kind: 'sql_database', ...WITHOUT_PRIMARY },
  { kind: 'document_database', ...WITHOUT_PRIMARY },
  { kind: 'graph_database', ...WITHOUT_PRIMARY },
  { kind: 'search_engine', ...WITHOUT_PRIMARY },
  { kind: 'cache', ...COPIES },
  { kind: 'key_value_store', ...COPIES },
  { kind: 'sql_database', ...modes({ async: 1, semi_sync: 2, sync: 'all' }) },
  { kind: 'storage', ...modes({ async: 1, sync: 'all', chain: 'chain' }) },
];

/** The row that has a name as its alias or as its property. */
export function spellingOf(lineage: readonly string[], name: string): Spelling | undefined {
  return SPELLINGS.find(({ kind, alias, property }) => (name === alias || name === property) && lineage.includes(kind));
}

/** The name that a property has in the model. */
export function modelName(lineage: readonly string[], name: string): string {
  return spellingOf(lineage, name)?.property ?? name;
}

/** The property that counts the equal machines or the copies of a component: `replicas`, or the `replication_factor` that it spells. */
export function countName({ lineage }: Pick<Component, 'lineage'>): string {
  return modelName(lineage, COPIES.alias);
}

/** The value for one name of a spelling, from that of its other name. */
export function valueFor(name: string, { alias, toAlias, toProperty }: Spelling, value: Value): Value | undefined {
  const convert = name === alias ? toAlias : toProperty;
  return convert ? convert(value) : value;
}

/** The same for the text of a value. Undefined also for a calculation that would need a conversion. */
export function textFor(name: string, spelling: Spelling, text: string): string | undefined {
  const quantity = parseQuantity(text);
  const flag = text === 'on' || text === 'off' ? text === 'on' : undefined;
  const isPlain = 'value' in quantity && (quantity.dimension === 'number' || quantity.dimension === 'percent');
  const value = isPlain ? quantity.value : (flag ?? text);
  const converted = valueFor(name, spelling, value);
  return converted === value ? text : convertedText(spelling, converted);
}

/** The literal for the result of a conversion. */
export function convertedText({ toProperty }: Spelling, value: Value | undefined): string | undefined {
  if (typeof value !== 'number') return typeof value === 'string' ? value : undefined;
  return toProperty === rest ? `${Number((value * 100).toFixed(12))}%` : String(value);
}

/** The statement that sets a property, in any spelling. */
export function writtenAs(component: Component, name: string): WrittenProperty | undefined {
  const property = modelName(component.lineage, name);
  return component.written.findLast((each) => each.name === property);
}

/** The name under which a user finds a property in the text of a component. */
export function ownName(component: Component, name: string): string {
  return writtenAs(component, name)?.alias ?? name;
}

export type PropertyText = readonly [name: string, text: string];

/** A property and its value under another name of its spelling, if that name can state the value. */
export function withName(other: string, spelling: Spelling | undefined, [name, text]: PropertyText): PropertyText {
  const converted = spelling && other !== name ? textFor(other, spelling, text) : undefined;
  return converted === undefined ? [name, text] : [other, converted];
}

/** A value of the model as the statement of a component counts it, such as the value for a constant that the statement uses. */
export function inOwnSpelling(component: Component, name: string, text: string): PropertyText {
  const written = writtenAs(component, name);
  return withName(written?.alias ?? written?.name ?? name, spellingOf(component.lineage, name), [name, text]);
}

/** A property and its value in the spelling of the model, if that can state the value. */
export function inModelSpelling(lineage: readonly string[], name: string, text: string): PropertyText {
  return withName(modelName(lineage, name), spellingOf(lineage, name), [name, text]);
}

/** A statement as the file has it. */
export function asWritten({ name, alias = name, text, aliasText = text }: WrittenProperty): PropertyText {
  return [withoutKind(alias), aliasText];
}
