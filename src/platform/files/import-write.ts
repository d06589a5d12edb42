import { rm } from 'node:fs/promises';
import { errorText } from './error-text.js';
import { writeOutput } from './output.js';
import { createFile } from './write.js';
import { uninterrupted } from './uninterrupted.js';

/** A file to write. `name` is its name in a message. */
interface Output {
  readonly path: string;
  readonly name: string;
  readonly text: string;
}

export interface RecordOutput extends Output {
  /** The paths of the design and its sources. */
  readonly inputs: readonly string[];
}

/** A file that could not be written. Its cause is the error of the operating system. */
export class WriteError extends Error {
  /** True when a new design would replace a file. */
  readonly exists: boolean;

  constructor({ name }: Output, cause: unknown) {
    super(`${name} ${errorText(cause)}; nothing was written`, { cause });
    this.exists = cause instanceof Error && 'code' in cause && cause.code === 'EEXIST';
  }
}

/** Writes a new design and its record, or neither. */
export async function createWithRecord(design: Output, record: RecordOutput): Promise<void> {
  await uninterrupted(async () => {
    await createFile(design.path, design.text).catch((error: unknown) => Promise.reject(new WriteError(design, error)));
    try {
      await writeOutput(record.path, record.text, record.inputs);
    } catch (error) {
      await rm(design.path, { force: true });
      throw new WriteError(record, error);
    }
  });
}

/**
 * Changes a design with `apply` and replaces its record, or does neither. The record is on the disk first, and gets its name last: after a
 * kill between the two, the next update finds the changes already applied. In the other order it would take the old values for edits.
 */
export async function updateWithRecord(apply: () => Promise<void>, record: RecordOutput): Promise<void> {
  let failure: { readonly error: unknown } | undefined;
  try {
    await writeOutput(record.path, record.text, record.inputs, () =>
      apply().catch((error: unknown) => {
        failure = { error };
        throw error;
      }),
    );
  } catch (error) {
    throw failure ? failure.error : new WriteError(record, error);
  }
}
