// The prices of fixes. Each needs the edited design to be read and solved, so no rule computes one.
import { applyEdits, type Disk, type Source } from '../../../language/index.js';
import { open, whileOpen } from '../open.js';
import { solveArchitecture } from '../../analysis/solve.js';
import { priceOfChanges } from '../../features/edits/price.js';
import type { Fix } from '../../model/index.js';
import type { SkippedCandidates } from '../../base/skipped-candidates.js';

/** Components of all edited designs that one request solves, and the fixes that get a price in a design of any size. */
export const MOST_COMPONENTS = 1000;
const FEWEST_FIXES = 1;

/** Dollars a month by fix, or null when the price is not known. Earlier fixes have priority. Safe fixes and those of text errors have no entry. */
export async function pricesOf(
  fixes: readonly Fix[],
  source: Source,
  disk: Disk,
  skipped: SkippedCandidates,
): Promise<ReadonlyMap<Fix, number | null>> {
  const unsafe = fixes.filter(({ safe }) => !safe);
  if (unsafe.length === 0) return new Map();
  const { design, planned } = await whileOpen(source, disk, ({ architecture }, editsOf) => ({
    design: architecture,
    planned: unsafe
      .slice(0, Math.max(FEWEST_FIXES, MOST_COMPONENTS / (architecture?.components.length ?? 1)))
      .map((fix) => ({ fix, edits: editsOf(fix.changes, { mayLoseExpressions: true }) })),
  }));
  if (!design) return new Map();
  const before = solveArchitecture(design);
  const prices = new Map<Fix, number | null>(unsafe.map((fix) => [fix, null]));
  for (const { fix, edits } of planned) {
    if (!edits) continue;
    const read: Disk['read'] = async (uri) => {
      const content = await disk.read(uri);
      return typeof content === 'string' ? applyEdits(content, edits.get(uri) ?? []) : content;
    };
    await skipped.attemptAsync(priceTrialName(fix), async () => {
      const text = applyEdits(source.text, edits.get(design.file) ?? []);
      const { architecture } = await open({ ...source, text }, { ...disk, read });
      if (architecture) prices.set(fix, priceOfChanges(fix.changes, before, solveArchitecture(architecture)));
    });
  }
  return prices;
}

/** The name of a price among the skipped candidates. */
export function priceTrialName({ title }: Fix): string {
  return `the price of "${title}"`;
}

/** The price of a fix. One without an entry is free. */
export function priceIn(prices: ReadonlyMap<Fix, number | null>, fix: Fix): number | null {
  const price = prices.get(fix);
  return price === undefined ? 0 : price;
}
