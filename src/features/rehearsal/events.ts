// The messages of the runner. `at` is in seconds from the end of the warm-up, so it is negative during the warm-up.
import type { ProcessReport } from '../export/programs/stand-in/program/rehearsal/report.js';
import type { LoadSample } from './load/load.js';
import type { TapRecord } from './own/tap.js';
import type { Action, Computer, RehearsalPlan } from './plan.js';
import type { FailedProbe } from './probe/probe.js';

/** A departure from the plan. The measurements are then not those of the scenario, and give no verdict. */
export type Disturbance =
  /** A process has ended without an action. `log` has its last lines. */
  | { readonly type: 'ended'; readonly process: string; readonly log: string }
  /** `seconds` is negative for a process that has served too early. */
  | { readonly type: 'late'; readonly process: string; readonly action: Action['do']; readonly seconds: number }
  | { readonly type: 'failed'; readonly process: string; readonly action: Action['do']; readonly reason: string };

export type RehearsalEvent =
  /** The run ends without any load. */
  | { readonly type: 'probe-failed'; readonly probe: FailedProbe }
  /** All processes are ready and have passed the probes, and the warm-up begins. */
  | { readonly type: 'started' }
  | { readonly type: 'load'; readonly sample: LoadSample }
  | { readonly type: 'report'; readonly at: number; readonly process: string; readonly report: ProcessReport }
  | { readonly type: 'disturbed'; readonly at: number; readonly disturbance: Disturbance }
  /** It comes once, after the load. */
  | { readonly type: 'tapped'; readonly records: readonly TapRecord[] }
  /** The command of the user listens beyond loopback. This is a warning, and changes no verdict. */
  | { readonly type: 'exposed'; readonly component: string; readonly port: number };

export interface RehearsalRunner {
  computer(): Promise<Computer>;
  /**
   * Plays a plan, and settles when all its processes have ended. It rejects with the reason of an aborted signal, and with a `Refusal` when
   * a process does not start or the time limit is over.
   */
  run(plan: RehearsalPlan, onEvent: (event: RehearsalEvent) => void, signal?: AbortSignal): Promise<void>;
}
