/** Reviews of the variants of a design. */
import { isDeepEqual } from '../../base/index.js';
import { variantText, withVariant, type Variant } from '../../model/index.js';
import { isBlocking } from './gaps.js';
import type { Review } from './review.js';

/** The file of a review with its variant, or with the two variants that it compares. */
export function reviewName(review: Review): string {
  const { file, renamedFrom, from } = review;
  const name = renamedFrom === null ? file : `${file} (was ${renamedFrom})`;
  const text = (variant: Variant): string => variantText(variant) || 'base design';
  return from ? `${name} (${text(from)} → ${text(review)})` : withVariant(name, review);
}

/**
 * Leaves out the reviews that add nothing to the others of their file: one of an environment that equals that of the base design, and one
 * of a variant that the change does not reach. Each file keeps at least one.
 */
export function withoutRepetitions<T extends { readonly review: Review }>(all: readonly T[]): T[] {
  return all.filter(({ review }) => {
    const own = all.map((each) => each.review).filter(({ file }) => file === review.file);
    if (isUnchanged(review)) return own.every(isUnchanged) && review === own[0];
    const base = own.find(({ environment }) => environment === undefined);
    return !base || base === review || review.status !== 'compared' || !isDeepEqual(essence(base), essence(review));
  });
}

/** The total cost differs between environments. It counts only when it changes, because a limit in percent depends on it. */
function essence({ status, errors, comparison, gaps }: Review): unknown {
  const { cost, ...others } = comparison ?? {};
  return [status, errors, gaps, others, cost?.before === cost?.after ? cost?.components : cost];
}

function isUnchanged({ status, comparison, gaps }: Review): boolean {
  if (status !== 'compared' || !comparison || gaps.some(isBlocking)) return false;
  const { edits, renames, objectives, consequences, constants = [] } = comparison;
  return [edits, renames, objectives, consequences, constants].every((list) => list.length === 0);
}
