// The questions in the text of a design. A question that a person has deleted is answered.
import { questionComment, questionCommentsIn } from '../../../model/index.js';
import type { Question } from '../questions.js';

/** Further questions appear in the summary only. */
const MOST_WRITTEN = 20;

/** The identity of a question. Lines move, and folders depend on the working directory. */
function keyOf({ text }: { readonly text: string }): string {
  return text
    .split(' ')
    .map((word) => word.slice(word.lastIndexOf('/') + 1).replace(/:\d+/, ''))
    .join(' ');
}

/** Inserts comments after the heading of an import, or else at the start. */
function inserted(design: string, comments: string): string {
  const at = /^(?:\/\/.*\n+)?\/\/ Imported.*\n\n/.exec(design)?.[0].length ?? 0;
  return comments === '' ? design : `${design.slice(0, at)}${comments}\n${design.slice(at)}`;
}

/** The rule `assumption/open` asks for the load, so those questions are not written. */
export function withQuestions(design: string, questions: readonly Question[]): string {
  const written = questions.filter(({ topic }) => topic !== 'load').slice(0, MOST_WRITTEN);
  return inserted(design, written.map(({ text, files }) => questionComment(text, files)).join(''));
}

/** The questions that the previous import did not ask, or that the design still has. */
export function unanswered<T extends { readonly text: string }>(questions: readonly T[], previous: string, design: string): T[] {
  const answered = new Set(questionCommentsIn(previous).map(keyOf));
  for (const open of questionCommentsIn(design)) answered.delete(keyOf(open));
  return questions.filter((each) => !answered.has(keyOf(each)));
}

/** Adds the new questions of an import to a design, renews the open ones, and removes those that the sources now answer. */
export function updateQuestions(previous: string, design: string, current: string): string {
  const asked = new Set(questionCommentsIn(previous).map(keyOf));
  const waiting = unanswered(questionCommentsIn(current), previous, design);
  let text = '';
  let read = 0;
  for (const own of questionCommentsIn(design)) {
    const index = waiting.findIndex((each) => keyOf(each) === keyOf(own));
    const [renewed] = index < 0 ? [] : waiting.splice(index, 1);
    text += design.slice(read, own.start);
    if (renewed) text += current.slice(renewed.start, renewed.end);
    else if (!asked.has(keyOf(own))) text += design.slice(own.start, own.end);
    read = own.end + Number(text.endsWith('\n\n') && design[own.end] === '\n');
  }
  return inserted(text + design.slice(read), waiting.map(({ start, end }) => current.slice(start, end)).join(''));
}
