// The declarations of endpoints and named queries: `search` in `time: { search: 85ms }`.
import { AstUtils, type AstNode } from 'langium';
import { memoiseByObject } from '../../src/base/index.js';
import { isEntry, type Component, type Entry, type KindDeclaration } from '../generated/ast.js';
import { isLibrary } from '../workspace/library.js';
import { isComposite } from './composites.js';
import type { KindTable } from './kinds.js';
import { ENDPOINT_PROPERTIES, SERVER_KIND, STORE_KIND } from './well-known-kinds.js';

const WITH_ENDPOINTS: ReadonlySet<string> = new Set(['app_server', 'web_server', 'function', 'external_service', STORE_KIND]);

const NONE: ReadonlyMap<string, Entry> = new Map();

/** True for kinds that run the code or the queries of their users, and for a design's own kinds of servers. */
export const canHaveEndpoints = memoiseByObject((table: KindTable): boolean => {
  const standard = table.standardKinds;
  if (isComposite(table) || standard.includes('storage')) return false;
  return standard[0] === SERVER_KIND || standard.some((name) => WITH_ENDPOINTS.has(name));
});

/** True for a kind whose endpoints are queries. Each of them must state its operation. */
export function hasQueries({ standardKinds }: KindTable): boolean {
  return standardKinds.includes(STORE_KIND);
}

/** The entries in the body of a statement that can declare an endpoint. */
export const timedEntries = memoiseByObject(({ members }: Component | KindDeclaration): readonly Entry[] =>
  members.flatMap((member) =>
    member.$type === 'Property' && member.value?.$type === 'Entries' && ENDPOINT_PROPERTIES.includes(member.declaration?.$refText ?? '')
      ? member.value.entries
      : [],
  ),
);

/** The endpoints of a kind, or of one of its components. The first key with a name declares it, beginning at the most general kind. */
export function endpointsOf(table: KindTable | null, component?: Component): ReadonlyMap<string, Entry> {
  if (!table || !canHaveEndpoints(table)) return NONE;
  const endpoints = new Map<string, Entry>();
  for (const entry of [...table.lineage.toReversed(), ...(component ? [component] : [])].flatMap(timedEntries)) {
    const name = entry.key?.$refText ?? '';
    if (!table.operations.has(name) && !endpoints.has(name)) endpoints.set(name, entry);
  }
  return endpoints;
}

/** True for the entry that declares an endpoint. */
export function isEndpoint(node: AstNode | undefined): boolean {
  if (!isEntry(node) || node.key?.ref !== node) return false;
  const property = node.$container.$container;
  const declared = property.$type === 'Property' ? property.declaration?.ref : undefined;
  return declared !== undefined && ENDPOINT_PROPERTIES.includes(declared.name ?? '') && isLibrary(AstUtils.getDocument(declared).uri);
}
