import { BEHAVIOUR } from './behaviour-reasons.js';
import type { Difference } from './compare.js';
import { NOTATION } from './notation-reasons.js';
import { ANY, type Case, type Pattern } from './reason.js';

const REASONS = [...NOTATION, ...BEHAVIOUR];

/** Returns the differences of one design that have no listed reason. */
export function unexplained(differences: readonly Difference[]): Difference[] {
  const explained = new Set(REASONS.flatMap(({ cases }) => cases.flatMap((each) => coveredBy(each, differences))));
  return differences.filter((each) => !explained.has(each));
}

/** Returns the listed cases that explain none of the differences. */
export function unusedReasons(differences: readonly Difference[]): string[] {
  return REASONS.flatMap(({ why, cases }) =>
    cases.filter((each) => coveredBy(each, differences).length === 0).map(([type, path]) => `${String(type)} ${String(path)}: ${why}`),
  );
}

function coveredBy([type, path, values, resource = ANY]: Case, differences: readonly Difference[]): Difference[] {
  const groupsOf = ({ only, value }: Difference): string | undefined => captured(values[only], value);
  const matching = differences.filter(
    (each) => matches(type, each.type) && matches(path, each.path) && matches(resource, each.resource) && groupsOf(each) !== undefined,
  );
  if (values.terraform === undefined || values.cdk === undefined) return matching;
  return matching.filter((a) =>
    matching.some((b) => a.only !== b.only && a.resource === b.resource && a.path === b.path && groupsOf(a) === groupsOf(b)),
  );
}

function matches(pattern: Pattern, text: string): boolean {
  return captured(pattern, text) !== undefined;
}

/** Returns the joined groups of a pattern, or undefined if the text does not match. */
function captured(pattern: Pattern | undefined, text: string): string | undefined {
  if (pattern instanceof RegExp) return pattern.exec(text)?.slice(1).join(' ');
  return pattern === text ? '' : undefined;
}
