import { encodingOf } from '../../../base/byte-order-mark.js';
import { ReadError } from './format.js';

export type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** The number of characters from which the format is detected. */
const HEAD_SIZE = 65_536;

/** A file that is not a text, or has no known format. In a folder it is skipped. */
export class UnknownFormat extends ReadError {}

/** Names the cause for a file that starts with no text. */
export function refuseBinary(text: string): void {
  const start = text.slice(0, 512);
  if (start.startsWith('\0\0\0\0') && /^3\.\d+\.\d/.test(start.slice(5)))
    throw new ReadError(
      'is a binary log of Gatling, and only the text log of older versions is read; type the figures of its report into a table, or use the access log of the test',
    );
  if (start.startsWith('\0'.repeat(64)))
    throw new ReadError("starts with zero bytes, as a log does after `copytruncate`; remove them with `tr -d '\\0'`");
  if (start.startsWith('PK\x03\x04'))
    throw new UnknownFormat('is a workbook or a ZIP archive; save the sheet as CSV, or unpack the archive');
  if (start.startsWith('\x1f\uFFFD')) throw new UnknownFormat('is compressed; unpack it first');
  if (start.includes('\0')) throw new UnknownFormat('is not a text file in UTF-8');
}

/**
 * The text of a file in pieces. The first piece is long enough to detect the format. A byte that is not UTF-8 becomes U+FFFD, because a log has
 * such bytes in fields that nothing reads.
 */
export async function* decoded(chunks: Chunks): AsyncGenerator<string> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  let head: string | null = '';
  for await (const chunk of chunks) {
    decoder ??= new TextDecoder(encodingOf(chunk));
    const text = decoder.decode(chunk, { stream: true });
    if (head === null) yield text;
    else if ((head += text).length >= HEAD_SIZE) {
      yield head;
      head = null;
    }
  }
  if (head !== null) yield head;
}
