import { memoiseByObject } from '../../src/base/index.js';
import type { LangiumDocuments, URI } from 'langium';

/** A file or folder that exists and cannot be read. For one that does not exist, readers return undefined. */
export interface ReadFailure {
  /** The reason, as the continuation of a sentence that begins with the path. */
  readonly error: string;
  /** True for a file outside the open folders. */
  readonly isOutside?: boolean;
}

/** Thrown by a file system when a file cannot be read. Any other error means that the file does not exist. */
export class ReadError extends Error implements ReadFailure {
  constructor(
    readonly error: string,
    /** True if designs have no access to the location. */
    readonly isOutside = false,
  ) {
    super(error);
  }
}

export function isReadFailure(value: object): value is ReadFailure {
  return 'error' in value;
}

/** Imports that failed, by URI: the reasons, and the files near those that do not exist. */
interface Failures {
  readonly reasons: Map<string, string>;
  readonly nearbyFiles: Map<string, readonly URI[]>;
}

/** The imports that failed when they were last read. */
export const importFailures = memoiseByObject<LangiumDocuments, Failures>(() => ({ reasons: new Map(), nearbyFiles: new Map() }));
