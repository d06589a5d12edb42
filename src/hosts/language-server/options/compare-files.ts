import type { Disk } from '../../../../language/index.js';
import { compareOptions } from '../../../api/options/index.js';
import type { ComparedOptions, OptionFile, OptionsRequest } from '../../../api/options/request.js';
import { Refusal } from '../../../api/refusal.js';
import type { Runtime } from '../../../api/runtime.js';
import { fileNameOf } from '../../../ui/controllers/names.js';

/** A text with a syntax error, which keeps the column of a file that cannot be read. */
const UNREADABLE = '}';

/** Reads files and compares them. One that cannot be read is an option with that error. */
export async function compareFiles(
  chosen: readonly Omit<OptionFile, 'text'>[],
  disk: Disk,
  request: OptionsRequest,
  runtime: Runtime,
): Promise<ComparedOptions> {
  const failures = new Map<string, string>();
  const files: OptionFile[] = [];
  for (const file of chosen) {
    const read = (await disk.read(file.uri)) ?? { error: 'does not exist' };
    files.push({ ...file, text: typeof read === 'string' ? read : UNREADABLE });
    if (typeof read === 'string') continue;
    if (chosen.length === 1) throw new Refusal(`${fileNameOf(file.uri)} ${read.error}`);
    failures.set(file.uri, `The file ${read.error}`);
  }
  const withFailures = (compared: ComparedOptions): ComparedOptions => {
    const options = compared.comparison.options.map((option) => {
      const error = option.errors.find(({ source }) => failures.has(source.file));
      return error ? { ...option, errors: [{ ...error, message: failures.get(error.source.file) ?? error.message }] } : option;
    });
    return { ...compared, comparison: { ...compared.comparison, options } };
  };
  const onPartial = (partial: ComparedOptions): void => request.onPartial?.(withFailures(partial));
  return withFailures(await compareOptions(files, disk, { ...request, onPartial }, runtime));
}
