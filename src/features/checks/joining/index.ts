// The one place that turns several findings into one entry. SARIF, baselines and limits on warnings have every finding.
import { contentHash, memoiseByObject } from '../../../base/index.js';
import type { Architecture, Finding, Fix, Related, SummaryMark } from '../../../model/index.js';
import { RULES } from '../index.js';
import { equalJoin } from './equal.js';
import type { Join } from './join.js';
import { leadsAmong, repeatsText, type Foldable, type Reading } from './repeats.js';
import { unplacedJoin } from './unplaced.js';

/** `equal` joins the findings of one rule in a file with `defaults: assumed`. `all` also joins the reminders of a design without a region. */
export type Joining = 'none' | 'equal' | 'all';

const JOINS = { none: [], equal: [equalJoin], all: [unplacedJoin, equalJoin] } as const;

/** Replaces each group by a summary, which counts as one finding and has the members as related places. */
export function joinFindings(findings: readonly Finding[], design: Architecture, joining: Joining = 'none'): readonly Finding[] {
  let joined = findings;
  for (const joinOf of JOINS[joining]) joined = summarised(joined, joinOf(design, RULES));
  return joined;
}

/** The entries of a printed list. A finding shows its consequences and counts its repeats, which remain findings of their own. */
export function listEntries<T extends Foldable>(findings: readonly T[], reading: Reading<T>): (T & { readonly folded: readonly T[] })[] {
  const groups = groupsOf(findings, leadsAmong(findings, reading));
  return findings.flatMap((finding) => {
    const folded = groups.get(finding)?.filter((each) => each !== finding);
    return folded ? { ...finding, folded, message: finding.message + repeatsText(finding, folded) } : [];
  });
}

/** The entries of an editor, whose analysis has joined the `equal` findings. A reminder with a fix of its own stays apart. */
export function editorEntries(findings: readonly Finding[], design?: Architecture): Finding[] {
  return listEntries(summarised(findings, design ? unplacedJoin(design, RULES) : null), {
    placesOf: (finding) => [finding, ...(finding.related ?? [])].map(({ source }) => ({ file: source.file, range: source })),
    scopeOf: ({ reminder, fixes }) => (reminder ? fixes.map(({ changes }) => keyOfChanges(changes)).join() : ''),
  }).map(({ folded, ...finding }) =>
    folded.length === 0 ? finding : { ...finding, related: [...(finding.related ?? []), ...folded.map(asRelated)] },
  );
}

/** Many findings can share a fix with a change for each of them. */
const keyOfChanges = memoiseByObject((changes: Fix['changes']) => contentHash(changes));

/** A summary joins no other group, which would hide its members. */
function groupsOf<T extends Foldable>(
  findings: readonly T[],
  keyOf: (finding: T) => T | string | null,
): ReadonlyMap<T | string, readonly T[]> {
  return Map.groupBy(findings, (each) => (each.grouped ? each : (keyOf(each) ?? each)));
}

function summarised(findings: readonly Finding[], join: Join | null): readonly Finding[] {
  if (!join) return findings;
  const replacements = new Map<Finding, Finding | []>();
  for (const group of groupsOf(findings, join.keyOf).values()) {
    const [first] = group;
    const summary = first && group.length > 1 && join.summaryOf(first, group);
    if (!summary) continue;
    for (const each of group) replacements.set(each, []);
    replacements.set(first, { ...summary, related: group.map(asRelated), grouped: true as SummaryMark });
  }
  return findings.flatMap((each) => replacements.get(each) ?? each);
}

function asRelated({ message, source }: Finding): Related {
  return { message, source };
}
