import type { Titled } from './designs.js';

/** The environments of a document, also while it has errors. */
export const ENVIRONMENTS = 'arch/environments';
export interface EnvironmentsResult {
  readonly environments: readonly Titled[];
  /** The environment of all results about the document. Null for the base design. */
  readonly shown: string | null;
}

/** Chooses the environment of all documents that have one with this name. The others show their base design. */
export const CHOOSE_ENVIRONMENT = 'arch/chooseEnvironment';
export interface ChooseEnvironmentParams {
  /** Null for the base design. */
  readonly environment: string | null;
}
