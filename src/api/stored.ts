// Whole answers in the store of runs. A repeated request then needs no thread, no solver and no simulator.
import { Entry } from '../base/store.js';
import { removePrototypes, type Architecture } from '../model/index.js';

/**
 * The stored answer of a use case, or else the result of `compute`. `options` has all its other inputs, and both are plain data. An
 * answer contains titles and lines, so any edit computes it again, from stored runs. `compute` must throw when it is cancelled.
 */
export async function storedAnswer<Answer>(
  name: string,
  architectures: readonly Architecture[],
  options: unknown,
  compute: () => Answer | Promise<Answer>,
): Promise<Answer> {
  const entry = Entry.of<Answer>(name, () => [architectures.map(withoutLibrary), options]);
  const known = entry?.read();
  if (known !== undefined) return removePrototypes(known);
  const answer = await compute();
  entry?.write(answer);
  return answer;
}

/** The kinds of the standard library belong to the build. */
export function withoutLibrary(architecture: Architecture): Architecture {
  return { ...architecture, catalogue: { kinds: architecture.catalogue.kinds.filter(({ builtin }) => !builtin) } };
}
