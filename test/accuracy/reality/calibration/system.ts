import type { Experiment } from '../harness/experiment.js';
import type { Lab } from '../harness/lab.js';
import { load, type LoadRun } from '../harness/load.js';

/** A running system to which `designs/NAME.arch` is fitted. Its metrics are measured at a load that the fit does not see. */
export interface System extends Experiment<LoadRun> {
  /** Requests per second at which the busiest component is fully used, by its configured times. */
  readonly capacity: number;
  /** The files for `spandrel calibrate`, in the folder of the run. */
  readonly sources: readonly string[];
  /** The configured mean service times in seconds, by component: `api`, or `db.read` for an operation. */
  readonly times: Readonly<Record<string, number>>;
}

/** The loads of the fit, as ratios of the capacity. */
export const FITTED = [0.2, 0.4, 0.6];

/** The load of the comparison, as a ratio of the capacity. */
export const PREDICTED = 0.85;

/** Seconds of each load of the fit, and of the load of the comparison. */
export const STEP = 150;
export const LAST_STEP = 480;

type Mix = Readonly<Record<string, { readonly share: number; readonly send: () => Promise<boolean> }>>;

export function loadAt(lab: Lab, rate: number, seconds: number, mix: Mix): Promise<LoadRun> {
  const flows = Object.entries(mix).map(([flow, { share, send }]) => [flow, { rate: share * rate, send }]);
  return load(lab, { seconds, flows: Object.fromEntries(flows) });
}

/** Runs the loads of the fit, lets `save` write the sources, and returns the run at the predicted load. */
export async function inSteps(lab: Lab, capacity: number, mix: Mix, save: () => unknown): Promise<LoadRun> {
  for (const level of FITTED) await loadAt(lab, level * capacity, STEP, mix);
  await save();
  return loadAt(lab, PREDICTED * capacity, LAST_STEP, mix);
}
