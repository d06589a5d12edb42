/** A text with single spaces in place of its line breaks, its other white space and its invisible characters. */
export function oneLine(text: string): string {
  return text.replace(/[\p{Cc}\p{Cf}\s]+/gu, ' ').trim();
}

/** Text from a user, on one line: line breaks and other control characters, which a terminal would obey, become spaces. */
export function plain(text: string): string {
  return text.replace(/[\p{Cc}\u2028\u2029]+/gu, ' ');
}
