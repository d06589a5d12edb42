import { isListOfAssumptions } from '../checks/assumptions.js';
import { isQuestion } from '../checks/questions.js';
import { isFailedExpectation } from '../checks/index.js';
import { withoutNumbers, type Finding } from '../../model/index.js';
import type { Comparison, FindingChange } from './comparison.js';
import type { Design, Label } from './design.js';
import { placeOf } from './edits.js';
import type { Matching } from './matching.js';
import { isFindingOf } from '../../catalogue/contracts/rule-code.js';

/**
 * The new and the resolved findings. As in a baseline, the rule and the component identify a finding, and its message tells several of
 * them apart. Suppressed findings take part, so that a comment neither adds nor resolves one. Failing expectations are
 * compared as objectives.
 */
export function findingChanges(before: Design, after: Design, matching: Matching, label: Label): Comparison['findings'] {
  const { names } = matching;
  const renamed = (message: string): string =>
    message.replace(/[\p{L}\p{N}_]+(?:\.[\p{L}\p{N}_]+)*/gu, (word) => names.flow(names.component(word)));
  const old = new Set(entriesOf(before, label).map((each) => ({ ...each, component: each.component && names.component(each.component) })));
  const added = new Set(entriesOf(after, label));
  const messages: readonly ((message: string) => string)[] = [(message) => message, withoutNumbers, () => ''];
  for (const part of messages) {
    const key = ({ code, component }: FindingChange, message: string): string => JSON.stringify([code, component, part(message)]);
    const candidates = Map.groupBy(old, (each) => key(each, renamed(each.message)));
    for (const finding of added) {
      // A finding is new when its assumptions are confirmed.
      const former = candidates.get(key(finding, finding.message))?.find((each) => old.has(each) && (!each.assumed || finding.assumed));
      if (former && old.delete(former)) added.delete(finding);
    }
  }
  return { added: [...added], resolved: [...old].filter(({ assumed }) => !assumed) };
}

function entriesOf({ findings, suppressed = [] }: Design, label: Label): FindingChange[] {
  const entry = ({ code, severity, message, component, source, assumed }: Finding, reason: string | null): FindingChange => ({
    code,
    severity,
    message,
    component: component ?? null,
    ...(assumed && { assumed }),
    suppressed: reason,
    ...placeOf(source, label),
  });
  return [
    ...findings.map((finding) => entry(finding, null)),
    ...suppressed.map(({ finding, suppression }) => entry(finding, suppression.reason)),
  ].filter(
    (each) => !isFindingOf(each, 'suppression/unused') && !isFailedExpectation(each) && !isListOfAssumptions(each) && !isQuestion(each),
  );
}
