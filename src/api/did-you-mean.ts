import { nearest as nearestOf } from '../base/index.js';

/** `; did you mean api?` when one of the names is similar to the typed one. Otherwise empty. */
export function didYouMean(typed: string, names: readonly string[]): string {
  const name = nearestOf(typed, names);
  return name === undefined ? '' : `; did you mean ${name}?`;
}
