// The output of a verb that writes a design with edits.
import { realpathSync } from 'node:fs';
import path from 'node:path';
import { encodeText } from '../../platform/files/encoding.js';
import { inputAt } from '../../platform/files/output.js';
import { isSamePath } from '../../platform/files/real-path.js';
import { CommandError, type Host } from './host.js';
import { readInput, type Input } from './input.js';
import type { Terminal } from './output/terminal.js';
import { checkOutput, rewrite, save } from './save.js';
import { STDIN } from '../../platform/files/standard-input.js';

/** True when the output is the design itself, which these verbs may rewrite. */
function isDesign(output: string, input: Input, { cwd, inputs = [] }: Host): boolean {
  return inputAt(path.resolve(cwd, output), inputs) === (input.label === STDIN ? STDIN : input.path);
}

/** Like `checkOutput`, for `writeDesign`. */
export async function checkDesignOutput(output: string, input: Input, host: Host): Promise<void> {
  if (!isDesign(output, input, host)) await checkOutput(output, host);
}

/** Refuses an output that would lose the files that the design reads. Call it while the command has read only the design. */
export function checkBeside(output: string, input: Input, { cwd, inputs = [] }: Host): void {
  const file = path.resolve(cwd, output);
  const first = [...inputs].find((each) => each !== STDIN && !isSamePath(each, input.path));
  const folder = path.dirname(input.path);
  if (first !== undefined && realpathSync(path.dirname(file)) !== realpathSync(folder))
    throw new CommandError(
      `${output} would not find ${path.relative(folder, first)}, which the design reads; choose a file in the folder of ${input.label}`,
    );
}

export async function writeDesign(output: string, text: string, input: Input, host: Host, terminal: Terminal): Promise<void> {
  if (isDesign(output, input, host)) {
    // A search can take minutes, in which a person may edit the file.
    const current = await readInput(output, host);
    if (current.text !== input.text) throw new CommandError(`${output} was changed during the search and is not overwritten`);
    await rewrite(current, text);
  } else await save(output, encodeText(text, input.form), host);
  terminal.note(`✓ ${output}`);
}
