/** Turns the bytes of a file into the text that a design reads. Unlike `read.ts`, this runs in a browser. */
import { MAX_LENGTH } from '../../../language/parser/limits.js';
import { ICON_TOO_LARGE, IMAGE_FILE, MAX_ICON_BYTES } from '../../model/images.js';
import { decodeText, type DecodedText } from './encoding.js';

/** Maximum size of a file, in bytes. */
export const MAX_SIZE = MAX_LENGTH;

export const TOO_LARGE = `is larger than ${MAX_SIZE / 2 ** 20} MiB, the most that is read`;

/** A file that cannot be read. */
export interface Unreadable {
  /** The reason. It continues a sentence that begins with the name of the file. */
  readonly error: string;
  /** True when the file does not exist. */
  readonly missing: boolean;
  readonly isDirectory?: true;
}

/** Decodes the bytes of a text file, within the size limit. */
export function decodeFile(bytes: Uint8Array): DecodedText | Unreadable {
  if (bytes.byteLength > MAX_SIZE) return { error: TOO_LARGE, missing: false };
  const decoded = decodeText(bytes);
  return 'error' in decoded ? { ...decoded, missing: false } : decoded;
}

/** The largest size of a file that a design refers to, and the error for a larger one. */
export function sizeLimitOf(name: string): { readonly bytes: number; readonly error: string } {
  return IMAGE_FILE.test(name) ? { bytes: MAX_ICON_BYTES, error: ICON_TOO_LARGE } : { bytes: MAX_SIZE, error: TOO_LARGE };
}

/** Decodes a file that a design refers to. The text of an image is a `data:` URI, whose content the language checks. */
export function decodeReferencedFile(name: string, bytes: Uint8Array): { readonly text: string } | Unreadable {
  if (!IMAGE_FILE.test(name)) return decodeFile(bytes);
  if (bytes.byteLength > MAX_ICON_BYTES) return { error: ICON_TOO_LARGE, missing: false };
  return { text: `data:;base64,${btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))}` };
}
