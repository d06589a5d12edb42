import path from 'node:path';
import { createTwoFilesPatch } from 'diff';

/** Maximum duration of a comparison in milliseconds. Texts that take longer have little in common. */
const MAX_TIME = 2000;

/** Omits the line that separates several files. */
const HEADERS = { includeIndex: false, includeUnderline: false, includeFileHeaders: true };

interface NamedText {
  readonly name: string;
  readonly text: string;
}

/** The differences of two texts in the format of `diff -u`. Empty for equal texts, and for a comparison that takes too long. */
export function unifiedDiff(before: NamedText, after: NamedText, context = 3): string {
  if (before.text === after.text) return '';
  const options = { context, timeout: MAX_TIME, headerOptions: HEADERS };
  // A patch has forward slashes on every system.
  const nameOf = ({ name }: NamedText): string => name.replaceAll(path.sep, '/');
  return createTwoFilesPatch(nameOf(before), nameOf(after), before.text, after.text, undefined, undefined, options) ?? '';
}
