// The rows of expectations and scenarios that fail, or that leave a question.
import { answersToCondition, ERROR_METRICS, type FlowBudget } from '../../../../analysis/probe/index.js';
import { capitalise, counted } from '../../../../base/index.js';
import { isOverloaded } from '../../../../catalogue/contracts/metrics/resource.js';
import type { ExpectationResult } from '../../../../catalogue/contracts/metrics/results.js';
import type { VerdictCause } from '../../../../catalogue/contracts/scenarios/cause.js';
import { verdictWithout } from '../../../../catalogue/contracts/scenarios/verdict.js';
import {
  blamedComponentOf,
  assumedFactsText,
  expectationSentence,
  failOnlyOnGuesses,
  failsOnGuess,
  failureMessage,
  solveArchitecture,
  unlessText,
  verdictQualifier,
  verdictQuestion,
  verdictStatement,
  withoutRunAdvice,
} from '../../../../analysis/judge/index.js';
import type { Architecture, Expectation } from '../../../../model/index.js';
import type { ScenarioOutcome, Scorecard } from '../card.js';
import { isOverspent } from '../error-budget.js';
import { failsSteadily } from './budget-rows.js';
import { asSentence } from './cell-words.js';
import { dataId, FAULTLESS_REPLAY, fullStorageId, loadId, riskId, riskRow, type RankedRisk } from './ranked-risk.js';

/** The causes about the load of a component share one row and one fix with its overload. The others have rows of their own. */
const IS_ABOUT_LOAD: Readonly<Record<VerdictCause['type'], boolean>> = {
  overload: true,
  utilisation: true,
  latency: true,
  errors: true,
  lag: true,
  replication_lag: true,
  calls: true,
  misses: true,
  fault: true,
  anomaly: false,
  cost: false,
  idle: false,
  storage: false,
  filled_limit: false,
  recovery_point: false,
  recovery_steps: false,
  transfer: false,
};

/** A call can time out far in front of the component that is overloaded. */
function overloadBehind(cause: VerdictCause | undefined): string | undefined {
  const busy = cause?.type === 'errors' && cause.failure.by === 'timeout' ? cause.failure.busy : undefined;
  return busy && isOverloaded(busy.rate / busy.serves) ? busy.component : undefined;
}

function damageOf({ metric = '', subject, cause }: ExpectationResult): string[] {
  return subject && (cause?.type === 'anomaly' || metric === 'lost_writes' || metric === 'lost_messages') ? [dataId(metric, subject)] : [];
}

/** The ids under which other rows have the same cause. */
function causeIdsOf(expectation: ExpectationResult, blamed: string | undefined): string[] {
  const { cause, metric } = expectation;
  const damage = damageOf(expectation);
  if (!cause || blamed === undefined || damage.length > 0) return damage;
  if (metric === 'days_to_full') return [fullStorageId(blamed)];
  return IS_ABOUT_LOAD[cause.type] ? [loadId(blamed)] : [];
}

function questionField(result: ExpectationResult, written: readonly Expectation[], design: Architecture): Pick<RankedRisk, 'question'> {
  const [text, expectation] = [verdictQuestion(result), written.find((each) => each.text === result.text)];
  const [condition] = result.conditions ?? [];
  if (text === null || !expectation || !condition) return {};
  return {
    question: { text, answers: answersToCondition(design, solveArchitecture(design), expectation, condition).map(({ title }) => title) },
  };
}

function guessSentence(result: ExpectationResult): string | null {
  const [unless, assumed] = [unlessText(result), assumedFactsText(result)];
  return unless === null ? assumed && capitalise(assumed) : `It fails ${unless}`;
}

