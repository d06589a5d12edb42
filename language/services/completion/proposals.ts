// The placeholders for values that the author has not typed. Left as it is, none of them states a fact.
import { possibleWorkloads } from '../../../src/model/index.js';
import type { PropertyDeclaration } from '../../generated/ast.js';
import type { KindTable } from '../../references/kinds.js';
import type { Shape } from '../../types/shape.js';
import { placeholder } from '../samples.js';
import type { Slot } from './site.js';

/** True for the bodies whose values can be `assumed`. */
export function holdsAssumptions({ of }: Slot['body']): boolean {
  return of === 'component' || of === 'override' || of === 'flow' || of === 'hop';
}

/** The properties, alone or after their kind, whose default depends on the provider. Writing that of the kind would choose another service. */
const OF_PROVIDER: ReadonlySet<string> = new Set([
  'managed',
  'load_balancer engine',
  'document_database engine',
  'graph_database engine',
  'wide_column_database engine',
]);

export function dependsOnProvider({ name = '', $container: kind }: PropertyDeclaration): boolean {
  return OF_PROVIDER.has(name) || OF_PROVIDER.has(`${kind.name ?? ''} ${name}`);
}

const OWN_PLACEHOLDERS: ReadonlyMap<string, string> = new Map([
  ['flow route', '"${1|GET,POST,PUT,PATCH,DELETE|} /$2"'],
  // The other queues of a design usually have work of their own.
  ['message_queue dead_letter', '$1'],
]);

/** Undefined when the stop follows from the type of the property. */
export function ownPlaceholderOf({ name = '', $container: kind }: PropertyDeclaration): string | undefined {
  return OWN_PLACEHOLDERS.get(`${kind.name ?? ''} ${name}`);
}

/** The word to propose for a property without a default. A `workload` is the middle one of those that the kind may have. */
export function usualWordOf({ name }: PropertyDeclaration, table: KindTable | null): string | undefined {
  const possible = name === 'workload' && table ? possibleWorkloads(table.standardKinds) : undefined;
  return possible?.[Math.floor((possible.length - 1) / 2)];
}

/** A proposed value with its mark. Typing replaces both. */
export function assumedPlaceholder(index: number, text: string): string {
  return placeholder(index, text === '' ? '' : `assumed ${text}`);
}

/** A stop that lists words. It has the first one until the author picks another. */
export function choice(index: number, words: readonly string[]): string {
  return words.length === 1 ? placeholder(index, words[0] ?? '') : `\${${index}|${words.join(',')}|}`;
}

/** The stop of a value inside another one, which can have no mark. It is empty, except for the brackets that the value needs. */
export function emptyStop(index: number, shape: Shape | null): string {
  if (!shape || shape.quantities.length > 0 || shape.members.size > 0) return `$${index}`;
  if (shape.isText) return `"$${index}"`;
  return shape.lists.length > 0 ? `[$${index}]` : `$${index}`;
}

/** True when the first stop of a snippet is an empty place for a value or a field. */
export function asksForValue(snippet: string): boolean {
  return /[ [(]\$1\b/.test(snippet);
}
