// The prices of fixes. A price needs the bill of the edited design, so no rule computes one.
import { applyEdits, type Disk, type EditsOf, type Source } from '../../../language/index.js';
import { open } from '../open.js';
import { compiledOf } from '../../analysis/compile/index.js';
import { solveOnDemand } from '../../analysis/judge/index.js';
import { isDeepEqual } from '../../base/index.js';
import type { RunResults } from '../../catalogue/contracts/metrics/results.js';
import { openForEdits, type OpenedDesign } from '../../features/edits/opened-design.js';
import { priceOfChanges } from '../../features/edits/price.js';
import type { Architecture, Fields, Fix } from '../../model/index.js';
import type { SkippedCandidates } from '../../base/skipped-candidates.js';

/** Components of all edited designs that one request solves, and the fixes that get a price in a design of any size. */
export const MOST_COMPONENTS = 1000;
const FEWEST_FIXES = 1;
/** Fewer equal fixes are not worth a test together, which is in vain when one of them has an effect. */
const SMALLEST_GROUP = 4;

/** Dollars a month by fix, or null when the price is not known. Earlier fixes have priority. Safe fixes and those of text errors have no entry. */
export async function pricesOf(
  fixes: readonly Fix[],
  source: Source,
  disk: Disk,
  skipped: SkippedCandidates,
  /** The design of the source, when the caller has read it. */
  opened?: OpenedDesign,
): Promise<ReadonlyMap<Fix, number | null>> {
  const unsafe = fixes.filter(({ safe }) => !safe);
  if (unsafe.length === 0) return new Map();
  const { architecture: design, editsOf } = opened ?? (await openForEdits(source, disk));
  if (!design) return new Map();
  const before = solveOnDemand(design);
  const { bill } = before;
  const prices = new Map<Fix, number | null>(unsafe.map((fix) => [fix, null]));
  const isNeutral: NeutralityTest = async (group) => {
    const changes = group.flatMap((fix) => fix.changes);
    const edits = editsOf(changes, { mayLoseExpressions: true });
    const edited = edits && (await editedDesign(source, disk, design.file, edits));
    if (!edited) return false;
    const hasSameNetwork = isDeepEqual(compiledOf(design).network, compiledOf(edited).network);
    if (group.length > 1 && !hasSameNetwork) return false;
    const after = solveOnDemand(edited);
    const isSame = hasSameNetwork && isDeepEqual(bill, after.bill) && priceOfChanges([], before, after) === 0;
    // A stated cost has no line in the bill, and two changed ones can cancel each other in the total.
    const keepsCosts = (): boolean =>
      isDeepEqual(propertiesOf(design), propertiesOf(edited)) || isDeepEqual(costsOf(before), costsOf(after));
    if (group.length > 1 && !(isSame && keepsCosts())) return false;
    for (const fix of group) prices.set(fix, priceOfChanges(fix.changes, before, after));
    return isSame;
  };
  const priced = unsafe.slice(0, Math.max(FEWEST_FIXES, MOST_COMPONENTS / design.components.length));
  for (const alike of Map.groupBy(priced, editKeyOf).values())
    await testInGroups(alike, async (group) => (await skipped.attemptAsync(priceTrialName(group[0]), () => isNeutral(group))) ?? false);
  return prices;
}

function propertiesOf({ components }: Architecture): Fields[] {
  return components.map(({ properties }) => properties);
}

function costsOf({ components }: RunResults): (number | undefined)[] {
  return Object.values(components).map(({ metrics: { cost } }) => cost?.value ?? cost?.atLeast);
}

/** Applies fixes together. True when they change neither the network nor a line of the bill, which prices all of them. One fix always gets its price. */
type NeutralityTest = (fixes: readonly [Fix, ...Fix[]]) => Promise<boolean>;

/** Tests fixes together, or else one by one. After a neutral one, each half of the others gets a new chance together. */
async function testInGroups(fixes: readonly Fix[], isNeutral: NeutralityTest): Promise<void> {
  const [first, ...others] = fixes;
  if (!first || (fixes.length >= SMALLEST_GROUP && (await isNeutral([first, ...others])))) return;
  for (const [at, fix] of fixes.entries()) {
    if (!(await isNeutral([fix]))) continue;
    const middle = Math.ceil((at + 1 + fixes.length) / 2);
    await testInGroups(fixes.slice(at + 1, middle), isNeutral);
    return testInGroups(fixes.slice(middle), isNeutral);
  }
}

/** Equal for fixes that write the same text, at any place. */
function editKeyOf({ changes }: Fix): string {
  return JSON.stringify(changes, ['change', 'property', 'value', 'text']);
}

/** Null when the text has errors after the edits. `file` is the key of the source among them. */
export async function editedDesign(
  source: Source,
  disk: Disk,
  file: string,
  edits: NonNullable<ReturnType<EditsOf>>,
): Promise<Architecture | null> {
  const read: Disk['read'] = async (uri) => {
    const content = await disk.read(uri);
    return typeof content === 'string' ? applyEdits(content, edits.get(uri) ?? []) : content;
  };
  return (await open({ ...source, text: applyEdits(source.text, edits.get(file) ?? []) }, { ...disk, read })).architecture;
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
