// The output of a verb that writes a design with edits.
import { realpathSync } from 'node:fs';
import path from 'node:path';
import { encodeText } from '../files/encoding.js';
import { isSamePath } from '../files/real-path.js';
import { CommandError, type Host } from './host.js';
import { readInput, type Input } from './input.js';
import type { Terminal } from './output/terminal.js';
import { save } from './save.js';

/** Refuses an output that would lose the files that the design reads, or replace one of them. */
export function checkBeside(output: string, input: Input, read: readonly string[], host: Host): void {
  const file = path.resolve(host.cwd, output);
  const others = read.filter((each) => !isSamePath(each, input.path));
  if (others.some((each) => isSamePath(each, file))) throw new CommandError(`${input.label} reads ${output}; choose another file with -o`);
  const [first] = others;
  const folder = path.dirname(input.path);
  if (first !== undefined && realpathSync(path.dirname(file)) !== realpathSync(folder))
    throw new CommandError(
      `${output} would not find ${path.relative(folder, first)}, which the design reads; choose a file in the folder of ${input.label}`,
    );
}

export async function writeDesign(output: string, text: string, input: Input, host: Host, terminal: Terminal): Promise<void> {
  const file = path.resolve(host.cwd, output);
  // A search can take minutes, in which a person may edit the file.
  if (file === input.path && (await readInput(output, host)).text !== input.text)
    throw new CommandError(`${output} was changed during the search and is not overwritten`);
  await save(file, output, encodeText(text, input.form));
  terminal.note(`✓ ${output}`);
}
