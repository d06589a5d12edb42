// How long a bucket stores and locks its objects. S3 counts whole days, so each time is rounded up.
import { counted } from '../../../../base/index.js';
import type { PlanContext } from '../../../aws-resources/cloud-kind.js';
import type { BucketPlan } from '../../../aws-resources/managed-services.js';
import { DAY } from '../../../aws-resources/storage-notes.js';
import type { ComponentView } from '../../../contracts/behaviour.js';
import { primaryOf } from '../../../contracts/followers.js';
import { recording } from '../../../plan-parts/note.js';

type Bucket = ComponentView<'object_storage'>;

/** Default retention of old versions, in days. */
const OLD_DAYS = 30;
/** The period of a lock without a `lock_period` or a `retention`, and the longest that S3 accepts. */
const LOCK_DAYS = { usual: 30, most: 36_500 };

const roundUpToDays = (seconds: number): number => Math.max(1, Math.ceil(seconds / DAY));

/** A copy needs rules of its own: S3 replicates no expiration, and replicates locked objects only into a bucket with Object Lock. */
export function planLifetime(view: Bucket, context: PlanContext): Pick<BucketPlan, 'expirationDays' | 'noncurrentDays' | 'lockDays'> {
  const source = primaryOf(view, context.design) ?? view;
  const expirationDays = planExpiration(view, view.retention ?? source.retention, context);
  const locked = [view, source].find(({ immutable }) => immutable);
  return {
    expirationDays,
    noncurrentDays: planOldVersions(view, expirationDays, context),
    lockDays: locked ? planLock(view, locked.lock_period ?? locked.retention, context) : null,
  };
}

function planExpiration({ component }: Bucket, retention: number | undefined, context: PlanContext): number | null {
  if (retention === undefined) return null;
  const days = roundUpToDays(retention);
  if (days * DAY !== retention) context.note(component, `S3 expires objects after whole days: ${days}.`);
  context.note(
    component,
    recording(
      { name: 'expiration', value: days, effect: 'deletion', harmlessIf: 'raised' },
      `S3 would delete its objects that are older than ${counted(days, 'day')}, also the existing ones, because of \`retention\`.`,
    ),
  );
  return days;
}

/** An expired object becomes an old version. S3 removes its delete marker without a further rule. */
function planOldVersions({ component, snapshots, versioning }: Bucket, expirationDays: number | null, context: PlanContext): number {
  const usual = snapshots ? roundUpToDays(snapshots.keep) : OLD_DAYS;
  const isShortened = expirationDays !== null && !snapshots;
  const days = isShortened ? Math.min(expirationDays, versioning ? OLD_DAYS : 1) : usual;
  if (!versioning)
    context.note(
      component,
      'The bucket retains old versions for a limited time although `versioning` is `off`, because nothing else can restore lost data.',
    );
  if (snapshots) context.note(component, `S3 has no snapshots. Old object versions are kept for ${days} days instead.`);
  if (expirationDays !== null)
    context.note(component, `An expired object stays as an old version for ${counted(days, 'day')}. The bill as deployed includes that.`);
  context.note(
    component,
    recording(
      { name: 'old_versions', value: days, effect: 'deletion', harmlessIf: 'raised', unrecorded: days },
      `S3 would delete its overwritten and deleted objects after ${counted(days, 'day')}. \`keep\` of \`snapshots\` sets a longer time.`,
    ),
  );
  return days;
}

function planLock({ component }: Bucket, period: number | undefined, context: PlanContext): number {
  const days = period === undefined ? LOCK_DAYS.usual : Math.min(LOCK_DAYS.most, roundUpToDays(period));
  const lock = `each new object for ${counted(days, 'day')} in compliance mode. Nobody can delete it earlier, not even the root user.`;
  context.note(component, `S3 locks ${lock} \`lock_period\` sets the time.`);
  context.note(
    component,
    recording({ name: 'lock', value: days, effect: 'lock', harmlessIf: 'lowered' }, `S3 would lock ${lock} \`lock_period\` sets the time.`),
  );
  return days;
}
