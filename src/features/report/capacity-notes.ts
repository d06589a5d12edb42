// The sentences below a row of the capacity table: the expectations that its excess breaks, its question and its fix.
import {
  failOnlyOnGuesses,
  causeRemarks,
  excessVerdictSentences,
  factsText,
  verdictQuestion,
  withFullStop,
} from '../../analysis/judge/index.js';
import { capitalise, listed } from '../../base/index.js';
import type { CapacityRow } from '../../catalogue/contracts/capacity/capacity-row.js';
import { changesMachines } from '../../catalogue/contracts/machine-changes.js';
import type { CapacityEntry, Problem } from './capacity-problems.js';
import { fixLine, fixText } from './fix-text.js';
import type { Cell, Span } from './text.js';

/** The row has the arithmetic. Only `details` repeats it, with the whole sentences of the causes and the findings. */
export function capacityNotes({ row, broken, problems }: CapacityEntry, details: boolean): Cell[] {
  const causes = broken.flatMap(({ cause, why }) => (details ? (why ?? []) : cause ? causeRemarks(cause) : []));
  const asked = [...broken.flatMap((each) => verdictQuestion(each) ?? []), ...problems.flatMap(({ question }) => question?.text ?? [])];
  const isOpen = broken.some(({ passed }) => passed === false) ? failOnlyOnGuesses(broken) : row.state === 'question';
  return [
    ...excessVerdictSentences(broken),
    ...(causes.length > 0 ? [withFullStop(`Cause: ${[...new Set(causes)].join('; ')}`)] : []),
    ...new Set(asked.length > 0 ? asked : guessSentences(row)),
    ...answerLines(broken, problems),
    ...problems.flatMap((problem) => (isOpen ? openProblemNotes : problemNotes)(problem, details)),
  ];
}

/** The answers of the findings. The question of a verdict alone has none, so its line names the properties. */
function answerLines(broken: CapacityEntry['broken'], problems: readonly Problem[]): string[] {
  const titles = new Set(problems.flatMap(({ question }) => question?.answers.map(({ title }) => title) ?? []));
  if (titles.size > 0) return [...titles].map((title) => `Answer: ${title}.`);
  const facts = broken
    .filter((each) => verdictQuestion(each) !== null)
    .flatMap(({ conditions = [] }) => conditions.filter(({ basis }, index) => index === 0 || basis === 'joint'));
  return facts.length > 0 ? [`Answer: Write ${factsText(facts)}.`] : [];
}

/** An excess that a guess may explain gets no machines. */
function openProblemNotes(problem: Problem, details: boolean): Cell[] {
  const { fixes: all = [], severity, place, code } = problem;
  const fixes = all.filter(({ changes = [] }) => !changesMachines(changes));
  if (details || fixes.length > 0 || all.length === 0) return problemNotes({ ...problem, fixes }, details);
  return severity === 'error' || severity === 'warning' ? [[{ text: [place, severity, code].join('  '), tone: 'detail' }]] : [];
}

/** The sentences for the figures that stay uncertain when their property is written. */
const OPEN_FIGURES: ReadonlyMap<string, (component: string) => string> = new Map([
  ['scaling', (component: string) => `The excess depends on the replicas that the autoscaler of ${component} has started by then.`],
  ['measured', (component: string) => `The limit is a guess. Test this load, and write the result in \`measured\` of ${component}.`],
]);

function guessSentences({ state, demand, limit }: CapacityRow): string[] {
  if (state !== 'question') return [];
  const assumed = [...(limit.assumed ?? []), ...(demand.assumed ?? [])];
  const open = assumed.flatMap(({ component, property }) => OPEN_FIGURES.get(property)?.(component) ?? []);
  const guesses = [
    ...Map.groupBy(
      assumed.filter(({ property }) => !OPEN_FIGURES.has(property)),
      ({ component }) => component,
    ),
  ].map(([component, own]) => `${listed([...new Set(own.map(({ property }) => `\`${property}\``))])} of ${component}`);
  return [...(guesses.length > 0 ? [`The excess rests on a guess. Write ${guesses.join(', and ')}.`] : []), ...new Set(open)];
}

function problemNotes({ severity, place, code, message, advised, fixes: [fix] = [] }: Problem, details: boolean): Cell[] {
  const isNote = severity !== 'error' && severity !== 'warning';
  const level = isNote ? 'note' : severity;
  const withSource = (text: string, ...source: string[]): Span[] => [{ text: `${text}  ` }, { text: source.join('  '), tone: 'detail' }];
  const remedy = fix && fixLine(fixText(fix.title, []), 0);
  const advice = remedy ?? (advised && withFullStop(capitalise(advised.advice)));
  if (!details && advice !== undefined) return [withSource(advice, place, level, code)];
  if (!details && isNote) return [];
  // Any other finding has its advice in the message.
  return [withSource(`${capitalise(level)}: ${message}`, place, code), ...(remedy === undefined ? [] : [remedy])];
}
