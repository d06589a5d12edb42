import type { KindTable } from './kinds.js';

/** True for the library's kind `external_service` and for kinds that extend it. Their components run in no place of the design. */
export function isExternalKind({ standardKinds }: KindTable): boolean {
  return standardKinds.includes('external_service');
}