/** An objective that outages break has no row, because the outages have theirs. */
export function expectationRows(
  expectations: readonly ExpectationResult[],
  budgets: readonly FlowBudget[],
  design: Architecture,
): RankedRisk[] {
  // A row that several failures share is that of the first, so the certain ones lead.
  return expectations
    .toSorted((a, b) => Number(failsOnGuess(a)) - Number(failsOnGuess(b)))
    .flatMap((each) => {
      const { text, metric = '', subject = null, passed, cause, why = null, file, line } = each;
      const budget = ERROR_METRICS.test(metric) ? budgets.find(({ flow }) => flow === subject) : undefined;
      const isByOutages = budget ? isOverspent(budget) && !failsSteadily(budget) : each.caveats?.includes('typical-failures');
      if (passed !== false || isByOutages) return [];
      const blamed = overloadBehind(cause) ?? blamedComponentOf(cause);
      return riskRow({
        id: `expectation/${text}`,
        covers: [...causeIdsOf(each, blamed), ...(budget ? [riskId({ type: 'steady', subject: budget.flow })] : [])],
        class: 'failing',
        title: expectationSentence(each),
        harm: failsOnGuess(each) ? 'fails on a guess' : 'fails now',
        cause: why,
        basis: guessSentence(each),
        ...(failsOnGuess(each) && { section: 'questions', statement: guessStatement(each) }),
        ...questionField(each, design.expectations, design),
        component: blamed ?? subject,
        expectations: [text],
        replay: FAULTLESS_REPLAY,
        file,
        line,
      });
    });
}

/** `measured` has the rows of the error budget, with the harm of the scenarios. */
export function scenarioRows(outcomes: readonly ScenarioOutcome[], measured: readonly RankedRisk[], design: Architecture): RankedRisk[] {
  return design.scenarios.flatMap(({ name, expectations }) => {
    const id = riskId({ type: 'scenario', subject: name });
    const own = measured.find((row) => row.id === id);
    const failed = outcomes.find((each) => each.name === name)?.expectations.filter(({ passed }) => passed === false) ?? [];
    const first = failed.find((each) => damageOf(each).length > 0) ?? failed.find((each) => !failsOnGuess(each)) ?? failed[0];
    if (!first) return [];
    const isGuess = failOnlyOnGuesses(failed);
    const { question } = isGuess ? questionField(first, expectations, design) : {};
    const title = `The scenario \`${name}\` fails${isGuess ? ' on a guess' : ''}`;
    return riskRow({
      harm: 'breaks an expectation',
      ...own,
      id,
      class: damageOf(first).length > 0 ? 'data' : 'outage',
      section: isGuess ? 'questions' : 'faultless',
      priority: 'high',
      title,
      statement: isGuess
        ? guessStatement(first, ` in the scenario \`${name}\``)
        : `${title}: ${expectationSentence(first)}${first.why ? `. ${asSentence(first.why)}` : ''}`,
      ...(question && { question }),
      basis: failureMessage(verdictWithout(first, 'why')),
      cause: first.why ?? own?.cause ?? null,
      component: blamedComponentOf(first.cause) ?? null,
      scenarios: [name],
      replay: { scenario: name, text: null },
      file: first.file,
      line: first.line,
    });
  });
}

function guessStatement(result: ExpectationResult, place = ''): string {
  return `${verdictQuestion(result) ?? ''} \`${result.text}\` fails${place} ${unlessText(result) ?? ''}`.trim();
}

/** The verdicts that are not known, or that hold with a condition or a caution. Those with the same words share a row. */
export function openVerdictRows({ expectations, scenarios }: Pick<Scorecard, 'expectations' | 'scenarios'>): RankedRisk[] {
  const all = [
    ...expectations.map((result) => ({ result, name: `\`${result.text}\`` })),
    ...scenarios.flatMap(({ name, expectations: own }) => own.map((result) => ({ result, name: `\`${result.text}\` in \`${name}\`` }))),
  ];
  const open = all.filter(({ result }) => result.passed === null || (result.passed && verdictQualifier(result) !== ''));
  const wordsOf = ({ result }: (typeof all)[number]): string => verdictStatement(withoutRunAdvice(result)).slice(result.text.length + 1);
  return [...Map.groupBy(open, wordsOf)].flatMap(([words, same]) => {
    const [first] = same;
    if (!first) return [];
    const { passed, subject = null, file, line } = first.result;
    const others = same.length > 1 ? `, like ${counted(same.length - 1, 'other expectation')},` : '';
    return riskRow({
      id: `open/${first.name.replaceAll('`', '')}`,
      class: 'advice',
      section: 'questions',
      priority: 'low',
      title: `${first.name}${others} ${words}`,
      harm: passed ? 'holds on a condition' : 'not known',
      component: subject,
      file,
      line,
    });
  });
}
