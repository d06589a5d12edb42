// Counts the answers that a sound design needs until no verdict has a condition. README.md has the method.
import { answersToCondition } from '../../src/analysis/probe/guesses/questions.js';
import { factKey } from '../../src/analysis/probe/guesses/evaluator.js';
import { guessesOfDesign } from '../../src/analysis/probe/guesses/sources.js';
import { solveArchitecture } from '../../src/analysis/judge/solve.js';
import type { Condition } from '../../src/catalogue/contracts/guesses/condition.js';
import type { GuessAnswer } from '../../src/analysis/probe/guesses/guess.js';
import type { RunResults } from '../../src/catalogue/contracts/metrics/results.js';
import { componentAt } from '../../src/catalogue/contracts/view.js';
import type { DesignText } from '../../src/features/edits/design-text.js';
import type { Architecture, Expectation } from '../../src/model/index.js';
import { scenarioOfSection, STEADY } from './answers.js';
import type { CaseOutcome, CorpusSuite } from './case.js';
import type { CommandRunner } from './command.js';
import type { CorpusDesign } from './designs.js';
import { editable, textOf } from './generators/edits.js';
import { type KnownMisses, knownMisses } from './known-misses.js';
import { factName } from './outcomes.js';

const MOST_ANSWERS = 8;
const COMMONEST = 12;

/** `solved` leaves out scenarios and simulations. */
type Scope = 'all' | 'solved';

interface ShownVerdict {
  readonly expectation: Expectation;
  readonly passed: boolean | null;
  readonly condition: Condition | undefined;
}

type Judge = (design: DesignText) => Promise<ShownVerdict[]>;

/** The designs that have had their first run. None may have a miss. */
export const questionedDesigns = (): KnownMisses =>
  new Map([...knownMisses('steady').keys(), ...knownMisses('scenarios').keys()].map((name) => [name, []]));

export function questionSuite(command: CommandRunner, scope: Scope): CorpusSuite {
  const judge: Judge = (design) => shownVerdicts(command, scope, design);
  return {
    name: 'questions',
    summaryOf,
    casesOf: (design) =>
      isSound(design, scope)
        ? [{ design: design.name, name: scope, group: design.name.split('/')[0], run: () => interview(design, judge) }]
        : [],
  };
}

function isSound({ answers }: CorpusDesign, scope: Scope): boolean {
  const verdicts = answers
    .filter((each) => each.type === 'verdict')
    .filter(({ section }) => section === STEADY || scenarioOfSection(section));
  return verdicts.some(({ section }) => scope === 'all' || section === STEADY) && verdicts.every(({ verdict }) => verdict === 'holds');
}

async function shownVerdicts(command: CommandRunner, scope: Scope, design: DesignText): Promise<ShownVerdict[]> {
  const { architecture } = design;
  const { json, errors } = await command(['solve', scope === 'all' ? '--all' : '--no-simulate'], textOf(design));
  if (json === null) throw new Error(errors);
  return ((json as { runs?: RunResults[] }).runs ?? [json as RunResults]).flatMap(({ scenario, expectations }) =>
    (architecture.scenarios.find(({ name }) => name === scenario) ?? architecture).expectations.map((expectation, index) => ({
      expectation,
      passed: expectations[index]?.passed ?? null,
      condition: expectations[index]?.conditions?.[0],
    })),
  );
}

