// The errors and the reliability warnings that an edit adds.
import { memoiseByObject } from '../../../base/index.js';
import { countOf } from '../../../catalogue/contracts/deployment/scaling.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import type { Architecture, Change, Finding } from '../../../model/index.js';
import { checkRules, RULES, SOLVED_RULES } from '../../checks/index.js';
import { isOverload } from '../../checks/overload-codes.js';
import { addsRedundancy } from '../../risks/scorecard/rows/finding-rows.js';
import { CONCERNS } from '../../risks/scorecard/security.js';
import type { Design } from '../../risks/weaknesses/triggers.js';
import { addedFindings, callKey } from './added-findings.js';

const SECURITY: ReadonlySet<string> = new Set(CONCERNS.flatMap(([, codes]) => codes));
/** The rules about verdicts, prices and the text. The gate judges verdicts and prices itself. */
const OTHER_SUBJECTS = /^(?:expectation|assumption|suppression|cloud)\//;

/** The warnings about waste, the practice of a team, and a latency that the gate measures. No fix makes a component public. */
const NO_RISK = /\/(?:idle-consumers|tiering-costs-more|never-drilled|never-tested|far-sync|private-target)$/;

const OBJECTING = RULES.filter(
  ({ code, severity }) =>
    !OTHER_SUBJECTS.test(code) && (severity === 'error' || (severity === 'warning' && !SECURITY.has(code) && !NO_RISK.test(code))),
);

const knownFindings = memoiseByObject<Architecture, { findings?: readonly Finding[] }>(() => ({}));

/** The errors of a design, and its warnings about reliability. */
export function reliabilityFindingsOf({ architecture, results }: Design): readonly Finding[] {
  const isSevere = ({ severity }: Finding): boolean => severity === 'error' || severity === 'warning';
  return (knownFindings(architecture).findings ??= checkRules(OBJECTING, architecture, results).filter(isSevere));
}

/** The findings that speak against an edit. */
export function objectionsTo(edited: Design, written: Design, changes: readonly Change[]): Finding[] {
  const before = reliabilityFindingsOf(written);
  const added = addedFindings(
    { architecture: written.architecture, findings: before },
    { architecture: edited.architecture, findings: reliabilityFindingsOf(edited) },
  );
  // An overload hides the warnings that need its metrics. A size only uncovers them.
  const uncovers = before.some(isOverload) && changes.every(({ change }) => change === 'set');
  const wasHidden = ({ severity, code }: Finding): boolean => uncovers && severity === 'warning' && SOLVED_RULES.has(code);
  // A copy of a component has the flaws of its original.
  const isInherited = ({ code, component }: Finding): boolean =>
    component !== undefined && !componentAt(written.architecture, component) && before.some((each) => each.code === code);
  // So has a copy of a call, such as one in a fallback.
  const isRepeated = (finding: Finding): boolean => {
    const key = callKey(finding, edited.architecture);
    return key !== null && before.some((each) => each.code === finding.code && callKey(each, written.architecture) === key);
  };
  // The rules for single machines wait until a design has some redundancy.
  const wasSingle = (finding: Finding): boolean => {
    const was = componentAt(written.architecture, finding.component ?? '');
    const needsCheck = finding.fixes[0]?.changes.some((each) => 'property' in each && each.property === 'health_check');
    return was !== null && countOf(was) <= 1 && addsRedundancy(finding) && !needsCheck;
  };
  return added.filter((each) => !wasHidden(each) && !isInherited(each) && !isRepeated(each) && !wasSingle(each));
}
