import * as v from 'valibot';
import { readResults } from './run-file.js';

const Text = v.string();
const Pairs = v.array(v.tuple([Text, Text]));

/** A run in a message to the results panel, or in the state that the panel stores for the next session. */
export const StoredRunShape = v.object({
  id: Text,
  title: Text,
  number: v.exactOptional(v.number()),
  design: v.exactOptional(v.object({ hash: Text, components: Pairs, values: v.array(v.tuple([Text, Text, Text])), parts: Pairs })),
  origin: v.exactOptional(Text),
  isEarly: v.exactOptional(v.boolean()),
  uri: Text,
  results: v.pipe(
    v.unknown(),
    v.rawTransform(({ dataset, addIssue, NEVER }) => {
      const read = readResults(dataset.value);
      if (read) return read;
      addIssue({ message: 'no results' });
      return NEVER;
    }),
  ),
});

/** Reads the run that a panel showed in the previous session; null without one. */
export function readStoredRun(state: unknown): v.InferOutput<typeof StoredRunShape> | null {
  const read = v.safeParse(v.object({ run: StoredRunShape }), state);
  return read.success ? read.output.run : null;
}
