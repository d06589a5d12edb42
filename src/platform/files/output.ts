// The guard between outputs and inputs. Every host saves its outputs here.
import { fstatSync, realpathSync, statSync } from 'node:fs';
import path from 'node:path';
import { OutputIsInput } from './error-text.js';
import { replaceFile } from './write.js';
import { STDIN } from './standard-input.js';

/** Writes an output with `replaceFile`, unless it is one of the files that were read for it. */
export async function writeOutput(
  file: string,
  content: string | Uint8Array,
  inputs: Iterable<string>,
  before?: () => Promise<void>,
): Promise<void> {
  refuseInput(file, inputs);
  await replaceFile(file, content, before);
}

/** @throws OutputIsInput when the file is one of the inputs */
export function refuseInput(file: string, inputs: Iterable<string>): void {
  const input = inputAt(file, inputs);
  if (input !== null) throw new OutputIsInput(path.basename(file), path.basename(input));
}

/** The first input that is the same file, also through a link or in another case. It is synchronous, because an export asks for each of its files. */
export function inputAt(file: string, inputs: Iterable<string>): string | null {
  const identity = identityOf(file);
  if (identity === null) return null;
  for (const input of inputs) if (identityOf(input) === identity) return input;
  return null;
}

/** Null for a path without content that a write could destroy: a missing file, a folder, a pipe or a device. */
function identityOf(file: string): string | null {
  try {
    // The file numbers of Windows have 64 bits, and some network drives have none.
    const stats = file === STDIN ? fstatSync(0, { bigint: true }) : statSync(file, { bigint: true, throwIfNoEntry: false });
    if (!stats?.isFile()) return null;
    return stats.ino === 0n ? realpathSync.native(file) : `${stats.dev}:${stats.ino}`;
  } catch {
    return null;
  }
}
