// Keeps the findings about the components that an edit has not touched.
import type { Rule } from '../../catalogue/contracts/rule.js';
import type { Finding } from '../../model/index.js';

const subjects = new WeakMap<Finding, string>();

/** Marks a finding with the component that its rule was checking. */
export function foundAt(finding: Finding, subject: string | undefined): Finding {
  if (subject !== undefined) subjects.set(finding, subject);
  return finding;
}

/** The findings of one check by their rules, before suppressions. Rules about the whole design always run. */
export class RuleMemory {
  readonly findings = new Map<Rule, readonly Finding[]>();

  /** `edit` has the findings of the check before it, and the ids of the components that it has touched. */
  constructor(private readonly edit?: { readonly earlier: RuleMemory['findings']; readonly touched: ReadonlySet<string> }) {}

  get isAfterEdit(): boolean {
    return this.edit !== undefined;
  }

  /** The findings of a rule by its subject. Null for a subject that it must check. */
  keptOf(rule: Rule): (subject: string) => readonly Finding[] | null {
    const { edit } = this;
    const earlier = Map.groupBy(edit?.earlier.get(rule) ?? [], (finding) => subjects.get(finding));
    return (subject) => (!edit || edit.touched.has(subject) ? null : (earlier.get(subject) ?? NONE));
  }
}

const NONE: readonly Finding[] = [];
