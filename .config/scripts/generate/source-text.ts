import { readFileSync } from 'node:fs';

/** The text of a generator's input, the same with every line ending and with a byte order mark. */
export function sourceText(file: string | URL): string {
  return new TextDecoder().decode(readFileSync(file)).replaceAll('\r\n', '\n');
}
