/** Supported encodings. UTF-16 needs a byte-order mark. */
export type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';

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

const MARKS: readonly (readonly [Encoding, readonly number[]])[] = [
  ['utf-8', [0xef, 0xbb, 0xbf]],
  ['utf-16le', [0xff, 0xfe]],
  ['utf-16be', [0xfe, 0xff]],
];

function markOf(bytes: Uint8Array): (typeof MARKS)[number] | undefined {
  return MARKS.find(([, mark]) => mark.every((byte, index) => bytes[index] === byte));
}

/** The encoding of a file that starts with these bytes. */
export function encodingOf(bytes: Uint8Array): Encoding {
  return markOf(bytes)?.[0] ?? 'utf-8';
}

/** Decodes the text of a file. An error continues a sentence that begins with the name of the file. */
export function decodeText(bytes: Uint8Array): DecodedText | { readonly error: string } {
  const marked = markOf(bytes);
  const encoding = marked?.[0] ?? 'utf-8';
  const content = marked ? bytes.subarray(marked[1].length) : bytes;
  if (encoding === 'utf-8' && content.includes(0)) return { error: 'is not a text file' };
  let text: string;
  try {
    text = new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(content);
  } catch {
    return { error: `is not a text file in ${encoding === 'utf-8' ? 'UTF-8' : 'UTF-16'}` };
  }
  if (text.includes('\0')) return { error: 'is not a text file' };
  return { text, form: { encoding, mark: marked !== undefined, lineEnd: lineEndOf(text) } };
}

/** The text of a file for a comparison. A binary file becomes one character per byte, which differs from any text that this program writes. */
export function comparableText(bytes: Uint8Array): string {
  const decoded = decodeText(bytes);
  return 'error' in decoded ? new TextDecoder('latin1').decode(bytes) : decoded.text;
}

/** Encodes a changed text in the form of its file. */
export function encodeText(text: string, { encoding, mark, lineEnd }: StoredForm): Uint8Array {
  const lines = text.replace(/\r\n|\n/g, lineEnd);
  const content = encoding === 'utf-8' ? new TextEncoder().encode(lines) : utf16(lines, encoding === 'utf-16le');
  const start = mark ? (MARKS.find(([each]) => each === encoding)?.[1] ?? []) : [];
  const bytes = new Uint8Array(start.length + content.length);
  bytes.set(start);
  bytes.set(content, start.length);
  return bytes;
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

function utf16(text: string, littleEndian: boolean): Uint8Array {
  const view = new DataView(new ArrayBuffer(text.length * 2));
  for (let index = 0; index < text.length; index++) view.setUint16(index * 2, text.charCodeAt(index), littleEndian);
  return new Uint8Array(view.buffer);
}
