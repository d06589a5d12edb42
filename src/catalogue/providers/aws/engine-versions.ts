// The versions that RDS creates, and their support, on the date of the table.
import { OFFER_TABLE, type Listing } from './instance-classes.js';
import { compareVersions, versionLine, type EngineVersion } from './offer-format.js';

/** The versions of an engine that RDS creates, from the oldest. */
export function versionsOf(engine: string): string[] {
  return Object.values(OFFER_TABLE.engines[engine] ?? {}).flatMap((line) => line?.versions.split(' ') ?? []);
}

/** True if a version is another one, or continues it: `8.0.46` is within `8.0`. */
export function isWithinVersion(version: string, start: string): boolean {
  return version === start || version.startsWith(`${start}.`) || version.startsWith(`${start}-`);
}

/** The newest version within a version that RDS creates. A version of Extended Support is the last choice, because it needs an enrolment. */
export function fullVersion({ engine, version }: EngineVersion): string | undefined {
  const all = versionsOf(engine).filter((each) => isWithinVersion(each, version));
  return all.findLast((each) => !each.includes('-')) ?? all.at(-1);
}

/** Later minor versions and the next major version are `unknown`, because they can be newer than the table. */
export function versionListing({ engine, version }: EngineVersion): Listing {
  if (fullVersion({ engine, version }) !== undefined) return 'listed';
  const newest = fullVersion({ engine, version: versionLine({ engine, version }) }) ?? versionsOf(engine).at(-1) ?? '';
  return compareVersions(version, newest) > 0 && Number.parseInt(version, 10) <= Number.parseInt(newest, 10) + 1 ? 'unknown' : 'absent';
}

const POSTGRES_ENDS = {
  11: '2024-02-29',
  12: '2025-02-28',
  13: '2026-02-28',
  14: '2027-02-28',
  15: '2028-02-29',
  16: '2029-02-28',
  17: '2030-02-28',
  18: '2031-02-28',
};

/**
 * The last day of standard support, which cfn-lint does not list. The source is endoflife.date of 2026-08-22, which follows the release calendars
 * of AWS. That of Aurora MySQL is the Aurora User Guide.
 */
const SUPPORT_ENDS: ReadonlyMap<string, ReadonlyMap<string, string>> = new Map(
  Object.entries({
    postgres: POSTGRES_ENDS,
    'aurora-postgresql': POSTGRES_ENDS,
    mysql: { '5.7': '2024-02-29', '8.0': '2026-07-31', '8.4': '2029-07-31' },
    'aurora-mysql': { '5.7': '2024-10-31' },
  }).map(([engine, ends]) => [engine, new Map(Object.entries<string>(ends))]),
);

/** The Extended Support of a version, in which RDS enrols by default. Null during standard support. Aurora MySQL has no price for a third year. */
export function extendedSupportOf(database: EngineVersion): { readonly after: string; readonly isThirdYear: boolean } | null {
  const after = SUPPORT_ENDS.get(database.engine)?.get(versionLine(database));
  if (after === undefined || OFFER_TABLE.date <= after) return null;
  const twoYearsLater = `${Number.parseInt(after, 10) + 2}${after.slice(4)}`;
  return { after, isThirdYear: database.engine !== 'aurora-mysql' && OFFER_TABLE.date > twoYearsLater };
}
