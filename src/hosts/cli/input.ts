import path from 'node:path';
import type { DecodedText, StoredForm } from '../../platform/files/encoding.js';
import { decodeFile, MAX_SIZE, readTextFile, type Unreadable } from '../../platform/files/read.js';
import { CommandError, type Host } from './host.js';

/** An input file, or standard input. */
export interface Input {
  /** The name that the user typed, or `<stdin>`. */
  readonly label: string;
  /** Absolute path. Standard input counts as a file in the working directory, so that its imports are relative to that. */
  readonly path: string;
  readonly text: string;
  /** Encoding and line ends of the file. `encodeText` stores a changed text in the same form. */
  readonly form: StoredForm;
}

/** Reads a file or, for `-`, standard input. A file that cannot be read ends the command with the reason. */
export async function readInput(name: string, host: Host): Promise<Input> {
  if (name === '-') {
    const bytes = await host.stdin(MAX_SIZE);
    return { label: '<stdin>', path: path.join(host.cwd, 'stdin.arch'), ...readable(decodeFile(bytes), '<stdin>') };
  }
  const absolute = path.resolve(host.cwd, name);
  host.onRead?.(absolute);
  // `<(command)` of a shell is a pipe below /dev or /proc, and its writer is already running.
  const pipes = /^\/(?:dev|proc)\//.test(absolute);
  return { label: name, path: absolute, ...readable(await readTextFile(absolute, { pipes }), name) };
}

function readable(read: DecodedText | Unreadable, label: string): DecodedText {
  if (!('error' in read)) return read;
  if (!read.isDirectory) throw new CommandError(`${label} ${read.error}`);
  throw new CommandError(`${label} is a directory; name its files, for example ${label.replace(/\/$/, '')}/*.arch`);
}
