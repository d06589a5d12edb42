/** A command for a POSIX shell, in which each word stays one argument. */
export function shellCommand(words: readonly string[]): string {
  return words.map((word) => (/^[\w./:=-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`)).join(' ');
}
