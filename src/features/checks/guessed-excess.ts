// Qualifies the finding of an excess by the guesses in its entry of the list of resources, for all rules. An excess that a realistic time or
// data size ends is a note with a question, and has no fix. Any other asks when a guess would end it, and is then
// no error if its demand is guessed too.
// Both name their guesses, with the thresholds.
import { askedFigureField, questionAboutFact, settingAnswer } from '../../analysis/probe/index.js';
import { listed } from '../../base/index.js';
import { amountText } from '../../catalogue/contracts/capacity/calculation-text.js';
import { guessesOfUse, type ResourceUse } from '../../catalogue/contracts/capacity/resource-use.js';
import { isTimeOrDataSize, turningGuessesOf, type TurningGuess } from '../../catalogue/contracts/capacity/turning-guesses.js';
import { isPropertyValue, roundedThreshold, turningClausesOf } from '../../catalogue/contracts/capacity/turning-text.js';
import { machineSizeOf } from '../../catalogue/contracts/deployment/machine.js';
import { DIMENSION_OF } from '../../catalogue/contracts/metrics/units.js';
import type { RuleContext } from '../../catalogue/contracts/rule.js';
import { defaultTimeText, isSet } from '../../catalogue/contracts/stated-values.js';
import { quantityLiteral, type Answer, type Finding } from '../../model/index.js';
import { asking } from './conditions/asking.js';
import { figuresOfCalculation } from '../../catalogue/contracts/capacity/calculation.js';

export function withGuessesOf(finding: Finding, use: ResourceUse, context: RuleContext): Finding {
  const turning = turningGuessesOf(use);
  const message = finding.message + thresholdText(turning, context) + otherGuessesText(use, turning, context);
  const [first] = turning;
  const isNote = turning.every((each) => isTimeOrDataSize(each, use));
  if (!first) return { ...finding, message };
  const { reminder: _, ...current } = finding;
  const severity = finding.severity === 'error' && hasGuessedWork(use) ? 'warning' : finding.severity;
  const note: Finding = isNote ? { ...current, severity: 'info', fixes: [], isGuessedExcess: true } : { ...finding, severity };
  const { architecture } = context;
  const side = first.side === 'limit' ? 'at-least' : 'at-most';
  const threshold = { of: 'excess', side, value: roundedThreshold(first), isJoint: turning.length > 1 } as const;
  const field = askedFigureField(architecture, first.origin, isPropertyValue(first, architecture) ? threshold : null);
  return asking(
    { ...note, message },
    { text: questionAboutFact(first.origin, architecture), answers: answersOf(turning, context), ...field },
  );
}

/** True when the demand rests on a guessed time or data size. With a guessed limit too, the design states neither side. */
function hasGuessedWork(use: ResourceUse): boolean {
  return figuresOfCalculation(use.demand).some(
    (figure) => figure.origin.type === 'assumed' && isTimeOrDataSize({ side: 'demand', figure }, use),
  );
}

function thresholdText(turning: readonly TurningGuess[], context: RuleContext): string {
  const clauses = turning.map((each) => turningClausesOf(each, context.architecture));
  if (clauses.length === 0) return '';
  const values = turning.map(({ figure }) => amountText(figure.value, figure.unit));
  const areValues = turning.length > 1 && turning.every((each) => isPropertyValue(each, context.architecture));
  const mixed = turning.length > 1 ? `the results assume that ${listed(clauses.map((each) => each.present))}` : clauses[0]?.assumed;
  const assumed = areValues ? `${listed(values)} are assumed` : (mixed ?? '');
  return `. The excess remains unless ${listed(clauses.map(({ needed }) => needed))}; ${assumed}`;
}

/** The sentences about the guesses of an entry that have no threshold. */
function otherGuessesText(use: ResourceUse, turning: readonly TurningGuess[], context: RuleContext): string {
  const others = guessesOfUse(use).filter(
    ({ component, property }) => !turning.some(({ origin }) => origin.component === component && origin.property === property),
  );
  const described = others.map(({ component, property }) => {
    const owner = property === 'time' ? context.component(component) : null;
    return { component, property, sentence: owner ? defaultTimeText(owner) : '' };
  });
  const plain = described.filter(({ sentence }) => sentence === '');
  const names = [...Map.groupBy(plain, ({ component }) => component)].map(
    ([component, own]) => `${listed(own.map(({ property }) => `\`${property}\``))} of ${component}`,
  );
  const guessed = names.length > 0 ? `. The figures assume ${listed(names)}` : '';
  return described.map(({ sentence }) => sentence).join('') + guessed;
}

/** The edits that write the thresholds, and that confirm the guesses. */
function answersOf(turning: readonly TurningGuess[], context: RuleContext): Answer[] {
  const stated = turning.flatMap((guess) => {
    const owner = context.component(guess.origin.component);
    return owner && !isSet(owner, guess.origin.property) && isPropertyValue(guess, context.architecture) ? { guess, owner } : [];
  });
  const answer = (valueOf: (guess: TurningGuess) => number, ending: string): Answer => {
    const settings = stated.map(({ guess, owner }) => {
      const { component, property } = guess.origin;
      const value = quantityLiteral(valueOf(guess), DIMENSION_OF[guess.figure.unit], 7);
      return {
        text: `\`${property}: ${value}\` for ${component}`,
        changes: settingAnswer(owner, property, value, false).changes,
      };
    });
    return { title: `Write ${listed(settings.map(({ text }) => text))}${ending}`, changes: settings.flatMap(({ changes }) => changes) };
  };
  return stated.length > 0
    ? [answer(roundedThreshold, ''), answer(({ figure }) => figure.value, ', as assumed')]
    : machineAnswers(turning, context);
}

/** The edits that confirm guessed machine types, which have no threshold. */
function machineAnswers(turning: readonly TurningGuess[], context: RuleContext): Answer[] {
  return turning.flatMap(({ origin }) => {
    const owner = origin.property === 'instance' ? context.component(origin.component) : null;
    const type = owner && !isSet(owner, 'instance') ? machineSizeOf(owner).type : null;
    return owner && type !== null ? settingAnswer(owner, 'instance', JSON.stringify(type), true) : [];
  });
}
