import { stat } from 'node:fs/promises';
import path from 'node:path';
import { encodeText } from '../../platform/files/encoding.js';
import { errorText, OutputIsInput } from '../../platform/files/error-text.js';
import { refuseInput, writeOutput } from '../../platform/files/output.js';
import { CommandError, type Host } from './host.js';
import type { Input } from './input.js';

/** Writes an output, unless the command has read that file. A failed write leaves the old content. */
export function save(output: string, content: string | Uint8Array, { cwd, inputs = [] }: Host): Promise<void> {
  return writeOutput(path.resolve(cwd, output), content, inputs).catch(failureOf(output));
}

/** Replaces the text of an input on purpose, in its encoding and with its line ends. */
export function rewrite(input: Input, text: string): Promise<void> {
  return writeOutput(input.path, encodeText(text, input.form), []).catch(failureOf(input.label));
}

/** Refuses an output that `save` would refuse, before long work for it starts. */
export async function checkOutput(output: string, { cwd, inputs = [] }: Host): Promise<void> {
  const file = path.resolve(cwd, output);
  const [folder, target] = await Promise.all([path.dirname(file), file].map((each) => stat(each).catch(() => null)));
  if (!folder?.isDirectory()) throw new CommandError(`${output} cannot be written: its folder does not exist`);
  if (target?.isDirectory()) throw new CommandError(`${output} is a directory`);
  try {
    refuseInput(file, inputs);
  } catch (error) {
    failureOf(output)(error);
  }
}

function failureOf(label: string): (error: unknown) => never {
  return (error) => {
    throw new CommandError(`${label} ${errorText(error)}${error instanceof OutputIsInput ? '; choose another file' : ''}`);
  };
}
