// The guard between outputs and inputs. Every host saves its outputs here.
import { fstatSync } from 'node:fs';
import { realpath, stat } from 'node:fs/promises';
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
  await refuseInput(file, inputs);
  await replaceFile(file, content, before);
}

/** @throws OutputIsInput when the file is one of the inputs */
export async function refuseInput(file: string, inputs: Iterable<string>): Promise<void> {
  const input = await inputAt(file, inputs);
  if (input !== null) throw new OutputIsInput(path.basename(file), path.basename(input));
}

/** The first input that is the same file, also through a link or in another case. */
export async function inputAt(file: string, inputs: Iterable<string>): Promise<string | null> {
  const identity = await identityOf(file);
  if (identity === null) return null;
  for (const input of inputs) if ((await identityOf(input)) === identity) return input;
  return null;
}

/** Null for a path without content that a write could destroy: a missing file, a folder, a pipe or a device. */
async function identityOf(file: string): Promise<string | null> {
  try {
    // The file numbers of Windows have 64 bits, and some network drives have none.
    const stats = file === STDIN ? fstatSync(0, { bigint: true }) : await stat(file, { bigint: true });
    if (!stats.isFile()) return null;
    return stats.ino === 0n ? await realpath(file) : `${stats.dev}:${stats.ino}`;
  } catch {
    return null;
  }
}
