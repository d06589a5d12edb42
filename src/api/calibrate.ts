import type { Disk, Source } from '../../language/index.js';
import { unknownKept } from '../features/calibrate/edits/kept.js';
import type { Calibrated, CalibrationSettings } from '../features/calibrate/index.js';
import type { Measurements } from '../features/calibrate/measurements.js';
import type { Scope } from '../features/calibrate/read/index.js';
import { dayOf } from '../features/calibrate/sources.js';
import { isShrinkFactor, SHRINK_RANGE } from '../features/export/folder/choices.js';
import { invalidDesign, storedWithEditable } from './editable.js';
import { open } from './open.js';
import { InvalidOption, Refusal } from './refusal.js';
import { advance, type Runtime } from './runtime.js';
import { Scheduler } from './scheduler.js';

export interface CalibrateOptions extends CalibrationSettings {
  /** Reads the measurements. That can take minutes, so it is called only for a valid request. */
  readonly measurements: (scope: Scope) => readonly Measurements[] | Promise<readonly Measurements[]>;
}

/** The scope for a host that reads the measurements before it calls `calibrate`. */
export async function scopeOf(source: Source, disk: Disk, keep: readonly string[] = []): Promise<Scope> {
  const { architecture, findings } = await open(source, disk);
  if (!architecture) throw invalidDesign(findings);
  const unknown = unknownKept(keep, architecture);
  if (unknown !== null) throw new InvalidOption('keep', unknown);
  return { flows: architecture.flows };
}

/** Compares a design with measurements, and fits its values to them. */
export async function calibrate(
  source: Source,
  disk: Disk,
  { measurements, ...settings }: CalibrateOptions,
  runtime: Runtime = {},
): Promise<Calibrated> {
  const { tolerance, noise, fits, isLoadTest, shrink, ignore, keep, today } = settings;
  if (shrink !== undefined && !isShrinkFactor(shrink)) throw new Refusal(`\`shrink\` is ${SHRINK_RANGE}`);
  const measured = await measurements({ ...(await scopeOf(source, disk, keep)), ignore });
  const inputs = { measured, tolerance, noise, fits, isLoadTest, shrink, ignore, keep, day: today && dayOf(today), budget: runtime.budget };
  return storedWithEditable('calibrate', source, disk, inputs, async (design) => {
    const { calibrate: compareAndFit } = await import('../features/calibrate/index.js');
    const { budget } = new Scheduler(runtime, design.architecture, Infinity);
    const result = await compareAndFit(design, measured, settings, (step, ratio) => advance(runtime, step, ratio), budget);
    await runtime.pause?.();
    if ('error' in result) throw new Refusal(result.error);
    return result;
  });
}
