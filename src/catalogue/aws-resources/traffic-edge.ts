/** A connection from one component (or null for the internet) to another. */
export interface Edge {
  readonly from: string | null;
  readonly to: string;
  /** The flows that use it; empty for a connection outside flows. */
  readonly flows: readonly string[];
  /** The operations of its calls; null for a call without one. Queue consumers have `consume`. */
  readonly operations: readonly (string | null)[];
}
