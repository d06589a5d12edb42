import * as v from 'valibot';
import { readResults } from '../report/index.js';
import type { FromResults, StoredRun } from '../server/protocol.js';

export const Name = v.pipe(v.string(), v.maxLength(1000));
export const RevealMessage = v.strictObject({ type: v.literal('reveal'), component: Name });
export const LineMessage = v.strictObject({
  type: v.literal('line'),
  file: v.pipe(v.string(), v.maxLength(10_000)),
  line: v.pipe(v.number(), v.integer(), v.minValue(1)),
});

const Message = v.variant('type', [
  v.strictObject({ type: v.picklist(['ready']) }),
  v.strictObject({ type: v.picklist(['again', 'stop', 'save', 'share', 'copy', 'simulate', 'diagram']) }),
  v.strictObject({ type: v.literal('compare'), id: v.nullable(Name) }),
  RevealMessage,
  LineMessage,
]);

/** Parses a message of a results panel; null for an unknown message. */
export function readResultsMessage(message: unknown): FromResults | null {
  const read = v.safeParse(Message, message);
  return read.success ? read.output : null;
}

const StoredState = v.object({
  run: v.object({ id: v.string(), title: v.string(), origin: v.exactOptional(v.string()), uri: v.string(), results: v.unknown() }),
});

/** Reads the run that a panel showed in the previous session; null without one. */
export function readStoredRun(state: unknown): StoredRun | null {
  const read = v.safeParse(StoredState, state);
  const results = read.success ? readResults(read.output.run.results) : null;
  return read.success && results ? { ...read.output.run, results } : null;
}
