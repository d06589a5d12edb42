// Exports the functions that turn a verdict into text. A verdict says whether an expectation, such as `p99(order) < 1s`, holds, fails or is
// not known. The command line, the editor and the reports take their words from here and only select among them, so a verdict reads the
// same everywhere. A lint rule keeps other folders from importing any other file of this one.
export { briefConditionText } from './conditions.js';
export { failOnlyOnGuesses, expectationCountText, hasUntestedGuess, isByChance, isQualifiedPass, overallOutcome } from './counts.js';
export { defaultValueName, defaultsText } from './default-names.js';
export { assumedFactsText, factsText, unlessText } from './failure-guesses.js';
export { failingCaseText, failingValueText, omittedFactAdvice, OMITTED_FACT_TYPES, omittedFactText } from './omissions.js';
export { ifUpText, shortcutText, solvedText, verdictRemarks } from './remarks.js';
export { withoutRunAdvice } from './reason.js';
export { fillConditions } from './saved-conditions.js';
export { failsOnGuess, qualifiedSentence, verdictForm, verdictQualifier, verdictQuestion, verdictSentence } from './sentence.js';
export { expectationSentence, hasValueToShow, measuredText, metricNameText, outageText, expectationValueText } from './value.js';
export {
  excessVerdictSentences,
  failureMessage,
  sentenceBesideExcess,
  verdictStatement,
  verdictWording,
  whyText,
  withFullStop,
} from './wording.js';
