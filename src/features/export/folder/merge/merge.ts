import { diffArrays } from 'diff';

/** Maximum number of lines that a comparison adds and removes. Texts that differ more count as rewritten. */
const MAX_EDITS = 4000;

/** Maximum number of characters in all texts that are tried as the base of one file. */
const MAX_SEARCH = 10_000_000;

const MARKERS = { edited: '<<<<<<< your edit', base: '||||||| last export', divider: '=======', exported: '>>>>>>> new export' } as const;

/** Lines that a user and an export have changed in different ways. */
export interface Overlap {
  /** The first line in the user's file, from 1. */
  readonly line: number;
  /** The lines of both sides between conflict markers, in the diff3 style of Git. */
  readonly text: string;
}

export interface Merge {
  /** The text with the changes of both sides, and with conflict markers at each overlap. It has the line ends of the user's file. */
  readonly text: string;
  readonly overlaps: readonly Overlap[];
}

/** A replacement of the lines from `start` to before `end`. */
interface Hunk {
  readonly start: number;
  readonly end: number;
  readonly lines: readonly string[];
}

/** Tells whether the order of some lines means nothing. */
type AreUnordered = (lines: readonly string[]) => boolean;

/**
 * Merges the edits of a user with the changes of an export. `base` is the text of the last export. As in Git, changes of the same or of adjacent
 * lines overlap. Without a base, each difference is an overlap.
 */
export function merge(base: string | null, edited: string, exported: string, areUnordered?: AreUnordered): Merge {
  const theirs = linesOf(exported);
  const mine = unnumbered(edited, theirs);
  const parts = base === null ? twoWay(mine, theirs) : threeWay(unnumbered(base, theirs), mine, theirs, areUnordered);
  const text = parts.map((part) => (typeof part === 'string' ? part : part.text)).join('');
  return {
    text: edited.includes('\r\n') ? text.replaceAll('\n', '\r\n') : text,
    overlaps: parts.filter((part) => typeof part !== 'string'),
  };
}

/**
 * The text of the last export where only its digest is known; null if it is not found. Each difference between the file and the new export is an edit
 * or a change of the export. Undoing exactly the edits gives the last export, so sets of differences are tried, the smallest first.
 */
