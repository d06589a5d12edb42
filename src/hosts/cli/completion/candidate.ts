/** A value that the shell offers for the word under the cursor. */
export interface Candidate {
  readonly value: string;
  readonly description: string;
}
