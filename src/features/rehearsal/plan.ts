// The orders for the runner. Times are in seconds, and count from the end of the warm-up.
import type { LocalProgram, LocalSystem } from '../export/targets/compose/local/processes.js';
import type { Order } from '../export/programs/stand-in/program/rehearsal/order.js';
import type { Load } from './load/load.js';
import type { Tap } from './own/tap.js';
import type { Probe } from './probe/probe.js';
import type { SamplePlan } from './requests/sample-plan.js';

/** The facts of the computer that a plan depends on. */
export interface Computer {
  readonly cores: number;
  readonly freeBytes: number;
  readonly installed: readonly LocalProgram[];
  readonly canPause: boolean;
}

/** The software that plays a component. */
export interface Role {
  readonly component: string;
  readonly playedBy: 'product' | 'stand-in' | 'imitation' | 'command' | 'nothing';
  /** The product that runs, or that is imitated. */
  readonly product?: string;
  /** The names of its processes, in the order of the replicas. */
  readonly processes: readonly string[];
  /** The planned port for its callers. The runner moves each planned port to a free one. */
  readonly port?: number;
  /** The stated properties, and the options of its calls, that it does not play. */
  readonly unplayed: readonly string[];
  /** The entries of `env` that its command does not get. Absent without any. */
  readonly withheldEnv?: readonly string[];
}

/** The processes of a design. */
export interface Setup {
  readonly roles: readonly Role[];
  readonly system: LocalSystem;
  /** The data of the stand-ins and imitations, and the configurations of the proxies, with the paths of a Compose export. */
  readonly files: readonly { readonly path: string; readonly text: string }[];
}

/** The start or the end of a fault. */
export type Action = { readonly at: number; readonly processes: readonly string[] } & (
  | { readonly do: 'kill' | 'start' | 'pause' | 'resume' }
  | { readonly do: 'tell'; readonly order: Order }
);

export interface RehearsalPlan extends Setup {
  readonly seed: number;
  readonly warmup: number;
  readonly duration: number;
  readonly load: Load;
  readonly actions: readonly Action[];
  /** The command of each component that the user runs. Only an option or a prompt can supply one. */
  readonly commands: Readonly<Record<string, string>>;
  readonly taps: readonly Tap[];
  /** They can have secrets, so a plan is never printed or stored. */
  readonly samples?: SamplePlan;
  readonly probes?: readonly Probe[];
}
