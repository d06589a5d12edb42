// Finds the text of the last export from its digest. A manifest lacks that text, for example after a search and replace in the whole folder.
import { diffIndices, type IDiffIndicesResult } from 'node-diff3';
import { isRewritten, linesOf } from './merge.js';

/** Maximum number of characters in all texts that are tried as the base of one file. */
const MAX_SEARCH = 10_000_000;

type Hunk = IDiffIndicesResult<string>;

/**
 * Null if the text is not found. Each difference between the file and the new export is an edit or a change of the export. Undoing exactly the edits
 * gives the last export, so sets of differences are tried, the smallest first.
 */
export function searchBase(edited: string, exported: string, isBase: (text: string) => boolean): string | null {
  const mine = linesOf(edited);
  const theirs = linesOf(exported);
  if (isRewritten(mine, theirs)) return null;
  // A comparison would mix appended blocks with the changes of the last exported one, so the file is also tried without them.
  const lastBlock = mine.findLastIndex((line) => /^\w/.test(line) && theirs.includes(line));
  const appended = mine.findIndex((line, index) => index > lastBlock && line === '\n' && /^\S/.test(mine[index + 1] ?? ''));
  const attempts = [appended, mine.length]
    .filter((end) => end > 0)
    .map((end) => mine.slice(0, end))
    .map((lines) => ({ lines, differences: diffIndices(lines, theirs) }));
  let searched = 0;
  for (let size = 0; size <= mine.length; size++) {
    for (const { lines, differences } of attempts) {
      for (const edits of subsets(differences, size)) {
        const text = undo(lines, edits);
        if (isBase(text)) return text;
        searched += text.length;
        if (searched > MAX_SEARCH) return null;
      }
    }
  }
  return null;
}

function* subsets(hunks: readonly Hunk[], size: number): Generator<Hunk[]> {
  if (size === 0) yield [];
  else if (size <= hunks.length)
    for (const [index, first] of hunks.entries()) for (const rest of subsets(hunks.slice(index + 1), size - 1)) yield [first, ...rest];
}

function undo(lines: readonly string[], edits: readonly Hunk[]): string {
  return edits.reduceRight((rest, { buffer1, buffer2Content }) => rest.toSpliced(...buffer1, ...buffer2Content), lines).join('');
}
