// A host ends cancelled work wherever it is, except in the sections that are marked here.

export interface WriteGuard {
  /** Postpones the end of this thread. It does not return when the work is cancelled already. */
  enter(): void;
  leave(): void | Promise<void>;
  /** Removes a folder if this thread is ended by force. */
  removeAtEnd?(folder: string): void;
}

let guard: WriteGuard | undefined;
let sections = 0;

export function setWriteGuard(next: WriteGuard | undefined): void {
  guard = next;
}

/** Runs writes that belong together. They must be short, and wait for no other program. */
export async function uninterrupted<T>(writes: () => Promise<T>): Promise<T> {
  if (sections === 0) guard?.enter();
  sections += 1;
  try {
    return await writes();
  } finally {
    sections -= 1;
    if (sections === 0) await guard?.leave();
  }
}

export function removeAtEnd(folder: string): void {
  guard?.removeAtEnd?.(folder);
}
