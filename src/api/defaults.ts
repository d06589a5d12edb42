// The command line reads this file before it knows its verb, so it has no imports.

export const DEFAULT_SEED = 1;

export const DEFAULT_REPLICATIONS = 6;
