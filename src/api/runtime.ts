import type { Architecture } from '../model/index.js';
import type { JobResults, SimulationJob } from './simulation-job.js';
import { fatal } from '../base/skipped-candidates.js';

/** The services of a host for a long use case. Only the budget can change the answer. */
export interface Runtime {
  /** The events that the simulations of one request may take together. Default: that of the use case. */
  readonly budget?: number | undefined;
  /**
   * Runs a simulation, for example in a pool of threads. Default: in the caller's thread. After a rejection, a search skips the
   * candidate, unless the error is `fatal`.
   */
  readonly simulate?: (job: SimulationJob, onProgress: (progress: { readonly ratio: number }) => void) => Promise<JobResults>;
  /** The number of simulations of a design that can run at the same time. Default: 1. */
  readonly threadsFor?: (architecture: Architecture) => number;
  /** Receives the current step, and its progress from 0 to 1. */
  readonly onProgress?: (step: string, ratio: number, detail?: string) => void;
  /** Awaited between two steps. It can throw to end the use case. */
  readonly pause?: () => Promise<void>;
}

/** Reports progress, and lets the host end the use case. */
export async function advance({ onProgress, pause }: Runtime, step: string, ratio: number, detail?: string): Promise<void> {
  onProgress?.(step, ratio, detail);
  await pause?.();
}

/** Runs a simulation. With `step`, it reports the progress under that name. */
export async function runJob({ simulate, onProgress }: Runtime, job: SimulationJob, step?: string): Promise<JobResults> {
  const report = (ratio: number): void => {
    try {
      if (step !== undefined) onProgress?.(step, ratio);
    } catch (error) {
      throw fatal(error);
    }
  };
  if (simulate)
    return simulate(job, ({ ratio }) => {
      report(ratio);
    });
  const { simulateJob } = await import('./simulate-in-process.js');
  return simulateJob(job, report);
}
