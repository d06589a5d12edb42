import { questionCommentsIn, type OpenQuestion, type Span } from '../../src/model/index.js';
import type { ArchDocument } from '../workspace/imports.js';

const WORD = 'arch-question';

/** The comments `// arch-question: text` of a file. */
export function questionsOf({ textDocument, uri }: ArchDocument): OpenQuestion[] {
  const design = textDocument.getText();
  const span = (start: number, end: number): Span => ({
    file: uri.toString(),
    start: textDocument.positionAt(start),
    end: textDocument.positionAt(end),
  });
  return questionCommentsIn(design).map(({ text, files, start, end }) => {
    const word = design.indexOf(WORD, start);
    return { text, files: files.map(({ path }) => path), source: span(word, word + WORD.length), whole: span(start, end) };
  });
}
