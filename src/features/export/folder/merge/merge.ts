import { diffArrays } from 'diff';
import { diff3Merge, diffComm, diffIndices } from 'node-diff3';

/** Texts with more lines are merged only if they differ by at most `MAX_EDITS` added and removed lines. */
const LONG_TEXT = 25_000;
const MAX_EDITS = 4000;

const MARKERS = { edited: '<<<<<<< your edit', base: '||||||| last export', divider: '=======', exported: '>>>>>>> new export' } as const;

/** Lines that a user and an export have changed in different ways. */
export interface Overlap {
  /** The first line in the user's file, from 1. */
  readonly line: number;
  /** The lines of both sides between conflict markers, in the diff3 style of Git. */
  readonly text: string;
  /** The module call that now has the resources of a removed Terraform block, such as `module.orders`. */
  readonly movedTo?: string;
}

export interface Merge {
  /** The text with the changes of both sides, and with conflict markers at each overlap. It has the line ends of the user's file. */
  readonly text: string;
  readonly overlaps: readonly Overlap[];
}

/** Tells whether the order of some lines means nothing. */
type AreUnordered = (lines: readonly string[]) => boolean;

/**
 * Merges the edits of a user with the changes of an export. `base` is the text of the last export. As in Git, changes of the same or of adjacent
 * lines overlap. Without a base, each difference is an overlap.
 */
export function merge(base: string | null, edited: string, exported: string, areUnordered?: AreUnordered): Merge {
  const mine = linesOf(edited);
  const theirs = linesOf(exported);
  const parts = base === null ? twoWay(mine, theirs) : threeWay(linesOf(base), mine, theirs, areUnordered);
  const text = parts.map((part) => (typeof part === 'string' ? part : part.text)).join('');
  return {
    text: edited.includes('\r\n') ? text.replaceAll('\n', '\r\n') : text,
    overlaps: parts.filter((part) => typeof part !== 'string'),
  };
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

/** True for long texts that differ too much. `node-diff3` has no limit, and takes quadratic time for moved blocks: 2.5 s for 22,000 reversed lines. */
export function isRewritten(before: readonly string[], after: readonly string[]): boolean {
  return Math.min(before.length, after.length) > LONG_TEXT && !diffArrays([...before], [...after], { maxEditLength: MAX_EDITS });
}

function twoWay(mine: readonly string[], theirs: readonly string[]): (string | Overlap)[] {
  if (isRewritten(mine, theirs)) return [overlap(1, mine.join(''), null, theirs.join(''))];
  let done = 0;
  return diffComm(mine, theirs).map((part) => {
    const line = done + 1;
    done += (part.common ?? part.buffer1).length;
    return part.common ? part.common.join('') : overlap(line, part.buffer1.join(''), null, part.buffer2.join(''));
  });
}

function threeWay(
  base: readonly string[],
  mine: readonly string[],
  theirs: readonly string[],
  areUnordered?: AreUnordered,
): (string | Overlap)[] {
  if (isRewritten(base, mine) || isRewritten(base, theirs)) return [overlap(1, mine.join(''), base.join(''), theirs.join(''))];
  return diff3Merge(mine, base, theirs).map((region) => {
    if (region.ok) return region.ok.join('');
    const { a: edited, o: earlier, b: exported, aIndex } = region.conflict;
    const joined = areUnordered && joinUnordered(earlier, edited, exported, areUnordered);
    return joined ?? overlap(aIndex + 1, edited.join(''), earlier.join(''), exported.join(''));
  });
}

/** The lines of one side, then those that the other side adds. Null if their order matters, or if both sides replace or remove a line. */
function joinUnordered(earlier: string[], edited: string[], exported: string[], areUnordered: AreUnordered): string | null {
  const edits = changesOf(earlier, edited);
  const changes = changesOf(earlier, exported);
  if (!areUnordered([...earlier, ...edits.added, ...changes.added])) return null;
  if (!edits.removes) return [...exported, ...edits.added].join('');
  return changes.removes ? null : [...edited, ...changes.added].join('');
}

function changesOf(before: readonly string[], after: readonly string[]): { readonly added: string[]; readonly removes: boolean } {
  const hunks = diffIndices(before, after);
  return { added: hunks.flatMap((hunk) => hunk.buffer2Content), removes: hunks.some((hunk) => hunk.buffer1Content.length > 0) };
}

function overlap(line: number, edited: string, base: string | null, exported: string): Overlap {
  const middle = base === null ? '' : `${MARKERS.base}\n${base}`;
  return { line, text: `${MARKERS.edited}\n${edited}${middle}${MARKERS.divider}\n${exported}${MARKERS.exported}\n` };
}

/** The lines of a text, each with `\n` at its end. */
export function linesOf(text: string): string[] {
  return text === ''
    ? []
    : text
        .replace(/\r?\n$/, '')
        .split(/\r?\n/)
        .map((line) => `${line}\n`);
}