export function recoverBase(edited: string, exported: string, isBase: (text: string) => boolean): string | null {
  const mine = linesOf(edited);
  const theirs = linesOf(exported);
  const plain = unnumbered(edited, theirs);
  // A comparison would mix appended blocks with the changes of the last exported one, so the file is also tried without them.
  const lastBlock = plain.findLastIndex((line) => /^\w/.test(line) && theirs.includes(line));
  const appended = plain.findIndex((line, index) => index > lastBlock && line === '\n' && /^\S/.test(plain[index + 1] ?? ''));
  const attempts = [appended, mine.length]
    .filter((end) => end > 0)
    .map((end) => ({ end, differences: hunksOf(plain.slice(0, end), theirs) }));
  let searched = 0;
  for (let size = 0; size <= mine.length; size++) {
    for (const { end, differences } of attempts) {
      for (const edits of subsets(differences, size)) {
        const text = applied(mine, 0, end, edits);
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

/** True if a text has a conflict marker of an earlier merge. */
export function hasMarkers(text: string): boolean {
  return findFirstMarker(text) >= 0;
}

/** The line of the first conflict marker, from 0; -1 without one. The divider does not count, because Markdown underlines headings with it. */
export function findFirstMarker(text: string): number {
  const markers = [MARKERS.edited, MARKERS.base, MARKERS.exported].map((marker) => `${marker}\n`);
  return linesOf(text).findIndex((line) => markers.includes(line));
}

/** Resolves each conflict of a merged text with the user's lines. */
export function chooseEdits({ text, overlaps }: Merge): string {
  return overlaps.reduce((rest, each) => rest.replace(each.text, () => editedLinesOf(each)), text.replaceAll('\r\n', '\n'));
}

function editedLinesOf({ text }: Overlap): string {
  const lines = linesOf(text).slice(1);
  const end = lines.findIndex((line) => line === `${MARKERS.base}\n` || line === `${MARKERS.divider}\n`);
  return lines.slice(0, end).join('');
}

/**
 * The lines of a text, with `shop.arch` for `shop.arch:38` where the export has that line. Versions up to 0.2 wrote these line numbers, whose removal
 * must not overlap with an edit of the next line.
 */
function unnumbered(text: string, exported: readonly string[]): string[] {
  const known = new Set(exported);
  return linesOf(text).map((line) => {
    const plain = line.replace(/\.arch:\d+/, '.arch');
    return known.has(plain) ? plain : line;
  });
}

function twoWay(mine: readonly string[], theirs: readonly string[]): (string | Overlap)[] {
  let done = 0;
  const parts = hunksOf(mine, theirs).flatMap(({ start, end, lines }) => {
    const same = mine.slice(done, start).join('');
    done = end;
    return [same, overlap(start + 1, mine.slice(start, end).join(''), null, lines.join(''))];
  });
  return [...parts, mine.slice(done).join('')];
}

function threeWay(
  base: readonly string[],
  mine: readonly string[],
  theirs: readonly string[],
  areUnordered?: AreUnordered,
): (string | Overlap)[] {
  const own = new Set(hunksOf(base, mine));
  const parts: (string | Overlap)[] = [];
  let [done, addedLines] = [0, 0];
  for (const { start, end, hunks } of touching([...own, ...hunksOf(base, theirs)])) {
    const edits = hunks.filter((hunk) => own.has(hunk));
    const changes = hunks.filter((hunk) => !own.has(hunk));
    const [edited, exported] = [applied(base, start, end, edits), applied(base, start, end, changes)];
    parts.push(base.slice(done, start).join(''));
    if (edits.length === 0) parts.push(exported);
    else if (changes.length === 0 || edited === exported) parts.push(edited);
    else {
      const earlier = base.slice(start, end);
      const isFree = areUnordered?.([...earlier, ...hunks.flatMap(({ lines }) => lines)]);
      const joined = isFree ? (withAdditions(exported, edits) ?? withAdditions(edited, changes)) : null;
      parts.push(joined ?? overlap(start + addedLines + 1, edited, earlier.join(''), exported));
    }
    for (const edit of edits) addedLines += edit.lines.length - (edit.end - edit.start);
    done = end;
  }
  return [...parts, base.slice(done).join('')];
}

/** A text, then the lines that some hunks add. Null if one of them replaces or removes a line. */
function withAdditions(text: string, hunks: readonly Hunk[]): string | null {
  return hunks.every(({ start, end }) => start === end) ? text + hunks.flatMap(({ lines }) => lines).join('') : null;
}

/** Groups of hunks without an unchanged line between them. */
function touching(hunks: readonly Hunk[]): { start: number; end: number; hunks: Hunk[] }[] {
  const groups: ReturnType<typeof touching> = [];
  for (const hunk of [...hunks].sort((a, b) => a.start - b.start)) {
    const last = groups.at(-1);
    if (last && hunk.start <= last.end) {
      last.end = Math.max(last.end, hunk.end);
      last.hunks.push(hunk);
    } else groups.push({ start: hunk.start, end: hunk.end, hunks: [hunk] });
  }
  return groups;
}

/** The text of a range of lines after some hunks within it. */
function applied(base: readonly string[], start: number, end: number, hunks: readonly Hunk[]): string {
  let [text, done] = ['', start];
  for (const hunk of hunks) {
    text += base.slice(done, hunk.start).join('') + hunk.lines.join('');
    done = hunk.end;
  }
  return text + base.slice(done, end).join('');
}

function hunksOf(before: readonly string[], after: readonly string[]): Hunk[] {
  const changes = diffArrays([...before], [...after], { maxEditLength: MAX_EDITS });
  if (!changes) return [{ start: 0, end: before.length, lines: after }];
  const hunks: Hunk[] = [];
  let at = 0;
  for (const { added, removed, value } of changes) {
    const start = at;
    if (!added) at += value.length;
    if (!added && !removed) continue;
    const open = hunks.at(-1)?.end === start ? hunks.pop() : undefined;
    hunks.push({ start: open?.start ?? start, end: at, lines: [...(open?.lines ?? []), ...(added ? value : [])] });
  }
  return hunks;
}

function overlap(line: number, edited: string, base: string | null, exported: string): Overlap {
  const middle = base === null ? '' : `${MARKERS.base}\n${base}`;
  return { line, text: `${MARKERS.edited}\n${edited}${middle}${MARKERS.divider}\n${exported}${MARKERS.exported}\n` };
}

/** The lines of a text, each with `\n` at its end. */
function linesOf(text: string): string[] {
  return text === ''
    ? []
    : text
        .replace(/\r?\n$/, '')
        .split(/\r?\n/)
        .map((line) => `${line}\n`);
}
