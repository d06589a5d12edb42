import type { LoadResult } from '../../../language/index.js';
import type { Severities } from '../checks/index.js';
import { listed } from '../../base/index.js';
import type { Finding, Variant } from '../../model/index.js';
import { compareSimulated } from './compare.js';
import type { Comparison, Place } from './comparison.js';
import { designOf, emptyDesign, type Design, type Label } from './design.js';
import { placeOf } from './edits.js';
import { ALL_TOPICS, gapOf, isBlocking, type Gap } from './gaps.js';
import type { Simulations } from './simulation.js';
import { code, firstOf } from './wording.js';

/** One version of a file: its design, the errors in its text, or null when the file does not exist. */
export type Version = Design | Invalid | null;

export interface Invalid {
  readonly errors: readonly Finding[];
  /** The URIs of files that it needs and that could not be read. With them, it may have been valid. */
  readonly unread?: readonly string[];
}

/** The change of one file, in one variant. */
export interface Review extends Variant {
  readonly file: string;
  /** The variant of the old design, in a comparison of two variants. */
  readonly from?: Variant;
  /** The old name of a renamed file. Null otherwise. */
  readonly renamedFrom: string | null;
  /**
   * `invalid`: the new text has errors. `repaired`: only the old one has; the new design is compared with an empty one, like an added
   * file. `compared`: both are valid.
   */
  readonly status: 'compared' | 'added' | 'deleted' | 'invalid' | 'repaired';
  /** The errors in the new text, or else those in the old one. */
  readonly errors: readonly (Place & { readonly message: string })[];
  /** Null when no valid design is left to describe. */
  readonly comparison: Comparison | null;
  /** Everything that the review has not judged. */
  readonly gaps: readonly Gap[];
}

/** Without simulations, only the solver is used. */
export interface ReviewOptions extends Simulations {
  readonly file: string;
  readonly renamedFrom?: string | null;
  readonly label?: Label;
  readonly variant?: Variant;
  readonly from?: Variant;
}

/** Solves and checks a loaded file, or collects the errors in its text. */
export function versionOf(loaded: LoadResult & Pick<Invalid, 'unread'>, severities?: Severities): NonNullable<Version> {
  const { architecture, findings, unread = [] } = loaded;
  return architecture ? designOf(architecture, severities) : { errors: findings.filter(({ severity }) => severity === 'error'), unread };
}

/** The gap of an old text with errors. Its own errors block nothing, so that their repair can pass. */
export function oldTextGaps({ unread = [] }: Invalid, label: Label): Gap[] {
  if (unread.length === 0) return [gapOf('errors', 'nothing is compared with it, so a loss of data is not found', { version: 'before' })];
  const reason = `it needs ${listed(
    firstOf(
      unread.map((uri) => code(label(uri))),
      3,
    ),
  )}`;
  return [gapOf('unreadable', reason, { version: 'before', blocks: ALL_TOPICS })];
}

export function isDesign(version: Version): version is Design {
  return version !== null && 'architecture' in version;
}

/** The two designs that a review compares. Null when there are none. */
export function comparedDesigns(before: Version, after: Version): readonly [before: Design, after: Design] | null {
  if (isDesign(after)) return [isDesign(before) ? before : emptyDesign(after.architecture), after];
  return after === null && isDesign(before) ? [before, emptyDesign(before.architecture)] : null;
}

/** Reviews the change of a file, whether its versions exist and are valid or not. */
export async function reviewOf(before: Version, after: Version, options: ReviewOptions): Promise<Review> {
  const { file, renamedFrom = null, variant, from, label = (uri: string): string => uri } = options;
  const broken = [after, before].find((version) => version !== null && 'errors' in version);
  const errors = (broken?.errors ?? []).map(({ message, source }) => ({ message, ...placeOf(source, label) }));
  const designs = comparedDesigns(before, after);
  const review = { file, ...variant, ...(from && { from }), renamedFrom, status: statusOf(before, after), errors };
  const old = before !== null && 'errors' in before && broken === before ? oldTextGaps(before, label) : [];
  if (!designs) return { ...review, comparison: null, gaps: old };
  const { gaps, ...comparison } = await compareSimulated(...designs, options, { label });
  return { ...review, comparison, gaps: [...old, ...gaps] };
}

function statusOf(before: Version, after: Version): Review['status'] {
  if (after === null) return 'deleted';
  if (!isDesign(after)) return 'invalid';
  return before === null ? 'added' : isDesign(before) ? 'compared' : 'repaired';
}

/** True when a reviewer has to know about the change. */
export function isRelevant({ status, comparison, gaps }: Review): boolean {
  // A file with nothing but kinds has no design of its own.
  return status === 'invalid' || gaps.some(isBlocking) || (comparison?.consequences.length ?? 0) > 0;
}
