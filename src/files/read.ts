import { open, stat } from 'node:fs/promises';
import { MAX_LENGTH } from '../../language/parser/limits.js';
import { ICON_TOO_LARGE, IMAGE_FILE, MAX_ICON_BYTES } from '../model/images.js';
import { decodeText, type DecodedText } from './encoding.js';
import { errorText } from './error-text.js';

/** Maximum size of a file, in bytes. */
export const MAX_SIZE = MAX_LENGTH;

export const TOO_LARGE = `is larger than ${MAX_SIZE / 2 ** 20} MiB, the most that is read`;

/** A file that cannot be read. */
export interface Unreadable {
  /** The reason. It continues a sentence that begins with the name of the file. */
  readonly error: string;
  /** True when the file does not exist. */
  readonly missing: boolean;
}

export interface ReadOptions {
  /** Also reads pipes and devices. Opening a pipe waits for its writer. */
  readonly pipes?: boolean;
}

/** Reads a text file. All text files on the disk are read with this function. */
export function readTextFile(file: string, { pipes = false }: ReadOptions = {}): Promise<DecodedText | Unreadable> {
  return readChecked(file, pipes, async () => decodeFile(await readAtMost(file, MAX_SIZE)));
}

/** Reads a file that a design refers to. The text of an image is a `data:` URI, whose content the language checks. */
export function readReferencedFile(file: string): Promise<{ readonly text: string } | Unreadable> {
  if (!IMAGE_FILE.test(file)) return readTextFile(file);
  return readChecked(file, false, async () => {
    const bytes = await readAtMost(file, MAX_ICON_BYTES);
    if (bytes.byteLength > MAX_ICON_BYTES) return { error: ICON_TOO_LARGE, missing: false };
    return { text: `data:;base64,${Buffer.from(bytes).toString('base64')}` };
  });
}

async function readChecked<T>(file: string, pipes: boolean, read: () => Promise<T | Unreadable>): Promise<T | Unreadable> {
  try {
    const stats = await stat(file);
    if (stats.isDirectory()) return { error: 'is a directory', missing: false };
    if (!stats.isFile() && !pipes) return { error: 'is not a regular file', missing: false };
    return await read();
  } catch (error) {
    return { error: errorText(error), missing: error instanceof Error && 'code' in error && error.code === 'ENOENT' };
  }
}

/** Decodes bytes from another source, with the same size limit. */
export function decodeFile(bytes: Uint8Array): DecodedText | Unreadable {
  if (bytes.byteLength > MAX_SIZE) return { error: TOO_LARGE, missing: false };
  const decoded = decodeText(bytes);
  return 'error' in decoded ? { ...decoded, missing: false } : decoded;
}

/** Reads at most one byte more than the limit. It does not use the size of the file, because devices have none. */
async function readAtMost(file: string, limit: number): Promise<Uint8Array> {
  const handle = await open(file, 'r');
  try {
    const chunks: Uint8Array[] = [];
    let size = 0;
    while (size <= limit) {
      const { bytesRead, buffer } = await handle.read(new Uint8Array(65_536), 0, 65_536, null);
      if (bytesRead === 0) break;
      chunks.push(buffer.subarray(0, bytesRead));
      size += bytesRead;
    }
    return Buffer.concat(chunks);
  } finally {
    await handle.close();
  }
}