async function interview(written: CorpusDesign, judge: Judge): Promise<CaseOutcome[]> {
  let design = await editable(written);
  let verdicts = await judge(design);
  const outcomes = verdicts.map(({ expectation, passed }): CaseOutcome => ({
    subject: expectation.text,
    kind: passed === null ? 'not known' : 'decided',
    isMiss: false,
    detail: '',
  }));
  const answered: { condition: Condition; title: string }[] = [];
  while (answered.length < MOST_ANSWERS) {
    const asking = verdicts.find(({ condition }) => condition);
    if (!asking) break;
    const { expectation, condition } = asking;
    const answers = answersToCondition(design.architecture, solveArchitecture(design.architecture), expectation, condition);
    const { edits, misses } = await checkedAnswers(design, condition, answers);
    outcomes.push(...misses);
    const next = await firstFitting(
      edits,
      verdicts.map((each) => each === asking || each.passed === true),
      judge,
    );
    if (!next) break;
    answered.push({ condition, title: next.title });
    ({ design, verdicts } = next);
  }
  const left = new Map(
    verdicts.flatMap(({ condition }) => (condition ? [[factKey(condition), { condition, title: 'unanswered' }] as const] : [])),
  );
  const all = [...answered, ...left.values()];
  const asked = all.map(
    ({ condition: { component = '', property } }) => `${componentAt(design.architecture, component)?.kind ?? 'design'}.${property}`,
  );
  const detail = all.map(({ condition, title }) => `${condition.text} (${title})`).join('; ');
  return [...outcomes, { subject: 'design', kind: left.size > 0 ? 'unfinished' : `answers: ${all.length}`, isMiss: false, detail, asked }];
}

interface AnsweredDesign {
  readonly title: string;
  readonly design: DesignText;
}

/** Writes each answer. One that gives no valid text, or leaves its fact a guess, is a miss. So is a question without answers. */
export async function checkedAnswers(asked: DesignText, condition: Condition, answers: readonly GuessAnswer[]) {
  const missOf = (kind: string, detail: string): CaseOutcome => ({ subject: factName(condition), kind, isMiss: true, detail });
  const edits: AnsweredDesign[] = [];
  const misses = answers.length === 0 ? [missOf('invalid answer', 'The question has no answer.')] : [];
  for (const { title, changes } of answers) {
    const design = asked.canEdit(changes) ? await asked.after(changes) : null;
    if (!design) misses.push(missOf('invalid answer', title));
    else if (isStillAsked(condition, asked.architecture, design.architecture)) misses.push(missOf('repeated question', title));
    else edits.push({ title, design });
  }
  return { edits, misses };
}

/** An answer that rewrites an expectation leaves the guess to the others. */
function isStillAsked(condition: Condition, before: Architecture, after: Architecture): boolean {
  if (before.expectations.some(({ text }, index) => text !== after.expectations[index]?.text)) return false;
  return guessesOfDesign(after, solveArchitecture(after)).some((each) => factKey(each) === factKey(condition));
}

async function firstFitting(edits: readonly AnsweredDesign[], mustHold: readonly boolean[], judge: Judge) {
  for (const edit of edits) {
    const verdicts = await judge(edit.design);
    if (mustHold.every((must, index) => !must || verdicts[index]?.passed)) return { ...edit, verdicts };
  }
  return null;
}

function summaryOf(outcomes: readonly CaseOutcome[]): string[] {
  const counts = outcomes.flatMap(({ asked }) => asked?.length ?? []).toSorted((one, other) => one - other);
  const median = (counts[Math.floor((counts.length - 1) / 2)] + counts[Math.floor(counts.length / 2)]) / 2;
  const commonest = [
    ...Map.groupBy(
      outcomes.flatMap(({ asked = [] }) => asked),
      String,
    ),
  ].toSorted(([, one], [, other]) => other.length - one.length);
  const decided = outcomes.filter(({ kind }) => kind === 'decided').length;
  const verdicts = decided + outcomes.filter(({ kind }) => kind === 'not known').length;
  return [
    `Median of the answers of ${counts.length} sound designs: ${median}.`,
    `Commonest questions: ${
      commonest
        .slice(0, COMMONEST)
        .map(([fact, { length }]) => `${fact} (${length})`)
        .join(', ') || 'none'
    }.`,
    `Decided verdicts: ${decided} of ${verdicts} (${Math.round((100 * decided) / verdicts)}%).`,
  ];
}
