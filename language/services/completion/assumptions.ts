import { holdsAssumptions } from './proposals.js';
import type { Site } from './site.js';
import { keyword } from './statements.js';
import type { Offer } from './values.js';

/**
 * The mark `assumed` with the best of the offered values, where a value or a limit can have it. `before` is the text up to the cursor. It is
 * offered below another mark, or after its first letter.
 */
export function markOffers(site: Site, values: readonly Offer[], before: string): Offer[] {
  const isValue = site.at === 'value' && site.slot.into.length === 0 && holdsAssumptions(site.slot.body);
  const [best] = values.toSorted((a, b) => a.rank - b.rank);
  const line = before.slice(before.lastIndexOf('\n') + 1);
  if (!best || !(isValue || site.at === 'limit') || /\bassumed\s+\w*$/.test(line)) return [];
  if (!before.includes('assumed') && !/\ba\w*$/.test(line)) return [];
  return [keyword('assumed', `assumed ${best.snippet}`, 'a value that is not known', 9)];
}
