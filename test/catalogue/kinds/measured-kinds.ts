/** Kinds of the components whose metrics the current test has read. A setup file checks and clears them after each test. */
export const measuredKinds = new Set<string>();
