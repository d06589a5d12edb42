// The thread that reads measurements and calibrates a design.
import type { Disk, Source } from '../../../../language/index.js';
import { calibrate, scopeOf } from '../../../api/calibrate.js';
import { withUnsaved } from '../../../api/open.js';
import { refused } from '../../../api/refusal.js';
import type { Calibrated } from '../../../features/calibrate/index.js';
import type { Measurements } from '../../../features/calibrate/measurements.js';
import { diskWithin } from '../../../platform/files/design-disk.js';
import { readMeasurementFiles } from '../../../platform/files/measurement-files.js';
import { serveJobs } from '../../../platform/workers/node-thread.js';

interface DesignJob {
  readonly source: Source;
  /** The paths of the folders from which imports may be read. */
  readonly folders: readonly string[];
  readonly unsaved: readonly { readonly uri: string; readonly text: string }[];
}

export interface ReadJob extends DesignJob {
  readonly paths: readonly string[];
}

export interface CalibrateJob extends DesignJob {
  readonly measurements: readonly Measurements[];
  readonly isLoadTest: boolean;
}

export interface JobProgress {
  readonly step: string;
  readonly ratio: number;
}

export interface Refusal {
  readonly error: string;
}

function diskOf({ folders, unsaved }: DesignJob): Disk {
  return withUnsaved(diskWithin(folders, { error: 'is outside the open folders' }), unsaved);
}

function run({ measurements, isLoadTest, ...job }: CalibrateJob, report: (progress: JobProgress) => void): Promise<Calibrated | Refusal> {
  const onProgress = (step: string, ratio: number): void => {
    report({ step, ratio });
  };
  const options = { measurements: () => measurements, isLoadTest, today: new Date() };
  return calibrate(job.source, diskOf(job), options, { onProgress }).catch(refused);
}

serveJobs((job: ReadJob | CalibrateJob, report: (progress: JobProgress) => void) => {
  if ('measurements' in job) return run(job, report);
  let reported = -1;
  const onProgress = (ratio: number): void => {
    if (ratio - reported >= 0.01) report({ step: 'reading', ratio: (reported = ratio) });
  };
  return scopeOf(job.source, diskOf(job)).then((scope) => readMeasurementFiles(job.paths, { scope, onProgress }), refused);
});
