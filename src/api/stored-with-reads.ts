// Stored answers with inputs that only their computation finds, such as imported files.
import type { Disk, Source } from '../../language/index.js';
import { Entry } from '../base/store.js';
import { removePrototypes } from '../model/index.js';

/**
 * The stored answer of a use case, or else the result of `compute`, which reports each further input to `onRead`. A stored answer is used
 * when `read` still gives the same values for them.
 */
export async function storedWithReads<Answer>(
  name: string,
  inputs: () => unknown,
  read: (input: string) => unknown,
  compute: (onRead: <Value>(input: string, value: Value) => Value) => Promise<Answer>,
): Promise<Answer> {
  const entry = Entry.of<string[]>(name, inputs);
  if (!entry) return compute((_, value) => value);
  const current: unknown[] = [];
  for (const input of entry.read() ?? []) current.push([input, await read(input)]);
  const known = entry.with<Answer>(current).read();
  if (known !== undefined) return removePrototypes(known);
  const reads = new Map<string, unknown>();
  const changed = new Set<string>();
  const answer = await compute((input, value) => {
    if (reads.has(input) && JSON.stringify(reads.get(input)) !== JSON.stringify(value)) changed.add(input);
    reads.set(input, value);
    return value;
  });
  // The answer for a file that was saved in the meantime belongs to neither of its texts.
  if (changed.size > 0) return answer;
  entry.with<Answer>([...reads]).write(answer);
  entry.write([...reads.keys()]);
  return answer;
}

/** The stored answer of a use case that edits a text. Its key has the texts, because an architecture lacks their layout and other variants. */
export function storedForText<Answer>(
  name: string,
  source: Source,
  disk: Disk,
  options: unknown,
  compute: (disk: Disk) => Promise<Answer>,
): Promise<Answer> {
  return storedWithReads(
    name,
    () => [source, options],
    (input) => disk[input.startsWith('read ') ? 'read' : 'list'](input.slice(input.indexOf(' ') + 1)),
    (onRead) =>
      compute({
        ...disk,
        read: async (uri) => onRead(`read ${uri}`, await disk.read(uri)),
        list: async (uri) => onRead(`list ${uri}`, await disk.list(uri)),
      }),
  );
}
