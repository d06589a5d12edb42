import { format } from '../../../language/index.js';
import type { DecodedText } from '../../platform/files/encoding.js';

/** The canonical form of a text, with the line ends of its file. Null when the text has syntax errors. */
export function canonical({ text, form }: DecodedText): string | null {
  return format(text.replaceAll('\r\n', '\n'))?.replaceAll('\n', form.lineEnd) ?? null;
}
