// The fixes that a problem shows, of all that have passed the gate.
import { changeKeyOf } from '../candidates/candidate-edit.js';
import { verdictChangesOf, type TestedFix } from '../record/tested-fix.js';
import { byRank, isCureRank, stageOfRank, type FixRank } from './rank.js';

export const MAX_SHOWN_FIXES = 3;
/** The cures of one stage that are shown before a fix of another kind. */
export const MAX_CURES_PER_STAGE = 2;

export interface RankedFix {
  readonly fix: TestedFix;
  readonly rank: FixRank;
  /** True when it removes the cause without a condition, or is the size for the load. */
  readonly isAtCause: boolean;
}

export class FixShortlist {
  private readonly all: RankedFix[] = [];
  private first: RankedFix | undefined;

  add(found: RankedFix): void {
    this.all.push(found);
  }

  get isSettled(): boolean {
    return this.first !== undefined;
  }

  /** Makes the best fix so far the first one for good. A search that ends here and one that goes on then name the same. */
  settle(): void {
    this.first ??= this.ranked[0];
  }

  /** The best first. Of the fixes that differ only in their values, the best stands for all. A trade-off has another purpose. */
  get ranked(): RankedFix[] {
    const useful = this.all.filter((each) => each !== this.first && !isNeedless(each, this.all)).sort(byRank);
    const alike = Map.groupBy(this.first ? [this.first, ...useful] : useful, propertiesOf);
    return [...alike.values()].flatMap((same) => same.slice(0, 1));
  }

  get cures(): RankedFix[] {
    return this.ranked.filter(({ rank }) => isCureRank(rank));
  }

  /** A fix that only helps is shown only when no other one is enough. */
  get shown(): TestedFix[] {
    const { ranked } = this;
    const enough = ranked.filter(({ fix }) => fix.effect !== 'helps');
    const listed = enough.length > 0 ? enough : ranked;
    const isSurplus = (each: RankedFix, at: number): boolean =>
      isCureRank(each.rank) &&
      listed.slice(0, at).filter(({ rank }) => stageOfRank(rank) === stageOfRank(each.rank)).length >= MAX_CURES_PER_STAGE;
    const varied = listed.filter((each, at) => !isSurplus(each, at));
    const chosen = new Set([...varied, ...listed.filter(isSurplus)].slice(0, MAX_SHOWN_FIXES));
    return listed.filter((each) => chosen.has(each)).map(({ fix }) => fix);
  }
}

function propertiesOf({ fix }: RankedFix): string {
  // Two values of one option of a call differ in their text, and not in their place.
  const placeOf = (change: TestedFix['changes'][number]): string =>
    change.change === 'replace' ? JSON.stringify([change.source, change.text.replaceAll(/\d[\d.]*\w*/g, '#')]) : changeKeyOf(change);
  return [fix.effect === 'trades', ...fix.changes.map(placeOf).sort()].join();
}

/** True for a combination with a part that cures alone and ranks before it, or that comes as close to the limit. */
function isNeedless(whole: RankedFix, all: readonly RankedFix[]): boolean {
  const changes = new Set(whole.fix.changes.map((each) => JSON.stringify(each)));
  const isPart = ({ fix }: RankedFix): boolean =>
    fix.changes.length < changes.size && fix.changes.every((each) => changes.has(JSON.stringify(each)));
  // An edit that sets all properties of a better cure, and more, adds nothing to it.
  const properties = new Set(whole.fix.changes.map(changeKeyOf));
  const isCovered = ({ fix }: RankedFix): boolean =>
    fix.changes.length < properties.size && fix.changes.every((each) => properties.has(changeKeyOf(each)));
  return all.some(
    (each) => (isCovered(each) && isCureRank(each.rank) && byRank(each, whole) < 0) || (isPart(each) && gainsByChance(whole.fix, each.fix)),
  );
}

/** Share by which two solved values differ without a gain. A simulated one has its interval. */
const SAME_SOLUTION = 0.01;

function gainsByChance(whole: TestedFix, part: TestedFix): boolean {
  if (whole.effect !== 'helps' || part.effect !== 'helps') return false;
  return verdictChangesOf(whole).every(({ after: { value } }, at) => {
    const { ci, value: own = null } = verdictChangesOf(part)[at]?.after ?? {};
    if (value === null || own === null) return false;
    return ci ? ci[0] <= value && value <= ci[1] : Math.abs(value - own) <= SAME_SOLUTION * own;
  });
}
