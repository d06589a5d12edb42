/** An accepted finding in a baseline file. */
export interface BaselineEntry {
  /** Path relative to the folder of the baseline file, with slashes. */
  readonly file: string;
  readonly code: string;
  /** Null for a finding about no component or several. An entry without the field matches any component. */
  readonly component?: string | null | undefined;
  /** The message without numbers. It distinguishes findings of one component. */
  readonly message: string;
  /** The number of such findings. */
  readonly count: number;
  /** Absent for an entry that applies to the base design and to each environment. */
  readonly environment?: string;
}
