import type { Disk, Source } from '../../language/index.js';
import { unknownKept } from '../features/calibrate/edits/kept.js';
import { calibrate as compareAndFit, type Calibrated, type CalibrationSettings } from '../features/calibrate/index.js';
import type { Measurements } from '../features/calibrate/measurements.js';
import type { Scope } from '../features/calibrate/read/index.js';
import { withEditable } from './editable.js';
import { InvalidOption, Refusal } from './refusal.js';
import { advance, type Runtime } from './runtime.js';

export interface CalibrateOptions extends CalibrationSettings {
  /** Reads the measurements. That can take minutes, so it is called only for a valid request. */
  readonly measurements: (scope: Scope) => readonly Measurements[] | Promise<readonly Measurements[]>;
}

/** The scope for a host that reads the measurements before it calls `calibrate`. */
export function scopeOf(source: Source, disk: Disk): Promise<Scope> {
  return withEditable(source, disk, ({ architecture }) => Promise.resolve({ flows: architecture.flows }));
}

/** Compares a design with measurements, and fits its values to them. */
export function calibrate(
  source: Source,
  disk: Disk,
  { measurements, ...settings }: CalibrateOptions,
  runtime: Runtime = {},
): Promise<Calibrated> {
  return withEditable(source, disk, async (design) => {
    const unknown = unknownKept(settings.keep ?? [], design.architecture);
    if (unknown !== null) throw new InvalidOption('keep', unknown);
    const result = await compareAndFit(
      design,
      await measurements({ flows: design.architecture.flows, ignore: settings.ignore }),
      settings,
      (step, ratio) => advance(runtime, step, ratio),
    );
    await runtime.pause?.();
    if ('error' in result) throw new Refusal(result.error);
    return result;
  });
}
