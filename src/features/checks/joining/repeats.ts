// The findings that a list shows below another one: its consequences, and the repeats of a reminder.
import { shortList } from '../../../base/index.js';
import type { Finding, Range } from '../../../model/index.js';
import { ruleOfFinding } from '../rule-lookup.js';
import { RULES } from '../index.js';

/** The rules whose findings show those of another rule. */
const LEADING: ReadonlySet<string> = new Set(RULES.flatMap(({ belongsTo }) => belongsTo ?? []));

export type Foldable = Pick<Finding, 'code' | 'severity' | 'message' | 'reminder' | 'grouped'> & { readonly component?: string | null };

export interface Reading<T> {
  /** The own place of a finding, followed by its related places. */
  readonly placesOf: (finding: T) => readonly { readonly file: string; readonly range: Range }[];
  /** Findings of different scopes stay apart. */
  readonly scopeOf: (finding: T) => string;
}

/** Returns the function that gives each finding, in their order, the one that shows it. */
export function leadsAmong<T extends Foldable>(findings: readonly T[], { placesOf, scopeOf }: Reading<T>): (finding: T) => T {
  const keysOf = (finding: T, code: string): string[] =>
    placesOf(finding).map(({ file, range: { start } }) => `${code} ${scopeOf(finding)} ${file}:${start.line}:${start.character}`);
  const leads = Map.groupBy(
    findings.filter(({ code, severity }) => LEADING.has(code) && (severity === 'error' || severity === 'warning')),
    (each) => keysOf(each, each.code)[0],
  );
  const firsts = new Map<string, T>();
  return (finding): T => {
    const { code, severity, reminder } = finding;
    const rule = ruleOfFinding(finding);
    const lead = rule?.belongsTo;
    const file = placesOf(finding)[0]?.file;
    if (lead !== undefined && severity !== 'error') {
      const found = keysOf(finding, lead).flatMap((key) => leads.get(key) ?? []);
      return found.find((each) => placesOf(each)[0]?.file === file) ?? finding;
    }
    if (!reminder || !rule?.foldsReminders) return finding;
    const key = `${code} ${severity} ${scopeOf(finding)} ${file}`;
    if (!firsts.has(key)) firsts.set(key, finding);
    return firsts.get(key) ?? finding;
  };
}

export function repeatsText(first: Foldable, others: readonly Foldable[]): string {
  if (!first.reminder || others.length === 0) return '';
  const names = [...new Set(others.flatMap(({ component }) => component ?? []))].filter((each) => each !== first.component);
  return ` (and ${others.length} similar${names.length > 0 ? `: ${shortList(names, 6)}` : ''})`;
}
