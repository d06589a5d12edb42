// A search tries many designs that nobody has written. An exception in one of them is a bug, but the others still give an answer.
import { counted } from './counted.js';
import { oneLine } from './one-line.js';

/** An edit, a fault or a set of sizes that a search could not judge. */
export interface SkippedCandidate {
  /** The edit, the fault or the sizes, as text. */
  readonly candidate: string;
  /** The message of the exception. */
  readonly error: string;
}

/** The reason in the place of a result, as a clause. */
export const INTERNAL_ERROR = 'its trial ended with an internal error';

/** The candidates that a sentence names. */
const MOST_NAMED = 3;

/** A host cancels with an exception of its own class, and gets the same object back. */
const fatalErrors = new WeakSet<Error>();

/** Marks an exception as one that ends the whole search, such as a cancellation. */
export function fatal<Thrown>(error: Thrown): Thrown {
  if (error instanceof Error) fatalErrors.add(error);
  return error;
}

/** Runs work that belongs to no candidate: a callback of the host, or a run of the design as written. Its exception ends the search. */
export async function unskippable<T>(work: () => T | Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw fatal(error);
  }
}

/** The candidates of one search whose trials have thrown. The answer of the search must contain them. */
export class SkippedCandidates {
  private readonly errors = new Map<string, string>();

  /** Ordered by name, so that threads change no answer. */
  get all(): SkippedCandidate[] {
    return [...this.errors].sort(([a], [b]) => (a < b ? -1 : 1)).map(([candidate, error]) => ({ candidate, error }));
  }

  /** The field of an answer. It is absent when nothing was skipped. */
  get field(): { readonly skipped?: readonly SkippedCandidate[] } {
    return this.errors.size > 0 ? { skipped: this.all } : {};
  }

  include(others: readonly SkippedCandidate[] = []): void {
    for (const { candidate, error } of others) this.errors.set(candidate, error);
  }

  /** Returns undefined when the trial throws. */
  attempt<T>(candidate: string, trial: () => T): T | undefined {
    try {
      return trial();
    } catch (error) {
      this.record(candidate, error);
      return undefined;
    }
  }

  /** Resolves to undefined when the trial throws. */
  async attemptAsync<T>(candidate: string, trial: () => Promise<T>): Promise<T | undefined> {
    try {
      return await trial();
    } catch (error) {
      this.record(candidate, error);
      return undefined;
    }
  }

  private record(candidate: string, error: unknown): void {
    if (!(error instanceof Error) || fatalErrors.has(error)) throw error;
    this.errors.set(candidate, oneLine(error.message));
  }
}

/** One sentence that names the candidates, or none. */
export function skippedSentences(skipped: readonly SkippedCandidate[] = []): string[] {
  if (skipped.length === 0) return [];
  const named = skipped.slice(0, MOST_NAMED).map(({ candidate, error }) => `${candidate} (${error})`);
  const rest = skipped.length > MOST_NAMED ? `; and ${skipped.length - MOST_NAMED} more` : '';
  return [`Skipped ${counted(skipped.length, 'candidate')} after an internal error: ${named.join('; ')}${rest}.`];
}
