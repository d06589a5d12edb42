// The questions in the text of a design. A question that a person has deleted is answered.
import { questionComment, questionCommentsIn } from '../../../model/index.js';
import { foremost, type Question } from '../questions.js';

interface Asked {
  readonly text: string;
}

/** A question about a list of names or calls: the words before the list, the list, and those after it. */
const LISTED = /^(Are these calls\?.*: |[^?]* (?:calls|to|behind|Service|of|has|is|do|does) )([^?]+?)((?: call| create)?\?.*|\.)$/;

function partsOf({ text }: Asked): { before: string; items: string[]; after: string } {
  const [, before = '', list, after = ''] = (text.length > 2000 ? null : LISTED.exec(text)) ?? [];
  return { before, items: list?.split(', ') ?? [text], after };
}

/** Stored designs and records can have these words in the same questions. */
const EARLIER_ADVICE = /set it in (?:\.env|terraform\.tfvars)|give it a (?:default|fallback)/i;

/** The identity of a question for each item of its list. Lines move, and folders depend on the working directory. */
function keysOf(question: Asked): string[] {
  const { before, items, after } = partsOf(question);
  return items.map((item) =>
    `${before.replace(/does $/, 'do ')}${item}${after}`
      .replace(EARLIER_ADVICE, 'set it with --var')
      .split(' ')
      .map((word) => word.slice(word.lastIndexOf('/') + 1).replace(/:\d+/, ''))
      .join(' '),
  );
}

/** Inserts comments after the heading of an import, or else at the start. */
function inserted(design: string, comments: string): string {
  const at = /^(?:\/\/.*\n+)?\/\/ Imported.*\n\n/.exec(design)?.[0].length ?? 0;
  return comments === '' ? design : `${design.slice(0, at)}${comments}\n${design.slice(at)}`;
}

/**
 * Writes the foremost open questions. Those of the previous import stay, because the next update tells by them what is answered in
 * `existing`. The rule `assumption/open` asks for the load, so those questions are not written.
 */
export function withQuestions(design: string, questions: readonly Question[], previous: string, existing: string): string {
  const keys = new Set([...questionCommentsIn(previous), ...foremost(unanswered(questions, previous, existing))].flatMap(keysOf));
  const written = questions.filter((each) => each.topic !== 'load' && keysOf(each).some((key) => keys.has(key)));
  return inserted(design, written.map(({ text, files }) => questionComment(text, files)).join(''));
}

/** The questions with the items that the previous import did not ask for, or that the design still asks for. */
export function unanswered<T extends Asked>(questions: readonly T[], previous: string, design: string): T[] {
  const answered = new Set(questionCommentsIn(previous).flatMap(keysOf));
  for (const key of questionCommentsIn(design).flatMap(keysOf)) answered.delete(key);
  return questions.flatMap((question) => {
    const [{ before, items, after }, keys] = [partsOf(question), keysOf(question)];
    const open = items.filter((_, index) => !answered.has(keys[index] ?? ''));
    return open.length === 0 ? [] : { ...question, text: before + open.join(', ') + after };
  });
}

/** Adds the new questions of an import to a design, renews the open ones, and removes those that the sources now answer. */
export function updateQuestions(previous: string, design: string, current: string): string {
  const asked = new Set(questionCommentsIn(previous).flatMap(keysOf));
  const waiting = unanswered(questionCommentsIn(current), previous, design);
  const commentOf = ({ text, files }: (typeof waiting)[number]): string =>
    questionComment(
      text,
      files.map(({ path }) => path),
    );
  let text = '';
  let read = 0;
  for (const own of questionCommentsIn(design)) {
    const keys = keysOf(own);
    const index = waiting.findIndex((each) => keysOf(each).some((key) => keys.includes(key)));
    const [renewed] = index < 0 ? [] : waiting.splice(index, 1);
    text += design.slice(read, own.start);
    if (renewed) text += commentOf(renewed);
    else if (!keys.every((key) => asked.has(key))) text += design.slice(own.start, own.end);
    read = own.end + Number(text.endsWith('\n\n') && design[own.end] === '\n');
  }
  return inserted(text + design.slice(read), waiting.map(commentOf).join(''));
}
