// Turns the conditions of a design's verdicts into questions for the author. A condition names an omitted fact and the values for which a
// verdict holds, as in "holds if the hit ratio is at least 95%". All conditions about one fact become one question. It has the strictest of
// them, and the edits that state the fact (the answers).
import type { Condition } from '../../../catalogue/contracts/guesses/condition.js';
import type { DependentVerdict, DesignQuestion } from './question.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import type { Architecture, AskedFigure, Expectation } from '../../../model/index.js';
import { factKey } from './evaluator.js';
import { guessesOfDesign } from './sources.js';
import type { DesignGuess, GuessAnswer } from './guess.js';
import { askedFigureField } from './typed/asked-figure.js';

type RunVerdicts = Pick<RunResults, 'scenario' | 'expectations'>;

/** Returns one question for each fact, in the order of the verdicts. `solved` is the steady state of the design. No engine runs. */
export function questionsOf(design: Architecture, solved: RunResults, runs: readonly RunVerdicts[]): DesignQuestion[] {
  const asking = runs.flatMap((run) => dependentVerdictsOf(design, run));
  return [...Map.groupBy(asking, ({ condition }) => factKey(condition))].flatMap(([key, verdicts]) => {
    const guess = guessesOfDesign(design, solved).find((each) => factKey(each) === key);
    if (!guess) return [];
    const tested = verdicts.filter(({ condition }) => condition.basis !== 'untested');
    const strictest = (tested.length > 0 ? tested : verdicts).reduce((most, each) =>
      strictnessOf(each.condition) > strictnessOf(most.condition) ? each : most,
    );
    const { expectation } = strictest;
    const condition = withAllParts(strictest.condition, verdicts, guess);
    return {
      condition,
      verdicts: [strictest, ...verdicts.filter((each) => each !== strictest)],
      answers: answersToCondition(design, solved, expectation, condition),
      ...askedFigureField(design, condition, thresholdOf(condition), guess),
      isOmission: guess.type === 'choice' && guess.omission !== undefined,
    };
  });
}

/**
 * Pairs each verdict of a run with its conditions. A pass depends on all of them. A failure gets only its first one, because meeting one is
 * enough to make it pass, unless its conditions are joint. Its untested guesses are no question.
 */
function dependentVerdictsOf(design: Architecture, { scenario, expectations }: RunVerdicts): DependentVerdict[] {
  const written = design.scenarios.find(({ name }) => name === scenario) ?? design;
  return written.expectations.flatMap((expectation, index) => {
    const verdict = expectations[index];
    if (!verdict?.conditions || verdict.passed === null) return [];
    const asked = verdict.conditions.filter(({ basis }, place) => verdict.passed === true || (basis ? basis === 'joint' : place === 0));
    return asked.map((condition) => ({ scenario, expectation, verdict, condition }));
  });
}

/** Different verdicts can depend on different parts of one fact. The question asks about all of them. */
function withAllParts(condition: Condition, verdicts: readonly DependentVerdict[], guess: DesignGuess): Condition {
  if (guess.type !== 'choice' || !guess.limitedTo || !condition.parts) return condition;
  const parts = [...new Set(verdicts.flatMap((each) => each.condition.parts ?? []))];
  return { ...condition, parts, question: guess.limitedTo(parts).question };
}

function thresholdOf({ bound, basis }: Condition): AskedFigure['threshold'] {
  return bound && basis !== 'untested' ? { of: 'verdict', side: bound.side, value: bound.value, isJoint: basis === 'joint' } : null;
}

/** Ranks the conditions about one fact. A value that meets the highest-ranked condition meets all of them. */
function strictnessOf({ bound }: Condition): number {
  if (!bound) return -Infinity;
  return bound.side === 'at-least' ? bound.value : -bound.value;
}

/** Returns the edits that state the fact of a condition. `solved` is the steady state of the design. */
export function answersToCondition(
  design: Architecture,
  solved: RunResults,
  expectation: Expectation,
  condition: Condition,
): readonly GuessAnswer[] {
  const guess = guessesOfDesign(design, solved).find((each) => factKey(each) === factKey(condition));
  if (!guess) return [];
  if (guess.type === 'figure') return guess.answers(condition.bound?.value ?? null);
  return ((condition.parts && guess.limitedTo?.(condition.parts)) ?? guess).answers(expectation);
}
