/** A reminder is a diagnostic with the severity Hint and `reminder: true` in its data. A client with a checklist shows it only there. */
import type { Fix } from '../model/index.js';

interface Published {
  readonly message: unknown;
  readonly data?: { readonly reminder?: true; readonly fixes?: readonly Fix[] };
}

export function isReminder({ data }: Published): boolean {
  return data?.reminder === true;
}

/** The titles of the fixes, the best first. */
export function fixTitles({ data }: Published): string[] {
  return data?.fixes?.map(({ title }) => title) ?? [];
}
