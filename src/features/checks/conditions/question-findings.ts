// Reports each question of a design once: in a finding that is about its fact already, or else in one of its own.
import { counted, isDeepEqual } from '../../../base/index.js';
import { unlessText } from '../../../analysis/judge/index.js';
import type { DependentVerdict, DesignQuestion } from '../../../analysis/probe/index.js';
import { changesMachines } from '../../../catalogue/contracts/machine-changes.js';
import type { Architecture, Finding } from '../../../model/index.js';
import { isFailedExpectation } from '../expectations.js';
import { isOverload } from '../overload-codes.js';
import { overloadedResourceOf } from '../repeated-causes.js';
import type { Severities } from '../severities.js';
import { suppress, type SuppressedFinding } from '../suppressions.js';
import { asking } from './asking.js';
import { omissionFindings } from './omissions.js';
import { conditionRule } from './rule.js';
import { ruleOfFinding } from '../rule-lookup.js';

interface Findings {
  readonly findings: readonly Finding[];
  readonly suppressed: readonly SuppressedFinding[];
}

/**
 * Adds the questions to the findings of the rules. `arch-ignore` comments apply to them, and `severities` are yet to be applied. An untested
 * guess is asked only where questions are errors, so that such a gate does not pass when a budget ends.
 */
export function withQuestionFindings(
  checked: Findings,
  design: Architecture,
  questions: readonly DesignQuestion[],
  severities: Severities = {},
): Findings {
  let { findings, suppressed } = checked;
  const ignoring = (finding: Finding): readonly SuppressedFinding[] => suppress([finding], design, []).suppressed;
  const add = (finding: Finding): void => {
    const ignored = ignoring(finding);
    if (ignored.length > 0) suppressed = [...suppressed, ...ignored];
    else findings = [...findings, finding];
  };
  const isKnown = ({ code, source }: Finding): boolean =>
    [...findings, ...suppressed.map(({ finding }) => finding)].some((each) => each.code === code && isDeepEqual(each.source, source));
  for (const question of questions) {
    const { condition } = question;
    const verdicts = question.verdicts.filter((each) => each.condition.basis !== 'untested' || severities[conditionRule.code] === 'error');
    if (question.isOmission) {
      const released = verdicts.flatMap(({ expectation, verdict }) => omissionFindings(design, expectation, verdict));
      released.filter((each) => !isKnown(each)).forEach(add);
      continue;
    }
    const open = verdicts.filter((each) => ignoring(conditionFinding(question, each, [])).length === 0);
    const isDoubt = (finding: Finding): boolean =>
      finding.component === condition.component && ruleOfFinding(finding)?.doubts?.includes(condition.property) === true;
    const isCarrier = (finding: Finding): boolean => open.some((each) => isDoubt(finding) || reportsFailure(finding, each));
    const unasked = open.filter((each) => !findings.some((finding) => isDoubt(finding) || reportsFailure(finding, each)));
    const withoutMachines = (finding: Finding): Finding =>
      open.some((each) => reportsFailure(finding, each))
        ? { ...finding, fixes: finding.fixes.filter(({ changes }) => !changesMachines(changes)) }
        : finding;
    findings = findings.map((each) => (isCarrier(each) ? asking(withoutMachines(each), askedOf(question)) : each));
    const [first, ...others] = open.length > 0 ? unasked : verdicts;
    if (first) add(conditionFinding(question, first, others));
  }
  return { findings, suppressed };
}

/** True for the finding of a failed verdict, and for that of the overload that causes it in the steady state. */
function reportsFailure(finding: Finding, { scenario, expectation, verdict }: DependentVerdict): boolean {
  if (verdict.passed) return false;
  if (isFailedExpectation(finding)) return isDeepEqual(finding.source, expectation.source);
  const resource = scenario === null && isOverload(finding) ? overloadedResourceOf(verdict.cause) : null;
  return resource !== null && resource.component === finding.component;
}

function askedOf({ condition, answers, figure }: DesignQuestion): NonNullable<Finding['question']> {
  return { text: condition.question, answers, ...(figure && { figure }) };
}

function conditionFinding(asked: DesignQuestion, first: DependentVerdict, others: readonly DependentVerdict[]): Finding {
  const { component, question } = asked.condition;
  const more = others.length > 0 ? `. The answer decides ${counted(others.length, 'more verdict')}` : '';
  const reason = statementOf(first) + more;
  return {
    code: conditionRule.code,
    severity: conditionRule.severity,
    message: `${question} ${reason}`,
    source: first.expectation.source,
    ...(component !== undefined && { component }),
    fixes: [],
    question: { ...askedOf(asked), reason },
    ...(others.length > 0 && { related: others.map((each) => ({ message: statementOf(each), source: each.expectation.source })) }),
  };
}

function statementOf({ scenario, expectation, verdict, condition }: DependentVerdict): string {
  const place = scenario === null ? '' : ` in ${scenario}`;
  if (condition.basis === 'untested') return `${expectation.text} holds${place}, but the guess for this fact was not tested`;
  const unless = unlessText(verdict);
  return `${expectation.text} ${unless === null ? `holds${place} if ${condition.text}` : `fails${place} ${unless}`}`;
}
