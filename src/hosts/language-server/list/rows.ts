// Builds the rows of the list from the verdicts and the findings that the editor shows.
import { assumedStructureField } from '../../../analysis/measure/index.js';
import { isOmission } from '../../../features/checks/conditions/omissions.js';
import { isFailedExpectation } from '../../../features/checks/index.js';
import { editorEntries } from '../../../features/checks/joining/index.js';
import { inReadingOrder } from '../../../features/checks/reading-order.js';
import { ruleOfFinding } from '../../../features/checks/rule-lookup.js';
import { shownVerdict } from '../../../features/report/shown-verdict.js';
import { isKind, isSketch, withoutNumbers, type Architecture, type Finding } from '../../../model/index.js';
import type { DesignRows, ExpectationRow, FindingRow } from '../../../protocol/list.js';
import type { Verdicts } from '../confirmation/index.js';
import { expectationsOf, judgedRuns } from '../confirmation/verdict-store.js';
import { answerFieldOf } from './answers.js';
import { nextStepOf } from './next-step.js';
import { withOpenValueQuestions } from './open-values.js';

type Listed = Omit<Finding, 'fixes'>;

/** The findings of Problems and of the checklist, by their ids. A failing expectation has the row of its verdict instead. */
export function listedFindings(architecture: Architecture, findings: readonly Finding[]): ReadonlyMap<string, Finding> {
  const entries = editorEntries(inReadingOrder(findings), architecture).map((finding): Finding =>
    // The fixes of an omitted fact are answers too.
    isOmission(finding) ? { ...finding, question: { text: finding.message, answers: finding.fixes } } : finding,
  );
  const asking = entries.flatMap((each) => withOpenValueQuestions(each, findings, architecture));
  return byRowId(asking.filter((each) => each.question !== undefined || !isFailedExpectation(each)));
}

/** Several findings can ask for the same fact, which then has one row. Other findings with equal words are numbered. */
export function byRowId<T extends Listed>(findings: readonly T[]): ReadonlyMap<string, T> {
  const listed = new Map<string, T>();
  const counts = new Map<string, number>();
  for (const finding of findings) {
    const { question, reminder, severity, code, message } = finding;
    if (severity === 'hint' && !question && !reminder) continue;
    const id = question ? `question ${subjectOf(question)}` : `${code} ${withoutNumbers(message)}`;
    const count = counts.get(id) ?? 0;
    counts.set(id, count + 1);
    if (count === 0) listed.set(id, finding);
    else if (!question || isError(finding)) listed.set(`${id} ${count}`, finding);
  }
  return listed;
}

/** The fact that a question asks for, whatever its words. */
function subjectOf({ text, figure, answers: [answer] }: NonNullable<Finding['question']>): string {
  const fact = figure?.fact ?? answer?.changes.find((each) => each.change === 'set');
  return fact ? [fact.component, fact.property, figure?.fact.operation].join(' ') : withoutNumbers(text);
}

export function designRows(architecture: Architecture, verdicts: Verdicts, findings: readonly FindingRow[]): DesignRows {
  const step = nextStepOf(architecture);
  const isInvitation = ({ type, code }: FindingRow): boolean => type === 'note' && ruleOfFinding({ code })?.inSketch === 'invitation';
  const invitation = isSketch(architecture) ? findings.find(isInvitation) : undefined;
  return {
    expectations: expectationRows(architecture, null, verdicts),
    scenarios: architecture.scenarios.map(({ name, title }) => ({
      name,
      title,
      expectations: expectationRows(architecture, name, verdicts),
    })),
    findings: findings.filter((each) => each !== invitation),
    hasRecoveryPlan: architecture.components.some((each) => isKind(each, 'disaster_recovery')),
    ...(step && { nextStep: { ...step, ...(invitation && { finding: invitation.id }) } }),
    ...(judgedRuns(architecture).some((each) => verdicts.of(architecture, each).simulation.type === 'pending') && { isPending: true }),
    ...(isSketch(architecture) ? { isSketch: true } : assumedStructureField(architecture)),
  };
}

function expectationRows(architecture: Architecture, scenario: string | null, verdicts: Verdicts): ExpectationRow[] {
  const shown = verdicts.of(architecture, scenario);
  return expectationsOf(architecture, scenario).map(({ text, subject }, index) => ({ text, subject, ...shownVerdict(shown, index) }));
}

export function findingRows(findings: ReadonlyMap<string, Listed>): FindingRow[] {
  return [...findings].map(([id, finding]) => findingRow(id, finding));
}

function isError({ severity, reminder }: Listed): boolean {
  return severity === 'error' && !reminder;
}

function typeOf({ question, reminder, severity }: Listed): FindingRow['type'] {
  if (question) return 'question';
  if (reminder) return 'reminder';
  return severity === 'error' || severity === 'warning' ? severity : 'note';
}

function findingRow(id: string, finding: Listed): FindingRow {
  const { question, message, code, source, component } = finding;
  return {
    id,
    type: typeOf(finding),
    title: question && !isError(finding) ? question.text : message,
    message: isError(finding) ? message : (question?.reason ?? message),
    code,
    file: source.file,
    line: source.start.line + 1,
    ...(isError(finding) && { isError: true }),
    ...(component !== undefined && { component }),
    ...(question?.figure && { field: answerFieldOf(question.figure) }),
  };
}
