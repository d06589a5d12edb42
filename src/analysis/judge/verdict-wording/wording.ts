// Assembles the complete texts about a verdict, which says whether an expectation (a limit on a metric) holds. It combines the main
// sentence, the value and the remarks (short notes, such as "at the peak load") for three uses: a line with folded details, the message of
// a diagnostic, and an entry of a list.
import { capitalise, listed } from '../../../base/index.js';
import type { ExpectationResult } from '../../../catalogue/contracts/metrics/results.js';
import { assumedFactsText, unlessText } from './failure-guesses.js';
import { verdictRemarks, type RemarkTopic } from './remarks.js';
import { failsOnGuess, statedSentence, verdictForm, verdictQualifier, verdictSentence, type VerdictForm } from './sentence.js';
import { expectationSentence } from './value.js';

interface VerdictWording {
  /** The outcome: `holds`, `holds if`, `fails`, `fails unless` or `not known`. */
  readonly form: VerdictForm;
  /** The text on screen. It starts with the form. */
  readonly sentence: string;
  /** The remarks that the sentence lacks, for `--details`, a hover or a folded part. The cause of a failure is not among them. */
  readonly details: readonly string[];
}

/**
 * Returns the sentence of a verdict, and its other remarks. `topics` limits the remarks, for a view that shows some topics in its own way.
 */
export function verdictWording(result: ExpectationResult, topics?: readonly RemarkTopic[]): VerdictWording {
  const { text: sentence, stated } = statedSentence(result);
  const details = verdictRemarks(result, topics).filter((remark) => !stated.includes(remark));
  return { form: verdictForm(result), sentence, details };
}

/** The cause of a failure, to append to its verdict: `: db is overloaded…`. Empty when it is not known. */
export function whyText({ why }: Pick<ExpectationResult, 'why'>): string {
  return why === undefined ? '' : `: ${why}`;
}

/**
 * Words a failure for a diagnostic: its value, its cause, and the guesses behind it. The text `origin` follows the value, and `question`
 * ends the message.
 */
export function failureMessage(result: ExpectationResult, origin = '', question?: string): string {
  const [unless, assumed] = [unlessText(result), assumedFactsText(result)];
  const sentences = [
    `${expectationSentence(result)}${origin}${whyText(result)}`,
    unless && `It fails ${unless}`,
    assumed && capitalise(assumed),
    question,
  ];
  return sentences.filter(Boolean).join('. ');
}

/** A verdict with its expectation, for a list: `p99(order) < 1s holds if …`. A failure has its value and its cause. */
export function verdictStatement(result: ExpectationResult): string {
  if (result.passed === false) return failureMessage(result, result.withinInterval ? ', perhaps by chance' : '');
  return `${result.text} ${result.passed ? '' : 'is '}${verdictSentence(result)}`;
}

/**
 * Names the expectations that one excess breaks or leaves open, with one sentence for each outcome: `a and b fail unless api has at least 3
 * cores.`
 */
export function excessVerdictSentences(results: readonly ExpectationResult[]): string[] {
  const clauseOf = (result: ExpectationResult): string => {
    const [unless, assumed] = [unlessText(result), assumedFactsText(result)];
    if (unless !== null) return ` ${unless}`;
    return assumed === null ? '' : `; ${assumed}`;
  };
  const subjectOf = (own: readonly ExpectationResult[], one: string, many: string): string =>
    `${listed(own.map(({ text }) => text))} ${own.length === 1 ? one : many}`;
  const [failed = [], open = []] = [false, null].map((outcome) => results.filter(({ passed }) => passed === outcome));
  return [
    ...[...Map.groupBy(failed, clauseOf)].map(([clause, own]) => `${subjectOf(own, 'fails', 'fail')}${clause}.`),
    ...(open.length > 0 ? [`${subjectOf(open, 'is', 'are')} not known, because the metrics lack this excess.`] : []),
  ];
}

/**
 * The sentence of a verdict for a view that prints the excess behind it, with its arithmetic and its question. `isShown` tells whether it
 * does, and is called only for a sentence that would repeat one of them.
 */
export function sentenceBesideExcess(result: ExpectationResult, isShown: (result: ExpectationResult) => boolean): string {
  const { passed, exceeds, caveats = [] } = result;
  const isAsking = failsOnGuess(result) || assumedFactsText(result) !== null;
  const hasOneReason = exceeds !== undefined && passed !== true && caveats.every((type) => type === 'exceeded-limit');
  if (!(isAsking || hasOneReason) || !isShown(result)) return verdictSentence(result);
  if (isAsking || !exceeds) return `fails${verdictQualifier(result)}`;
  return `${verdictForm(result)}: ${exceeds.length === 1 ? 'a demand exceeds its limit' : 'demands exceed their limits'}`;
}

/** Adds a full stop, unless the text ends with one or with a question mark. */
export function withFullStop(text: string): string {
  return /[.?]$/.test(text) ? text : `${text}.`;
}
