// The comment that states an open question. The import writes it, and the language reads it.

const MARK = '// arch-question: ';
const SEE = '//   See ';
/** Block comments and other line comments come second, so that a mark inside them is no question. */
const COMMENTS =
  /^[ \t]*\/\/ *arch-question: *(.*)(?:\r?\n[ \t]*\/\/ +See (.*))?(?:\r?\n)?|"(?:\\.|[^"\\\n\r])*"?|\/\*[\s\S]*?(?:\*\/|(?![\s\S]))|\/\/.*/dgm;

export interface QuestionComment {
  readonly text: string;
  /** The files to look at, as `path` or `path:line`, each with its offset. */
  readonly files: readonly { readonly path: string; readonly start: number }[];
  /** The offsets of its whole lines. */
  readonly start: number;
  readonly end: number;
}

/** The lines of a question. Its text and its paths have no line break. */
export function questionComment(text: string, files: readonly string[]): string {
  return `${MARK}${text}\n${files.length > 0 ? `${SEE}${files.join(', ')}\n` : ''}`;
}

export function questionCommentsIn(design: string): QuestionComment[] {
  if (!design.includes('arch-question')) return [];
  return [...design.matchAll(COMMENTS)].flatMap(({ 0: whole, 1: text, 2: list = '', index, indices }) => {
    const listStart = indices?.[2]?.[0] ?? 0;
    const files = [...list.matchAll(/[^, ][^,]*/g)].map((file) => ({ path: file[0].trimEnd(), start: listStart + file.index }));
    return text ? { text: text.trim(), files, start: index, end: index + whole.length } : [];
  });
}
