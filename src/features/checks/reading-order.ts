// The order in which a person or an agent reads findings. JSON, SARIF and baselines have that of `bySeverity`.
import type { Finding } from '../../model/index.js';
import { isFailedExpectation } from './expectations.js';
import { isOmission } from './conditions/omissions.js';
import { isOverload } from './overload-codes.js';
import { unsolvedDesign } from './unsolved.js';

type Ranked = Pick<Finding, 'code' | 'severity' | 'reminder'>;

const GROUPS = ['incomplete', 'overload', 'failed', 'error', 'doubted', 'warning', 'info', 'hint', 'reminder'] as const;

/** Overloads and failed expectations lead, and the reminders come last. The findings of one group keep their order. */
export function inReadingOrder<T extends Ranked>(findings: readonly T[]): T[] {
  return findings
    .map((finding) => ({ finding, rank: GROUPS.indexOf(groupOf(finding)) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ finding }) => finding);
}

function groupOf({ code, severity, reminder }: Ranked): (typeof GROUPS)[number] {
  if (reminder) return 'reminder';
  if (severity === 'info' || severity === 'hint') return severity;
  // After an error in the text or in the solver, some rules have not run.
  if (code === unsolvedDesign.code || (severity === 'error' && !code.includes('/'))) return 'incomplete';
  if (isOverload({ code })) return 'overload';
  if (isFailedExpectation({ code })) return 'failed';
  return severity === 'warning' && isOmission({ code }) ? 'doubted' : severity;
}
