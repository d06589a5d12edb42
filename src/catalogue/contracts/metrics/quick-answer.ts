/** Marks results that come from a quicker method than the run that was asked for. `run` of the results names the method. */
export interface QuickAnswer {
  /** The expected wall time of the full run. Null when the simulator declines it. */
  readonly fullSeconds: number | null;
}
