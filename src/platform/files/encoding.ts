import { encodingOf, type Encoding } from '../../base/byte-order-mark.js';

/** Encoding and line ends of a text file. A changed text is written back in the same form. */
export interface StoredForm {
  readonly encoding: Encoding;
  /** True when the file starts with a byte-order mark. */
  readonly mark: boolean;
  readonly lineEnd: '\n' | '\r\n';
}

export interface DecodedText {
  /** The text without its byte-order mark. Line ends are those of the file. */
  readonly text: string;
  readonly form: StoredForm;
}

const MARK = '\uFEFF';
const NOT_TEXT = { error: 'is not a text file in UTF-8; save it as UTF-8' };

/** Decodes the text of a file without a loss, so that it can be written back. An error continues a sentence that begins with the name of the file. */
export function decodeText(bytes: Uint8Array): DecodedText | { readonly error: string } {
  const encoding = encodingOf(bytes);
  let text: string;
  try {
    text = new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return NOT_TEXT;
  }
  if (text.includes('\0')) return NOT_TEXT;
  const mark = text.startsWith(MARK);
  return { text: mark ? text.slice(1) : text, form: { encoding, mark, lineEnd: lineEndOf(text) } };
}

/** Encodes a changed text in the form of its file. */
export function encodeText(text: string, { encoding, mark, lineEnd }: StoredForm): Uint8Array {
  const content = (mark ? MARK : '') + text.replace(/\r?\n/g, lineEnd);
  return encoding === 'utf-8' ? new TextEncoder().encode(content) : utf16(content, encoding === 'utf-16le');
}

/** The line end of most lines. */
function lineEndOf(text: string): StoredForm['lineEnd'] {
  let windows = 0;
  let all = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) {
    all += 1;
    if (text[at - 1] === '\r') windows += 1;
  }
  return windows * 2 > all ? '\r\n' : '\n';
}

/** `TextEncoder` writes only UTF-8, and browsers have no `Buffer`. */
function utf16(text: string, littleEndian: boolean): Uint8Array {
  const view = new DataView(new ArrayBuffer(text.length * 2));
  for (let index = 0; index < text.length; index++) view.setUint16(index * 2, text.charCodeAt(index), littleEndian);
  return new Uint8Array(view.buffer);
}
