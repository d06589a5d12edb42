// Merges the lines of a flow by their calls. The textual merge of `node-diff3` failed 3 of the 23 tests of updates, such as for an option on a call.
import { diffArrays } from 'diff';
import { codeOf, masked } from './outline.js';

/** A line without the options and the operation of its calls, which a person may add, and without the mark `assumed`. */
function identity(line: string): string {
  return codeOf(line.replace(/\bassumed (?=\w+ *[-~]>)/, '')).replace(/(>\w+)(?::\w+)?(?:\{[^{}>]*\})?/g, '$1');
}

/** The depth of braces after each line. */
function depths(lines: readonly string[]): number[] {
  let depth = 0;
  return masked(lines.join('\n'))
    .split('\n')
    .map((line) => (depth += line.split('{').length - line.split('}').length));
}

/** The keys by which lines are matched. A closing brace matches only one at the same depth. */
function keysOf(lines: readonly string[], keyOf: (line: string) => string): string[] {
  const after = depths(lines);
  return lines.map(keyOf).map((key, index) => (key === '}' ? `}${after[index] ?? 0}` : key));
}

/** For each line of `base` its index in `other`, if it is still there. */
function positions(base: readonly string[], other: readonly string[], keyOf: (line: string) => string): (number | undefined)[] {
  const found: (number | undefined)[] = [];
  let index = 0;
  for (const { added, removed, count } of diffArrays(keysOf(base, keyOf), keysOf(other, keyOf))) {
    for (let line = 0; line < count; line++) if (!added) found.push(removed ? undefined : index + line);
    if (!removed) index += count;
  }
  return found;
}

/** Each run of blocks that `else` joins, as the beginnings of its blocks. */
function choicesIn(lines: readonly string[]): string[] {
  const choices: string[][] = [];
  const latest: string[][] = [];
  let depth = 0;
  for (const [part] of masked(lines.join('\n')).matchAll(/[{}]|[^\s{}][^\n{}]*/g)) {
    if (part === '{') latest[++depth] = [];
    else if (part === '}') depth--;
    else if (!/^else\b(?! *[-~]>)/.test(part)) latest[depth] = [codeOf(part)];
    else {
      const heads = latest[depth] ?? [];
      heads.push(codeOf(part));
      choices.push(heads);
    }
  }
  return [...new Set(choices)].map((heads) => heads.join(' '));
}

/** Applies the changes from `base` to `next` to the lines of `own`. Null when both changed the same line, or the ways of one choice. */
export function mergeLines(base: readonly string[], own: readonly string[], next: readonly string[]): string[] | null {
  const inOwn = positions(base, own, identity);
  const inNext = positions(base, next, codeOf);
  const result = own.map((line) => ({ before: [] as string[], kept: [line] }));
  const added = new Set(own.filter((line, index) => !inOwn.includes(index) && line.includes('>')).map(identity));
  const indent = (line = ''): number => line.search(/\S/);
  let copied = 0;
  for (const [index, line] of base.entries()) {
    const [mine, theirs] = [inOwn[index], inNext[index]];
    const slot = result[mine ?? -1];
    const isUntouched = slot?.kept[0]?.trim() === line.trim();
    if (theirs === undefined) {
      // The next line can be a handler of this call.
      if (!isUntouched || /^\s*on /.test(own[(mine ?? 0) + 1] ?? '')) return null;
      slot.kept = [];
      continue;
    }
    const inserted = next.slice(copied, theirs).filter((each) => !added.has(identity(each)));
    copied = theirs + 1;
    const isInPlace = slot !== undefined && indent(slot.kept[0]) === indent(line);
    if (inserted.length > 0 && !isInPlace) return null;
    slot?.before.push(...inserted);
    if (isInPlace && isUntouched) slot.kept = next.slice(theirs, copied);
  }
  const merged = result.flatMap(({ before, kept }) => [...before, ...kept]);
  // The person can have changed the blocks around a changed line, so that the braces no longer match.
  const isBalanced = depths(merged).findIndex((depth) => depth <= 0) === merged.length - 1 && depths(merged).at(-1) === 0;
  // A mixture of two choices can exceed 100 %, or have an `else` that follows no block.
  const choices = new Set([own, next].flatMap(choicesIn));
  return isBalanced && choicesIn(merged).every((choice) => choices.has(choice)) && copied === next.length ? merged : null;
}
