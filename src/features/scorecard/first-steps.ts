// The most urgent problems of a scorecard, each with its remedy.
import { expectationSentence, whyText } from '../../catalogue/contracts/scenarios/expectation-text.js';
import type { Finding } from '../../model/index.js';
import { isFailedExpectation } from '../checks/index.js';
import type { Grade, Verdict } from '../report/verdict.js';
import type { Aspect, FirstStep, Scorecard } from './card.js';
import { survives } from './wording.js';

const STEPS = 3;

/** The properties that decide whether a component survives the loss of a machine. */
const REDUNDANCY = /^(?:replicas|nodes|scaling|zones?|redundancy|health_check|replication_factor|acks)$/;

/** Errors come first, then failing expectations and scenarios, failing aspects, warnings and aspects that need a review. A component has one step. */
export function firstStepsOf(
  { lines, expectations, scenarios, faults }: Pick<Scorecard, 'lines' | 'expectations' | 'scenarios' | 'faults'>,
  all: readonly Finding[],
): FirstStep[] {
  const findings = all.filter((each) => !isFailedExpectation(each));
  const warnings = findings.filter(({ severity }) => severity === 'warning');
  const limits = (grade: Grade): FirstStep[] =>
    lines
      .filter(({ verdict }) => verdict.grade === grade)
      .flatMap(({ aspect, verdict, heldBackBy: [worst] }) => {
        // The step of a failing expectation says the same.
        if (!worst || verdict.cause === 'failed-expectation') return [];
        const { component, why, file, line } = worst;
        return {
          component,
          problem: aspect === 'fault tolerance' ? why : `${component}: ${why}`,
          fix: adviceFor(aspect, verdict),
          file,
          line,
        };
      });
  const failing = expectations.filter(({ passed }) => passed === false);
  const steps: FirstStep[] = [
    ...findings.filter(({ severity }) => severity === 'error').map(stepOf),
    ...failing.map((each) => ({
      component: each.subject ?? null,
      problem: `${expectationSentence(each)}${whyText(each)}`,
      fix: '`spandrel explain` finds fixes',
      file: each.file,
      line: each.line,
    })),
    ...scenarios.flatMap(({ name, expectations: own }) => {
      const first = own.find(({ passed }) => passed === false);
      if (!first) return [];
      const problem = `In the scenario \`${name}\`, ${expectationSentence(first)}`;
      return { component: null, problem, fix: `\`spandrel explain --scenario ${name}\` finds fixes`, file: first.file, line: first.line };
    }),
    ...(faults.some((fault) => survives(fault) === false) ? warnings.filter(addsRedundancy).map(stepOf) : []),
    ...limits('bad'),
    ...warnings.map(stepOf),
    ...limits('warning'),
  ];
  const keys = steps.map(({ component, problem }) => component ?? problem);
  return steps.filter(({ component, problem }, index) => keys.indexOf(component ?? problem) === index).slice(0, STEPS);
}

function adviceFor(aspect: Aspect, { cause }: Verdict): string | null {
  if (cause === 'denial-of-service') return 'Put a rate limit in front of it';
  return aspect === 'efficiency' ? '`spandrel optimize` searches for cheaper sizes' : null;
}

function addsRedundancy({ fixes: [fix] }: Finding): boolean {
  return fix?.changes.some((each) => 'property' in each && REDUNDANCY.test(each.property)) ?? false;
}

function stepOf({ component, message, fixes, source }: Finding): FirstStep {
  return { component: component ?? null, problem: message, fix: fixes[0]?.title ?? null, file: source.file, line: source.start.line + 1 };
}
