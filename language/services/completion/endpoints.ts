import { CompletionItemKind } from 'vscode-languageserver';
import { ENDPOINT_OPERATIONS } from '../../../src/model/index.js';
import type { Component } from '../../generated/ast.js';
import { canHaveEndpoints, endpointsOf, hasQueries } from '../../references/endpoints.js';
import type { KindTable } from '../../references/kinds.js';
import { ENDPOINT_PROPERTIES } from '../../references/well-known-kinds.js';
import type { Slot } from './site.js';
import type { Offer } from './values.js';

/** The endpoints of a component, each after a prefix. */
export function endpointOffers(component: Component | undefined, table: KindTable | null, rank: number, prefix = ''): Offer[] {
  return [...endpointsOf(table, component)].map(([name, node]) => ({
    label: prefix + name,
    kind: CompletionItemKind.Method,
    snippet: prefix + name,
    detail: node.operation?.$refText ?? 'endpoint',
    node,
    rank,
  }));
}

/** The operations before the time of a named query. */
export function queryOperationOffers({ body, property, into: [step, deeper] }: Slot, table: KindTable | null): Offer[] {
  if (!table || body.of === 'override' || !ENDPOINT_PROPERTIES.includes(property) || step?.step !== 'field' || deeper) return [];
  if (!canHaveEndpoints(table) || !hasQueries(table) || table.operations.has(step.name)) return [];
  return ENDPOINT_OPERATIONS.filter((word) => table.operations.has(word)).map((label) => ({
    label,
    kind: CompletionItemKind.Method,
    snippet: `${label} $1`,
    rank: -1,
  }));
}
