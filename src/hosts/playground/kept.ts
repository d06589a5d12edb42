/**
 * The latest text of each design of this tab, by the id that the entries of the history have. An entry alone is not enough: only the
 * current one can be changed, and a reload ignores a change that is made while the page unloads.
 */
import type { LinkedDesign } from '../../features/report/design-link.js';

/** A changed design, or the name of an unchanged example. */
export interface Kept {
  readonly design?: LinkedDesign;
  readonly example?: string;
}

const inMemory = new Map<string, Kept>();
const keyOf = (id: string): string => `spandrel-design-${id}`;

export function keep(id: string, kept: Kept): void {
  inMemory.set(id, kept);
  try {
    // An older text must not remain when the new one does not fit.
    sessionStorage.removeItem(keyOf(id));
    sessionStorage.setItem(keyOf(id), JSON.stringify(kept));
  } catch {
    // The storage is full or turned off. After a reload, the entry of the history has the design.
  }
}

export function keptAs(id: string): Kept | null {
  try {
    return inMemory.get(id) ?? (JSON.parse(sessionStorage.getItem(keyOf(id)) ?? 'null') as Kept | null);
  } catch {
    return null;
  }
}
